import { present } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { type Builder, describeApplication, planReset, streams, string, type Table, topic } from '../../src/index.ts';
import { pair } from '../dsl/scenario.ts';
import { metric, stage, until, untilCount, WORDS } from '../runtime/stage.ts';

const BASE_MS = Date.now() - 7_200_000;
const PRICES = topic('other', string(), string());
const OUT = topic('counts-as-text', string(), string());
const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };

async function prepared() {
  const on = await stage({ partitions: 3, settings: SETTINGS });
  await on.cluster.createTopic(OUT.name, { partitions: 3 });
  const results = on.watch(OUT.name, string());
  /** Sends a record in a transaction that holds its partition up. Returns a function that commits it. */
  async function begin(record: { value: string; partition: number; timestamp: number }) {
    const [sent, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const transaction = on.client.producer({ transactionalId: 'slow', value: string() }).transaction(async (open) => {
      await open.send(WORDS.name, record);
      sent.resolve();
      await end.promise;
    });
    await sent.promise;
    return async (): Promise<void> => {
      end.resolve();
      await transaction;
    };
  }
  return { ...on, begin, results, values: () => results.map(({ value }) => value) };
}

/** Passes on `PREVIOUS>VALUE` for each record, after two repartitions. */
function following(): Builder {
  const builder = streams();
  builder
    .stream(WORDS)
    .selectKey((value) => `${Number(value) % 5}`)
    .withCodecs({ key: string() })
    .repartition({ name: 'first' })
    .groupBy(() => 'all', string())
    .reduce((last, value) => `${last.split('>').at(-1)}>${value}`, { store: 'last' })
    .to(OUT);
  return builder;
}

const sameKey = (_row: unknown, key: string): string => key;

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const chainOf = (all: number[]): string[] => all.map((_, at) => all.slice(Math.max(0, at - 1), at + 1).join('>'));
const chain = (count: number): string[] => chainOf(range(count));

describe('order behind a repartition', () => {
  test.each([
    ['the stream', 'exactly-once'],
    ['both sides', 'at-least-once'],
  ] as const)('a backlog of orders gets the prices of its time; repartitioned: %s; %s', async (sides, guarantee) => {
    const on = await prepared();
    const count = 3_000;
    for (let index = 0; index < count; index++) {
      const [value, timestamp] = [`${Math.floor(index / 100)}`, BASE_MS + 1_000 * index];
      const key = sides === 'the stream' ? 'tea' : `price-${index}`;
      // A price counts for an order of the same ms.
      if (index % 100 === 0) on.producer.enqueue(PRICES.name, { key, value, timestamp });
      on.producer.enqueue(WORDS.name, { key: `order-${index}`, value, timestamp });
    }
    await on.producer.flush();
    const builder = streams();
    const byProduct = (from: typeof WORDS) =>
      builder
        .stream(from)
        .selectKey(() => 'tea')
        .withCodecs({ key: string() });
    const prices = sides === 'the stream' ? builder.table(PRICES) : byProduct(PRICES).toTable();
    byProduct(WORDS)
      .leftJoinTable(prices, (seen, billed) => (seen === billed ? 'right' : pair(seen, billed)))
      .to(OUT);
    await on.run(builder, { guarantee });
    await untilCount(() => on.results.length, count);
    expect(on.values().filter((value) => value !== 'right')).toEqual([]);
    expect(on.results.flatMap(({ headers }) => headers)).toEqual([]);
  });

  test('a fold sees a backlog in the order of time, and then live records, on two instances', async () => {
    const on = await prepared();
    const send = (index: number) => {
      // Three records in a row have one time and one partition.
      const group = Math.floor(index / 3);
      return on.producer.send(WORDS.name, { value: `${index}`, partition: group % 3, timestamp: BASE_MS + group });
    };
    await Promise.all(Array.from({ length: 600 }, (_, index) => send(index)));
    const app = await on.run(following());
    await on.run(following(), { client: on.connect() });
    await app.caughtUp();
    for (let index = 600; index < 660; index++) await send(index);
    await untilCount(() => on.results.length, 660);
    expect(on.values()).toEqual(chain(660));
  });

  test.each([
    ['in the future', Date.now() + 3_000_000, [3, 4, 5]],
    ['in the past', BASE_MS + 3_000_000, [5, 3, 4]],
  ])('records with a clock that is ahead, %s, hold no other up', async (_name, wrongMs, middle) => {
    const on = await prepared();
    for (let index = 0; index < 20; index++) {
      const [partition, timestamp] = index === 3 || index === 4 ? [0, wrongMs] : [index % 2, BASE_MS + index];
      on.producer.enqueue(WORDS.name, { value: `${index}`, partition, timestamp });
    }
    await on.producer.flush();
    await on.run(following());
    await until(on.values).toEqual(chainOf(range(20).toSpliced(3, 3, ...middle)));
  });

  test('a table that is older than its history joins what it knows, and the join can be removed again', async () => {
    const on = await prepared();
    const tableOnly = (): Builder => {
      const builder = streams();
      builder.table(PRICES);
      return builder;
    };
    for (const atMs of [0, 10, 20])
      await on.producer.send(PRICES.name, { key: 'tea', value: `${atMs}`, timestamp: BASE_MS + atMs });
    const first = await on.run(tableOnly(), { quietAfterMs: 20 });
    await until(async () => (await on.admin.listGroupOffsets('app')).map(({ metadata }) => metadata).join()).toContain(
      `streamTimeMs=${BASE_MS + 20}`,
    );
    await first.close();
    for (const atMs of [15, 25])
      await on.producer.send(WORDS.name, { key: 'tea', value: 'a', timestamp: BASE_MS + atMs });
    await on.producer.send(WORDS.name, { key: 'coffee', value: 'b', timestamp: BASE_MS + 15 });
    const builder = streams();
    builder.stream(WORDS).leftJoinTable(builder.table(PRICES), pair).to(OUT);
    const second = await on.run(builder);
    await until(() => on.values().sort()).toEqual(['a20', 'b_']);
    expect(metric(second, 'dropped_records_total')).toBe(1);
    await second.close();
    await on.run(tableOnly());
  });

  test('a reader that cannot hold the 40 MB that wait reads them again', async () => {
    const on = await prepared();
    const [count, padding] = [200, ' '.repeat(200_000)];
    const commit = await on.begin({ value: '0', partition: 2, timestamp: BASE_MS });
    for (let index = 1; index < count; index++)
      await on.producer.send(WORDS.name, { value: index + padding, partition: index % 2, timestamp: BASE_MS + index });
    const builder = streams();
    builder
      .stream(WORDS)
      .groupBy(() => 'all', string())
      .reduce((last, value) => `${last.split('>').at(-1)}>${value.trim()}`)
      .to(OUT);
    const app = await on.run(builder);
    await until(() => metric(app, 'processed_records_total')).toBe(count - 1);
    await commit();
    await until(on.values).toEqual(chain(count));
  });

  test('records that wait for a slow partition survive a restart, and those before them count once', async () => {
    const on = await prepared();
    const record = (index: number, partition: number) => ({ value: `${index}`, partition, timestamp: BASE_MS + index });
    for (const index of [1, 2]) await on.producer.send(WORDS.name, record(index, 1));
    const commit = await on.begin(record(3, 1));
    for (const index of [0, 4, 5, 6, 7]) await on.producer.send(WORDS.name, record(index, 0));
    const first = await on.run(following());
    await until(on.values).toEqual(chain(3));
    await first.close();
    const second = await on.run(following());
    await until(() => metric(second, 'task_lag')).toBeGreaterThan(0);
    await commit();
    await second.caughtUp();
    await until(on.values).toEqual(chain(8));
  });
});

describe('a stream joins a table on a cluster', () => {
  test.each([
    ['is 2 s faster', 2_000],
    ['has a clock that is 50 s ahead', 50_000],
    ['has a clock that is an hour ahead', 3_600_000],
  ])('a backlog gets the right rows if another producer of the table %s', async (_name, aheadMs) => {
    const on = await prepared();
    const builder = streams();
    const prices = builder.table(PRICES, { partitioner: 'custom' });
    builder.stream(WORDS, { partitioner: 'custom' }).leftJoinTable(prices, pair).to(OUT);
    for (let index = 0; index < 20; index++) {
      const record = { key: 'tea', value: `${index}`, partition: 0, timestamp: BASE_MS + 1_000 * index };
      const other = { ...record, key: 'other', timestamp: record.timestamp + aheadMs };
      for (const each of [other, other, record]) on.producer.enqueue(PRICES.name, each);
      on.producer.enqueue(WORDS.name, record);
    }
    await on.producer.flush();
    await on.run(builder);
    await until(on.values).toEqual(Array.from({ length: 20 }, (_, index) => `${index}${index}`));
  });

  test('a table that is not read ahead has the row for a record that older ones follow', async () => {
    const on = await prepared();
    const builder = streams();
    const prices = builder.table(PRICES);
    prices.join(prices, pair);
    builder.stream(WORDS).joinTable(prices, pair).to(OUT);
    const send = ({ name }: typeof WORDS, atS: number) =>
      on.producer.send(name, { key: 'tea', value: `@${atS}`, timestamp: BASE_MS + 1_000 * atS });
    for (const atS of [0, 20]) await send(PRICES, atS);
    for (const atS of [1, 30, 2, 3]) await send(WORDS, atS);
    await on.run(builder);
    await until(on.values).toEqual(['@1@0', '@30@20', '@2@0', '@3@0']);
  });

  test('an order meets the row of its user, although that has a clock which is 30 ms ahead', async () => {
    const on = await prepared();
    const builder = streams();
    builder.stream(WORDS).joinTable(builder.table(PRICES), pair).to(OUT);
    const signUpAndOrder = async (key: string): Promise<void> => {
      const timestamp = Date.now();
      await on.producer.send(PRICES.name, { key, value: key, timestamp });
      await on.producer.send(WORDS.name, { key, value: '+', timestamp: timestamp - 30 });
    };
    await signUpAndOrder('backlog');
    const app = await on.run(builder);
    await app.caughtUp();
    await signUpAndOrder('live');
    await until(on.values).toEqual(['+backlog', '+live']);
  });

  test('a record from 2099 behind a repartition does not end the history', async () => {
    const on = await prepared();
    const builder = streams();
    builder
      .stream(WORDS, { timestamp: Number })
      .repartition()
      .leftJoinTable(builder.table(PRICES), (_order, price) => `${price}`)
      .to(OUT);
    await on.producer.send(PRICES.name, { key: 'tea', value: 'old', timestamp: BASE_MS });
    const app = await on.run(builder);
    await app.caughtUp();
    await on.producer.send(WORDS.name, { key: 'tea', value: `${Date.UTC(2099, 0)}` });
    await app.caughtUp();
    await on.producer.send(PRICES.name, { key: 'tea', value: 'new', timestamp: BASE_MS + 200 });
    await app.caughtUp();
    await on.producer.send(WORDS.name, { key: 'tea', value: `${BASE_MS + 100}` });
    await until(on.values).toEqual(['old', 'old']);
  });

  test.each<[string, (users: Table<string, string>) => Table<string, string>, string[], string[]]>([
    ['is read ahead', (users) => users, ['guest_', 'sameOld'], ['moved', 'deleted']],
    [
      'is not read ahead',
      (users) => {
        users.join(users, pair);
        return users;
      },
      ['sameOld'],
      ['moved', 'deleted', 'guest'],
    ],
    ['is computed', (users) => users.join(users, String), [], ['same', 'moved', 'deleted', 'guest']],
    [
      'comes through a repartition',
      (users) => users.toStream().repartition({ name: 'copy' }).toTable(),
      ['sameOld'],
      ['moved', 'deleted', 'guest'],
    ],
    [
      'has new keys',
      (users) => users.toStream().selectKey(sameKey).withCodecs({ key: string() }).toTable(),
      [],
      ['same', 'moved', 'deleted', 'guest'],
    ],
    [
      'is a foreign-key join',
      (users) =>
        users
          .toStream()
          .repartition({ name: 'left' })
          .toTable()
          .joinForeign(users.toStream().repartition({ name: 'right' }).toTable(), sameKey, String, { value: string() }),
      [],
      ['same', 'moved', 'deleted', 'guest'],
    ],
  ])('a record whose row was compacted away is a dead letter, if the table %s', async (_name, use, results, lost) => {
    const on = await prepared();
    const users = topic('users', string(), string());
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '4096' };
    await on.cluster.createTopic(users.name, { partitions: 3, configs });
    const send = (to: typeof users, key: string, value: string | null, minute: number) =>
      on.producer.send(to.name, { key, value, partition: 0, timestamp: BASE_MS + 60_000 * minute });
    for (const key of ['same', 'moved', 'deleted']) await send(users, key, 'Old', 0);
    await send(users, 'moved', 'New', 30);
    await send(users, 'deleted', null, 30);
    await until(async () => {
      for (let count = 0; count < 3; count++) await send(users, 'other', 'x'.repeat(3_000), 30);
      await on.cluster.clock.advance(60_000);
      await using reader = on.client.consumer({ assignments: [{ topic: users.name, from: 'earliest' }], until: 'end' });
      return (await Array.fromAsync(reader)).map(({ offset }) => offset).slice(0, 2);
    }).toEqual([0n, 3n]);
    for (const key of ['same', 'moved', 'deleted', 'guest']) await send(WORDS, key, key, 10);
    for (const key of ['moved', 'deleted']) await send(WORDS, key, key, 40);
    const builder = streams();
    const custom = { partitioner: 'custom' } as const;
    builder
      .stream(WORDS, custom)
      .leftJoinTable(use(builder.table(users, custom)), pair)
      .to(OUT);
    const app = await on.run(builder);
    await until(() => on.values().sort()).toEqual(['deleted_', 'movedNew', ...results].sort());
    await app.caughtUp();
    const letters = on.watch('app-dead-letters', string());
    await until(() => letters.map(({ value }) => value).sort()).toEqual(lost.toSorted());
  });

  test('a reset names a compacted table as a loss only if it is joined', async () => {
    const on = await prepared();
    const builder = streams();
    const users = topic('users', string(), string());
    for (const name of [users.name, 'alone']) {
      await on.admin.createTopics([{ name, partitions: 3, configs: { 'cleanup.policy': 'compact' } }]);
      await on.producer.send(name, { key: 'ann', value: 'Ann', timestamp: BASE_MS });
    }
    builder.table(topic('alone', string(), string()));
    await on.producer.send(WORDS.name, { key: 'ann', value: 'a' });
    builder.stream(WORDS).joinTable(builder.table(users), pair).groupByKey().count();
    const app = await on.run(builder);
    await app.caughtUp();
    await app.close();
    const application = present(await describeApplication(on.client, 'app'), 'the application');
    const { losses } = await planReset(on.client, application);
    expect(losses.map(({ message }) => message)).toEqual([expect.stringContaining('topic users is compacted')]);
  });
});
