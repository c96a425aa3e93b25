import { present } from '@moldau/base';
import { deadLetterFacts } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import {
  type Application,
  applicationProgress,
  type Builder,
  describeApplication,
  json,
  streams,
  string,
  topic,
  tumbling,
} from '../../src/index.ts';
import { WITNESS_COUNT } from '../../src/task/partition-time.ts';
import { LEAD_COUNT_MAX } from '../../src/time/lead.ts';
import { LEFT, OUT, pair } from '../dsl/scenario.ts';
import { COUNTS, metric, stage, until, WORDS } from '../runtime/stage.ts';
import { CASES, drawing, END, END_MS, inputsOf } from './cases.ts';

const HOUR_MS = 3_600_000;
const BASE_MS = Math.floor(Date.now() / HOUR_MS - 3) * HOUR_MS;
const OTHER = topic('other', string(), string());

type Stage = Awaited<ReturnType<typeof stage>>;

/** Counts each value in windows of 5 minutes. The keys of the results are the value and the minute. */
function windowing({ isFinal = false, isRegrouped = true } = {}): Builder {
  const builder = streams();
  const words = builder.stream(WORDS, { partitioner: 'custom' });
  const grouped = isRegrouped ? words.groupBy((word) => word, string()) : words.groupByKey();
  const counts = grouped.windowedBy(tumbling('5m', { grace: 0 })).count({ store: 'counts' });
  (isFinal ? counts.suppress() : counts)
    .toStream()
    .selectKey((_, { key, startMs }) => `${key}${(startMs - BASE_MS) / 60_000}`)
    .to(COUNTS);
  return builder;
}

async function send({ producer }: Stage, partition: number, ...times: number[]): Promise<void> {
  for (const atMs of times)
    await producer.send('words', { key: 'a', value: 'a', partition, timestamp: BASE_MS + atMs });
}

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);

