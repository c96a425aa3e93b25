import type { MetadataOffset } from '@moldau/base';

/** Returns how many of `count` voters form a majority. */
export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/**
 * Returns the highest value that a majority has reached, or `lowest` without voters. The same rule gives the commit
 * index and the time at which a majority was last heard.
 */
export function reachedByMajority(values: readonly number[], lowest: number): number {
  const descending = [...values].sort((left, right) => right - left);
  return descending[majorityOf(values.length) - 1] ?? lowest;
}

/** Returns the highest index that a majority of the voters has persisted. */
export function majorityIndex(matchIndexes: readonly MetadataOffset[]): MetadataOffset {
  return reachedByMajority(matchIndexes, 0);
}
