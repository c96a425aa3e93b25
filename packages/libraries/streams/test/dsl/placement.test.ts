import { utf8Encode } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import {
  type Builder,
  bytes,
  defineTopic,
  json,
  keyValueStore,
  type Partitioner,
  streams,
  string,
  TopologyError,
  topic,
  tumbling,
} from '../../src/index.ts';
import { partitionIn } from '../../src/task/partitioner.ts';
import { driverOf, finalRows, LEFT, OUT, pair, RIGHT } from './scenario.ts';

const KEYS = Array.from({ length: 30 }, (_, n) => `key-${n}`);
const HASHES = ['murmur2', 'crc32', 'fnv1a'] as const;
const PAIRS = HASHES.flatMap((left) => HASHES.map((right) => [left, right] as const));
const THREE = { partitions: 3 };

const placed = (partitioner: Partitioner, value: (key: string) => string) =>
  KEYS.map((key) => ({ key, value: value(key), partition: partitionIn({ partitioner }, utf8Encode(key), 3) }));

test('partitioners: they have the published check values of their hashes', () => {
  const partitionOf = (partitioner: Partitioner, key: string) => partitionIn({ partitioner }, utf8Encode(key), 1_000);
  expect(partitionOf('crc32', '123456789')).toBe(0xcbf43926 % 1_000);
  expect(partitionOf('fnv1a', 'fo')).toBe(0x6222e842 % 1_000);
  // This hash is negative as a signed number.
  expect(partitionOf('fnv1a', 'a')).toBe((2 ** 32 - 0xe40c292c) % 1_000);
});

