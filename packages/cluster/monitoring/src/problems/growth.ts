import type { Series, SeriesSet } from '@moldau/base';

/**
 * Number of samples for which a dropped or failed record is still shown as a problem. They span ten minutes by default.
 */
export const RECENT_STEPS = 60;

export type Values = Series['values'];

/**
 * Sums the last {@link RECENT_STEPS} values of a series of counts. `sinceMs` is the time of the first value above 0.
 * Undefined if the sum is 0.
 */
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