describe('event time on a cluster', () => {
  test.each([
    ['grpc', 'exactly-once'],
    ['kafka', 'exactly-once'],
    ['grpc', 'at-least-once'],
  ] as const)('two partitions with the times 0 and 1 h lose no record: %s, %s', async (protocol, guarantee) => {
    const on = await stage({ protocol });
    for (const partition of [0, 1]) await send(on, partition, 0, HOUR_MS);
    const app = await on.run(windowing({ isFinal: true }), { guarantee, quietAfterMs: 500 });
    await until(on.totals).toEqual({ a0: 2 });
    for (const partition of [0, 1]) await send(on, partition, 2 * HOUR_MS);
    await until(on.totals).toEqual({ a0: 2, a60: 2 });
    expect(metric(app, 'task_time_seconds')).toBe((4 * (BASE_MS + 2 * HOUR_MS)) / 1000);
  });

  test("the guide's first topology counts a backlog of 36,000 orders", async () => {
    const { run, client, totals } = await stage({ partitions: 3 });
    const orders = topic('words', string(), json<{ user: string; total: number }>());
    const producer = client.producer({ key: orders.key, value: orders.value });
    for (let index = 0; index < 36_000; index++) {
      const value = { user: `user-${index % 7}`, total: 1 };
      producer.enqueue(orders.name, { key: `${index}`, value, timestamp: BASE_MS + 100 * index });
    }
    await producer.flush();
    const builder = streams();
    builder
      .stream(orders)
      .filter((order) => order.total > 0)
      .groupBy((order) => order.user, string())
      .windowedBy(tumbling('5m', { grace: '1m' }))
      .count({ store: 'counts' })
      .toStream({ updates: 'latest' })
      .selectKey((_, { key, startMs }) => `${key} ${startMs}`)
      .to(COUNTS);
    const app = await run(builder);
    await expect.poll(() => sum(Object.values(totals())), { timeout: 50_000 }).toBe(36_000);
    expect(metric(app, 'dropped_records_total')).toBe(0);
  });

  test('30 orders in three partitions add up to 3,000 cents', async () => {
    const { run, client, totals } = await stage({ partitions: 3 });
    const orders = topic('words', string(), json<{ user: string; cents: number }>());
    const producer = client.producer({ key: orders.key, value: orders.value });
    const startMs = Math.floor(Date.now() / 2_000) * 2_000;
    for (let index = 0; index < 30; index++) {
      const value = { user: index % 2 === 0 ? 'ann' : 'bob', cents: 100 };
      await producer.send(orders.name, { key: `o${index}`, value, timestamp: startMs + 200 * index });
    }
    const builder = streams();
    builder
      .stream(orders)
      .groupBy((order) => order.user, string())
      .windowedBy(tumbling('2s', { grace: 0 }))
      .aggregate({ value: json<number>(), initial: () => 0, add: (total, { cents }) => total + cents })
      .toStream()
      .map((cents, { key, startMs: atMs }) => [`${key}${atMs}`, BigInt(cents ?? 0)])
      .to(COUNTS);
    await run(builder);
    await until(() => sum(Object.values(totals()))).toBe(3_000);
  });

  test.each([true, false])('a quiet partition closes as the others advance; regrouped: %s', async (isRegrouped) => {
    const on = await stage({ partitions: 3 });
    await send(on, 0, 0);
    await send(on, 1, HOUR_MS, HOUR_MS);
    const first = await on.run(windowing({ isFinal: true, isRegrouped }), { quietAfterMs: 50 });
    await until(on.totals).toEqual({ a0: 1 });
    await first.close();
    await on.run(windowing({ isFinal: true, isRegrouped }), { quietAfterMs: 50, wallClockDelayMs: 1_000 });
    await until(on.totals).toEqual({ a0: 1, a60: 2 });
  });

  test('an older record after a pause is late, and the log names quietAfterMs', async () => {
    const on = await stage();
    await send(on, 0, 0);
    await send(on, 1, HOUR_MS, HOUR_MS);
    await on.run(windowing({ isFinal: true }), { quietAfterMs: 50 });
    await until(on.totals).toEqual({ a0: 1 });
    await send(on, 0, 1);
    await until(() => on.logged('streams.records_dropped')).toMatchObject([
      { reason: 'late', count: 1, advice: expect.stringMatching(/paused.*raise the option quietAfterMs/) },
    ]);
  });

  test('one record from the far future makes no other late, and is logged', async () => {
    const on = await stage({ settings: { 'log.message.timestamp.after.max.ms': 2_000 * HOUR_MS } });
    await send(on, 0, 0, 1_000 * HOUR_MS, 1, HOUR_MS);
    await send(on, 1, 2, HOUR_MS);
    await on.run(windowing({ isFinal: true }), { quietAfterMs: 500 });
    await until(on.totals).toEqual({ a0: 3 });
    expect(on.logged('streams.time_in_future')[0]).toMatchObject({ timestampMs: BASE_MS + 1_000 * HOUR_MS });
  });

  test('late records of a backlog are logged once, go to their topic, and are counted across restarts', async () => {
    const on = await stage();
    for (let count = 0; count < WITNESS_COUNT; count++)
      on.producer.enqueue('words', { key: 'a', value: 'a', partition: 0, timestamp: BASE_MS + HOUR_MS });
    await send(on, 0, 1, 2, 3);
    const dropped = on.watch('other', string());
    const options = { deadLetterTopic: 'other' };
    const first = await on.run(windowing(), options);
    await until(() =>
      dropped.map(({ key, value, headers }) => ({ key, value, ...deadLetterFacts(headers) })),
    ).toMatchObject(
      [1, 2, 3].map((atMs) => ({
        key: 'a',
        value: 'a',
        timestamp: `${BASE_MS + atMs}`,
        dropped: 'late',
        step: 'counts',
      })),
    );
    await send(on, 0, 4);
    await until(() => dropped).toHaveLength(4);
    expect(on.logged('streams.records_dropped')).toMatchObject([{ step: 'counts', reason: 'late' }]);
    await first.close();
    expect(sum(on.logged('streams.records_dropped').map(({ count }) => Number(count)))).toBe(4);

    await send(on, 0, 5);
    await on.run(windowing(), options);
    await until(async () => {
      const application = await describeApplication(on.client, 'app');
      return application && applicationProgress(application, 'app-counts-repartition').dropped;
    }).toEqual({ late: 5 });
  });

  test('a task that is far ahead waits, here for an open transaction in another partition', async () => {
    const on = await stage();
    const [sent, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const transaction = on.client.producer({ transactionalId: 'slow', value: string() }).transaction(async (open) => {
      await open.send('words', { value: 'a', partition: 1, timestamp: BASE_MS });
      sent.resolve();
      await end.promise;
    });
    await sent.promise;
    const count = LEAD_COUNT_MAX + 10;
    for (let index = 0; index < count; index++)
      on.producer.enqueue('words', { value: index < count - 1 ? '' : 'a', partition: 0, timestamp: BASE_MS + HOUR_MS });
    await on.producer.flush();
    const builder = streams();
    const words = builder.stream(WORDS).filter((word) => word !== '');
    words
      .groupBy(String, string())
      .windowedBy(tumbling('5m', { grace: 0 }))
      .count({ store: 'counts' });
    const app = await on.run(builder, { quietAfterMs: 20 });
    await until(async () => {
      const commits = await on.admin.listGroupOffsets('app');
      return commits.find((each) => each.topic === 'words' && each.partition === 0)?.offset;
    }).toBe(BigInt(LEAD_COUNT_MAX));
    end.resolve();
    await transaction;
    await until(() => metric(app, 'processed_records_total')).toBe(count + 3);
    expect(metric(app, 'dropped_records_total')).toBe(0);
  });

  test('a table waits for the backlog of the repartitioned stream that joins it', async () => {
    const { run, producer, watch, cluster } = await stage({ partitions: 1 });
    await cluster.createTopic(OUT.name, { partitions: 1 });
    for (const atMs of [0, 10, 20]) {
      await producer.send('other', { key: 'a', value: `${atMs}`, timestamp: BASE_MS + atMs });
      await producer.send('words', { value: 'a', timestamp: BASE_MS + atMs + 1 });
    }
    const builder = streams();
    builder.stream(WORDS).selectKey(String).joinTable(builder.table(OTHER), pair).to(OUT);
    const joined = watch(OUT.name, string());
    await run(builder);
    await until(() => joined.map(({ value }) => value)).toEqual(['a0', 'a10', 'a20']);
  });

  test('time goes on from the commits of an older version', async () => {
    const on = await stage();
    await send(on, 0, 0);
    const first = await on.run(windowing({ isFinal: true }));
    await until(() => metric(first, 'processed_records_total')).toBe(2);
    await first.close();
    const commits = await on.admin.listGroupOffsets('app');
    await on.admin.alterGroupOffsets(
      'app',
      commits.map(({ topic: name, partition, offset = 0n, metadata }) => {
        return { topic: name, partition, offset, metadata: metadata.split(' ')[0] };
      }),
    );
    for (const partition of [0, 1]) await send(on, partition, 1, HOUR_MS);
    await on.run(windowing({ isFinal: true }), { quietAfterMs: 500 });
    await until(on.totals).toEqual({ a0: 3 });
  });

  test.each([
    [1, 'suppressed windows in a chain'],
    [2, 'late records'],
  ])('seed %d: %s equals a model while instances come and go', async (seed, name) => {
    const [draw, each] = [drawing(seed), present(CASES[name], name)];
    const on = await stage();
    const partitions = 2 + draw(3);
    for (const { name: created } of [LEFT, OUT]) await on.cluster.createTopic(created, { partitions });
    const inputs = inputsOf(each, draw, partitions);
    const results = on.watch(OUT.name, string());
    const apps: Application[] = [];
    for (let round = 0; round < 4; round++) {
      // Each partition gets its records at another time, so some are far behind.
      const due = inputs.filter(({ partition }, index) => Math.min(3, Math.floor(index / 20) + partition) === round);
      for (const input of due) await on.producer.send(LEFT.name, input);
      const builder = streams();
      each.define(builder);
      const app = await on.run(builder, { quietAfterMs: round < 3 ? Number.POSITIVE_INFINITY : 50 });
      await until(() => metric(app, 'rebalances_total')).toBeGreaterThan(0);
      apps.push(app);
      if (apps.length > 2) await apps.splice(draw(2), 1)[0]?.close();
    }
    await apps[0]?.close();
    await on.producer.send(LEFT.name, { value: END, timestamp: END_MS });
    await until(() => results.map(({ key, value }) => `${key}=${value}`).sort()).toEqual(each.expected(inputs).sort());
  });
});
