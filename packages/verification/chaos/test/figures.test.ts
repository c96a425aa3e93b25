import { expect, test } from 'vitest';
import { FigureCounter } from '../src/report/figures.ts';
import { LatencyHistogram } from '../src/report/latency-histogram.ts';

test('latency histogram: percentiles are accurate to 1 % over any range', () => {
  const histogram = new LatencyHistogram();
  expect(histogram.percentile(0.5)).toBeUndefined();
  for (let ms = 1; ms <= 10_000; ms++) histogram.add(ms);
  for (const [share, wanted] of [
    [0.5, 5_000],
    [0.99, 9_900],
    [0.0001, 1],
  ] as const) {
    const found = histogram.percentile(share) ?? 0;
    expect(Math.abs(found / wanted - 1)).toBeLessThan(0.01);
  }
});

test('figures: the timeline of a long run is bounded and counts every record', () => {
  const counter = new FigureCounter();
  const sent = {
    kind: 'sent',
    load: 0,
    key: 'a',
    sequence: 0,
    outcome: 'acknowledged',
    partition: 0,
    offset: 0,
    tookMs: 1,
  } as const;
  for (let second = 0; second < 5_000; second++) counter.add({ ...sent, atMs: second * 1000 });
  const { slots, slotMs, latency } = counter.figures();
  expect(slots.length).toBeLessThanOrEqual(600);
  expect(slots.length * slotMs).toBeGreaterThanOrEqual(4_999_000);
  expect(slots.reduce((sum, { acknowledged }) => sum + acknowledged, 0)).toBe(5_000);
  expect(latency.count).toBe(5_000);
});
