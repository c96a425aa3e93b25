import { type Offset, partitionPoint } from '@moldau/base';
import type { ShareFates } from '@moldau/proto';

// The stored fates of a queue's jobs in one partition. Most jobs succeed, so only the others are listed.

/** Ranges that neither overlap nor touch, as their bounds in order: first, end, first, end. */
type Bounds = readonly Offset[];

/** The ends of a job other than success. The stored fates have a list for each. */
export type ListedFate = 'failed' | 'cancelled' | 'expired';

/** Returns how a finished job has ended; `finished` if that is not known. */
export function fateAt(fates: ShareFates | undefined, offset: Offset): ListedFate | 'done' | 'finished' {
  if (fates === undefined) return 'finished';
  if (countUpTo(fates.failed, offset) % 2 === 1) return 'failed';
  if (countUpTo(fates.cancelled, offset) % 2 === 1) return 'cancelled';
  if (countUpTo(fates.expired, offset) % 2 === 1) return 'expired';
  return offset >= fates.knownFrom ? 'done' : 'finished';
}

/** Adds later fates, which may be repeated. If they raise `knownFrom`, the earlier ranges below it are dropped. */
export function mergedFates(before: ShareFates | undefined, later: ShareFates | undefined): ShareFates | undefined {
  if (before === undefined || later === undefined) return later ?? before;
  const kept = (bounds: Bounds): Bounds =>
    later.knownFrom > before.knownFrom ? from(bounds, later.knownFrom) : bounds;
  return {
    ...later,
    failed: unionOfRanges(kept(before.failed), later.failed),
    cancelled: unionOfRanges(kept(before.cancelled), later.cancelled),
    expired: unionOfRanges(kept(before.expired), later.expired),
  };
}

/** Returns the fates without the offsets from `end` on, which other jobs will get. */
export function fatesBelow(fates: ShareFates | undefined, end: Offset): ShareFates | undefined {
  return (
    fates && {
      knownFrom: Math.min(fates.knownFrom, end),
      windowStart: Math.min(fates.windowStart, end),
      notedStart: Math.min(fates.notedStart, end),
      notedMs: fates.notedMs,
      failed: below(fates.failed, end),
      cancelled: below(fates.cancelled, end),
      expired: below(fates.expired, end),
    }
  );
}

/** Whether all lists are ranges in order. */
export function areFatesValid({ failed, cancelled, expired }: ShareFates): boolean {
  return [failed, cancelled, expired].every(
    (bounds) => bounds.length % 2 === 0 && bounds.every((bound, at) => bound > (bounds[at - 1] ?? -1)),
  );
}

/** Returns the ranges of the offsets that are in either list. */
export function unionOfRanges(left: Bounds, right: Bounds): Bounds {
  if (right.length === 0) return left;
  const union: Offset[] = [];
  const add = (bounds: Bounds, at: number): number => {
    const [first, end, lastEnd] = [bounds[at] ?? 0, bounds[at + 1] ?? 0, union.at(-1) ?? -1];
    if (first > lastEnd) union.push(first, end);
    else union[union.length - 1] = Math.max(lastEnd, end);
    return at + 2;
  };
  for (let [inLeft, inRight] = [0, 0]; inLeft < left.length || inRight < right.length; ) {
    if ((left[inLeft] ?? Infinity) <= (right[inRight] ?? Infinity)) inLeft = add(left, inLeft);
    else inRight = add(right, inRight);
  }
  return union;
}

/** The count is odd if the offset lies in a range. */
function countUpTo(bounds: Bounds, offset: Offset): number {
  return partitionPoint(bounds.length, (at) => (bounds[at] ?? 0) <= offset);
}

function from(bounds: Bounds, first: Offset): Bounds {
  const count = countUpTo(bounds, first);
  return count % 2 === 0 ? bounds.slice(count) : [first, ...bounds.slice(count)];
}

function below(bounds: Bounds, end: Offset): Bounds {
  const count = countUpTo(bounds, end - 1);
  return count % 2 === 0 ? bounds.slice(0, count) : [...bounds.slice(0, count), end];
}
