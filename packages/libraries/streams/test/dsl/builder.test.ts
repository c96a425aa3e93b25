import { describe, expect, expectTypeOf, test } from 'vitest';
import {
  type Builder,
  hopping,
  int64,
  json,
  keyValueStore,
  type Stream,
  sessions,
  streams,
  string,
  type Table,
  type Topic,
  TopologyError,
  topic,
  tumbling,
  type Windowed,
  windowed,
} from '../../src/index.ts';
import { partitionCounts } from '../../src/topology/partition-counts.ts';
import type { Topology } from '../../src/topology/topology.ts';
import { LEFT, OUT, pair, RIGHT } from './scenario.ts';

function built(define: (builder: Builder) => unknown): Topology {
  const builder = streams();
  define(builder);
  return builder.build();
}

const sized = (name: string, partitions: number) => topic(name, string(), string(), { partitions });
const JSON_KEYS = topic('json', json<string>(), string());

describe('builder', () => {
  test('types flow through the steps', () => {
    type Order = { user: string; total: number };
    const builder = streams();
    const orders = builder.stream(topic('orders', string(), json<Order>()));
    const counts = orders
      .filter((order) => order.total > 0)
      .groupBy((order) => order.user, string())
      .windowedBy(tumbling('5m', { grace: '1m' }))
      .count({ store: 'counts' });
    counts.to(topic('orders-per-user', windowed(string()), int64()));
    expectTypeOf(orders).toEqualTypeOf<Stream<string | null, Order>>();
    expectTypeOf(counts.suppress()).toEqualTypeOf<Table<Windowed<string>, bigint>>();
    expectTypeOf(counts.toStream().filter((count) => count !== null)).toEqualTypeOf<Stream<Windowed<string>, bigint>>();
    expectTypeOf(orders.map((order) => [order.total, order.user])).toEqualTypeOf<Stream<number, string>>();
    expectTypeOf(orders.branch(() => true)).toEqualTypeOf<[typeof orders, typeof orders]>();
    orders.leftJoinTable(builder.table(RIGHT), (order, name) =>
      expectTypeOf([order, name] as const).toEqualTypeOf<readonly [Order, string | null]>(),
    );
    expectTypeOf<Topic<string, bigint>>().not.toExtend<Parameters<typeof counts.to>[0]>();
    expectTypeOf<Topic<Windowed<string>, number>>().not.toExtend<Parameters<typeof counts.to>[0]>();
    expectTypeOf<Topic<string, string>>().not.toExtend<Parameters<Stream<string, string | number>['to']>[0]>();
    expect(builder.build().subtopologies.map(({ name }) => name)).toEqual(['orders', 'counts-repartition']);
  });

  test('names survive new steps and another order', () => {
    const count = (input: Stream<string | null, string>) => input.groupBy((value) => value, string()).count();
    const names = ({ subtopologies }: Topology) =>
      subtopologies.map(({ name, stores }) => [name, ...stores.map((it) => `${it.name} ${it.layout}`)]);
    const before = names(built((builder) => count(builder.stream(LEFT))));
    const after = built((builder) => {
      builder.table(RIGHT);
      count(builder.stream(LEFT).filter(Boolean).mapValues(String));
    });
    expect(before).toEqual([['left'], ['left-count-repartition', 'left-count key-value:count']]);
    expect(names(after)).toEqual([...before, ['right', 'right key-value']]);
  });

  test.each<[string, (builder: Builder) => unknown]>([
    ['reads no topic', () => undefined],
    ['is not a valid name', () => topic('a"]-->b', string(), string())],
    ['is not a valid name', (it) => it.table(LEFT, { store: '..' })],
    ['read it once', (it) => [it.stream(LEFT), it.table(LEFT)]],
    [
      "two steps have the store left-count: give one of them a 'store'",
      (it) => {
        const grouped = it.stream(LEFT).groupByKey();
        return [grouped.count(), grouped.windowedBy(tumbling(5)).count()];
      },
    ],
    ['two steps have the store a_b', (it) => [it.table(LEFT, { store: 'a.b' }), it.table(RIGHT, { store: 'a_b' })]],
    [
      'pass the same keyValueStore()',
      (it) =>
        it.stream(LEFT).process(() => () => 0, { stores: [1, 2].map(() => keyValueStore('s', string(), string())) }),
    ],
    ['call withCodecs({ value: ... })', (it) => it.stream(LEFT).mapValues(Number).toTable()],
    ['call withCodecs({ key: ... })', (it) => it.stream(LEFT).selectKey(Number).groupByKey().count()],
    ['a has 2, b has 3: call repartition()', (it) => it.stream(sized('a', 2)).joinTable(it.table(sized('b', 3)), pair)],
    [
      'a has 2, b has 3',
      (it) =>
        it
          .stream(sized('a', 2))
          .merge(it.stream(sized('b', 3)))
          .groupByKey()
          .count(),
    ],
    ['whose keys have different codecs', (it) => it.stream(JSON_KEYS).joinTable(it.table(RIGHT), pair)],
    ['different builders', (it) => it.stream(LEFT).merge(streams().stream(RIGHT))],
    ['already built', (it) => [it.stream(LEFT), it.build(), it.stream(RIGHT)]],
    [
      "needs the option 'merge'",
      (it) =>
        it.stream(LEFT).groupByKey().windowedBy(sessions(5)).aggregate({ initial: String, add: pair, value: string() }),
    ],
    ['needs a table that windowedBy()', (it) => it.table(topic('w', windowed(string()), string())).suppress()],
    ['the size of a window must be 1 to', () => tumbling('0s')],
    ['grace must be 0 to', () => tumbling('1s', { grace: '-1s' })],
    ['times its advance', () => hopping('1d', { advance: 1 })],
  ])('rejects with advice: %s', (advice, define) => {
    expect(() => built(define)).toThrow(TopologyError);
    expect(() => built(define)).toThrow(advice);
  });

  test('internal topics get the partitions of what they are joined with, or of their writers', () => {
    const topology = built((builder) => {
      const rekeyed = builder.stream(JSON_KEYS).withCodecs({ key: string() });
      rekeyed.joinTable(builder.table(RIGHT), pair, { name: 'joined' });
      rekeyed.groupByKey().count({ store: 'counts' });
      rekeyed.repartition({ name: 'wide', partitions: 9 }).groupBy(String, string()).count({ store: 'later' });
    });
    expect(Object.fromEntries(partitionCounts(topology, (name) => (name === 'json' ? 2 : 5)))).toEqual({
      json: 2,
      right: 5,
      'joined-repartition': 5,
      'counts-repartition': 2,
      'wide-repartition': 9,
      'later-repartition': 9,
    });
  });

  test('the partitions in the cluster must fit joins and declarations', () => {
    const topology = built((builder) => builder.table(LEFT).join(builder.table(sized('b', 3)), pair));
    expect(() => partitionCounts(topology, (name) => (name === 'b' ? 3 : 4))).toThrow('b has 3, left has 4');
    expect(() => partitionCounts(topology, () => 4)).toThrow('topic b has 4 partitions, but the topology declares 3');
  });

  test('describe draws topics, steps and stores', () => {
    const builder = streams();
    builder.stream(LEFT).groupBy(String, string()).reduce(pair, { store: 'all' }).to(OUT);
    expect(builder.describe()).toMatchInlineSnapshot(`
      "flowchart TD
        s0("stream")
        n0[["left"]]
        n0 --> s0
        s1("selectKey")
        s0 --> s1
        s2("to")
        s1 --> s2
        n1[/"all-repartition"/]
        s2 --> n1
        s3("repartition")
        n1 --> s3
        s4("reduce")
        s3 --> s4
        n2[("all")]
        s4 -.- n2
        s5("to")
        s4 --> s5
        n3[["out"]]
        s5 --> n3
      "
    `);
  });
});
