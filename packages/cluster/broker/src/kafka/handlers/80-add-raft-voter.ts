import { formatAddress, RequestError } from '@moldau/base';
import { addRaftVoter, type RequestOf } from '@moldau/kafka-protocol';
import { forwardAddVoter } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { CONTROLLER_LISTENER, voterProblem } from '../raft-voters.ts';

type Request = RequestOf<typeof addRaftVoter>;

/**
 * Answers when the new voter set is committed, also if the client would accept an earlier answer (`ackWhenCommitted`).
 */
export function addRaftVoterHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(addRaftVoter, async (request, call) => {
    const address = addressOf(request);
    if (address instanceof RequestError) return toErrorFields(voterProblem(context, request) ?? address);
    const problem = voterProblem(context, request);
    if (problem !== undefined) return toErrorFields(problem);
    const { voterId: nodeId, voterDirectoryId: directoryId, timeoutMs } = request;
    const voter = { nodeId, directoryId, address };
    const response = await changeCluster(context, call, forwardAddVoter, voter, timeoutMs);
    return toErrorFields(response instanceof RequestError ? response : undefined);
  });
}

function addressOf({ listeners }: Request): string | RequestError {
  const listener = listeners.find(({ name }) => name === CONTROLLER_LISTENER);
  if (listener !== undefined) return formatAddress(listener);
  const names = listeners.map(({ name }) => name).join(', ');
  const message = `The listener ${CONTROLLER_LISTENER} of the controller is missing; the request has ${names || 'none'}.`;
  return new RequestError('INVALID_REQUEST', message);
}
