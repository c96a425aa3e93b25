import { PointEntry } from '@moldau/proto';
import { expect, test } from 'vitest';
import { expiredPoints } from '../../../src/backups/points/point-retention.ts';

const HOUR_MS = 3_600_000;

/** Returns the ages in hours of the points that are left after a point every five minutes. */
function agesAfter(hours: number, retentionMs: number, isPartial = (_hour: number) => false): number[] {
  let points: PointEntry[] = [];
  for (let sequence = 0; sequence <= hours * HOUR_MS; sequence += HOUR_MS / 12) {
    points.push(PointEntry.create({ sequence, leftOutCount: Number(isPartial(sequence / HOUR_MS)) }));
    const expired = expiredPoints(points, sequence, { isEnabled: true, retentionMs });
    points = points.filter((point) => !expired.includes(point));
  }
  return points.map(({ sequence }) => hours - sequence / HOUR_MS);
}

test('retention of points: all of an hour stay, one an hour for a day, and one a day', () => {
  const ages = agesAfter(120, 80 * HOUR_MS);
  expect(ages.slice(0, -12)).toEqual([72, 48, ...Array.from({ length: 24 }, (_, index) => 24 - index)]);
  expect(ages.at(-12)).toBeLessThan(1);
});

test('retention of points: a complete one stands for its day', () => {
  expect(agesAfter(50, 80 * HOUR_MS, (hour) => hour < 2.5)[0]).toBe(47.5);
});

test('retention of points: a requested one is not thinned out, and the last complete one outlasts the retention', () => {
  const leftOut = [{ topic: 't', reason: 'a partition has no leader' }];
  const points = Array.from({ length: 20 }, (_, sequence) =>
    PointEntry.create({ sequence, isRequested: sequence === 5, ...(sequence > 1 && { leftOut }) }),
  );
  const expired = expiredPoints(points, 19, { isEnabled: true, retentionMs: 17 });
  expect(expired.map(({ sequence }) => sequence)).toEqual([0, 2, 4, 6, 7]);
});

test('retention of points: the newest always stays', () => {
  expect(agesAfter(2, 0)).toEqual([0]);
});
