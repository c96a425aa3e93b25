/**
 * Adds up what a coordinator has measured for each partition into one set of values for each group or queue and topic.
 */
import { getOrCreate, joinCells, partialCell, SERIES_MEASURES } from '@moldau/base';
import type { QueueCounts, QueuePartition, SampledRow } from '@moldau/proto';
import type { MeasuredLag } from '../lag/group-lag.ts';
import { ageSeconds, type Position } from '../lag/lag-metrics.ts';
import { NO_RECORD } from '../lag/lag-protocol.ts';

/** The offsets of a group in one topic at the previous sample. */
interface Progress {
  readonly positions: readonly Position[];
  /** Whether the group had lag, had no members, and did not move. */
  readonly isStopped: boolean;
}

type IdOf = (topic: string) => string;

export class GroupRows {
  #before = new Map<string, Progress>();

  /**
   * Returns the lag and the rate of consumption of each group and topic, for one sample.
   *
   * @param seconds the time since the previous call
   */
  next({ groups, wallMs }: MeasuredLag, seconds: number, idOf: IdOf): SampledRow[] {
    const progress = new Map<string, Progress>();
    const rows: SampledRow[] = [];
    for (const { groupId: name, members, topics } of groups) {
      for (const [topic, positions] of topics) {
        const part = idOf(topic);
        let [lag, lagSeconds] = [0, 0];
        for (const each of positions) {
          // A consumer that has read all records often stays just before a transaction marker. That is no lag.
          lag = joinCells('lag', lag, each.timestampMs === NO_RECORD ? 0 : (each.lag ?? Number.NaN));
          lagSeconds = joinCells('lagSeconds', lagSeconds, ageSeconds(each, wallMs) ?? Number.NaN);
        }
        const before = this.#before.get(part + name);
        const moved = movedOffsets(before?.positions ?? [], positions);
        // Report no rate if the offsets of a stopped group move, because that is usually a reset. A consumer that
        // assigns partitions to itself also moves them without being a member, so its rate appears one sample later.
        const isReset = before?.isStopped === true && members === 0 && moved !== 0;
        progress.set(part + name, { positions, isStopped: members === 0 && moved === 0 && lag !== 0 });
        const cells = [lag, lagSeconds, isReset ? Number.NaN : moved / seconds];
        rows.push({ scope: 'group', name, part, cells, partitions: 0, isIdle: members === 0 && !moved });
      }
    }
    this.#before = progress;
    return rows;
  }
}

/** Returns by how much the offsets have advanced. A partition whose offset is new or went back counts as unknown. */
function movedOffsets(before: readonly Position[], now: readonly Position[]): number {
  const offsets = new Map(before.map(({ partition, offset }) => [partition, offset]));
  return now.reduce((sum, { partition, offset }) => {
    const moved = offset - (offsets.get(partition) ?? Number.NaN);
    return joinCells('consumed', sum, moved >= 0 ? moved : Number.NaN);
  }, 0);
}

export function queueRows(queues: readonly QueuePartition[], idOf: IdOf): SampledRow[] {
  const rows = new Map<string, { -readonly [K in keyof SampledRow]: SampledRow[K] }>();
  for (const { groupId: name, topic, counts } of queues) {
    const part = idOf(topic);
    const row = getOrCreate(rows, part + name, () => ({
      scope: 'queue',
      name,
      part,
      cells: [],
      partitions: 0,
      isIdle: true,
    }));
    const cells = counts && queueCells(counts);
    row.cells = SERIES_MEASURES.queue.map((measure, at) =>
      joinCells(measure, row.cells[at] ?? 0, cells?.[measure] ?? Number.NaN),
    );
    row.partitions++;
    row.isIdle &&= counts?.members === 0;
  }
  return [...rows.values()];
}

/** Returns the values of one partition of a queue. `done` is 0 here, because the partition leaders count it. */
function queueCells({ waiting, delayed, running, oldestMs, failed, unread, isRateLimited }: QueueCounts) {
  const certain = (count: number): number => (unread === 0 ? count : partialCell(Math.max(0, count - unread)));
  // Leave the age unknown if all waiting records are ones that the broker has not read yet. The oldest may be delayed,
  // and not due.
  const oldestSeconds = unread === 0 || waiting > unread ? oldestMs / 1000 : undefined;
  return {
    waiting: certain(waiting),
    delayed: certain(delayed),
    running,
    oldestSeconds,
    done: 0,
    failed,
    rateLimited: Number(isRateLimited),
  };
}
