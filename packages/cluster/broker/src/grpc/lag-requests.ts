import {
  type Offset,
  type Ports,
  RequestError,
  type RpcHandler,
  type Timers,
  unaryHandler,
  yieldToIo,
} from '@moldau/base';
import { LAG_ITEMS_MAX } from '@moldau/coordinators';
import { EXPIRING_SHARE, TIME_UNKNOWN } from '@moldau/monitoring';
import { ApiService, type LagPosition, LagService } from '@moldau/proto';
import { isLedHere, type LedPartition } from '../requests/leadership.ts';
import { BACKLOG_UNKNOWN, countBacklog } from '../requests/reading/backlog.ts';
import { nextRecordTime } from '../requests/reading/record-times.ts';
import type { Services } from '../requests/services.ts';

/** Time after which a leader answers with what it has found. */
const SEARCH_MS_MAX = 250;
/** Time after which other work gets a turn. Records in memory are found in microtasks alone. */
const TURN_MS = 2;

/** Answers the coordinators of groups, and clients, about the partitions that this broker leads. */
export function lagHandlers({ requests: context, authorizer }: Services, timers: Timers): RpcHandler[] {
  const ports = { clock: context.clock, timers };
  const time = (position: LagPosition) => nextRecordTime(context, position);
  const count = (position: LagPosition) => countBacklog(context, timers, position);
  return [
    unaryHandler(LagService.listHighWatermarks, ({ partitions }) => {
      checkCount(partitions);
      const led = partitions.map(({ topicId, partition: number }) => {
        const partition = context.partition(topicId, number);
        return isLedHere(partition) && partition.leader.reachedEpochStart ? partition : undefined;
      });
      return Promise.resolve({
        offsets: led.map((partition) => partition?.highWatermark ?? -1),
        starts: led.map((partition) => partition?.history.startOffset ?? -1),
        expiringEnds: led.map((partition) => (partition === undefined ? -1 : expiringEnd(partition))),
        thinnedEnds: led.map((partition) => (partition === undefined ? 0 : thinnedEnd(partition))),
      });
    }),
    unaryHandler(LagService.findRecordTimes, async ({ positions }) => ({
      timestamps: await whileInTime(ports, positions, time),
    })),
    unaryHandler(ApiService.listRecordTimes, async ({ positions }, call) => ({
      timestamps: await whileInTime(ports, positions, ifAllowed(authorizer.admit(call), time, TIME_UNKNOWN)),
    })),
    unaryHandler(LagService.countBacklogs, async ({ positions }) => ({
      backlogs: await whileInTime(ports, positions, count),
    })),
    unaryHandler(ApiService.countBacklogs, async ({ positions }, call) => ({
      backlogs: await whileInTime(ports, positions, ifAllowed(authorizer.admit(call), count, BACKLOG_UNKNOWN)),
    })),
  ];
}

/** Returns the offset below which retention will soon delete, judged by the segments; -1 if none of them is that far. */
function expiringEnd({ log, config }: LedPartition): Offset {
  const share = (limit: number): number => (limit < 0 ? limit : limit * EXPIRING_SHARE);
  const end = log.retainedFrom({
    retentionMs: share(config.retentionMs),
    retentionBytes: share(config.retentionBytes),
  });
  return end > log.startOffset ? end : -1;
}

function thinnedEnd({ history: { purge } }: LedPartition): Offset {
  return purge.isThinned ? purge.lossOffset : 0;
}

type Access = ReturnType<Services['authorizer']['admit']>;
type Search<Result> = (position: LagPosition) => Promise<Result>;

function ifAllowed<Result>(access: Access, search: Search<Result>, unknown: Result): Search<Result> {
  return async (position) =>
    access.topicIdRejection('listOffsets', position.topicId) === undefined ? await search(position) : unknown;
}

/** Returns the results for the first positions, at least for one. */
async function whileInTime<Result>(
  { clock, timers }: Pick<Ports, 'clock' | 'timers'>,
  positions: readonly LagPosition[],
  search: Search<Result>,
): Promise<Result[]> {
  checkCount(positions);
  const startedMs = clock.nowMs();
  let turnMs = startedMs;
  const results: Result[] = [];
  for (const position of positions) {
    results.push(await search(position));
    if (clock.nowMs() - startedMs >= SEARCH_MS_MAX) break;
    if (clock.nowMs() - turnMs < TURN_MS) continue;
    await yieldToIo(timers);
    turnMs = clock.nowMs();
  }
  return results;
}

function checkCount({ length }: readonly unknown[]): void {
  if (length > LAG_ITEMS_MAX)
    throw new RequestError('INVALID_REQUEST', `at most ${LAG_ITEMS_MAX} items are allowed at once, not ${length}`);
}
