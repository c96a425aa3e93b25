import { describe, expect, test } from 'vitest';
import { float64, int64, json, streams, string, TestDriver, topic } from '../../src/index.ts';
import { driverOf, events, feed, finalRows, holds, LEFT, OUT, output, pair, play } from './scenario.ts';

const COUNTS = topic('counts', string(), int64());

describe('tables', () => {
  test('a filter deletes a row that stops matching, and is silent about the others', () => {
    const driver = driverOf((builder) =>
      builder
        .table(LEFT)
        .filter((value) => value !== 'no')
        .mapValues((value) => `${value}!`)
        .to(OUT),
    );
    play(driver, 'a=no@1 a=x@2 a=no@3 a=-@4 -=x@5 b=y@6 b=-@7');
    expect(output(driver)).toBe('a=x!@2 a=-@3 b=y!@6 b=-@7');
    expect(driver.dropped['no-key']).toBe(1);
  });

  test('an aggregate has the largest timestamp of its records', () => {
    const driver = driverOf((builder) => builder.stream(LEFT).groupByKey().reduce(pair, { store: 'all' }).to(OUT));
    play(driver, 'a=x@5 a=y@3 b=z@1 a=w@9');
    expect(output(driver)).toBe('a=x@5 a=xy@5 b=z@1 a=xyw@9');
    expect(driver.store('all', { key: 'a' })).toEqual([{ key: 'a', value: 'xyw', timestamp: 9 }]);
  });

  test('a changed row causes one update within its group, and two between groups', () => {
    const driver = driverOf((builder) =>
      builder
        .table(LEFT)
        .groupBy((value) => value, string())
        .count()
        .to(COUNTS),
    );
    play(driver, 'a=x@1 b=x@2 b=x@3 b=y@4 a=-@5');
    expect(output(driver, COUNTS)).toBe('x=1@1 x=2@2 x=2@3 x=1@4 y=1@4 x=0@5');
  });

  test('a sum by group equals a fresh one, also of aggregates that change in place', async () => {
    await holds(events, (all) => {
      const driver = driverOf(
        (builder) =>
          builder
            .stream(LEFT)
            .groupByKey()
            .aggregate({
              value: json<string[]>(),
              initial: () => [],
              add: (list, value) => (list.push(value) > 4 ? null : list),
            })
            .groupBy((list) => String(list.length % 2), string())
            .aggregate({
              value: float64(),
              initial: () => 0,
              add: (sum, list) => sum + list.length,
              subtract: (sum, list) => sum - list.length,
            })
            .filter((sum) => sum > 0)
            .mapValues(String)
            .to(OUT),
        { partitions: 3 },
      );
      feed(driver, all);
      const sums: Record<string, string> = {};
      for (const key of new Set(all.map((event) => event.key))) {
        const length = all.filter((event) => event.key === key).length % 5;
        if (length > 0) sums[length % 2] = String(Number(sums[length % 2] ?? 0) + length);
      }
      expect(finalRows(driver)).toEqual(sums);
    });
  });

  test('a stream becomes a table in the partitions of its new keys', () => {
    const driver = driverOf(
      (builder) =>
        builder
          .stream(LEFT, { tombstones: true })
          .selectKey((_value, key) => key?.[0])
          .withCodecs({ key: string() })
          .toTable()
          .mapValues((value) => value.length)
          .withCodecs({ value: float64() })
          .materialize({ store: 'lengths' }),
      { partitions: 4 },
    );
    play(driver, 'a1=x a2=yy b1=z b2=- -=w');
    expect(driver.store('lengths')).toEqual([{ key: 'a', value: 2, timestamp: 0 }]);
  });

  test.each([
    [2 ** 20, 'a=2@0 b=1@0'],
    [0, 'a=1@0 b=1@0 a=2@0'],
  ])('the latest updates wait for the commit, or for a full cache of %d bytes', (cacheBytesMax, expected) => {
    const builder = streams({ cacheBytesMax });
    builder.stream(LEFT).groupByKey().count().to(COUNTS, { updates: 'latest' });
    const driver = new TestDriver(builder.build(), { partitions: 1 });
    driver.pipe(
      LEFT,
      ['a', 'b', 'a'].map((key) => ({ key, value: '' })),
    );
    expect(output(driver, COUNTS)).toBe(expected);
  });
});
