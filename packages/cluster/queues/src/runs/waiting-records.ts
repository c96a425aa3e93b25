import { type Offset, partitionPoint } from '@moldau/base';

/** The ready time of a record that waits for an earlier one with its key. */
export const HELD: number = Number.POSITIVE_INFINITY;

/** The records that wait in a `delayed` run. Arrays of numbers take 16 bytes a record, and 8 more for each optional array. */
export interface WaitingRecords {
  /** The offsets of the records, ascending. */
  readonly offsets: readonly Offset[];
  /** The time of each record's retry, or else the time in its header. */
  readonly times: readonly number[];
  /** The number of each record's deliveries; undefined if none was delivered. */
  readonly deliveryCounts: readonly number[] | undefined;
  /**
   * The time from which each record may be delivered: its due time, or {@link HELD}. It is the array `times` itself if
   * none was ever held.
   */
  readonly readyTimes: readonly number[];
  /** The earliest of `times`, and of `readyTimes`. */
  readonly dueMs: number;
  readonly readyMs: number;
}

export function waitingRecords(
  offsets: readonly Offset[],
  times: readonly number[],
  readyTimes: readonly number[] = times,
  counts?: readonly number[],
): WaitingRecords {
  const dueMs = earliest(times);
  const deliveryCounts = counts?.some((count) => count > 0) ? counts : undefined;
  return {
    offsets,
    times,
    deliveryCounts,
    readyTimes,
    dueMs,
    readyMs: readyTimes === times ? dueMs : earliest(readyTimes),
  };
}

/** Returns the records with the indexes `[start, end)`. */
export function sliceOf(
  { offsets, times, readyTimes, deliveryCounts }: WaitingRecords,
  start: number,
  end?: number,
): WaitingRecords {
  const ready = readyTimes === times ? undefined : readyTimes.slice(start, end);
  return waitingRecords(offsets.slice(start, end), times.slice(start, end), ready, deliveryCounts?.slice(start, end));
}

export function concatenated(left: WaitingRecords, right: WaitingRecords): WaitingRecords {
  const times = left.times.concat(right.times);
  const hasHeld = left.readyTimes !== left.times || right.readyTimes !== right.times;
  return {
    offsets: left.offsets.concat(right.offsets),
    times,
    deliveryCounts: (left.deliveryCounts ?? right.deliveryCounts) && countsOf(left).concat(countsOf(right)),
    readyTimes: hasHeld ? left.readyTimes.concat(right.readyTimes) : times,
    dueMs: Math.min(left.dueMs, right.dueMs),
    readyMs: Math.min(left.readyMs, right.readyMs),
  };
}

/** Returns the records after those at the offsets were held or freed. Offsets that do not wait are ignored. */
export function withHeld(waiting: WaitingRecords, changed: readonly Offset[], isHeld: boolean): WaitingRecords {
  const readyTimes = waiting.readyTimes.slice();
  for (const offset of changed) {
    const index = countBelow(waiting.offsets, offset);
    if (waiting.offsets[index] === offset) readyTimes[index] = isHeld ? HELD : (waiting.times[index] ?? 0);
  }
  return { ...waiting, readyTimes, readyMs: earliest(readyTimes) };
}

/** Returns how many of the sorted offsets are below this one. That is its index, if it is among them. */
export function countBelow(offsets: readonly Offset[], offset: Offset): number {
  return partitionPoint(offsets.length, (at) => (offsets[at] ?? 0) < offset);
}

export function hasOffset(offsets: readonly Offset[], offset: Offset): boolean {
  return offsets[countBelow(offsets, offset)] === offset;
}

function countsOf({ offsets, deliveryCounts }: WaitingRecords): readonly number[] {
  return deliveryCounts ?? offsets.map(() => 0);
}

function earliest(times: readonly number[]): number {
  let least = Number.POSITIVE_INFINITY;
  for (const each of times) if (each < least) least = each;
  return least;
}
