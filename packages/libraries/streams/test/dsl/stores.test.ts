import { present } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Builder,
  bytes,
  type Codec,
  float64,
  int32,
  int64,
  json,
  sessions,
  streams,
  string,
  tumbling,
  type WindowOptions,
} from '../../src/index.ts';
import { MemoryStore } from '../../src/state/memory-store.ts';
import { keyOfText } from '../../src/stores/key-samples.ts';
import type { ByteEntry, KeyRange } from '../../src/task/byte-store.ts';
import { NO_REPORT } from '../../src/task/time-report.ts';
import { holds, LEFT, named, OUT, pair, RIGHT } from './scenario.ts';

const hex = (data: Uint8Array | null): string => Buffer.from(data ?? []).toString('hex');

class CountingStore extends MemoryStore {
  /** Calls, and entries that they have returned. */
  work = 0;

  override get(key: Uint8Array): Uint8Array | undefined {
    this.work++;
    return super.get(key);
  }

  override put(key: Uint8Array, value: Uint8Array): void {
    this.work++;
    super.put(key, value);
  }

  override range(range: KeyRange, countMax: number): readonly ByteEntry[] {
    const found = super.range(range, countMax);
    this.work += 1 + found.length;
    return found;
  }
}

/** Runs the first subtopology on stores that the test can watch. */
function bareTask(define: (builder: Builder) => unknown, kept?: ReadonlyMap<string, CountingStore>) {
  const builder = streams();
  define(builder);
  const subtopology = present(builder.build().subtopologies[0], 'a subtopology');
  const stores = kept ?? new Map(subtopology.stores.map(({ name }) => [name, new CountingStore()]));
  const sent: string[] = [];
  const task = subtopology.createTask({
    partition: 0,
    partitionCountOf: () => 1,
    time: {
      reports: new Map(subtopology.sources.map(({ name }) => [name, NO_REPORT])),
      quietAfterMs: Number.POSITIVE_INFINITY,
      nowMs: () => 0,
      horizonMs: () => Number.POSITIVE_INFINITY,
    },
    wallClockMs: () => 0,
    store: (name) => present(stores.get(name), name),
    send: (topic, { key, value }) => sent.push(`${topic.name} ${hex(key)} ${hex(value)}`),
    onBadRecord: ({ error }) => expect.unreachable(String(error)),
    onDropped: ({ step, reason }) => sent.push(`${reason} in ${step}`),
  });
  return {
    task,
    sent,
    stores,
    process(key: string, timestamp: number, from = LEFT): void {
      const record = { key: string().encode(key), value: string().encode('v'), timestamp, headers: [] };
      task.process(from, { topic: from.name, partition: 0, offset: 0n, ...record });
    },
    work: () => [...stores.values()].reduce((sum, store) => sum + store.work, 0),
    entries: () =>
      [...stores].flatMap(([name, store]) =>
        store.range({}, 1e9).map(([key, value]) => `${name} ${hex(key)} ${hex(value)}`),
      ),
  };
}

