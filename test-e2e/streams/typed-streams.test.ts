import { createClient, defineTopic, partitionOfKey } from '@moldau/client';
import { frame } from '@moldau/registry-client';
import {
  type Builder,
  bytes,
  int64,
  json,
  type Stream,
  streams,
  string,
  TestDriver,
  type TestDriverOptions,
  topic,
  windowed,
} from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { z } from 'zod';

/* One declaration of a topic in streams, the client and the test cluster. typed-topics.process.test.ts adds a registry. */

const WAIT = { timeout: 30_000, interval: 10 };
const AT = '2026-01-02T03:04:05.000Z';
const ORDER = z.object({
  user: z.string(),
  cents: z.int().transform((cents) => 2 * cents),
  count: z.int().default(1),
  at: z.iso.datetime().transform((text) => new Date(text)),
});
const orders = defineTopic('orders', { value: ORDER, partitions: 3 });
const lines = defineTopic('lines', { value: string() });

function driverOf(define: (builder: Builder) => unknown, options?: TestDriverOptions): TestDriver {
  const builder = streams({ cacheBytesMax: 0 });
  define(builder);
  return new TestDriver(builder.build(), { partitions: 1, ...options });
}

function framed(text: string): Uint8Array {
  return frame(7, Buffer.from(text));
}

describe('typed topics in a topology', () => {
  test('steps get the output of the schema, once transformed, also after a repartition and from a store', () => {
    using driver = driverOf((builder) =>
      builder
        .stream(orders)
        .groupBy(({ user }) => user, string())
        .reduce((sum, order) => ({ ...order, at: sum.at, cents: sum.cents + order.cents }))
        .mapValues(({ cents, count, at }) => `${cents} ${count} ${at.toISOString()}`)
        .to(lines),
    );
    driver.pipe(orders, { value: { user: 'ann', cents: 1, at: AT } });
    driver.restart();
    driver.pipe(orders, { value: { user: 'ann', cents: 10, at: AT } });
    expect(driver.read(lines).map(({ value }) => value)).toEqual([`2 1 ${AT}`, `22 1 ${AT}`]);
  });

  test.each(['each', 'latest'] as const)('a sink takes the input of its schema, with %s update', (updates) => {
    using driver = driverOf((builder) =>
      builder
        .table(lines)
        .mapValues((user) => ({ user, cents: 1, at: AT }))
        .to(orders, { updates }),
    );
    driver.pipe(lines, { key: 'a', value: 'ann' });
    expect(driver.read(orders)).toMatchObject([{ value: { user: 'ann', cents: 2, count: 1, at: new Date(AT) } }]);
  });

  test('records that do not fit are bad records, and frames are read', () => {
    const bad: string[] = [];
    const names = defineTopic('names', { value: z.string().min(1) });
    using driver = driverOf(
      (builder) =>
        builder
          .stream(orders)
          .mapValues(({ user }) => user)
          .to(names),
      {
        onBadRecord: ({ stage, error }) => bad.push(`${stage}: ${String(error)}`),
      },
    );
    const order = (user: unknown): string => JSON.stringify({ user, cents: 1, at: AT });
    const values = [order('ann'), order(5), order(''), '\u0002avro'].map((text) => ({ value: framed(text) }));
    driver.pipe(topic('orders', string(), bytes()), values);
    expect(driver.read(names).map(({ value }) => value)).toEqual(['ann']);
    expect(bad).toEqual([
      expect.stringMatching(/^deserialization: ValidationError: the value for topic orders .*\$\.user/),
      expect.stringMatching(/^serialization: ValidationError: the value for topic names/),
      expect.stringMatching(/^deserialization: .* is not JSON, but has the frame of schema 7, which may be Avro/),
    ]);
  });

  test('keys with a schema meet, whatever their frame, their spelling and their partition', () => {
    const key = z.looseObject({ shop: z.int(), id: z.int() });
    const users = defineTopic('users', { key, value: z.string(), partitions: 4 });
    const cities = defineTopic('cities', { key, value: z.string() });
    const clicks = defineTopic('clicks', { key, value: z.string(), partitions: 3 });
    using driver = driverOf((builder) =>
      builder
        .stream(clicks)
        .joinTable(builder.table(users), (_, user) => user)
        .joinGlobal(
          builder.globalTable(cities),
          (_, of) => of && { id: of.id, shop: of.shop },
          (user, city) => user + city,
        )
        .selectKey(() => null)
        .to(lines),
    );
    const ids = [1, 2, 3, 4, 5, 6];
    for (const id of ids) {
      const row = { key: framed(`{"id":${id}, "shop":1}`), value: `u${id}` };
      for (const { name } of [users, cities]) driver.pipe(topic(name, bytes(), json()), row);
      driver.pipe(clicks, { key: { shop: 1, id }, value: '' });
    }
    expect(driver.read(lines).map(({ value }) => value)).toEqual(ids.map((id) => `u${id}u${id}`));
    expect(driver.store('users', { key: '{"shop":1,"id":2}' })).toMatchObject([{ value: 'u2' }]);
  });

  test('an output that a store would change, an asynchronous schema and a name are refused', () => {
    const run = (value: z.ZodType<unknown, string>) => () => {
      const links = defineTopic('links', { value });
      using driver = driverOf((builder) => builder.table(links));
      driver.pipe(topic('links', string(), json()), { key: 'a', value: 'https://shop.example' });
    };
    expect(run(z.url().transform((text) => new URL(text)))).toThrow(/a value with a URL.*withCodecs/);
    expect(run(z.string().refine(async () => true))).toThrow('has a schema that is asynchronous');
    expect(() => streams().stream('orders' as never)).toThrow('defineTopic() or topic(), not the name "orders"');
    expect(() =>
      streams()
        .table(lines)
        .to('orders' as never),
    ).toThrow('not the name "orders"');
  });

  test('the compiler knows the outputs of sources and the inputs of sinks', () => {
    const stream = streams().stream(orders);
    expectTypeOf(stream).toEqualTypeOf<Stream<string | null, z.output<typeof ORDER>>>();
    type SinkOf<V> = Parameters<Stream<string, V>['to']>[0];
    expectTypeOf(orders).toExtend<SinkOf<{ user: string; cents: number; at: string }>>();
    expectTypeOf(orders).not.toExtend<SinkOf<z.output<typeof ORDER>>>();
    expectTypeOf(orders).not.toExtend<SinkOf<{ user: string }>>();
  });
});

