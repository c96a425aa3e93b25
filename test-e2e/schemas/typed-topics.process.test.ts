import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { DatabaseSync } from 'node:sqlite';
import { pipeline } from 'node:stream';
import {
  type Client,
  type Consumer,
  type ConsumerOptions,
  createClient,
  defineTopic,
  int64,
  type KeyOf,
  type Message,
  type Producer,
  type ProducerRecord,
  string,
  type Transaction,
  type TypedTopic,
  type ValueOf,
} from '@moldau/client';
import { startRegistry } from '@moldau/registry';
import { frame, RegistryClient, unframe } from '@moldau/registry-client';
import { json, streams, topic as streamsTopic, tumbling, windowed } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import * as v from 'valibot';
import { afterAll, describe, expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import { ClientProcess } from '../interop/client-process.ts';
import { installJava, javaIn } from '../interop/install.ts';
import { FITTED, FITTING, OUTSIDE, UNCHECKABLE } from '../support/typed-values.ts';

/* Typed topics and the validation by brokers, with the real registry and real schema libraries. */

const WAIT = { timeout: 60_000 };

// The brokers need the address of the registry before it can start. The proxy also lets a test cut them off.
const link = { port: 0, isCut: false, sockets: new Set<Socket>() };
const proxy = createServer((socket) => {
  link.sockets.add(socket);
  if (link.isCut) socket.destroy();
  else pipeline(socket, connect(link.port, '127.0.0.1'), socket, () => link.sockets.delete(socket));
});
await once(proxy.listen(0, '127.0.0.1'), 'listening');
const cluster = await startCluster({
  settings: {
    'confluent.schema.registry.url': `http://127.0.0.1:${Object(proxy.address()).port}`,
    'group.initial.rebalance.delay.ms': 0,
    'schema.validation.timeout.ms': 20_000,
  },
});
const server = await startRegistry({ client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0' });
link.port = Number(new URL(server.url).port);
const registry = new RegistryClient({ url: server.url });
const plain = cluster.client();
const client = createClient({ bootstrap: cluster.bootstrap, registry: { url: server.url } });
const overKafka = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) });

afterAll(async () => {
  await Promise.all([client.close(), overKafka.close()]);
  await server.close();
  await cluster.close();
  proxy.close();
});

const ORDER = z.object({
  item: z.string(),
  count: z.int().positive().default(1),
  at: z.iso
    .datetime()
    .transform((text) => new Date(text))
    .optional(),
});

async function take<K, V>(consumer: Consumer<K, V>, count: number): Promise<Message<K, V>[]> {
  await using closing = consumer;
  const messages: Message<K, V>[] = [];
  for await (const message of closing) if (messages.push(message) === count) break;
  return messages;
}

function read<T extends TypedTopic>(topic: T, count: number, by: Client = client) {
  return take(by.consumer({ assignments: [{ topic, from: 'earliest' }] }), count);
}

async function stored(topic: string, count: number): Promise<(Uint8Array | null)[]> {
  return (await take(plain.consumer({ assignments: [{ topic, from: 'earliest' }] }), count)).map(({ value }) => value);
}

/** Creates a topic with one partition that validates orders. */
async function validating(name: string, configs = {}) {
  const topic = defineTopic(name, { value: ORDER, partitions: 1, configs });
  await client.ensureTopic(topic, { brokerValidation: true });
  const { id } = await registry.version(`${name}-value`, 'latest');
  return { topic, id, order: (count: number) => frame(id, Buffer.from(JSON.stringify({ item: 'tea', count }))) };
}

