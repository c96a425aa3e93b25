import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Durations } from '../../src/requests/durations.ts';

function observed(values: readonly number[]): Durations {
  const durations = new Durations();
  for (const ms of values) durations.observe(ms);
  return durations;
}

const times = fc.array(
  fc.integer({ min: 125, max: 100_000_000 }).map((micros) => micros / 1000),
  { minLength: 1 },
);

test('durations: a quantile is at least the exact one, and at most 9.1% above it', async () => {
  await fc.assert(
    fc.property(times, fc.constantFrom(0.5, 0.75, 0.99), (values, quantile) => {
      const exact = values.toSorted((left, right) => left - right)[Math.ceil(quantile * values.length) - 1] ?? 0;
      const ratio = observed(values).recentQuantileMs(quantile, 0) / exact;
      expect(ratio).toBeGreaterThanOrEqual(1);
      expect(ratio).toBeLessThan(1.091);
    }),
  );
});

test('durations: each bucket of the histogram counts the values up to its bound', async () => {
  await fc.assert(
    fc.property(times, (values) => {
      const samples = [...observed(values).samples({ protocol: 'kafka', request: 'Produce' })];
      for (const { labels, value } of samples.filter(({ suffix }) => suffix !== '_sum')) {
        const { le = '+Inf' } = labels;
        expect(value).toBe(values.filter((ms) => le === '+Inf' || ms / 1000 <= Number(le)).length);
      }
    }),
  );
});

test('durations: quantiles forget old requests, and are NaN without recent ones', () => {
  const durations = observed([1024]);
  expect(durations.recentQuantileMs(0.99, 0)).toBe(1024);
  durations.observe(2);
  expect(durations.recentQuantileMs(0.99, 30_000)).toBe(1024);
  expect(durations.recentQuantileMs(0.99, 60_000)).toBe(2);
  expect(durations.recentQuantileMs(0.99, 120_000)).toBeNaN();
  durations.observe(1e9);
  expect(durations.recentQuantileMs(0.99, 120_000)).toBe(Infinity);
});
