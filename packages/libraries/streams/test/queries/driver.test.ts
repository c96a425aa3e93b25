import { crc32 } from 'node:zlib';
import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { describe, expect, expectTypeOf, test } from 'vitest';
import {
  bytes,
  type Codec,
  int64,
  json,
  keyValueStore,
  type Query,
  streams,
  string,
  TestDriver,
  topic,
  tumbling,
} from '../../src/index.ts';
import { driverOf, LEFT, OUT } from '../dsl/scenario.ts';
import { allPages } from './history.ts';

function tableOf<K>(key: Codec<K>, keys: readonly K[]) {
  const builder = streams();
  const rows = topic('rows', key, string(), { partitions: 3 });
  const table = builder.table(rows);
  const driver = new TestDriver(builder.build());
  for (const each of keys) driver.pipe(rows, { key: each, value: 'v' });
  return { driver, table };
}

const keysOf = ({ entries }: { entries: readonly { key: unknown }[] }): unknown[] => entries.map(({ key }) => key);

describe('queries in the test driver', () => {
  test('the pages of a key, a prefix or a range have each row of each partition once, in order', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', 'b', '\0'), maxLength: 3 });
    const rows = fc.uniqueArray(fc.tuple(key, fc.nat(5)), { selector: String, maxLength: 40, size: 'max' });
    const property = fc.property(rows, key, key, fc.nat(3), fc.boolean(), async (all, a, b, more, isOrdered) => {
      const store = keyValueStore('rows', string(), json<number>(), { isOrdered });
      const driver = driverOf(
        (builder) =>
          builder.stream(LEFT).process((context) => (value) => context.store(store).put(value, context.partition), {
            stores: [store],
          }),
        { partitions: 6 },
      );
      for (const [value, partition] of all) driver.pipe(LEFT, { value, partition });
      const sorted = all.toSorted(([left, p], [right, q]) => (left === right ? p - q : left < right ? -1 : 1));
      const [start = '', end = ''] = [a, b].sort();
      const limit = 1 + more;
      for (const [query, matches] of [
        [{ key: a }, (each: string) => each === a],
        [{ prefix: a, limit }, (each: string) => each.startsWith(a)],
        [{ start, end, limit }, (each: string) => each >= start && each < end],
        [{ start, limit }, (each: string) => each >= start],
        [{ end, limit }, (each: string) => each < end],
      ] as const) {
        const found = await allPages(async (page) => {
          const result = await driver.query(store, { ...query, ...page });
          expect(result.entries.length).toBeLessThanOrEqual('key' in query ? 6 : limit);
          return result;
        });
        expect(found.map((entry) => [entry.key, entry.value])).toEqual(sorted.filter(([each]) => matches(each)));
      }
    });
    await fc.assert(property, { seed: propertySeed(14), numRuns: 60 });
  });

  test.for(['crc32', 'custom'] as const)(
    'rows are found where the partitioner %s has put them',
    async (partitioner) => {
      const driver = driverOf((builder) => builder.table(LEFT, { partitioner }), { partitions: 5 });
      for (const key of 'abcdefgh') {
        driver.pipe(LEFT, { key, value: 'v', partition: crc32(key) % 5 });
        expect(keysOf(await driver.query('left', { key }))).toEqual([key]);
        expect(driver.store('left', { key })).toHaveLength(1);
      }
    },
  );

  test('a page of a range ends at 16 MiB, whatever the number of partitions', async () => {
    const builder = streams();
    const rows = topic('rows', string(), bytes(), { partitions: 6 });
    const table = builder.table(rows);
    const driver = new TestDriver(builder.build());
    for (const key of 'abcde') driver.pipe(rows, { key, value: new Uint8Array(5 * 2 ** 20) });
    const first = await driver.query(table, { prefix: '' });
    const second = await driver.query(table, { prefix: '', cursor: first.cursor });
    expect([keysOf(first).join(''), keysOf(second).join(''), second.hasMore]).toEqual(['abc', 'de', false]);
  });

  test('keys and values have the types of the store', async () => {
    const { driver, table } = tableOf(int64(), [300n, 2n, 10n, 1n]);
    const { entries } = await driver.query(table, { start: 2n, end: 300n });
    expectTypeOf(entries.map(({ key, value }) => ({ key, value }))).toEqualTypeOf<{ key: bigint; value: string }[]>();
    expect(keysOf({ entries })).toEqual([2n, 10n]);
    expect(keysOf(await driver.query('rows', { start: '2', end: '300' }))).toEqual([2n, 10n]);
    expectTypeOf<Query<bigint>['prefix']>().toEqualTypeOf<undefined>();
    await expect(driver.query('rows', { prefix: '1' })).rejects.toThrow('a prefix needs keys that are text');
    await expect(driver.query('rows', { key: 'a' })).rejects.toThrow('the codec of the store rejects the key');
  });

  test('keys in JSON are found by their value and by a prefix, but numbers have no range', async () => {
    const texts = tableOf(json<string>(), ['12', 'a"b', 'a"c', 'ab']);
    expect(keysOf(await texts.driver.query(texts.table, { key: '12' }))).toEqual(['12']);
    expect(keysOf(await texts.driver.query(texts.table, { prefix: 'a"' }))).toEqual(['a"b', 'a"c']);
    const numbers = tableOf(json<number>(), [1, 10]);
    await expect(numbers.driver.query(numbers.table, { start: 1, end: 5 })).rejects.toThrow('10 is before 2');
  });

  test('windows are found by their key and by a prefix, and a table without a store of its own is refused', async () => {
    const builder = streams();
    const counts = builder
      .stream(LEFT)
      .groupByKey()
      .windowedBy(tumbling(10, { grace: 0, keep: '1h' }))
      .count();
    const [view, copy] = [counts.mapValues(String), counts.materialize({ store: 'copy' })];
    const global = builder.globalTable(OUT);
    const driver = new TestDriver(builder.build(), { partitions: 3 });
    for (const timestamp of [0, 10])
      for (const key of ['a', 'ab', 'b']) driver.pipe(LEFT, { key, value: '', timestamp });
    driver.pipe(OUT, { key: 'k', value: 'v' });
    const found = await allPages((page) => driver.query(counts, { prefix: 'a', fromMs: 10, limit: 2, ...page }));
    expect(found.map(({ key, window }) => `${key}@${window.startMs}`).sort()).toEqual(['a@10', 'ab@10']);
    expect((await driver.query(counts, { key: 'b' })).entries).toMatchObject([{ value: 1n }, { value: 1n }]);
    expect((await driver.query(global, { key: 'k' })).entries).toMatchObject([{ value: 'v' }]);
    await expect(driver.query(view)).rejects.toThrow('call materialize()');
    await expect(driver.query(copy)).rejects.toThrow('query it by its name');
  });

  test.for([
    [{ key: 'a', prefix: 'a' }, 'only one of'],
    [{ prefix: 'a', end: 'b' }, 'only one of'],
    [{ start: 'b', end: 'a' }, 'start is after end'],
    [{ prefix: 'a', cursor: '3.' }, 'has no partition 3'],
    [{ after: { partition: 0, offset: -1n } }, 'acks 0'],
    [{ timeoutMs: 0 }, 'timeoutMs must be'],
  ] as const)('%o is refused', async ([query, message]) => {
    const { driver, table } = tableOf(string(), []);
    await expect(driver.query(table, query)).rejects.toMatchObject({
      code: 'INVALID_QUERY',
      message: expect.stringContaining(message),
    });
  });

  test('records without a key reach all tasks, and their results keep the order of the input', () => {
    const driver = driverOf(
      (builder) =>
        builder
          .stream(LEFT)
          .process((context) => (value) => context.forward('k', `${value}${context.partition}`))
          .to(OUT),
      { partitions: 3 },
    );
    driver.pipe(LEFT, [{ value: 'a' }, { value: 'b' }, { value: 'c', partition: 0 }, { value: 'd' }, { value: 'e' }]);
    expect(driver.read(OUT).map(({ value }) => value)).toEqual(['a0', 'b1', 'c0', 'd2', 'e0']);
  });
});
