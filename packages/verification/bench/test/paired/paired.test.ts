import { expect, test } from 'vitest';
import { pairedOptions } from '../../src/paired/paired-options.ts';
import { meanRatio } from '../../src/paired/ratio.ts';
import { tableOf } from '../../src/paired/table.ts';

test.each([
  [2, 12.706],
  [6, 2.571],
  [12, 2.201],
  [30, 2.045],
])('mean ratio: the interval of %i rounds is %f standard errors wide on each side', (rounds, t) => {
  // These logarithms have the mean 1 and the standard error 1.
  const logs = Array.from({ length: rounds }, (_, index) => 1 + (-1) ** index * Math.sqrt(rounds - 1));
  const { estimate, interval } = meanRatio(logs.map(Math.exp)) ?? {};
  expect(estimate).toBeCloseTo(Math.E);
  expect(Math.log(interval?.low ?? 0)).toBeCloseTo(1 - t);
  expect(Math.log(interval?.high ?? 0)).toBeCloseTo(1 + t);
});

test('paired table: a drift of the machine cancels, one round has no interval, and zero has no ratio', () => {
  const figures = (time: number) => new Map(Object.entries({ time, syncs: 0 }));
  const rounds = [100, 200].map((time) => ({ a: figures(time), b: figures(1.03 * time) }));
  const rows = (count: number) =>
    tableOf(rounds.slice(0, count))
      .map((line) => line.replaceAll(/ +/g, ' '))
      .slice(1);
  expect(rows(2)).toEqual(['time 150.00 154.50 1.030 1.030 to 1.030', 'syncs 0.00 0.00 -']);
  expect(rows(1)[0]).toBe('time 100.00 103.00 1.030');
});

test.each([
  [['a'], 'exactly two checkouts'],
  [['a', 'b', 'c'], 'exactly two checkouts'],
  [['a', 'b', '--load', 'gzip'], '--load is one of batches, '],
  [['a', 'b', '--counts', '--plant', '3'], '--counts does not measure'],
])('paired options: %j is rejected', (argv, message) => {
  expect(() => pairedOptions(argv)).toThrow(message);
});
