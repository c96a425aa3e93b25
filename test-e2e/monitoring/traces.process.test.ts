import { tracingChannel } from 'node:diagnostics_channel';
import {
  type Client,
  createClient,
  type Message,
  type NodeClientOptions,
  type OpenTelemetryApi,
  type SendContext,
  string,
} from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import * as openTelemetry from '@opentelemetry/api';
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  type ReadableSpan,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-node';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { until } from '../support/until.ts';

/* The client with Node's channels and OpenTelemetry's SDK, against a cluster within this process. */

const { SpanKind, SpanStatusCode, trace } = openTelemetry;
const exporter = new InMemorySpanExporter();
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
const TEXT = { value: string() };
const FOREIGN = { traceId: '0af7651916cd43dd8448eb211c80319c', spanId: 'b7ad6b7169203331' };
let cluster: Cluster;
let topic = '';
let topics = 0;

beforeAll(async () => {
  provider.register();
  cluster = await startCluster({ settings: { 'group.initial.rebalance.delay.ms': 0 } });
});
afterAll(async () => {
  await cluster.close();
  await provider.shutdown();
  for (const registered of [trace, openTelemetry.context, openTelemetry.propagation]) registered.disable();
});
beforeEach(async () => {
  topic = `t${++topics}`;
  await cluster.createTopic(topic, { partitions: 1 });
  exporter.reset();
});

function connect(options: Omit<NodeClientOptions, 'bootstrap'> = {}): Client {
  const client = createClient({ bootstrap: cluster.bootstrap, logger: pinoLogger({ level: 'silent' }), ...options });
  onTestFinished(() => client.close());
  return client;
}

function member(client: Client) {
  return client.consumer({ ...TEXT, group: topic, topics: [topic], autoOffsetReset: 'earliest', autoCommit: false });
}

async function first<T>(items: AsyncIterable<T>): Promise<T> {
  for await (const item of items) return item;
  throw new Error('the consumer has ended');
}

function headersOf({ headers }: Message<unknown, unknown>): string[] {
  return headers.map(({ name, value }) => `${name}=${Buffer.from(value ?? []).toString()}`);
}

function spans(name: string): ReadableSpan[] {
  return exporter.getFinishedSpans().filter((span) => span.name === name);
}

const idOf = (span: ReadableSpan | undefined): string => span?.spanContext().spanId ?? 'none';
const linksOf = (span: ReadableSpan | undefined): string[] => span?.links.map(({ context }) => context.spanId) ?? [];

/** Subscribes until the test ends. Returns the contexts of the finished operations. */
function subscribe<Context extends object>(
  name: string,
  start: (context: Context) => void = () => undefined,
): Context[] {
  const finished: Context[] = [];
  const ignore = (): void => undefined;
  const asyncEnd = (context: Context): void => void finished.push(context);
  const subscriber = { start, end: ignore, error: ignore, asyncStart: ignore, asyncEnd };
  const channel = tracingChannel<Context>(`moldau:${name}`);
  channel.subscribe(subscriber);
  onTestFinished(() => void channel.unsubscribe(subscriber));
  return finished;
}

test('channels: subscribers that come after the client get each operation, and may add headers', async () => {
  const client = connect();
  const producer = client.producer(TEXT);
  await producer.send(topic, { value: 'before' });
  const sent = subscribe<SendContext>('send', ({ headers }) => headers.push({ name: 'id', value: Buffer.from('7') }));
  const [received, processed, committed] = ['receive', 'process', 'commit'].map((name) => subscribe(name));
  await producer.send(topic, { value: 'after', headers: { own: '1' } });
  const consumer = member(client);
  expect(headersOf(await first(consumer))).toEqual([]);
  await consumer.commit([{ topic, partition: 0, offset: 1n }]);
  const done = new AbortController();
  const headers: string[] = [];
  await consumer.run(
    (message) => {
      headers.push(...headersOf(message));
      done.abort();
    },
    { signal: done.signal },
  );
  expect(headers).toEqual(['own=1', 'id=7']);
  expect(sent).toMatchObject([{ topic, isTombstone: false, result: { partition: 0, offset: 1n } }]);
  expect(received).toMatchObject([{ group: topic, messages: [{ value: 'before' }] }]);
  expect(committed).toMatchObject(
    [0n, 1n].map((offset) => ({ group: topic, offsets: [{ topic, partition: 0, offset }] })),
  );
  expect(processed).toMatchObject([{ group: topic, message: { value: 'after' } }]);
  expect(exporter.getFinishedSpans()).toEqual([]);
});

test('channels: a header that is not bytes fails the call and its trace', async () => {
  const sent = subscribe<{ headers: unknown[] }>('send', ({ headers }) => headers.push({ name: 'id', value: 7 }));
  const producer = connect().producer(TEXT);
  expect(() => producer.enqueue(topic, { value: 'a' })).toThrow('header id');
  await expect(producer.send(topic, { value: 'a' })).rejects.toMatchObject({ code: 'BAD_RECORD' });
  await until('both traces have ended', () => sent.length === 2);
  expect(sent).toMatchObject([{ error: { code: 'BAD_RECORD' } }, { error: { code: 'BAD_RECORD' } }]);
  expect(producer.bufferedBytes).toBe(0);
});

