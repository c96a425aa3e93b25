import { once } from 'node:events';
import type { LogFields, Logger } from '@moldau/base';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, expect, expectTypeOf, test, vi } from 'vitest';
import {
  type Client,
  type ConfigTarget,
  createClient,
  type DeclaredQueue,
  defineQueue,
  defineTopic,
  json,
  type NewAcl,
  type QueueJob,
  type SentJob,
  string,
} from '../../../src/index.ts';
import { codeOf, take } from '../../support/outcomes.ts';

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
  expect(sent[3]).toEqual({ id: expect.stringMatching(/^@0:3:/), partition: 0, offset: 3n, duplicate: false });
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
    'partitions',
    'retention.ms',
    'queue.id.window.ms',
    'share.order',
  ]);
  expect(events('queue.changed')).toMatchObject([
    { setting: 'share.rate.limit', from: '5', to: '9' },
    { setting: 'retries', from: '4', to: '7' },
  ]);
  expect(events('queue.paused')).toHaveLength(1);
});

test('queue: a handler can send a job while its client closes', async () => {
  const [first, next] = [defineQueue('first', { value }), defineQueue('next', { value })];
  const client = connect();
  const [started, closing] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  client.worker(first, {}, async ({ headers }) => {
    started.resolve();
    await closing.promise;
    await client.queue(next).send('b', { headers });
  });
  await client.queue(first).send('a', { id: 'only of a' });
  await started.promise;
  const closed = client.close();
  closing.resolve();
  await closed;
  expect(() => client.queue(next)).toThrow('the client is closed');
  expect((await connect().queue(next).jobs()).jobs).toMatchObject([
    { id: expect.stringMatching(/^@0:0:/), value: 'b' },
  ]);
  expect(logged).toEqual([]);
});

