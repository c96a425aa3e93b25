import { checkCount, errorNumber, RequestError, type RpcHandler, unaryHandler, utf8Encode } from '@moldau/base';
import { FindJobResult, ShareApiService } from '@moldau/proto';
import { type Queues, shareDenial } from '@moldau/queues';
import { parseJobId } from '@moldau/records';
import { leaderInstead, ledPartition } from '../requests/leadership.ts';
import { inTurns } from '../requests/limits/in-turns.ts';
import { ITEMS_PER_MESSAGE_MAX } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Time for which one call searches. The client waits three seconds, and its next call continues. */
const SEARCH_MS = 2000;

/** The call that finds the jobs of a share group by their id, and tells their fates. */
export function findJobHandler({ authorizer, requests }: Services, share: Queues): RpcHandler {
  return unaryHandler(ShareApiService.findJob, async ({ groupId, topicId, partitions, id, withFates }, call) => {
    const denial = shareDenial(authorizer.admit(call), { groupId, topicId, partition: 0 });
    if (denial !== undefined) throw new RequestError(denial.code, denial.message);
    checkCount(partitions.length, ITEMS_PER_MESSAGE_MAX, 'partitions');
    const form = parseJobId(id);
    if (typeof form === 'string') throw new RequestError('INVALID_REQUEST', form);
    const deadlineMs = requests.clock.nowMs() + SEARCH_MS;
    // A search for an id that a sender gave needs only the start offsets, and not the whole states.
    const needsStates = withFates || form.kind !== 'given';
    const listed = needsStates ? [] : (await share.states.list(groupId)).filter((state) => state.topicId === topicId);
    const starts = new Map(listed.map(({ partition, startOffset }) => [partition, startOffset]));
    const query = { id: utf8Encode(id), group: utf8Encode(groupId), deadlineMs };
    const results = await inTurns(requests, partitions, async (partition) => {
      try {
        const key = { groupId, topicId, partition };
        const unfinished = () => share.storage.unfinishedOf(key);
        const jobs = await (needsStates
          ? share.findJobs({ key, id, form, deadlineMs }, withFates)
          : share.search.find(ledPartition(requests, key), {
              ...query,
              unfinished,
              startOffset: starts.get(partition) ?? 0,
            }));
        return FindJobResult.create({ jobs, hasFates: withFates });
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        const currentLeader = leaderInstead(requests, error.code, { topicId, partition });
        return FindJobResult.create({ errorCode: errorNumber(error.code), message: error.message, currentLeader });
      }
    });
    return { results };
  });
}