describe('typed topics', () => {
  test('producers take the input, and consumers get the output, with and without a registry', async () => {
    const orders = defineTopic('orders', { value: ORDER, partitions: 1 });
    expect([await client.ensureTopic(orders), await plain.ensureTopic(orders)]).toEqual([
      { created: true },
      { created: false },
    ]);
    const row = { item: 'tea', at: '2026-01-02T03:04:05Z', secret: 'not for the topic' };
    await client.producer().send(orders, { key: 'ann', value: row });
    await plain.producer().send(orders, { value: { item: 'jam', count: 2 } });
    await client.producer().send(orders, { key: 'ann', value: null });
    const expected = [
      { key: 'ann', value: { item: 'tea', count: 1, at: new Date(row.at) } },
      { key: null, value: { item: 'jam', count: 2 } },
      { key: 'ann', value: null },
    ];
    expect(await read(orders, 3, plain)).toMatchObject(expected);
    expect(await take(overKafka.consumer({ group: 'readers', topics: [orders] }), 3)).toMatchObject(expected);
    const [framed, bare] = await stored('orders', 2);
    const { id, schemaType } = await registry.version('orders-value', 'latest');
    expect(schemaType).toBe('JSON');
    expect(framed).toEqual(frame(id, Buffer.from(`{"item":"tea","at":"${row.at}"}`)));
    expect(String(Buffer.from(bare ?? []))).toBe('{"item":"jam","count":2}');
  });

  test('the producer rejects what a consumer could not read', async () => {
    const value = z.object({ at: z.date(), lines: z.array(z.object({ price: z.number() })) });
    const sent = plain
      .producer()
      .send(defineTopic('dates', { value }), { value: { at: new Date(), lines: [{ price: Number.NaN }] } });
    await expect(sent).rejects.toMatchObject({
      code: 'BAD_RECORD',
      issues: [{ path: ['at'] }, { path: ['lines', 0, 'price'] }],
      message: expect.stringContaining('; $.lines[0].price: '),
    });
    await expect(client.ensureTopic(defineTopic('dates', { value }))).rejects.toThrow(
      /cannot write it as JSON Schema.*Date/,
    );
  });

  test('an optional property can be added, and an incompatible change fails before anything is sent', async () => {
    const version = <S extends z.ZodType>(value: S) => defineTopic('changing', { value, partitions: 1 });
    await client.ensureTopic(version(ORDER), { brokerValidation: true });
    const producer = client.producer();
    const required = producer.send(version(ORDER.extend({ price: z.number() })), { value: { item: 'tea', price: 1 } });
    await expect(required).rejects.toMatchObject({
      code: 'INCOMPATIBLE_SCHEMA',
      message: expect.stringContaining('price'),
    });
    const optional = version(ORDER.extend({ note: z.string().optional() }));
    expect(await producer.send(optional, { value: { item: 'tea', note: 'hot' } })).toMatchObject({ offset: 0n });
    expect(await registry.versions('changing-value')).toEqual([1, 2]);
    await using reader = createClient({ bootstrap: cluster.bootstrap, registry: { url: server.url, register: false } });
    await reader.ensureTopic(optional);
    await expect(reader.ensureTopic(version(z.string()))).rejects.toThrow('register the schema first');
  });

  test('brokers accept what the usual schemas of zod accept', async () => {
    const value = z.object({
      email: z.email(),
      id: z.uuid(),
      link: z.url(),
      day: z.iso.date(),
      price: z.number().multipleOf(0.01),
      tags: z.record(z.string(), z.enum(['a', 'b'])),
      payment: z.discriminatedUnion('by', [
        z.object({ by: z.literal('cash') }),
        z.object({ by: z.literal('card'), last: z.string().regex(/^\d{4}$/) }),
      ]),
    });
    const usual = defineTopic('usual', { value, partitions: 1 });
    await client.ensureTopic(usual, { brokerValidation: true });
    const id = '123e4567-e89b-42d3-a456-426614174000';
    const common = { email: 'ann@example.com', id, link: 'https://example.com/ä b', day: '2026-02-28', price: 19.99 };
    const sent = client
      .producer()
      .send(usual, { value: { ...common, tags: { x: 'a' }, payment: { by: 'card', last: '1234' } } });
    expect(await sent).toMatchObject({ offset: 0n });
  });

  test('an asynchronous schema of valibot works with its own JSON Schema, for a worker', async () => {
    const value = v.pipeAsync(
      v.string(),
      v.checkAsync(async (text) => text !== 'taken', 'is taken'),
      v.transform((text) => text.length),
    );
    await expect(client.ensureTopic(defineTopic('names', { value }))).rejects.toThrow('jsonSchema: { value: ... }');
    const names = defineTopic('names', {
      key: z.int(),
      value,
      jsonSchema: { value: { type: 'string' } },
      partitions: 1,
    });
    await client.ensureTopic(names, { brokerValidation: true });
    await plain
      .admin()
      .alterConfigs([{ type: 'group', name: 'jobs', setting: 'share.auto.offset.reset', value: 'earliest' }]);
    const producer = client.producer();
    const sent = await Promise.allSettled(
      ['ann', 'taken', 'berta'].map((value, key) => producer.send(names, { key, value })),
    );
    expect(sent).toMatchObject([
      { value: { offset: 0n } },
      { reason: { issues: [{ message: 'is taken' }] } },
      { value: { offset: 1n } },
    ]);
    const jobs: (number | null)[][] = [];
    await using _worker = client.worker(names, { group: 'jobs' }, ({ key, value }) => jobs.push([key, value]));
    await expect
      .poll(() => jobs, WAIT)
      .toEqual([
        [0, 3],
        [2, 5],
      ]);
  });

  test('a transaction writes to several typed topics, and a late rejection aborts it', async () => {
    const { topic: orders } = await validating('paid-orders');
    const amount = z.number().refine(async (cents) => cents > 0);
    const payments = defineTopic('payments', { value: amount, partitions: 1 });
    await client.ensureTopic(payments);
    const producer = client.producer({ transactionalId: 'typed' });
    const pay = (item: string, cents: number): Promise<void> =>
      producer.transaction((transaction) => {
        transaction.enqueue(orders, { value: { item } });
        transaction.enqueue(payments, { value: cents });
      });
    await expect(pay('aborted', -1)).rejects.toMatchObject({ name: 'ValidationError' });
    await pay('tea', 250);
    const messages = await take(client.consumer({ group: 'both', topics: [orders, payments] }), 2);
    const seen = messages.map((message) => (orders.has(message) ? message.value?.item : message.value));
    expect(new Set(seen)).toEqual(new Set(['tea', 250]));
  });
});

