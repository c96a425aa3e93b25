import { RequestError, type RpcHandler, type Timers, type TopicId, unaryHandler, yieldToIo } from '@moldau/base';
import { ApiService, type LagPosition, LagService } from '@moldau/proto';
import { isLedHere } from '../service/leadership.ts';
import { nextRecordTime, TIME_UNKNOWN } from '../service/record-times.ts';
import type { RequestContext } from '../service/request-context.ts';
import type { Services } from '../service/services.ts';

/** Maximum number of partitions or positions in one request. */
export const LAG_ITEMS_MAX = 1_000;
/** Time after which a leader answers with the timestamps that it has found. */
const SEARCH_MS_MAX = 250;
/** Time after which other work gets a turn. Records in memory are found in microtasks alone. */
const TURN_MS = 2;

/** Answers the coordinators of groups, and clients, about the partitions that this broker leads. */
export function lagHandlers({ requests: context, authorizer }: Services, timers: Timers): RpcHandler[] {
  return [
    unaryHandler(LagService.listHighWatermarks, ({ partitions }) => {
      checkCount(partitions);
      const offsets = partitions.map(({ topicId, partition: number }) => {
        const partition = context.partition(topicId, number);
        return isLedHere(partition) && partition.leader.reachedEpochStart ? partition.highWatermark : -1;
      });
      return Promise.resolve({ offsets });
    }),
    unaryHandler(LagService.findRecordTimes, ({ positions }) => recordTimes(context, timers, positions, () => true)),
    unaryHandler(ApiService.listRecordTimes, async ({ positions }, call) => {
      const access = authorizer.admit(call);
      return await recordTimes(
        context,
        timers,
        positions,
        (topicId) => access.topicIdRejection('listOffsets', topicId) === undefined,
      );
    }),
  ];
}

async function recordTimes(
  context: RequestContext,
  timers: Timers,
  positions: readonly LagPosition[],
  isAllowed: (topicId: TopicId) => boolean,
): Promise<{ readonly timestamps: readonly number[] }> {
  checkCount(positions);
  const { clock } = context;
  const startedMs = clock.nowMs();
  let turnMs = startedMs;
  const timestamps: number[] = [];
  for (const position of positions) {
    timestamps.push(isAllowed(position.topicId) ? await nextRecordTime(context, position) : TIME_UNKNOWN);
    if (clock.nowMs() - startedMs >= SEARCH_MS_MAX) break;
    if (clock.nowMs() - turnMs < TURN_MS) continue;
    await yieldToIo(timers);
    turnMs = clock.nowMs();
  }
  return { timestamps };
}

function checkCount({ length }: readonly unknown[]): void {
  if (length > LAG_ITEMS_MAX)
    throw new RequestError('INVALID_REQUEST', `at most ${LAG_ITEMS_MAX} items are allowed at once, not ${length}`);
}
