import { checkCount, errorNumber, NO_ERROR, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { ShareApiService, StartShareResult } from '@moldau/proto';
import { type Queues, shareDenial } from '@moldau/queues';
import { leaderInstead } from '../requests/leadership.ts';
import { ITEMS_PER_MESSAGE_MAX } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** The calls with which a worker fixes where its group starts, before it reads. */
export function shareStartHandlers({ authorizer, requests }: Services, share: Queues): RpcHandler[] {
  return [
    unaryHandler(ShareApiService.listShareStarts, async ({ groupId, topicId }, call) => {
      const denial = shareDenial(authorizer.admit(call), { groupId, topicId, partition: 0 });
      if (denial !== undefined) throw new RequestError(denial.code, denial.message);
      const states = await share.states.list(groupId);
      const started = states.filter((state) => state.topicId === topicId && state.startOffset >= 0);
      return { partitions: started.map(({ partition }) => partition) };
    }),
    unaryHandler(ShareApiService.startShare, async ({ groupId, topicId, partitions, start }, call) => {
      const access = authorizer.admit(call);
      checkCount(partitions.length, ITEMS_PER_MESSAGE_MAX, 'partitions');
      const results = partitions.map(async (partition) => {
        const key = { groupId, topicId, partition };
        const started = await share.start(key, access, start === 'unspecified' ? undefined : start);
        if (!('code' in started))
          return StartShareResult.create({ errorCode: NO_ERROR, skippedOffsets: started.skippedOffsets });
        const { code, message } = started;
        return {
          errorCode: errorNumber(code),
          message,
          currentLeader: leaderInstead(requests, code, key),
          skippedOffsets: 0,
        };
      });
      return { results: await Promise.all(results) };
    }),
  ];
}