describe('what a schema accepts', () => {
  let count = 0;
  const topicOf = (field: z.ZodType) => defineTopic(`values-${count++}`, { value: z.object({ field }), partitions: 1 });

  async function written(schema: z.ZodType, field: unknown): Promise<unknown> {
    const topic = topicOf(schema);
    await client.ensureTopic(topic, { brokerValidation: true });
    await using producer = client.producer();
    await producer.send(topic, { value: { field } });
    const [bytes] = await stored(topic.name, 1);
    return JSON.parse(Buffer.from(bytes?.subarray(5) ?? []).toString()).field;
  }

  test.each(Object.entries(FITTING))('brokers accept as it is: %s', async (_, [schema, value]) => {
    expect(await written(schema, value)).toEqual(value);
  });

  test.each(Object.entries(FITTED))('brokers accept in another form: %s', async (_, [schema, value, other]) => {
    expect(await written(schema, value)).toEqual(other);
  });

  test.each(Object.entries(OUTSIDE))(
    'the producer rejects, if brokers would: %s',
    async (_, [schema, value, reason]) => {
      await expect(written(schema, value)).rejects.toMatchObject({
        name: 'ValidationError',
        issues: [{ path: ['field'], message: expect.stringContaining(`${reason} in the registered JSON Schema`) }],
      });
    },
  );

  test.each(Object.entries(UNCHECKABLE))('ensureTopic refuses for brokers: %s', async (_, [schema, field, reason]) => {
    const topic = topicOf(schema);
    const ensured = client.ensureTopic(topic, { brokerValidation: true });
    await expect(ensured).rejects.toThrow(`/ at $.field, because ${reason}`);
    expect(await registry.subjects()).not.toContain(`${topic.name}-value`);
    expect(await client.ensureTopic(topic)).toEqual({ created: true });
    expect(await client.producer().send(topic, { value: { field } })).toMatchObject({ offset: 0n });
  });

  test('what worked before goes on, with a warning', async () => {
    const events: string[] = [];
    const [warn, ignore] = [(event: string) => void events.push(event), () => undefined];
    const logger = { debug: ignore, info: ignore, warn, error: warn, child: () => logger };
    const warned = cluster.client({ registry: { url: server.url }, logger });
    const flagged = topicOf(z.string().regex(/^[a-z]+$/i));
    await cluster.createTopic(flagged, { configs: { 'confluent.value.schema.validation': 'true' } });
    expect(await warned.ensureTopic(flagged, { brokerValidation: true })).toEqual({ created: false });
    // A key keeps its bytes, and with them its partition.
    const keyed = defineTopic('untrimmed', { key: z.string().trim().max(1), value: z.int(), partitions: 1 });
    await warned.ensureTopic(keyed);
    for (const value of [1, 2]) await warned.producer().send(keyed, { key: ' a ', value });
    const [first] = await take(plain.consumer({ assignments: [{ topic: keyed.name, from: 'earliest' }] }), 1);
    expect(String(Buffer.from(first?.key?.subarray(5) ?? []))).toBe('" a "');
    expect(events).toEqual(['client.pattern_not_checkable', 'producer.record_outside_json_schema']);
  });
});

