import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient, defineQueue, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { runCommand } from './run-command.ts';

const directory = mkdtempSync(path.join(tmpdir(), 'moldau-apply-'));
const cluster = await startCluster({
  topics: [
    { name: 'orders', partitions: 1 },
    { name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } },
  ],
  settings: {
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'allow.everyone.if.no.acl.found': true,
  },
});
afterAll(async () => {
  await cluster.close();
  rmSync(directory, { recursive: true });
});
const client = cluster.client();
const admin = client.admin();

async function moldau(line: string) {
  const said = await runCommand(
    ['-b', cluster.bootstrap.join(), '--no-headers', ...line.split(' ')],
    { directory },
    createClient,
  );
  return { ...said, out: said.out.replaceAll(/ +/g, ' ').trim() };
}

function apply(yaml: string, flags = '') {
  writeFileSync(path.join(directory, 'cluster.yaml'), yaml);
  return moldau(`cluster apply cluster.yaml${flags}`);
}

test('cluster apply: a queue is created, changed and changed back, and loses a rule only if that is confirmed', async () => {
  const first = 'queues: [{ name: mails, orderBy: key, timeout: 5m, rateLimit: { jobs: 5, per: 1000 } }]';
  for (const flag of [' --dry-run', '']) expect((await apply(first, flag)).out).toBe('create-queue mails');
  expect(await apply(first)).toEqual({ code: 0, out: '', err: '' });
  expect((await admin.describeTopics(['mails']))[0]?.partitions).toHaveLength(1);
  const second = 'queues: [{ name: mails, orderBy: key, timeout: 1m }]';
  expect(await apply(second)).toMatchObject({ code: 2, err: expect.stringContaining('rules of 1 queue') });
  expect((await apply(second, ' -y')).out).toBe('remove-rules mails: timeout=60000 rateLimit=(none)');
  expect(await admin.describeQueues(['mails'])).toMatchObject([{ isOrderedByKey: true, rateLimit: undefined }]);
  expect((await apply(first)).out).toBe('change-queue mails: timeout=300000 rateLimit=5/1000ms');
  expect(await admin.queueDeclarations(['mails'])).toMatchObject([{ timeoutMs: 300_000, rateLimit: { jobs: 5 } }]);
});

test('cluster apply: a queue starts at the end of a topic, or gets a topic of the file', async () => {
  const producer = client.producer({ value: string() });
  await producer.send('orders', { value: 'history' });
  const file = `topics: [{ name: wide, partitions: 3 }]
queues: [{ name: wide }, { name: receipts, topic: orders, from: latest, deadLetterTopic: dlq.shop }]`;
  expect(await apply(file)).toMatchObject({ code: 0, err: '' });
  await producer.send('orders', { value: 'job' });
  expect((await admin.listJobs({ group: 'receipts', topic: 'orders' })).jobs).toMatchObject([{ offset: 1n }]);
  expect((await admin.describeQueues(['wide']))[0]?.partitions).toHaveLength(3);
  expect((await apply('queues: [{ name: receipts }]')).err).toContain('belongs to topic orders');

  const { out } = await moldau('acl create --user ann --work receipts --dry-run');
  expect(out).toMatch(/write topic dlq\.shop.*read topic orders/s);
  // The registry is open to everyone here, and the topic is not the queue's own.
  expect(out).not.toMatch(/_schemas|(write|alter-configs) topic orders/);
});

test('cluster apply: a program changes a queue of the file only by force', async () => {
  const declared = (maxBytes: number) => defineQueue('filed', { value: string(), maxBytes });
  await client.ensureQueue(declared(1000));
  const file = 'topics: [{ name: filed, partitions: 1 }]\nqueues: [{ name: filed, maxBytes: 1000 }]';
  await apply(file);
  await client.worker(declared(2000), {}, () => undefined).ready;
  await client.ensureQueue(declared(3000));
  expect(await apply(file)).toMatchObject({ code: 0, out: '' });
  await client.ensureQueue(declared(3000), { force: true });
  await client.ensureQueue(declared(4000));
  expect(await admin.queueDeclarations(['filed'])).toMatchObject([{ maxBytes: 4000 }]);
});

test('cluster apply: a worker without retries and timeout has those of the file', async () => {
  await apply('queues: [{ name: slow, retries: 1, timeout: 50 }]');
  const declared = defineQueue('slow', { value: string(), backoff: { firstMs: 1 } });
  const { id } = await client.queue(declared).send('hangs');
  client.worker(declared, {}, ({ signal }) => once(signal, 'abort'));
  await expect
    .poll(() => client.queue(declared).job(id), { timeout: 10_000 })
    .toMatchObject({ state: 'failed', attempts: 2 });
});

test.for([
  ['queues: [{ name: q, timeout: soon }]', 'queue q: timeout'],
  ['queues: [{ name: q, backoff: 5 }]', 'backoff'],
  ['queues: [{ name: q }, { name: q }]', 'has q twice'],
  ['queues: [{ name: q, topic: ordres }]', 'there is no topic ordres'],
  ['queues: [{ name: q, topic: prices }]', 'compaction'],
  ['users: [{ name: ann, acls: [{ operation: send, resource: q, deny: true }] }]', 'can only allow'],
  ['users: [{ name: ann, acls: [{ operation: work, resource: "q*" }] }]', 'is a pattern'],
] as const)('cluster apply: %s is refused before any change', async ([yaml, message]) => {
  expect(await apply(`topics: [{ name: early }]\n${yaml}`)).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(message),
  });
});
