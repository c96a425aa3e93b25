import { describe, expect, test } from 'vitest';
import { IdleTable } from '../../src/access/quotas/idle-table.ts';
import { SampledRate } from '../../src/access/quotas/sampled-rate.ts';

describe('sampled rate', () => {
  // Kafka: (rate - limit) / limit * window, where the window has ten complete samples and the elapsed part of one.
  test.each<[string, readonly (readonly [number, number])[], number, number, number]>([
    ['nothing', [], 0, 100, 0],
    ['the use of ten seconds at once', [[0, 1000]], 0, 100, 0],
    ['twice as much', [[0, 2000]], 0, 100, 10_000],
    ['a little more than that use', [[0, 1001]], 0, 100, 10],
    ['the same later: the current sample has lasted 500 ms', [[0, 1100]], 500, 100, 500],
    ['use that is spread over 5 s', [0, 1, 2, 3, 4].map((second) => [second * 1000, 300]), 4000, 100, 5000],
    ['a full window', Array.from({ length: 11 }, (_, second) => [second * 1000, 110]), 10_500, 100, 1600],
    ['use that ended 11 s ago', [[0, 5000]], 11_000, 100, 0],
    ['use that ended 10.999 s ago', [[0, 1200]], 10_999, 100, 1001],
  ])('%s', (_name, uses, nowMs, limit, delayMs) => {
    const rate = new SampledRate();
    for (const [atMs, amount] of uses) rate.add(amount, atMs);
    expect(rate.delayMs(limit, nowMs)).toBe(delayMs);
  });

  test('after the delay the rate is within the limit, whatever was used', () => {
    for (let amount = 1; amount < 1e9; amount *= 7) {
      const rate = new SampledRate();
      rate.add(amount, 0);
      const delayMs = rate.delayMs(50, 0);
      expect(rate.delayMs(50, delayMs + 1000)).toBe(0);
    }
  });

  test('what is taken back does not count', () => {
    const rate = new SampledRate();
    rate.add(5000, 0);
    rate.add(-5000, 10);
    expect(rate.sum(20)).toBe(0);
    expect(rate.delayMs(1, 20)).toBe(0);
  });

  test('a client that obeys the delays gets its limit over any longer time', () => {
    const rate = new SampledRate();
    let nowMs = 0;
    let sent = 0;
    while (nowMs < 600_000) {
      rate.add(700, nowMs);
      sent += 700;
      nowMs += Math.max(1, rate.delayMs(1000, nowMs));
    }
    expect(sent / 600).toBeGreaterThan(980);
    expect(sent / 600).toBeLessThan(1040);
  });
});

test('idle table: unused values are forgotten, and the least recently used ones when there are too many', () => {
  const table = new IdleTable<{ readonly key: string }>({ idleMs: 100, sizeMax: 3 });
  const use = (key: string, nowMs: number) => table.use(key, nowMs, () => ({ key }));
  const keys = (nowMs: number): string[] => [...table.values(nowMs)].map(({ key }) => key);
  const first = use('a', 0);
  use('b', 10);
  use('c', 20);
  expect(use('a', 30)).toBe(first);
  use('d', 40);
  expect(keys(40)).toEqual(['c', 'a', 'd']);
  expect(keys(129)).toEqual(['a', 'd']);
  expect(keys(140)).toEqual([]);
  expect(use('a', 150)).not.toBe(first);
});
