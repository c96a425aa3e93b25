import type { Offset } from '@moldau/base';

export interface OffsetRange {
  readonly base: Offset;
  readonly end: Offset;
}

/** The most separate damaged ranges that are remembered for one partition. Further ranges are merged into the last. */
const DAMAGED_RANGES_MAX = 16;

/** Merges ranges into a bounded, sorted list that covers all of them. */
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

/**
 * Returns a range with only the first offset of the given range. To check it for damage, a reader needs only one
 * extent, and the root and pages that lead to it.
 */
export function firstOf({ base }: OffsetRange): OffsetRange {
  return { base, end: base + 1 };
}
