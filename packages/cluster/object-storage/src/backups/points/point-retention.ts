import type { PointEntry } from '@moldau/proto';
import { isChosen } from './point-content.ts';

const HOUR_MS = 3_600_000;
/** The newest restore points, which all stay. */
const RECENT_POINTS_MAX = 12;
/** The newest restore points that users have asked for, which stay for the whole retention. */
const REQUESTED_POINTS_MAX = 100;
/** Up to each age, one point of each period stays. A period is a multiple of the one before. */
const THINNING = [
  { ageMs: HOUR_MS, periodMs: HOUR_MS / 12 },
  { ageMs: 24 * HOUR_MS, periodMs: HOUR_MS },
  { ageMs: Infinity, periodMs: 24 * HOUR_MS },
];

/**
 * Returns the points to delete. Of a period, the first of the most complete ones stays.
 *
 * @param points oldest first
 * @param sequence that which a point would get now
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
