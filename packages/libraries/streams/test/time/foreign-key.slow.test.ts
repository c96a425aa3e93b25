import { describe, expect, test } from 'vitest';
import { type Builder, type Stream, streams, string, type Table, TestDriver, topic } from '../../src/index.ts';
import { metric, stage, until, untilCount } from '../runtime/stage.ts';
import { drawing } from './cases.ts';

const BASE_MS = Date.now() - 5 * 86_400_000;
const textTopic = (name: string) => topic(name, string(), string());
const [ORDERS, ACCOUNTS, USERS, OUT] = [
  textTopic('orders'),
  textTopic('accounts'),
  textTopic('users'),
  textTopic('out'),
];
const TEXT = { value: string() };

type Rows = Table<string, string>;
interface Inputs {
  readonly orders: Stream<string | null, string>;
  readonly accounts: Rows;
  readonly users: Rows;
  readonly other: Rows;
}

/** A row is `FOREIGN-KEY:VERSION`. */
const ownerOf = (row: string): string | null => row.split(':')[0] || null;
const both = (left: string, right: string | null): string => `${left},${right}`;

async function prepared() {
  const settings = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };
  const on = await stage({ settings });
  for (const { name } of [ORDERS, ACCOUNTS, USERS, OUT]) await on.cluster.createTopic(name, { partitions: 3 });
  const results = on.watch(OUT.name, string());
  return { ...on, values: () => results.map(({ value }) => value).sort() };
}

function builderOf(join: (inputs: Inputs) => Stream<string | null, string>): Builder {
  const builder = streams();
  const [accounts, users, other] = [builder.table(ACCOUNTS), builder.table(USERS), builder.table(textTopic('other'))];
  join({ orders: builder.stream(ORDERS), accounts, users, other }).to(OUT);
  return builder;
}

const named = ({ accounts, users }: Inputs): Rows => accounts.leftJoinForeign(users, ownerOf, both, TEXT);
const copyOf = (rows: Rows, name: string): Rows => rows.toStream().repartition({ name }).toTable();
const countOf = (rows: Rows) => rows.toStream().groupByKey().count();
const joining = (it: Inputs) => it.orders.leftJoinTable(named(it), both);

describe('a stream joins the results of a foreign-key join', () => {
  test.each<[string, (inputs: Inputs) => Stream<string | null, string>, number]>([
    ['alone', joining, 120_000],
    [
      'before a processor',
      (it) => joining(it).process((context) => (value, key) => context.forward(key, value)),
      120_000,
    ],
    ['and the right table', (it) => joining(it).leftJoinTable(it.users, (value) => value), 200],
    [
      'through a second one',
      (it) =>
        it.orders.leftJoinTable(
          named(it).leftJoinForeign(it.other, ownerOf, (row) => row, TEXT),
          both,
        ),
      120_000,
    ],
    [
      'and a count of the left table, with copies',
      (it) =>
        joining({ ...it, accounts: copyOf(it.accounts, 'named') }).leftJoinTable(
          countOf(copyOf(it.accounts, 'counted')),
          (value, count) => `${value}#${count ?? 0}`,
        ),
      3,
    ],
  ])('%s: each order of a backlog meets the rows of its time, also across a restart', async (name, join, stepMs) => {
    const on = await prepared();
    const [draw, rows] = [drawing(stepMs), new Map<string, string | null>()];
    const [expected, counts]: [string[], Map<string, number>] = [[], new Map()];
    for (let index = 0; index < 1_500; index++) {
      const [account, user, timestamp] = [`a${draw(12)}`, `u${draw(4)}`, BASE_MS + stepMs * index];
      const set = (to: typeof USERS, key: string, value: string): void => {
        rows.set(key, draw(8) === 0 ? null : value);
        if (rows.get(key) !== null) counts.set(key, (counts.get(key) ?? 0) + 1);
        on.producer.enqueue(to.name, { key, value: rows.get(key) ?? null, timestamp });
      };
      if (index % 3 === 0) set(ACCOUNTS, account, `${draw(8) === 0 ? '' : user}:${index}`);
      else if (index % 6 === 1) set(USERS, user, `${index}`);
      else {
        const row = rows.get(account) ?? null;
        const count = name.includes('count') ? `#${counts.get(account) ?? 0}` : '';
        expected.push(both(`${index}`, row && both(row, rows.get(ownerOf(row) ?? '') ?? null)) + count);
        on.producer.enqueue(ORDERS.name, { key: account, value: `${index}`, timestamp });
      }
    }
    await on.producer.flush();
    const first = await on.run(builderOf(join));
    await until(() => metric(first, 'processed_records_total')).toBeGreaterThan(0);
    await first.close();
    await on.run(builderOf(join));
    await untilCount(() => on.values().length, expected.length);
    expect(on.values()).toEqual(expected.sort());
  });

  test.each<[string, (inputs: Inputs) => Rows, typeof USERS]>([
    ['two tables', named, USERS],
    ['a table with its copy', (it) => named({ ...it, users: copyOf(it.accounts, 'owners') }), ACCOUNTS],
  ])('%s: an order waits for a row that was written just before it', async (_name, join, owners) => {
    const on = await prepared();
    await on.producer.send(owners.name, { key: 'ann', value: ':Ann' });
    const keys = Array.from({ length: 20 }, (_, index) => `${index + 10}`);
    const order = async (key: string): Promise<void> => {
      await on.producer.send(ACCOUNTS.name, { key, value: 'ann' });
      await on.producer.send(ORDERS.name, { key, value: key });
    };
    for (const key of keys.slice(0, 10)) await order(key);
    const app = await on.run(builderOf((it) => it.orders.joinTable(join(it), both)));
    await app.caughtUp();
    for (const key of keys.slice(10)) await order(key);
    await until(on.values).toEqual(keys.map((key) => `${key},ann,:Ann`));
  });

  test('a table with its copy: each order of a backlog meets the rows of its time', async () => {
    const on = await prepared();
    const [draw, rows, expected] = [drawing(7), new Map<string, string>(), [] as string[]];
    for (let index = 0; index < 600; index++) {
      const [key, timestamp] = [`a${draw(6)}`, BASE_MS + 3 * index];
      const [row, value] = [rows.get(key), index % 2 === 0 ? `a${draw(6)}:${index}` : `${index}`];
      on.producer.enqueue(index % 2 === 0 ? ACCOUNTS.name : ORDERS.name, { key, value, timestamp });
      if (index % 2 === 0) rows.set(key, value);
      else expected.push(both(value, row ? both(row, rows.get(ownerOf(row) ?? '') ?? null) : null));
    }
    await on.producer.flush();
    const owners = (it: Inputs): Rows => copyOf(it.accounts, 'owners');
    await on.run(builderOf((it) => joining({ ...it, accounts: copyOf(it.accounts, 'owned'), users: owners(it) })));
    await untilCount(() => on.values().length, expected.length);
    expect(on.values()).toEqual(expected.sort());
  });

  test.each<[string, (inputs: Inputs) => Stream<string | null, string>]>([
    ['one table feeds both sides', (it) => joining({ ...it, users: it.accounts })],
    ['the stream meets a count of the left table', (it) => joining(it).leftJoinTable(countOf(it.accounts), String)],
  ])('it is refused if %s', (_name, join) => {
    expect(() => builderOf(join).build()).toThrow(/accounts must run ahead .*toStream\(\)\.repartition/);
  });

  test('the left table needs a codec', () => {
    const mapped = (it: Inputs) => joining({ ...it, accounts: it.accounts.mapValues((row) => row.trim()) });
    expect(() => builderOf(mapped)).toThrow('call withCodecs({ value: ... })');
  });
});

