import type { Series, SeriesSet } from '@moldau/base';

/** Steps for which a lost or failed record stays a problem: ten minutes by default. */
export const RECENT_STEPS = 60;

export type Values = Series['values'];

/** Returns the sum of the counts of the recent steps, and when the first of them ended; undefined if the sum is 0. */
export function growthOf(
  counts: Values,
  { stepMs, endMs }: Pick<SeriesSet, 'stepMs' | 'endMs'>,
): { readonly count: number; readonly sinceMs: number } | undefined {
  const recent = counts.slice(-RECENT_STEPS).map((each) => each ?? 0);
  const first = recent.findIndex((each) => each > 0);
  if (first < 0) return undefined;
  const count = Math.max(1, Math.round(recent.reduce((sum, each) => sum + each)));
  return { count, sinceMs: endMs - (recent.length - 1 - first) * stepMs };
}
