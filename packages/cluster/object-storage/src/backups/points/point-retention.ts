import { HOUR_MS } from '@moldau/base';
import type { PointEntry } from '@moldau/proto';
import { isChosen } from './point-content.ts';

/** This many of the newest restore points are all kept. */
const RECENT_POINTS_MAX = 12;
/** This many of the newest restore points that users have requested are kept for the whole retention time. */
const REQUESTED_POINTS_MAX = 100;
/**
 * How restore points are thinned out. Up to each age, one point in each period is kept. Each period is a multiple of
 * the one before.
 */
const THINNING = [
  { ageMs: HOUR_MS, periodMs: HOUR_MS / 12 },
  { ageMs: 24 * HOUR_MS, periodMs: HOUR_MS },
  { ageMs: Infinity, periodMs: 24 * HOUR_MS },
];

/**
 * Returns the restore points to delete. In each period, the point with the fewest missing or damaged topics is kept,
 * and among equals the earliest.
 *
 * @param points oldest first
 * @param sequence the `sequence` that a new point would get. The difference from a point's own `sequence` is the age of
 * that point in ms.
 */
export function expiredPoints(
  points: readonly PointEntry[],
  sequence: number,
  { isEnabled, retentionMs }: { readonly isEnabled: boolean; readonly retentionMs: number },
): PointEntry[] {
  const young = points.filter((point) => sequence - point.sequence < retentionMs);
  const kept = new Set([
    ...young.slice(-RECENT_POINTS_MAX),
    ...young.filter(({ isRequested }) => isRequested).slice(-REQUESTED_POINTS_MAX),
    ...(isEnabled
      ? [points.at(-1), points.findLast(({ leftOut, damaged }) => leftOut.every(isChosen) && damaged.length === 0)]
      : []),
  ]);
  for (const { ageMs, periodMs } of THINNING) {
    const best = new Map<number, PointEntry>();
    for (const point of young) {
      const period = Math.floor(point.sequence / periodMs);
      if (gapsOf(point) < gapsOf(best.get(period))) best.set(period, point);
    }
    for (const point of best.values()) if (sequence - point.sequence < ageMs) kept.add(point);
  }
  return points.filter((point) => !kept.has(point));
}

function gapsOf(point: PointEntry | undefined): number {
  return point === undefined ? Infinity : point.leftOutCount + point.damaged.length;
}
