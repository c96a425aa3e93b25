import { type NodeId, type Ports, RequestError, RpcError } from '@moldau/base';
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
    throw error instanceof RpcError ? noResponseError(leaderId, error) : error;
  } finally {
    channel.close();
  }
}

function noResponseError(leaderId: NodeId, cause: RpcError): RequestError {
  if (cause.code !== 'unimplemented')
    return new RequestError('REQUEST_TIMED_OUT', `Controller ${leaderId} did not answer: ${cause.message}`, { cause });
  const message = `The active controller ${leaderId} runs an older version, which does not know this request. Upgrade all controllers first.`;
  return new RequestError('UNSUPPORTED_VERSION', message, { cause });
}