test('queue: the clock of the test cluster drives delays, timeouts and retries', async () => {
  await cluster.clock.advance(5 * HOUR_MS);
  const client = connect();
  const jobs: QueueJob[] = [];
  const worker = client.worker(prepared, {}, async (job) => {
    jobs.push(job);
    // The first attempt returns without an error, and the second ignores its signal.
    await (job.attempt === 1 ? once(job.signal, 'abort') : Promise.withResolvers().promise);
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

test('queue: it counts, lists, cancels and runs its jobs, before any worker and while it is paused', async () => {
  const declared = defineQueue('managed', { value: json<number>() });
  const client = connect();
  const queue = client.queue(declared);
  await queue.pause();
  await queue.send(1, { id: 'first', delay: '1d' });
  const second = await queue.send(2, { key: 'k', delay: '1d' });
  await client.producer().send('managed', { value: null });
  expect(await queue.counts()).toMatchObject({ waiting: 1, delayed: 2 });
  expect((await queue.jobs()).jobs).toMatchObject([
    { id: 'first', value: 1 },
    { id: second.id, key: 'k', value: 2 },
    { error: { code: 'BAD_RECORD' } },
  ]);
  expect(await queue.cancel('first')).toMatchObject({ outcome: 'changed' });
  expect(await queue.runNow(second.id)).toMatchObject({ outcome: 'changed' });
  const got = collect(declared);
  await until(async () => expect(await queue.counts()).toMatchObject({ waiting: 2, delayed: 0, workers: 1 }));
  expect(got).toEqual([]);
  await queue.resume();
  await until(async () => expect(await queue.counts()).toMatchObject({ waiting: 0, running: 0, failed: 1 }));
  expect(got).toEqual([2]);
});

test('queue: an id counts once within its window, and chooses the partition unless the key is needed for the order', async () => {
  const client = connect();
  const topic = defineTopic('ids', { value, partitions: 4 });
  const loose = client.queue(defineQueue('loose', { topic, idWindow: '10m' }));
  const ordered = client.queue(defineQueue('ordered', { topic, orderBy: 'key' }));
  const first = await loose.send('v', { id: 'same' });
  const letters = [...'abcdef'];
  const repeated = await Promise.all(letters.map((key) => loose.send('v', { id: 'same', key })));
  expect(repeated).toEqual(letters.map(() => ({ ...first, duplicate: true })));
  const ofKey = await Promise.all(letters.map((id) => ordered.send('v', { id, key: 'same' })));
  expect(ofKey).toMatchObject(letters.map((id) => ({ id, partition: first.partition, duplicate: false })));
  await cluster.clock.advance(11 * 60_000);
  expect(await loose.send('v', { id: 'same' })).toMatchObject({ duplicate: false });
});

test('queue: a sender refuses jobs after its queue was deleted, until it is set up again', async () => {
  const declared = defineQueue('deleted', { value });
  const client = connect();
  await client.queue(declared).send('a');
  await client.admin().deleteGroup('deleted');
  await cluster.clock.advance(5_000);
  await expect(client.queue(declared).send('b')).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  expect(events('queue.deleted')).toHaveLength(1);
  await connect().ensureQueue(declared);
  expect(await client.queue(declared).send('c')).toMatchObject({ offset: 1n });
});

test.each<[object, string]>([
  [{ attempts: 3 }, 'use retries'],
  [{ limiter: { max: 1 } }, 'use rateLimit'],
  [{ rateLimit: { max: 1, duration: 1000 } }, 'use jobs'],
  [{ rateLimit: { jobs: 0, per: '1s' } }, 'rateLimit.jobs must be'],
  [{ backoff: { type: 'fixed' } }, 'always doubles'],
  [{ timeout: '30' }, 'timeout is "30"'],
  [{ idWindow: 60 }, 'from 1000'],
  [{ from: 'end' }, 'from must be earliest or latest'],
  [{ maxFailed: 0 }, 'maxFailed must be'],
  [{ orderBy: 'id' }, "orderBy must be 'key'"],
  [{ topic: prepared.topic }, 'both topic and value'],
  [{ configs: { 'queue.groups': 'a' } }, 'adds itself'],
])('queue: wrong declaration %# is refused', (options, message) => {
  expect(() => defineQueue('q', { value, ...options })).toThrow(message);
});

test('queue: options that would have no effect, and kafka:// addresses, are refused', async () => {
  const client = connect();
  const advice = { jobId: 'use id', priority: 'second queue', repeat: 'schedules', timeout: 'option of defineQueue' };
  for (const [name, message] of Object.entries(advice)) {
    await expect(client.queue(prepared).send('v', { [name]: 1 })).rejects.toThrow(message);
    expect(() => client.worker(prepared, { [name]: 1 }, () => undefined)).toThrow(message);
  }
  expect(() => connect('Kafka').queue(prepared)).toThrow('does not work with kafka://');
  expect(() => connect('Kafka').worker(prepared, {}, () => undefined)).toThrow('does not work with kafka://');
});

test('queue: a prepared queue needs exactly the listed rights', async () => {
  await using locked = await startCluster({
    settings: { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true },
  });
  const declared = defineQueue('q', { value, orderBy: 'key', retries: 9, rateLimit: { jobs: 99, per: '1s' } });
  const admin = locked.client().admin();
  const acl = (right: string, principal = 'User:ANONYMOUS'): NewAcl => {
    const [operation, resourceType, resourceName] = right.split(' ');
    return { principal, operation, resourceType, resourceName } as NewAcl;
  };
  // With an ACL for everything, nothing is open to all.
  await admin.createAcls([
    acl('alter cluster kafka-cluster'),
    acl('all topic *', 'User:other'),
    acl('all group *', 'User:other'),
  ]);
  const withRights = async (rights: readonly string[], work: (client: Client) => Promise<unknown>): Promise<string> => {
    const acls = rights.map((right) => acl(right));
    await admin.deleteAcls(
      (['topic', 'group'] as const).map((resourceType) => ({ principal: 'User:ANONYMOUS', resourceType })),
    );
    await admin.createAcls(acls);
    await until(async () => expect(await admin.describeAcls()).toHaveLength(3 + acls.length));
    await using client = locked.client();
    return await codeOf(work(client));
  };
  const both = ['describe-configs topic q', 'describe-configs group q'];
  const ofLetters = ['create', 'write', 'describe-configs'].map((operation) => `${operation} topic dlq.q`);
  const ofSetup = [...both, ...ofLetters, 'describe topic q', 'create topic q', 'alter-configs group q'];
  expect(await withRights(ofSetup, (client) => client.ensureQueue(declared))).toBe('no error');
  const send = (client: Client) => client.queue(declared).send('v', { id: 'a' });
  const work = (client: Client) =>
    new Promise((resolve, reject) => void client.worker(declared, {}, resolve).closed.catch(reject));
  for (const [rights, use] of [
    [[...both, 'write topic q'], send],
    [[...both, 'read topic q', 'read group q'], work],
  ] as const) {
    for (const index of rights.keys())
      expect(await withRights(rights.toSpliced(index, 1), use)).toMatch(/AUTHORIZATION_FAILED/);
    expect(await withRights(rights, use)).toBe('no error');
  }
});

test('queue: a name that no topic can have is refused in the declaration', () => {
  expect(() => defineQueue('mail:send', { value: string() })).toThrow(
    /^a queue cannot be named "mail:send", .* Use a-z/,
  );
  expect(() => defineQueue('m'.repeat(247), { value: string() })).toThrow(/^a queue cannot be named .* shorter name/);
});

test.for([1, 4])('queue: in an ordered queue of %i partitions, each key has its own ids', async (partitions) => {
  const queue = connect().queue(defineQueue(`rekeyed-${partitions}`, { value, orderBy: 'key', partitions }));
  const dropped = async (keys: string): Promise<string[]> => {
    const sent = await Promise.all([...keys].map((key) => queue.send(key, { id: 'same', key })));
    return [...keys].filter((_, index) => sent[index]?.duplicate);
  };
  expect(await dropped('abcdea')).toEqual(['a']);
  expect(await dropped('bf')).toEqual(['b']);
  expect(await queue.cancel('same')).toMatchObject({ outcome: 'changed' });
  expect((await queue.jobs()).jobs).toEqual([]);
  expect(await dropped('ab')).toEqual([]);
});

test("queue: a failed job of an ordered queue frees its id, although another key's job has it too", async () => {
  const declared = defineQueue('refailed', { value, orderBy: 'key', partitions: 1, retries: 0 });
  const client = connect();
  const queue = client.queue(declared);
  const send = (key: string): Promise<SentJob> => queue.send(key, { id: 'same', key });
  for (const key of 'ab') await send(key);
  await using _ = client.worker(declared, {}, ({ key }) => (key === 'a' ? Promise.reject(new Error('no')) : undefined));
  await expect.poll(async () => (await queue.job('@0:0')).state, { timeout: 10_000 }).toBe('failed');
  expect([(await send('a')).duplicate, (await send('b')).duplicate]).toEqual([false, true]);
});

test('queue: a delayed job that is sent over kafka:// keeps its delay and its place, without a warning', async () => {
  const declared = defineQueue('reminders', { value: string() });
  await connect().ensureQueue(declared);
  const producer = connect('Kafka').producer();
  const sent = [{ at: cluster.clock.now() + 3_600_000 }, {}].map((options) =>
    producer.send(declared.topic, { value: 'v' }, options),
  );
  expect(await Promise.all(sent)).toMatchObject([{ offset: 0n }, { offset: 1n }]);
  expect(await connect().queue(declared).counts()).toMatchObject({ delayed: 1, waiting: 1 });
  expect(logged).toEqual([]);
});