describe('the schema of a key', () => {
  const FIRST = z.object({ id: z.string() });
  const SECOND = FIRST.extend({ region: z.string().optional() });
  const declare = (name: string, key: typeof FIRST, jsonSchema = {}) =>
    defineTopic(name, { key, value: z.int(), partitions: 4, jsonSchema });
  /** Returns the partitions of some keys. */
  const write = async (topic: ReturnType<typeof declare>, value: number | null = 1, register = true) => {
    await using own = cluster.client({ registry: { url: server.url, register } });
    await plain.ensureTopic(topic);
    const producer = own.producer();
    const sent = await Promise.all([...'abcdefgh'].map((id) => producer.send(topic, { key: { id }, value })));
    return sent.map(({ partition }) => partition);
  };
  const refusal = (name: string) => ({
    code: 'INCOMPATIBLE_SCHEMA',
    message: expect.stringContaining(`moldau schema delete ${name}-key 1`),
  });

  test('cannot change, for a value, a tombstone or a sink, unless it keeps its JSON Schema', async () => {
    const partitions = await write(declare('fixed', FIRST));
    const changed = declare('fixed', SECOND);
    for (const value of [2, null]) await expect(write(changed, value)).rejects.toMatchObject(refusal('fixed'));
    const builder = streams();
    builder.stream(declare('fixed', FIRST)).to(changed);
    await expect(builder.run({ applicationId: 'fixed', client })).rejects.toMatchObject(refusal('fixed'));
    expect(await registry.versions('fixed-key')).toEqual([1]);
    const key = JSON.parse((await registry.version('fixed-key', 1)).schema);
    expect(await write(declare('fixed', SECOND, { key }), null)).toEqual(partitions);
  });

  test('moves the keys only when its first version is deleted, whoever has registered the next', async () => {
    const partitions = await write(declare('moved', FIRST));
    await write(declare('model', SECOND));
    await registry.register('moved-key', await registry.version('model-key', 1));
    await expect(write(declare('moved', SECOND), 2, false)).rejects.toMatchObject(refusal('moved'));
    expect(await write(declare('moved', FIRST))).toEqual(partitions);
    await registry.deleteVersion('moved-key', 1);
    expect(await write(declare('moved', SECOND), 2, false)).not.toEqual(partitions);
    await expect(write(declare('moved', FIRST))).rejects.toMatchObject({ code: 'INCOMPATIBLE_SCHEMA' });
  });

  test('is that of one writer, if two begin at once', async () => {
    await registry.setConfig({ compatibilityLevel: 'NONE' }, { subject: 'raced-key' });
    const outcomes = await Promise.allSettled([FIRST, SECOND].map((key) => write(declare('raced', key))));
    expect(outcomes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  });
});

describe('typed topics in streams', () => {
  test.each([
    ['with', client],
    ['without', plain],
  ])('%s a registry, orders become totals of windows in SQLite', async (name, by) => {
    const value = z.object({ user: z.string(), cents: z.int().positive(), at: z.number() });
    const orders = defineTopic(`${name}-orders`, { value, partitions: 3 });
    const totals = streamsTopic(`${name}-totals`, windowed(string(), '2s'), json<{ cents: number }>());
    await by.ensureTopic(orders);
    await by.ensureTopic(totals);
    const builder = streams();
    builder
      .stream(orders)
      .groupBy((order) => order.user, string())
      .windowedBy(tumbling('2s'))
      .aggregate({
        store: 'totals',
        value: json<{ cents: number }>(),
        initial: () => ({ cents: 0 }),
        add: (total, order) => ({ cents: total.cents + order.cents }),
      })
      .to(totals);
    await using _app = await builder.run({ applicationId: `app-${name}`, client: by });
    const startMs = 2000 * Math.floor(Date.now() / 2000);
    for (const cents of [1, 2, 4])
      await by.producer().send(orders, { value: { user: 'ann', cents, at: 0 }, timestamp: startMs });
    using db = new DatabaseSync(':memory:');
    db.exec('create table totals(user text, start integer, cents integer, primary key(user, start))');
    for (const { key, value } of await take(by.consumer({ group: `sqlite-${name}`, topics: [totals] }), 3)) {
      if (key === null || value === null) continue;
      db.prepare('insert or replace into totals values(?, ?, ?)').run(key.key, key.startMs, value.cents);
    }
    expect(db.prepare('select * from totals').all()).toEqual([{ user: 'ann', start: startMs, cents: 7 }]);
  });

  test('a sink writes what a producer would, brokers accept it, and an incompatible one does not start', async () => {
    const { topic: source } = await validating('sink-source');
    const configs = { 'confluent.key.schema.validation': 'true', 'confluent.value.schema.validation': 'true' };
    const run = (value: z.ZodType<unknown, { item: string }>) => {
      const sink = defineTopic('sink', { key: z.string(), value, partitions: 1, configs });
      const builder = streams();
      builder.stream(source).to(sink);
      return { sink, started: builder.run({ applicationId: 'sinking', client, createOutputTopics: true }) };
    };
    const { sink, started } = run(z.object({ item: z.string().trim().max(3) }));
    await using _app = await started;
    const record = { key: 'ann', value: { item: ' tea ' } };
    await client.producer().send(source, record);
    await client.producer().send(sink, record);
    const [one, other] = await take(plain.consumer({ assignments: [{ topic: 'sink', from: 'earliest' }] }), 2);
    const { id } = await registry.version('sink-value', 'latest');
    expect(one?.value).toEqual(frame(id, Buffer.from('{"item":"tea"}')));
    expect([other?.key, other?.value]).toEqual([one?.key, one?.value]);
    await expect(run(z.object({ item: z.string().max(2) })).started).rejects.toMatchObject({
      code: 'INCOMPATIBLE_SCHEMA',
    });
  });
});

describe('validation by the broker', () => {
  test.each([
    ['gRPC', 'none', {}],
    ['gRPC', 'zstd', { 'cleanup.policy': 'compact' }],
    ['Kafka', 'lz4', { 'compression.type': 'gzip' }],
  ] as const)('over %s with compression %s, only the bad records fail', async (way, compression, configs) => {
    const { topic, order } = await validating(`checked-${compression}`, configs);
    const producer = (way === 'gRPC' ? plain : overKafka).producer({ key: string(), compression, batchBytesMax: 4096 });
    const counts = Array.from({ length: 1000 }, (_, n) => (n % 37 === 0 ? -n : n));
    const sent = await Promise.allSettled(
      counts.map((count) => producer.send(topic.name, { key: 'k', value: order(count) })),
    );
    const reason = {
      code: 'INVALID_RECORD',
      message: expect.stringMatching(/^the value does not fit schema \d+: \$\.count: /),
    };
    const good = counts.filter((count) => count > 0);
    expect(sent).toMatchObject(
      counts.map((count) => (count > 0 ? { value: { offset: BigInt(good.indexOf(count)) } } : { reason })),
    );
    await producer.send(topic.name, { key: 'k', value: null });
    expect((await read(topic, good.length + 1)).map(({ value }) => value?.count)).toEqual([...good, undefined]);
  });

  test('a batch with more bad records than a rejection names still delivers its good ones', async () => {
    const { topic, order } = await validating('many-bad');
    const producer = plain.producer({ batchBytesMax: 1024 * 1024 });
    const values = Array.from({ length: 4500 }, (_, n) => (n % 2 === 0 ? Uint8Array.of(1) : order(n)));
    const sent = await Promise.allSettled(values.map((value) => producer.send(topic.name, { value })));
    expect(sent.map((each) => (each.status === 'fulfilled' ? Number(each.value.offset) : -1))).toEqual(
      values.map((_, n) => (n % 2 === 0 ? -1 : (n - 1) / 2)),
    );
  });

  test('a rejected record aborts its transaction, and the next one commits', async () => {
    const { topic, order } = await validating('in-transaction');
    const producer = plain.producer({ transactionalId: 'checked', compression: 'gzip' });
    const send = (...counts: number[]): Promise<void> =>
      producer.transaction((transaction) => {
        for (const count of counts) transaction.enqueue(topic.name, { value: order(count) });
      });
    await expect(send(1, -2, 3)).rejects.toMatchObject({
      code: 'INVALID_RECORD',
      message: expect.stringContaining('$.count'),
    });
    await send(4, 5);
    expect((await read(topic, 2)).map(({ value }) => value?.count)).toEqual([4, 5]);
  });

  test('the validation of an existing topic is turned on and off', async () => {
    const topic = defineTopic('switched', { value: ORDER, partitions: 1 });
    await expect(plain.ensureTopic(topic, { brokerValidation: true })).rejects.toThrow('the option registry');
    await plain.ensureTopic(topic);
    const producer = plain.producer();
    const send = (): Promise<string> => producer.send(topic, { value: { item: 'tea' } }).then(() => 'written', String);
    expect(await send()).toBe('written');
    await client.ensureTopic(topic, { brokerValidation: true });
    await expect.poll(send, WAIT).toContain('does not begin with a schema id');
    const setting = 'confluent.value.schema.validation';
    await plain.admin().alterConfigs([{ type: 'topic', name: topic.name, setting, value: undefined }]);
    await expect.poll(send, WAIT).toBe('written');
  });

  test('without the registry, a known schema works, and records with a new one arrive later in order', async () => {
    const { topic, order } = await validating('outage');
    const producer = plain.producer({ batchBytesMax: 1024 });
    await producer.send(topic.name, { value: order(1) });
    const newer = defineTopic(topic.name, { value: ORDER.extend({ outage: z.int().optional() }) });
    await client.ensureTopic(newer);
    const { id } = await registry.version('outage-value', 'latest');
    const ofNewer = (count: number): Uint8Array => frame(id, unframe(order(count))?.payload ?? new Uint8Array(0));
    link.isCut = true;
    for (const socket of link.sockets) socket.destroy();
    await producer.send(topic.name, { value: order(2) });
    const counts = Array.from({ length: 100 }, (_, n) => n + 3);
    const sent = Promise.all(
      counts.map((count) => producer.send(topic.name, { value: count === 3 ? ofNewer(count) : order(count) })),
    );
    const hasty = plain.producer({ deliveryTimeoutMs: 300 });
    const probe = await validating('outage-probe');
    await expect
      .poll(() => hasty.send(probe.topic.name, { value: ofNewer(1) }).then(() => 'written', String), WAIT)
      .toContain('cannot use the schema registry');
    link.isCut = false;
    await sent;
    expect((await read(topic, 102)).map(({ value }) => value?.count)).toEqual([1, 2, ...counts]);
  });

  test("Kafka's own producer learns which record is bad, and continues", async (context) => {
    const java = await installJava();
    if (java.missing !== undefined) return context.skip(java.missing);
    const { topic, id } = await validating('java');
    const batches = ['{"item":"a"}', '{"item":"b"}|{"item":5}|{"item":"c"}', '{"item":"d"}'];
    const said: string[] = [];
    const argv = [cluster.kafka.join(), topic.name, String(id), ...batches];
    await new ClientProcess(javaIn(java.folder, 'JavaValidation'), argv, (line) => said.push(line)).finish();
    const other = expect.stringMatching(/^KafkaException: /);
    const bad = expect.stringMatching(/^InvalidRecordException: the value does not fit schema \d+: \$\.item: /);
    expect(said).toEqual(['offset 0', other, bad, other, 'offset 1']);
  });
});

test('typed topics: the compiler knows the inputs and the outputs', () => {
  const orders = defineTopic('orders', { value: ORDER });
  const lengths = defineTopic('lengths', {
    key: int64(),
    value: v.pipe(
      v.string(),
      v.transform((text) => text.length),
    ),
  });
  type Order = z.output<typeof ORDER>;
  expectTypeOf(orders).toEqualTypeOf<TypedTopic<string, string, z.input<typeof ORDER>, Order>>();
  expectTypeOf(lengths).toEqualTypeOf<TypedTopic<bigint, bigint, string, number>>();
  expectTypeOf<KeyOf<typeof lengths>>().toEqualTypeOf<bigint>();
  expectTypeOf<ValueOf<typeof orders>>().toEqualTypeOf<Order>();
  const uses = async (any: Client): Promise<void> => {
    const producer = any.producer();
    await producer.send(lengths, { key: 1n, value: 'text' });
    expectTypeOf(producer.send<bigint, string>)
      .parameter(1)
      .toEqualTypeOf<ProducerRecord<bigint, string>>();
    expectTypeOf(lengths).not.toExtend<Parameters<typeof producer.send<bigint, number>>[0]>();
    await producer.transaction((transaction) => {
      transaction.enqueue(orders, { value: { item: 'tea' } });
      expectTypeOf(transaction.send<bigint, string>)
        .parameter(1)
        .toEqualTypeOf<ProducerRecord<bigint, string>>();
    });
    expectTypeOf(any.consumer({ group: 'g', topics: [orders] })).toEqualTypeOf<Consumer<string, Order>>();
    expectTypeOf(any.consumer({ group: 'g', topics: ['t'] })).toEqualTypeOf<Consumer>();
    const both = any.consumer({
      assignments: [
        { topic: orders, from: 'earliest' },
        { topic: lengths, from: 0n },
      ],
    });
    expectTypeOf(both).toEqualTypeOf<Consumer<string | bigint, Order | number>>();
    for await (const message of both)
      if (lengths.has(message)) expectTypeOf(message.key).toEqualTypeOf<bigint | null>();
    any.worker(lengths, { group: 'g' }, ({ value }) => expectTypeOf(value).toEqualTypeOf<number | null>());
  };
  expectTypeOf(uses).toBeFunction();
  const mixed = { group: 'g', topics: [orders, 'other' as never] };
  expect(() => plain.consumer(mixed)).toThrow('typed topics or names, not both');
});

test('typed topics: types that are derived from the methods are those for names', () => {
  type Send = (Producer<string, number> | Transaction<string, number>)['send' | 'enqueue'];
  expectTypeOf<Parameters<Send>[0]>().toEqualTypeOf<string>();
  expectTypeOf<Parameters<Send>[1]>().toEqualTypeOf<ProducerRecord<string, number>>();
  expectTypeOf<Parameters<Client['worker']>[0]>().toEqualTypeOf<string>();
  expectTypeOf<Parameters<Client['consumer']>[0]>().toEqualTypeOf<ConsumerOptions<unknown, unknown>>();
});
