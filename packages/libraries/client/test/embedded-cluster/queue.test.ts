import { once } from 'node:events';
import { deferred, type LogFields, type Logger } from '@moldau/base';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, expect, expectTypeOf, test, vi } from 'vitest';
import {
  type Client,
  type ConfigTarget,
  createClient,
  type DeclaredQueue,
  defineQueue,
  json,
  type QueueJob,
  type SentJob,
  string,
} from '../../src/index.ts';
import { take } from '../outcomes.ts';

const HOUR_MS = 3_600_000;
const value = string();
const prepared = defineQueue('prepared', { value, timeout: '10m', retries: 1, backoff: { firstMs: 600_000 } });
const clients: Client[] = [];
const logged: LogFields[] = [];
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ queues: [prepared] });
});
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close({ drain: false })));
  logged.length = 0;
});
afterAll(() => cluster.close());

function connect(protocol: 'gRPC' | 'Kafka' = 'gRPC'): Client {
  const note = (event: string, fields?: LogFields): void => void logged.push({ event, ...fields });
  const logger: Logger = {
    debug: () => undefined,
    info: () => undefined,
    warn: note,
    error: note,
    child: () => logger,
  };
  const client =
    protocol === 'gRPC'
      ? cluster.client({ logger })
      : createClient({ bootstrap: [`kafka://${cluster.kafka[0]}`], logger });
  clients.push(client);
  return client;
}

const until = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { interval: 5, timeout: 10_000 });
const events = (name: string): LogFields[] => logged.filter(({ event }) => event === name);

/** Starts a worker, and returns the list of the values that it gets. */
function collect(queue: DeclaredQueue): unknown[] {
  const got: unknown[] = [];
  connect().worker(queue, {}, (job) => got.push(job.value));
  return got;
}

async function configsOf(target: ConfigTarget): Promise<Record<string, string>> {
  const [found] = await connect().admin().describeConfigs([target]);
  return Object.fromEntries(found?.entries.map((entry) => [entry.name, entry.value]) ?? []);
}

test('queue: jobs that are sent before the first worker run, as they were at each call and in that order', async () => {
  const mails = defineQueue('mails', { value: json<{ n: number }>() });
  const sender = connect();
  const mail = { n: 0 };
  const sends: Promise<SentJob>[] = [];
  for (; mail.n < 20; mail.n++) sends.push(sender.queue(mails).send(mail));
  await sender.close();
  const sent = await Promise.all(sends);
  expect(sent[3]).toEqual({ id: '@0:3', partition: 0, offset: 3n, duplicate: false });
  const got: unknown[] = [];
  connect().worker(mails, {}, (job) => {
    expectTypeOf(job.value).toEqualTypeOf<{ n: number }>();
    got.push([job.id, job.value.n]);
  });
  await until(() => expect(got).toEqual(sent.map(({ id }, n) => [id, n])));
  expect(logged).toEqual([]);
});

test('queue: a start applies or reports each difference, and does not resume', async () => {
  const first = defineQueue('drift', { value, orderBy: 'key', rateLimit: { jobs: 5, per: '1m' }, idWindow: '2h' });
  expect(await connect().ensureQueue(first)).toEqual({ created: true });
  const group = { type: 'group', name: 'drift' } as const;
  await connect()
    .admin()
    .alterConfigs([{ ...group, setting: 'share.paused', value: 'true' }]);
  const configs = { 'retention.ms': '5000' };
  const second = defineQueue('drift', { value, partitions: 2, configs, rateLimit: { jobs: 9, per: '1m' }, retries: 7 });
  expect(await connect().ensureQueue(second)).toEqual({ created: false });
  expect(await configsOf(group)).toMatchObject({
    'share.paused': 'true',
    'share.order': 'key',
    'share.rate.limit': '9',
    'share.delivery.count.limit': '8',
  });
  expect(events('queue.differs').map(({ setting }) => setting)).toEqual([
    'share.order',
    'partitions',
    'retention.ms',
    'queue.id.window.ms',
  ]);
  expect(events('queue.changed')).toMatchObject([{ setting: 'share.rate.limit', from: '5', to: '9' }]);
  expect(events('queue.paused')).toHaveLength(1);
});

test('queue: a handler can send a job while its client closes', async () => {
  const [first, next] = [defineQueue('first', { value }), defineQueue('next', { value })];
  const client = connect();
  const [started, closing] = [deferred<void>(), deferred<void>()];
  client.worker(first, {}, async ({ headers }) => {
    started.resolve();
    await closing.promise;
    await client.queue(next).send('b', { headers });
  });
  await client.queue(first).send('a');
  await started.promise;
  const closed = client.close();
  closing.resolve();
  await closed;
  expect(() => client.queue(next)).toThrow('the client is closed');
  const got = collect(next);
  await until(() => expect(got).toEqual(['b']));
});

test('queue: the clock of the test cluster drives delays, timeouts and retries', async () => {
  await cluster.clock.advance(5 * HOUR_MS);
  const client = connect();
  const jobs: QueueJob[] = [];
  const worker = client.worker(prepared, {}, async (job) => {
    jobs.push(job);
    // The first attempt returns without an error, and the second ignores its signal.
    await (job.attempt === 1 ? once(job.signal, 'abort') : deferred().promise);
  });
  const isDelayed = async () => expect((await client.admin().describeQueues(['prepared']))[0]?.counts?.delayed).toBe(1);
  await client.queue(prepared).send('slow', { delay: '1h' });
  for (const attempt of [1, 2]) {
    await until(isDelayed);
    await cluster.clock.advance(HOUR_MS);
    await until(() => expect(jobs).toHaveLength(attempt));
    expect(jobs.at(-1)?.signal.aborted).toBe(false);
    await cluster.clock.advance(600_000);
    expect(jobs.at(-1)?.signal.reason).toMatchObject({ code: 'TIMED_OUT' });
  }
  await cluster.clock.advance(3_000);
  expect(events('worker.handler_abandoned')).toMatchObject([{ attempt: 2 }]);
  const letters = await take(client.consumer({ assignments: [{ topic: 'dlq.prepared', from: 'earliest' }], value }), 1);
  expect(letters).toMatchObject([{ value: 'slow' }]);
  await worker.close();
});
