import { describe, expect, test } from 'vitest';
import { type Builder, streams, string, type Table, topic } from '../../src/index.ts';
import { OUT, pair } from '../dsl/scenario.ts';
import { metric, stage, until, WORDS } from '../runtime/stage.ts';

const BASE_MS = Date.now() - 600_000;
const [USERS, ACCOUNTS] = [topic('other', string(), string()), topic('accounts', string(), string())];
const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };

type Define = (builder: Builder) => Table<string, string>;

const PLAIN: Define = (builder) => builder.table(USERS);
const AGGREGATE: Define = (builder) => builder.stream(USERS).groupByKey().reduce(pair);
const COMPUTED: [string, Define][] = [
  ['an aggregate', AGGREGATE],
  [
    'an aggregate by a new key',
    (builder) =>
      builder
        .stream(USERS)
        .groupBy((_row, key) => key, string())
        .reduce(pair),
  ],
  [
    'a foreign-key join',
    (builder) => builder.table(ACCOUNTS).joinForeign(builder.table(USERS), String, pair, { value: string() }),
  ],
];

const TABLES: [string, Define][] = [['a table', PLAIN], ...COMPUTED];

async function prepared(define: Define) {
  const on = await stage({ partitions: 1, settings: SETTINGS });
  await on.cluster.createTopic(ACCOUNTS.name, { partitions: 1 });
  await on.cluster.createTopic(OUT.name, { partitions: 1 });
  const start = () => {
    const builder = streams();
    builder.stream(WORDS).leftJoinTable(define(builder), pair).to(OUT);
    return on.run(builder);
  };
  let app = await start();
  return {
    producer: on.producer,
    results: on.watch(OUT.name, string()),
    /** Sends a record, and returns the number of dead letters that it has caused. */
    async send({ name }: typeof USERS, key: string, atMs: number): Promise<number> {
      const before = metric(app, 'dropped_records_total');
      await on.producer.send(name, { key, value: name === USERS.name ? `${atMs}` : key, timestamp: BASE_MS + atMs });
      await app.caughtUp();
      return metric(app, 'dropped_records_total') - before;
    },
    async restart(): Promise<void> {
      await app.close();
      app = await start();
    },
  };
}

describe('a live stream joins a table whose producer lags', () => {
  test.each(TABLES)('%s: only a missed update is a dead letter, also after a restart', async (_name, define) => {
    const { send, restart } = await prepared(define);
    for (const key of ['ann', 'bob']) for (const to of [USERS, ACCOUNTS]) await send(to, key, 0);
    await send(WORDS, 'ann', 100);
    // The foreign-key join has then answered a request that is newer than the record.
    await send(ACCOUNTS, 'cyd', 105);
    expect([await send(USERS, 'bob', 80), await send(USERS, 'ann', 90), await send(USERS, 'ann', 110)]).toEqual([
      0, 1, 0,
    ]);
    await send(WORDS, 'ann', 200);
    await restart();
    expect([await send(USERS, 'ann', 190), await send(USERS, 'ann', 210)]).toEqual([1, 0]);
  });

  test('an update of the same ms is missed, and a first row that is at most a second newer', async () => {
    const { send } = await prepared(PLAIN);
    await send(USERS, 'ann', 0);
    for (const key of ['ann', 'bob', 'cyd']) await send(WORDS, key, 100);
    const updates = { ann: 100, dan: 500, bob: 1_100, cyd: 1_101 };
    const letters: string[] = [];
    for (const [key, atMs] of Object.entries(updates)) if ((await send(USERS, key, atMs)) > 0) letters.push(key);
    expect(letters).toEqual(['ann', 'bob']);
  });
});

describe('a live stream whose producer lags joins a computed table', () => {
  test.each(COMPUTED)('%s: a record meets the row of its place, or is late after a restart', async (_name, define) => {
    const { send, restart, results } = await prepared(define);
    for (const key of ['ann', 'bob']) for (const to of [USERS, ACCOUNTS]) await send(to, key, 0);
    await send(USERS, 'ann', 100);
    expect([await send(WORDS, 'ann', 90), await send(WORDS, 'ann', 100)]).toEqual([0, 0]);
    await send(USERS, 'ann', 200);
    await restart();
    expect([await send(WORDS, 'bob', 180), await send(WORDS, 'ann', 190), await send(WORDS, 'ann', 210)]).toEqual([
      0, 1, 0,
    ]);
    await until(() => results.map(({ value }) => /(100|200|0)$/.exec(value ?? '')?.[0])).toEqual([
      '0',
      '100',
      '0',
      '200',
    ]);
  });

  test('an update whose clock is 50 s ahead does not let records overtake the updates after it', async () => {
    const { send, producer, results } = await prepared(AGGREGATE);
    await send(USERS, 'ann', Date.now() - BASE_MS + 50_000);
    await producer.send(USERS.name, { key: 'bob', value: 'Bob' });
    await producer.send(WORDS.name, { key: 'bob', value: '+' });
    await until(() => results.map(({ value }) => value)).toEqual(['+Bob']);
  });
});