describe('placement', () => {
  const KEYED: Record<string, (builder: Builder) => unknown> = {
    table: (it) => it.table(LEFT),
    count: (it) => it.stream(LEFT).mapValues(String).groupByKey().count(),
    window: (it) => it.stream(LEFT).groupByKey().windowedBy(tumbling(10)).count(),
    'count after a merge': (it) => it.stream(RIGHT).repartition().merge(it.stream(LEFT)).groupByKey().count(),
    'join with a table': (it) => it.stream(LEFT).leftJoinTable(it.table(RIGHT), pair),
    'join with a stream': (it) => it.stream(RIGHT).join(it.stream(LEFT), pair, { within: 1 }),
  };

  test.each(Object.entries(KEYED))('a %s stops at a misplaced key, though bad records are skipped', (_, define) => {
    for (const partitioner of ['crc32', 'fnv1a'] as const) {
      const driver = driverOf(define, { ...THREE, onBadRecord: () => undefined });
      expect(() => driver.pipe(LEFT, placed(partitioner, String))).toThrow(
        new RegExp(
          `of left/\\d that the partitioner murmur2 .*\\{ partitioner: '${partitioner}' \\}.*repartition\\(\\)`,
        ),
      );
    }
  });

  test('steps that need no placement take any', () => {
    const driver = driverOf((it) => {
      const stream = it.stream(LEFT);
      stream.process(() => () => undefined, { stores: [keyValueStore('own', string(), string())] });
      stream.repartition().groupByKey().count().mapValues(String).to(OUT);
    }, THREE);
    driver.pipe(
      LEFT,
      [0, 1, 2].map((partition) => ({ key: 'a', value: '', partition })),
    );
    expect(finalRows(driver)).toEqual({ a: '3' });
  });

  test('a key that its producer spells in another way than the codec is noticed', () => {
    const driver = driverOf((it) => it.table(topic('left', json(), string())), THREE);
    const records = KEYS.map((key) => ({ key: `{"id": "${key}"}`, value: '' }));
    expect(() => driver.pipe(LEFT, records)).toThrow('The codec writes this key with other bytes');
  });

  test('a key meets its state after a new version of its schema has moved it', () => {
    const validate = (value: unknown) => ({ value: String(value) });
    const key = { '~standard': { version: 1 as const, vendor: 'test', validate } };
    const source = defineTopic('left', { key, value: string() });
    const driver = driverOf((it) => it.stream(source).groupByKey().count({ store: 'counts' }), THREE);
    const framed = [1, 2, 3, 4].map((id) => Uint8Array.of(0, 0, 0, 0, id, ...utf8Encode('"ann"')));
    expect(new Set(framed.map((each) => partitionIn({}, each, 3))).size).toBeGreaterThan(1);
    driver.pipe(
      topic('left', bytes(), string()),
      framed.map((each) => ({ key: each, value: '' })),
    );
    expect(driver.store('counts')).toMatchObject([{ key: 'ann', value: 4n }]);
  });

  test.each(PAIRS)('every join finds all partners: %s with %s', (left, right) => {
    const [from, to] = [{ partitioner: left }, { partitioner: right }];
    const joins: ((builder: Builder) => unknown)[] = [
      (it) => it.stream(LEFT, from).leftJoinTable(it.table(RIGHT, to), pair).to(OUT),
      (it) => it.stream(LEFT, from).selectKey(String).leftJoinTable(it.table(RIGHT, to), pair).to(OUT),
      (it) => it.stream(LEFT, from).join(it.stream(RIGHT, to), pair, { within: 1 }).to(OUT),
      (it) => it.table(LEFT, from).joinForeign(it.table(RIGHT, to), String, pair, { value: string() }).to(OUT),
    ];
    for (const define of joins) {
      const driver = driverOf(define, THREE);
      driver.pipe(
        RIGHT,
        placed(right, () => '!'),
      );
      driver.pipe(LEFT, placed(left, String));
      expect(finalRows(driver)).toEqual(Object.fromEntries(KEYS.map((key) => [key, `${key}!`])));
    }
  });

  test('streams with different partitioners are repartitioned after a merge', () => {
    const driver = driverOf((it) => {
      const both = it.stream(LEFT, { partitioner: 'crc32' }).merge(it.stream(RIGHT));
      both.groupByKey().count().mapValues(String).to(OUT);
    }, THREE);
    driver.pipe(LEFT, placed('crc32', String));
    driver.pipe(RIGHT, placed('murmur2', String));
    expect(new Set(Object.values(finalRows(driver)))).toEqual(new Set(['2']));
  });

  test('custom topics join one another where they are', () => {
    const custom = { partitioner: 'custom' } as const;
    const driver = driverOf((it) => it.stream(LEFT, custom).joinTable(it.table(RIGHT, custom), pair).to(OUT), THREE);
    for (const from of [RIGHT, LEFT])
      driver.pipe(
        from,
        KEYS.map((key) => ({ key, value: 'x', partition: 2 })),
      );
    expect(Object.keys(finalRows(driver))).toEqual(KEYS);
  });

  test('what cannot meet is refused when it is built', () => {
    const refused: [(builder: Builder) => unknown, string][] = [
      [(it) => it.table(LEFT, { partitioner: 'crc32' }).join(it.table(RIGHT), pair), 'different partitioners'],
      [(it) => it.stream(LEFT).joinTable(it.table(RIGHT, { partitioner: 'custom' }), pair), '.repartition().toTable()'],
      [(it) => it.stream(LEFT, { partitioner: 'toString' as Partitioner }), 'must be one of murmur2, crc32'],
    ];
    for (const [define, message] of refused) {
      expect(() => define(streams())).toThrow(TopologyError);
      expect(() => define(streams())).toThrow(message);
    }
  });

  test('a store tells where its keys are, unless a processor or a custom rule decides', () => {
    const builder = streams();
    const stream = builder.stream(LEFT, { partitioner: 'crc32' });
    stream.groupByKey().count({ store: 'direct' });
    stream.groupBy(String, string()).count({ store: 'regrouped' });
    stream.process(() => () => undefined, { stores: [keyValueStore('own', string(), string())] });
    builder.table(RIGHT, { store: 'custom', partitioner: 'custom' });
    const key = utf8Encode('a');
    const stores = builder.build().subtopologies.flatMap((each) => each.stores);
    expect(Object.fromEntries(stores.map(({ name, partitionOf }) => [name, partitionOf?.(key, 1_000)]))).toEqual({
      direct: partitionIn({ partitioner: 'crc32' }, key, 1_000),
      regrouped: partitionIn({}, key, 1_000),
    });
  });
});
