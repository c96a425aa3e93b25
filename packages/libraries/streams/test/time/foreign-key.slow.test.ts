import { describe, expect, test } from 'vitest';
import { type Builder, type Stream, streams, string, type Table, topic } from '../../src/index.ts';
import { metric, stage, until } from '../runtime/stage.ts';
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
      'and a count of the left table',
      (it) => joining(it).leftJoinTable(it.accounts.toStream().groupByKey().count(), (value) => value),
      3,
    ],
  ])('%s: each order of a backlog meets the rows of its time, also across a restart', async (_name, join, stepMs) => {
    const on = await prepared();
    const [draw, rows] = [drawing(stepMs), new Map<string, string | null>()];
    const expected: string[] = [];
    for (let index = 0; index < 1_500; index++) {
      const [account, user, timestamp] = [`a${draw(12)}`, `u${draw(4)}`, BASE_MS + stepMs * index];
      const set = (to: typeof USERS, key: string, value: string): void => {
        rows.set(key, draw(8) === 0 ? null : value);
        on.producer.enqueue(to.name, { key, value: rows.get(key) ?? null, timestamp });
      };
      if (index % 3 === 0) set(ACCOUNTS, account, `${draw(8) === 0 ? '' : user}:${index}`);
      else if (index % 6 === 1) set(USERS, user, `${index}`);
      else {
        const row = rows.get(account) ?? null;
        expected.push(both(`${index}`, row && both(row, rows.get(ownerOf(row) ?? '') ?? null)));
        on.producer.enqueue(ORDERS.name, { key: account, value: `${index}`, timestamp });
      }
    }
    await on.producer.flush();
    const first = await on.run(builderOf(join));
    await until(() => metric(first, 'processed_records_total')).toBeGreaterThan(0);
    await first.close();
    await on.run(builderOf(join));
    await until(() => on.values().length).toBe(expected.length);
    expect(on.values()).toEqual(expected.sort());
  });

  test.each<[string, (inputs: Inputs) => Rows, typeof USERS]>([
    ['two tables', named, USERS],
    ['a table with itself', (it) => named({ ...it, users: it.accounts }), ACCOUNTS],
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

  test('a stream that is repartitioned waits for a table that is computed from it', async () => {
    const on = await prepared();
    const keys = ['ann', 'bob', 'cyd'];
    for (const key of keys) await on.producer.send(ORDERS.name, { key, value: key });
    await on.run(
      builderOf(({ orders }) =>
        orders.repartition().joinTable(orders.groupBy(String, string()).count(), (key, count) => key + count),
      ),
    );
    await until(on.values).toEqual(['ann1', 'bob1', 'cyd1']);
  });

  test('the left table needs a codec', () => {
    const mapped = (it: Inputs) => joining({ ...it, accounts: it.accounts.mapValues((row) => row.trim()) });
    expect(() => builderOf(mapped)).toThrow('call withCodecs({ value: ... })');
  });
});
