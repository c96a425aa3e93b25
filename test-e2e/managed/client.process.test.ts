/** The client against Apache Kafka with the versions, the request size and the quotas of Event Hubs. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo, Socket } from 'node:net';
import { createServer } from 'node:tls';
import { type Client, createClient, type NodeClientOptions, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { STEP_TIMEOUT_MS } from '../support/installed.ts';
import { until } from '../support/until.ts';
import { type ManagedKafka, startManagedKafka } from './bed/managed-kafka.ts';
import { EVENT_HUBS } from './bed/restrictions.ts';

const PARTITIONS = 8;
let kafka: ManagedKafka;
let log = '';

beforeAll(async () => {
  // Only this version of CreateTopics has THROTTLING_QUOTA_EXCEEDED. A short window lets quotas act sooner.
  const apis = { ...EVENT_HUBS.apis, CreateTopics: [0, 6] as const };
  const settings = { 'quota.window.num': 2, 'controller.quota.window.num': 2 };
  kafka = await startManagedKafka({ ...EVENT_HUBS, apis }, { tls: true, settings });
}, STEP_TIMEOUT_MS);
afterAll(() => kafka[Symbol.asyncDispose]());
beforeEach(() => {
  log = '';
  kafka.refuseLogins(0);
});

function connect(options: Partial<NodeClientOptions> = {}): Client {
  const write = (line: string): void => {
    log += line;
  };
  return createClient({ ...kafka.clientOptions, logger: pinoLogger({ level: 'warn', write }), ...options });
}

async function newTopic(topic: string): Promise<string> {
  const admin = kafka.provider.admin();
  await admin.createTopics([{ name: topic, partitions: PARTITIONS }]);
  await admin.listOffsets(Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition, at: 'latest' })));
  return topic;
}

async function keysOf(client: Client, topic: string): Promise<number[]> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', key: string() });
  const keys: number[] = [];
  for await (const { key } of consumer) keys.push(Number(key));
  return keys;
}

test('managed client: records flow once through rejected logins, until the login is revoked', async () => {
  const topic = await newTopic('logins');
  kafka.refuseLogins(3);
  await using client = connect();
  const producer = client.producer({ key: string(), idempotent: false });
  const records = client.consumer({ group: topic, topics: [topic], key: string() })[Symbol.asyncIterator]();
  const sent: number[] = [];
  const pass = async (): Promise<boolean> => {
    const key = String(sent.length);
    await producer.send(topic, { key, value: null, partition: 0 });
    sent.push(sent.length);
    expect((await records.next()).value).toMatchObject({ key });
    return kafka.refusalsLeft() === 0;
  };
  expect(await pass()).toBe(true);
  for (let round = 0; round < 3; round++) {
    kafka.refuseLogins(2, 'Cannot change principals during re-authentication');
    await until('the logins are rejected', pass);
    // A new connection is accepted before the next round.
    expect(await keysOf(client, topic)).toEqual(sent);
  }
  await pass();
  expect(log).toContain('client.login_retried');
  kafka.refuseLogins(100, 'Access denied');
  await expect(records.next()).rejects.toMatchObject({ code: 'AUTHENTICATION_FAILED' });
  expect(kafka.refusalsLeft()).toBeGreaterThan(85);
  kafka.refuseLogins(0);
});

test('managed client: full batches pass the size limit and the quota once, even without idempotence', async () => {
  const topic = await newTopic('load');
  await using client = connect();
  const producer = client.producer({ key: string(), idempotent: false });
  const keys = Array.from({ length: 32 }, (_, index) => index);
  // Four of them are below 1 MiB, and above the broker's limit.
  const value = new Uint8Array(262_000);
  await Promise.all(keys.map((key) => producer.send(topic, { key: String(key), value, partition: key % PARTITIONS })));
  expect(log).toContain('client.throttled');
  expect(log).not.toContain('large_request_unanswered');
  expect((await keysOf(client, topic)).sort((left, right) => left - right)).toEqual(keys);
});

test('managed client: the error of a record above the size limit names the option', async () => {
  const topic = await newTopic('large');
  await using client = connect();
  const sent = client.producer({ deliveryTimeoutMs: 5_000 }).send(topic, { value: new Uint8Array(1_047_000) });
  await expect(sent).rejects.toThrow('requestBytesMax');
});

test('managed client: topics are described without the missing calls, and transactions are refused', async () => {
  const topic = await newTopic('described');
  await using client = connect();
  expect(await client.admin().describeTopics([topic])).toMatchObject([{ reassignmentsUnknown: true }]);
  const [usage] = await client.admin().describeTopicUsage([topic]);
  expect(usage?.partitions[0]).toMatchObject({ endOffset: 0n, sizeBytes: undefined });
  const producer = client.producer({ transactionalId: 'a' });
  await expect(producer.transaction((open) => open.send(topic, { value: null }))).rejects.toThrow('no transactions');
  expect(kafka.unserved).toEqual([]);
});

test('managed client: topics are created within the quota of partition changes', async () => {
  await kafka.provider.admin().alterQuotas([{ entity: { clientId: 'many' }, values: { controller_mutation_rate: 1 } }]);
  await using client = connect({ clientId: 'many' });
  await client.admin().listTopics();
  const names = ['one', 'two', 'three'];
  await client.admin().createTopics(names.map((name) => ({ name, partitions: 3 })));
  expect(await client.admin().listTopics()).toEqual(expect.arrayContaining(names));
  expect(log).toMatch(/CreateTopics.*client.throttled/);
});

test('managed client: a TLS connection names its broker, and has TCP keep-alive', async (context) => {
  needsSystem(context, 'Linux', 'it reads the timer of the socket from /proc');
  const named = Promise.withResolvers<string>();
  await using server = createServer({ SNICallback: (name) => named.resolve(name) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const client = connect({ bootstrap: [`kafka://localhost:${port}`] });
  const sockets: Socket[] = [];
  server.on('connection', (socket: Socket) => sockets.push(socket));
  const listed = client.admin().listTopics().catch(String);
  try {
    expect(await named.promise).toBe('localhost');
    // The remote port, the state, the queues, and timer 2 with less than 41 s left.
    const row = new RegExp(`:0*${port.toString(16)} 01 \\S+ 02:00000`, 'i');
    await until('the keep-alive timer runs', async () => row.test(readFileSync('/proc/net/tcp', 'utf8')));
  } finally {
    await client.close();
    await listed;
    for (const socket of sockets) socket.destroy();
  }
});

test('group list: says so if the login cannot see whether all groups have a coordinator', async () => {
  const list = () => moldau(['--command-config', kafka.configFile, 'group', 'list']);
  expect((await list()).err).not.toContain('incomplete');
  await kafka.provider.admin().createAcls([
    {
      resourceType: 'topic',
      resourceName: '__consumer_offsets',
      patternType: 'literal',
      principal: 'User:*',
      host: '*',
      operation: 'all',
      permission: 'deny',
    },
  ]);
  await expect
    .poll(list, { timeout: STEP_TIMEOUT_MS })
    .toMatchObject({ code: 0, err: expect.stringMatching(/warning: .*may be incomplete.*__consumer_offsets/) });
});