describe('one declaration on a cluster', async () => {
  const cluster = await startCluster({ topics: [orders], settings: { 'group.initial.rebalance.delay.ms': 0 } });
  afterAll(() => cluster.close());
  const warnings: object[] = [];
  const ignore = (): void => undefined;
  const warn = (event: string, fields = {}): void => void warnings.push({ event, ...fields });
  const logger = { debug: ignore, info: ignore, warn, error: warn, child: () => logger };
  const client = cluster.client({ logger });
  const partitionsOf = async (...names: string[]): Promise<number[]> =>
    (await client.admin().describeTopics(names)).map(({ partitions }) => partitions.length);

  test('the test cluster creates declared topics', async () => {
    await cluster.createTopic(topic('of-streams', string(), int64(), { partitions: 2 }));
    await cluster.createTopic(defineTopic('replaced', { value: ORDER, partitions: 2 }), { partitions: 4 });
    expect(await partitionsOf('orders', 'of-streams', 'replaced')).toEqual([3, 2, 4]);
  });

  test('a topic of streams works in the client, where the windows of a key share a partition too', async () => {
    const counts = topic('counts', windowed(string(), '1s'), int64(), { partitions: 5 });
    expect(await client.ensureTopic(counts)).toEqual({ created: true });
    const reset = { setting: 'share.auto.offset.reset', value: 'earliest' };
    await client.admin().alterConfigs([{ type: 'group', name: 'workers', ...reset }]);
    const records = [0, 1, 2, 3].map((n) => ({
      key: { key: 'ann', startMs: 1000 * n, endMs: 1000 * n + 1000 },
      value: BigInt(n),
    }));
    const producer = client.producer();
    const sent = await Promise.all(records.map((record) => producer.send(counts, record)));
    expect(sent).toMatchObject(records.map(() => ({ partition: partitionOfKey(Buffer.from('ann'), 5) })));
    const read: object[] = [];
    await using consumer = client.consumer({ group: 'readers', topics: [counts] });
    for await (const { key, value } of consumer) if (read.push({ key, value }) === records.length) break;
    expect(read).toEqual(records);
    const jobs = new Set<bigint | null>();
    await using _worker = client.worker(counts, { group: 'workers' }, ({ value }) => jobs.add(value));
    await expect.poll(() => jobs, WAIT).toEqual(new Set([0n, 1n, 2n, 3n]));
  });

  test('run creates its outputs as they are declared, if it is asked to, and never a source', async () => {
    const between = defineTopic('between', { value: z.string(), partitions: 2 });
    const last = defineTopic('last', { value: z.string(), partitions: 4, configs: { 'cleanup.policy': 'compact' } });
    const builder = streams();
    builder.stream(lines).to(between);
    builder.table(between).to(last);
    const options = { applicationId: 'creating', client, deadLetterTopic: 'letters' };
    const before = await client.admin().listTopics();
    await expect(builder.run(options)).rejects.toThrow(/topic last does not exist[^;]*createOutputTopics/);
    const creating = { ...options, createOutputTopics: true };
    await expect(builder.run(creating)).rejects.toThrow(/start: topic lines does not exist[^;(]*$/);
    expect(await client.admin().listTopics()).toEqual(before);
    await client.ensureTopic(lines);
    await using _app = await builder.run(creating);
    expect(await partitionsOf('between', 'last', 'letters')).toEqual([2, 4, expect.any(Number)]);
    const [described] = await client.admin().describeConfigs([{ type: 'topic', name: 'last' }]);
    expect(described?.entries).toContainEqual(expect.objectContaining({ name: 'cleanup.policy', value: 'compact' }));
  });

  test('a frame that is read as text stays as it is, with one warning of each reader', async () => {
    const texts = topic('texts', string(), string(), { partitions: 1 });
    await client.ensureTopic(texts);
    for (const text of ['1', '2']) await client.producer().send('texts', { value: framed(text) });
    const seen: (string | null)[] = [];
    const assignments = [{ topic: 'texts', from: 'earliest' as const }];
    for await (const { value } of client.consumer({ assignments, value: string(), until: 'end' })) seen.push(value);
    const builder = streams();
    builder.stream(texts).foreach((value) => seen.push(value));
    await using _app = await builder.run({ applicationId: 'texts', client });
    await expect.poll(() => seen, WAIT).toEqual(['1', '2', '1', '2'].map((text) => `\0\0\0\0\u0007${text}`));
    const event = 'consumer.schema_frame_read_as_text';
    const warning = { event, topic: 'texts', part: 'value', schemaId: 7 };
    expect(warnings.filter((each) => Object(each).event === event)).toMatchObject([warning, warning]);
  });

  test('the loop, the handler, the transactions and the worker of the guide to the client run', async () => {
    type Order = { readonly count: number };
    const shop = createClient({ bootstrap: cluster.bootstrap, clientId: 'shop', logger });
    onTestFinished(() => shop.close());
    for (const name of ['shop-orders', 'stock', 'invoices']) await cluster.createTopic(name, { partitions: 1 });
    const reset = { setting: 'share.auto.offset.reset', value: 'earliest' };
    await shop.admin().alterConfigs([{ type: 'group', name: 'mailers', ...reset }]);
    await shop.producer({ transactionalId: 'shop-1', value: json<Order>() }).transaction(async (transaction) => {
      await Promise.all(['shop-orders', 'stock'].map((name) => transaction.send(name, { value: { count: 2 } })));
    });
    const billed: number[] = [];
    const reading = { topics: ['shop-orders'], value: json<Order>() };
    for await (const { value } of shop.consumer({ ...reading, group: 'loop', listener: { onRevoked: ignore } })) {
      if (value !== null) billed.push(value.count);
      break;
    }
    const stop = new AbortController();
    await shop.consumer({ ...reading, group: 'run' }).run(
      ({ value }) => {
        if (value !== null) billed.push(value.count);
        stop.abort();
      },
      { concurrency: 20, orderBy: 'key', retries: 5, signal: stop.signal },
    );
    const producer = shop.producer({ transactionalId: 'billing-1', value: json<number>() });
    const consumer = shop.consumer({ ...reading, group: 'billing', autoCommit: false });
    const running = consumer.run(
      async ({ value }, transaction) => {
        if (value !== null) await transaction.send('invoices', { value: 10 * value.count });
      },
      { delivery: 'exactly-once', producer, retries: 5 },
    );
    const working = { group: 'mailers', concurrency: 10, retries: 4, backoff: { firstMs: 1_000 } };
    shop.worker('invoices', { ...working, value: json<number>() }, ({ value }) => {
      if (value !== null) billed.push(value);
    });
    await expect.poll(() => billed, WAIT).toEqual([2, 2, 20]);
    await consumer.close();
    await running;
  });
});
