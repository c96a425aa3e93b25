import type { Offset } from '@moldau/base';

export interface OffsetRange {
  readonly base: Offset;
  readonly end: Offset;
}

/** Separate ranges with damage that are remembered for one partition. Further ones widen the last. */
const DAMAGED_RANGES_MAX = 16;

/** Returns few ranges, in order, that cover all of these. */
export function united(ranges: readonly OffsetRange[]): OffsetRange[] {
  const all: { readonly base: Offset; end: Offset }[] = [];
  for (const { base, end } of ranges.toSorted((left, right) => left.base - right.base)) {
    const last = all.at(-1);
    if (last === undefined || (last.end < base && all.length < DAMAGED_RANGES_MAX)) all.push({ base, end });
    else last.end = Math.max(last.end, end);
  }
  return all;
}

export function overlaps(left: OffsetRange, right: OffsetRange): boolean {
  return left.base < right.end && right.base < left.end;
}

/** Returns the first offset alone. A look at it passes the root or page that covers the range, and reads one extent. */
export function firstOf({ base }: OffsetRange): OffsetRange {
  return { base, end: base + 1 };
}