describe('stores', () => {
  test('a count reads and writes its key once between two flushes', () => {
    const { task, process, work } = bareTask((builder) => builder.stream(LEFT).groupByKey().count());
    for (let index = 0; index < 100; index++) process('k', index);
    expect([task.cachedCount, task.streamTimeMs]).toEqual([1, 99]);
    task.flush();
    expect([work(), task.cachedCount]).toEqual([2, 0]);
  });

  test.each<[string, (builder: Builder) => unknown]>([
    ['a join', (it) => it.stream(LEFT).outerJoin(it.stream(RIGHT), pair, { within: '1h', grace: 0 })],
    [
      'a session',
      (it) =>
        it
          .stream(LEFT)
          .groupByKey()
          .windowedBy(sessions('1h', { grace: 0 }))
          .count()
          .suppress(),
    ],
  ])('the work of %s for a record does not grow with the records of a hot key', (_name, define) => {
    const { process, work } = bareTask(define);
    for (let index = 0; index < 3_000; index++) process('hot', index);
    expect(work()).toBeLessThan(3_000 * 12);
  });

  test('expiry deletes in bounded steps, and reads little else', () => {
    const { task, process, entries, work } = bareTask((builder) =>
      builder
        .stream(LEFT)
        .groupByKey()
        .windowedBy(tumbling(10, { grace: 0 }))
        .count(),
    );
    for (let index = 0; index < 2_500; index++) process(String(index), 5);
    task.flush();
    process('k', 20);
    const sizes = [1, 2, 3].map(() => {
      task.flush();
      return entries().length;
    });
    expect(sizes).toEqual([1_502, 502, 3]);
    const before = work();
    task.flush();
    expect(work() - before).toBe(1);
  });

  test.each([
    ['an earlier grace', { grace: '20s' }, 16],
    ['version 0.3.0', {}, 8],
  ] as const)('a longer grace opens no window that %s has closed', (_name, longer, timeBytes) => {
    const counting = (options: WindowOptions) => (builder: Builder) =>
      builder
        .stream(LEFT)
        .groupByKey()
        .windowedBy(tumbling(10, options))
        .count({ store: 'counts' })
        .suppress()
        .toStream()
        .map(named)
        .mapValues(String)
        .to(OUT);
    const first = bareTask(counting({ grace: 0 }));
    for (const timestamp of [5, 6, 25]) first.process('k', timestamp);
    first.task.flush();
    const timeKey = Uint8Array.of(0, 0);
    for (const store of first.stores.values())
      store.put(timeKey, present(store.get(timeKey), 'the time').slice(0, timeBytes));
    const second = bareTask(counting(longer), first.stores);
    second.task.flush();
    const third = bareTask(counting(longer), first.stores);
    for (const timestamp of [7, 26, 25_000, 50_000, 75_000]) third.process('k', timestamp);
    const text = (line: string) => line.replace(/ ([\da-f]{2,})\b/g, (_, bytes) => ` ${Buffer.from(bytes, 'hex')}`);
    expect([...first.sent, ...third.sent].map(text).slice(0, 3)).toEqual([
      'out k[0,10] 2',
      'late in counts',
      'out k[20,30] 2',
    ]);
  });

  test('changelogs and internal topics keep their format', () => {
    const { task, process, entries, sent } = bareTask((builder) => {
      const input = builder.stream(LEFT);
      input
        .groupByKey()
        .windowedBy(tumbling(10, { grace: 0 }))
        .count({ store: 'window' })
        .suppress({ store: 'held' });
      input
        .groupByKey()
        .windowedBy(sessions(10, { grace: 0 }))
        .reduce(pair, { store: 'session' });
      input.leftJoin(builder.stream(RIGHT), pair, { within: 5, grace: 0, name: 'join' });
      input.toTable({ store: 'table' }).groupBy(String, string()).reduce({ add: pair, subtract: pair, store: 'group' });
    });
    process('k', 17);
    task.flush();
    expect([...entries(), ...sent]).toMatchInlineSnapshot(`
      [
        "window 0000 00000000000000110000000000000012",
        "window 0001 000000000000000a",
        "window 01000000000000000100000000000000016b000000000000000a0000000000000000 00000000000000110000000000000001",
        "held 0000 00000000000000110000000000000012",
        "held 0200000000000000146b000000000000000a 00000000000000110000000000000001",
        "session 0000 00000000000000110000000000000012",
        "session 0001 0000000000000011",
        "session 01000000000000000000000000000000016b00000000000000110000000000000011 000000000000001176",
        "join-left 0000 00000000000000110000000000000012",
        "join-left 0001 0000000000000011",
        "join-left 0002 0000000000000000",
        "join-left 01000000000000000100000000000000016b00000000000000110000000000000000 76",
        "join-left 0200000000000000116b0000000000000000 76",
        "table 6b 000000000000001176",
        "group-repartition 76 0000000000000000000000000000000276",
      ]
    `);
  });

  test.each<[Codec<unknown>, string, unknown]>([
    [string(), '12', '12'],
    [string(), '{"a":1}', '{"a":1}'],
    [string(), '"q"', '"q"'],
    [string(), 'true', 'true'],
    [int32(), '-12', -12],
    [int64(), '9007199254740993', 9007199254740993n],
    [float64(), '12', 12],
    [json(), '{ "a": 1 }', { a: 1 }],
    [json(), 'ann', 'ann'],
    [json(), '"12"', '12'],
    [bytes(), 'A', Uint8Array.of(65)],
    [bytes(), '[1]', string().encode('[1]')],
  ])('the key of a query is read as its codec needs it: %#', (codec, text, key) => {
    expect(keyOfText(codec, text)).toEqual(codec.encode(key));
  });

  test('text that is no key of the codec is rejected', () => {
    expect(() => keyOfText(int32(), 'ann')).toThrow('"ann" is not a key of this store');
  });

  test('the store of the driver equals a sorted list', async () => {
    const store = new MemoryStore();
    const key = (number: number): Uint8Array => Uint8Array.of(number >> 8, number);
    const model = new Set<number>();
    await holds(
      fc.tuple(fc.nat(3_000), fc.nat(900), fc.boolean(), fc.nat(3_000), fc.nat(3_000), fc.boolean()),
      ([from, count, isPut, start, end, isReversed]) => {
        for (let number = from; number < from + count; number++) {
          if (isPut) store.put(key(number), key(number));
          else store.delete(key(number));
          model[isPut ? 'add' : 'delete'](number);
        }
        const inside = [...model]
          .filter((number) => number >= start && number < end)
          .sort((a, b) => (isReversed ? b - a : a - b));
        const found = store.range({ start: key(start), end: key(end), isReversed }, 600);
        expect(found.map(([it]) => hex(it))).toEqual(inside.slice(0, 600).map((it) => hex(key(it))));
      },
    );
  });
});