test('OpenTelemetry: a trace leads from the sender through the record into the handler', async () => {
  const client = connect({ openTelemetry, clientId: 'shop' });
  const tracer = trace.getTracer('test');
  await tracer.startActiveSpan('request', async (span) => {
    await client.producer(TEXT).send(topic, { value: 'a' });
    span.end();
  });
  const consumer = member(client);
  const done = new AbortController();
  const headers: string[] = [];
  const handle = async (message: Message<unknown, string>): Promise<void> => {
    await Promise.resolve();
    tracer.startSpan('work').end();
    headers.push(...headersOf(message));
    done.abort();
  };
  await consumer.run(handle, { signal: done.signal });
  await consumer.commit();
  const [request, send, process, work, commit] = [
    'request',
    `send ${topic}`,
    `process ${topic}`,
    'work',
    `commit ${topic}`,
  ].map((name) => spans(name)[0]);
  expect([send, process, work].map((span) => span?.parentSpanContext?.spanId)).toEqual(
    [request, send, process].map(idOf),
  );
  expect(headers).toEqual([`traceparent=00-${request?.spanContext().traceId}-${idOf(send)}-01`]);
  expect(linksOf(process)).toEqual([idOf(send)]);
  expect([send?.kind, process?.kind, commit?.kind]).toEqual([SpanKind.PRODUCER, SpanKind.CONSUMER, SpanKind.CLIENT]);
  const common = { 'messaging.system': 'kafka', 'messaging.destination.name': topic, 'messaging.client.id': 'shop' };
  const place = { 'messaging.destination.partition.id': '0', 'messaging.kafka.offset': 0 };
  const group = { 'messaging.consumer.group.name': topic };
  const operation = (name: string, type: string) => ({
    'messaging.operation.name': name,
    'messaging.operation.type': type,
  });
  expect(send?.attributes).toEqual({ ...common, ...place, ...operation('send', 'send') });
  expect(process?.attributes).toEqual({ ...common, ...place, ...group, ...operation('process', 'process') });
  expect(commit?.attributes).toEqual({ ...common, ...group, ...operation('commit', 'settle') });
});

test('OpenTelemetry: the span of a batch links to each record; a record keeps its own context, even a broken one', async () => {
  const client = connect({ openTelemetry });
  const producer = client.producer({ ...TEXT, lingerMs: 60_000 });
  const traceparent = `00-${FOREIGN.traceId}-${FOREIGN.spanId}-01`;
  producer.enqueue(topic, { value: 'new' });
  producer.enqueue(topic, { value: 'forwarded', headers: { traceparent } });
  producer.enqueue(topic, { value: 'broken', headers: { traceparent: Uint8Array.of(0xff, 0xfe) } });
  await producer.flush();
  const { messages } = await first(member(client).batches());
  expect(messages.map((message) => headersOf(message).length)).toEqual([1, 1, 1]);
  const [created, forwarded] = spans(`send ${topic}`);
  const [receive] = spans(`receive ${topic}`);
  expect(linksOf(forwarded)).toEqual([FOREIGN.spanId]);
  expect(linksOf(receive)).toEqual([idOf(created), FOREIGN.spanId]);
  expect(receive?.attributes).toMatchObject({ 'messaging.batch.message_count': 3 });
  expect(receive?.attributes).not.toHaveProperty(['messaging.kafka.offset']);
});

test('OpenTelemetry: failed records mark their spans, and fail flush and their transaction as without traces', async () => {
  const client = connect({ openTelemetry });
  await cluster.createTopic('small', { partitions: 1, configs: { 'max.message.bytes': '1024' } });
  const large = { value: 'x'.repeat(2000) };
  const producer = client.producer(TEXT);
  producer.enqueue('small', large);
  await expect(producer.flush()).rejects.toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
  const transaction = client.producer({ ...TEXT, transactionalId: topic }).transaction((open) => {
    open.send('small', large).catch(() => undefined);
  });
  await expect(transaction).rejects.toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
  const failed = { status: { code: SpanStatusCode.ERROR }, attributes: { 'error.type': 'MESSAGE_TOO_LARGE' } };
  expect(spans('send small')).toMatchObject([failed, failed]);
});

test('OpenTelemetry: each attempt of a worker has a span, and channels still get it', async () => {
  const processed = subscribe('process');
  const client = connect({ openTelemetry });
  await client.producer(TEXT).send(topic, { value: 'a' });
  client.worker(topic, { ...TEXT, group: topic, backoff: { firstMs: 1 } }, ({ attempt }) => {
    if (attempt === 1) throw new RangeError('not yet');
  });
  await until('the job is done', () => spans(`process ${topic}`).length === 2);
  const sent = [idOf(spans(`send ${topic}`)[0])];
  const outcomes = spans(`process ${topic}`).map((span) => [span.attributes['error.type'], linksOf(span)]);
  expect(outcomes).toEqual([
    ['RangeError', sent],
    [undefined, sent],
  ]);
  expect(processed).toHaveLength(2);
});

test('OpenTelemetry: anything but the module is rejected', () => {
  const tracer: object = trace.getTracer('test');
  expect(() => connect({ openTelemetry: tracer as OpenTelemetryApi })).toThrow('must be the whole module');
});