describe('a stream joins a table that is computed from a topic of its own task', () => {
  type Orders = Inputs['orders'];
  const regrouped = (orders: Orders): Rows =>
    orders
      .groupBy((_value, key) => key, string())
      .count({ store: 'totals' })
      .mapValues(String);
  const counted = (orders: Orders): Rows => orders.groupByKey().count().mapValues(String);
  const rekeyed = (orders: Orders): Orders => orders.selectKey((_value, key) => key).withCodecs({ key: string() });
  const withCount = (orders: Orders, counts: Rows): Orders => orders.leftJoinTable(counts, both);
  /** The value of an order is its number among those of its key. */
  const RECORDS = Array.from({ length: 300 }, (_, index) => ({
    key: `k${index % 5}`,
    value: `${Math.floor(index / 5) + 1}`,
    timestamp: BASE_MS + index,
  }));
  const EXPECTED = RECORDS.map(({ value }) => both(value, value)).sort();

  test.each<[string, (inputs: Inputs) => Orders]>([
    ['through a repartition', ({ orders }) => withCount(orders, regrouped(orders))],
    ['with a repartition of its own', ({ orders }) => withCount(orders.repartition(), regrouped(orders))],
    ['with a new key and a copy', ({ orders }) => withCount(rekeyed(orders), counted(orders.repartition()))],
    [
      'through a foreign-key join',
      ({ orders, users }) => withCount(orders, orders.toTable().leftJoinForeign(users, String, String, TEXT)),
    ],
  ])('%s: each record meets its own update, in a backlog and in the test driver', async (_name, join) => {
    using driver = new TestDriver(builderOf(join).build());
    driver.pipe(ORDERS, RECORDS);
    const results = driver.read(OUT).map(({ value }) => value);
    expect(results.sort()).toEqual(EXPECTED);
    const on = await prepared();
    await Promise.all(RECORDS.map((record) => on.producer.send(ORDERS.name, record)));
    await on.run(builderOf(join));
    await untilCount(() => on.values().length, EXPECTED.length);
    expect(on.values()).toEqual(EXPECTED);
  });

  test('a stream that joins a table waits for a count of that table', async () => {
    const on = await prepared();
    for (const record of RECORDS) for (const { name } of [USERS, ORDERS]) on.producer.enqueue(name, record);
    await on.producer.flush();
    await on.run(
      builderOf(({ orders, users }) =>
        withCount(orders, regrouped(users.toStream().mapValues(String))).joinTable(users, String),
      ),
    );
    await untilCount(() => on.values().length, EXPECTED.length);
    expect(on.values()).toEqual(EXPECTED);
  });

  test('a stream with a new key is refused if the table has no copy', () => {
    const builder = builderOf(({ orders }) => withCount(rekeyed(orders), counted(orders)));
    expect(() => builder.build()).toThrow('orders must run ahead');
  });

  test('an application keeps its state and the names of its stores when the repartition is added', async () => {
    const on = await prepared();
    const send = (records: typeof RECORDS) => Promise.all(records.map((each) => on.producer.send(ORDERS.name, each)));
    const numbered = (orders: Orders): Orders => counted(orders).toStream().mapValues(String);
    await send(RECORDS.slice(0, 150));
    // The tasks and stores that the join had without the repartition.
    const before = builderOf(({ orders }) => {
      const counts = regrouped(orders).toStream();
      orders.merge(counts.mapValues(String)).foreach(() => undefined);
      return numbered(orders).mapValues((value) => both(value, value));
    });
    const first = await on.run(before);
    await first.caughtUp();
    await first.close();
    await send(RECORDS.slice(150));
    await on.run(
      builderOf(({ orders }) => {
        const joined = withCount(orders, regrouped(orders));
        counted(joined);
        return joined;
      }),
    );
    await until(on.values).toEqual(EXPECTED);
  });
});
