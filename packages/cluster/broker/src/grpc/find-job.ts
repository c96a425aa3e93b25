import { checkCount, errorNumber, RequestError, type RpcHandler, unaryHandler, utf8Encode } from '@moldau/base';
import { FindJobResult, ShareApiService } from '@moldau/proto';
import { type Queues, shareDenial } from '@moldau/queues';
import { jobIdProblem } from '@moldau/records';
import { inTurns } from '../requests/in-turns.ts';
import { leaderInstead, ledPartition } from '../requests/leadership.ts';
import { ITEMS_PER_MESSAGE_MAX } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Time for which one call searches. The client waits three seconds, and its next call continues. */
const SEARCH_MS = 2000;

/** The call that finds the jobs of a share group by their id. */
export function findJobHandler({ authorizer, requests }: Services, share: Queues): RpcHandler {
  return unaryHandler(ShareApiService.findJob, async ({ groupId, topicId, partitions, ...request }, call) => {
    const denial = shareDenial(authorizer.admit(call), { groupId, topicId, partition: 0 });
    if (denial !== undefined) throw new RequestError(denial.code, denial.message);
    checkCount(partitions.length, ITEMS_PER_MESSAGE_MAX, 'partitions');
    const id = utf8Encode(request.id);
    const problem = jobIdProblem(id);
    if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
    const query = { id, group: utf8Encode(groupId), deadlineMs: requests.clock.nowMs() + SEARCH_MS };
    const states = (await share.states.list(groupId)).filter((state) => state.topicId === topicId);
    const starts = new Map(states.map(({ partition, startOffset }) => [partition, startOffset]));
    const results = await inTurns(requests, partitions, async (partition) => {
      try {
        const led = ledPartition(requests, { topicId, partition });
        const startOffset = starts.get(partition) ?? 0;
        return FindJobResult.create({ jobs: await share.search.find(led, { ...query, startOffset }) });
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        const currentLeader = leaderInstead(requests, error.code, { topicId, partition });
        return FindJobResult.create({ errorCode: errorNumber(error.code), message: error.message, currentLeader });
      }
    });
    return { results };
  });
}
