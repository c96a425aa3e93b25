import { RequestError } from '@moldau/base';
import { removeRaftVoter } from '@moldau/kafka-protocol';
import { forwardRemoveVoter } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { voterProblem } from '../raft-voters.ts';

export function removeRaftVoterHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(removeRaftVoter, async (request, call) => {
    const problem = voterProblem(context, request);
    if (problem !== undefined) return toErrorFields(problem);
    const voter = { nodeId: request.voterId, directoryId: request.voterDirectoryId };
    const response = await changeCluster(context, call, forwardRemoveVoter, { ...voter, isReplaced: false });
    return toErrorFields(response instanceof RequestError ? response : undefined);
  });
}
