import { type Ports, RequestError, RpcError } from '@moldau/base';
import { ControllerService, type MayStopRequest, type MayStopResponse } from '@moldau/proto';
import type { QuorumController } from '../quorum-controller.ts';
import type { QuorumNode } from '../quorum-node.ts';

/** The active controller waits up to a second for silent voters, and then for a commit. */
const RESPONSE_TIMEOUT_MS = 5000;

/** Answers as the active controller. @throws RequestError */
export async function answerMayStop(
  controller: QuorumController,
  quorum: QuorumNode,
  request: MayStopRequest,
): Promise<MayStopResponse> {
  controller.requireActive();
  const voters = await quorum.voterStates();
  const observers = quorum.state.followers.filter(({ voter }) => !voter).map(({ replica }) => replica.nodeId);
  return await controller.submit(() =>
    controller.stops.decide(request, { voters, observers, returningIds: controller.voters.returningIds }),
  );
}

/** Asks the active controller, which may be this node. @throws RequestError, also when it does not answer */
export async function askMayStop(
  { rpc }: Pick<Ports, 'rpc'>,
  controller: QuorumController,
  quorum: QuorumNode,
  request: MayStopRequest,
): Promise<MayStopResponse> {
  const { leaderId, leaderAddress } = quorum.state;
  const { controllerId } = controller;
  if (leaderId === controllerId || leaderAddress === undefined) return await answerMayStop(controller, quorum, request);
  const channel = rpc.connect(leaderAddress, { purpose: 'control', clientId: `controller-${controllerId}` });
  try {
    return await channel.call(ControllerService.mayStop, request, { timeoutMs: RESPONSE_TIMEOUT_MS });
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    throw new RequestError('REQUEST_TIMED_OUT', `Controller ${leaderId} did not answer: ${error.message}`, {
      cause: error,
    });
  } finally {
    channel.close();
  }
}
