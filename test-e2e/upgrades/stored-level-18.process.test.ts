import path from 'node:path';
import { type Client, createClient, defineQueue, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { beforeEach, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';
import { bucketOf, unpack } from './samples.ts';

const POINT = { storeId: 'Ifu-h_I7DRrwPTG0_wbZNg', pointId: '5ec66b095556' };
const MAILS = defineQueue('mails', {
  value: string(),
  retries: 1,
  timeout: '1h',
  rateLimit: { jobs: 100, per: '1h' },
  maxFailed: 50,
});
/** By id, which is also the value of each job. A job `running` had its lock, and `discarded` has a dead letter. */
const FATES = {
  waiting: { state: 'waiting', attempts: 0 },
  delayed: { state: 'delayed', attempts: 0, dueMs: Date.UTC(2200, 0) },
  // The date decides whether its retry is due.
  retried: { state: expect.stringMatching(/^(delayed|waiting)$/), attempts: 1 },
  cancelled: { state: 'cancelled' },
  done: { state: 'done' },
  failed: { state: 'failed', attempts: 2, error: expect.stringContaining('no such mailbox') },
};

let nodes: LoneNodes;
beforeEach(async () => {
  nodes = new LoneNodes();
  await unpack('level-18-full', path.join(nodes.root, 'stored'));
  return () => nodes.close();
});

test('stored node: a killed node of 0.3.0 opens with all that it had', async () => {
  const grpc = await start('stored');
  await using client = createClient({ bootstrap: [grpc] });
  await expectContents(client, grpc);
  await expectQueues(client, grpc);
  const quotes = client.queue(defineQueue('quotes', { value: string(), result: string() }));
  await expect(quotes.request('price')).rejects.toThrow('metadata.version 19');

  expect(await read(grpc, 'orders', '--isolation', 'read-uncommitted')).toBe('plain aborted committed journaled open');
  // This id has the open transaction, unless that has timed out.
  const producer = client.producer({ transactionalId: 'shop', value: string() });
  await producer.transaction((transaction) => transaction.send('orders', { value: 'new' }));
  await until('the transactions have ended', async () => (await read(grpc, 'orders')).endsWith('new'));
  expect(await read(grpc, 'orders')).toBe('plain committed journaled new');

  // `prices` has failed over to this cluster, and `stock*` away from it.
  expect((await moldau(['-b', grpc, 'mirror', 'list'])).out).toMatch(/^inward +failed-over /m);
  await client.producer({ value: string() }).send('prices', { value: 'new' });
  expect(await read(grpc, 'prices')).toBe('copied new');
  const refused = { code: 'POLICY_VIOLATION' };
  await expect(client.producer().send('stock', { value: null })).rejects.toMatchObject(refused);
  await expect(client.admin().createTopics([{ name: 'stock-new' }])).rejects.toMatchObject(refused);
});

test('stored node: a new node restores the point of 0.3.0', async () => {
  const grpc = await start('fresh');
  await using client = createClient({ bootstrap: [grpc] });
  await client.admin().restoreBackup(POINT);
  await until('the restore is done', async () => (await client.admin().describeRestore())?.isDone === true);
  expect(await read(grpc, 'orders')).toBe('plain committed');
  await expectContents(client, grpc);
  await expectQueues(client, grpc);
});

async function expectContents(client: Client, grpc: string): Promise<void> {
  expect(await client.admin().listGroupOffsets('readers')).toMatchObject([{ topic: 'orders', offset: 1n }]);
  const [configs] = await client.admin().describeConfigs([{ type: 'topic', name: 'orders' }]);
  expect(configs?.entries.map(({ name, value }) => `${name}=${value}`)).toEqual(
    expect.arrayContaining(['leader.preferred.zones=a', 'auto.repair.keep.zones=true']),
  );

  await using registry = await startRegistry({ client: { bootstrap: [grpc] }, listen: '127.0.0.1:0' });
  const schemas = new RegistryClient({ url: registry.url });
  expect(await schemas.version('orders-value', 1)).toMatchObject({ id: 1, schema: '{"type":"string"}' });
  // The ids up to 5,000 were reserved.
  expect(await schemas.register('new', { schemaType: 'JSON', schema: '{}' })).toBeGreaterThan(5000);
}

async function expectQueues(client: Client, grpc: string): Promise<void> {
  expect(await client.admin().queueDeclarations(['mails'])).toMatchObject([
    { name: 'mails', deliveries: 2, timeoutMs: 3_600_000, rateLimit: { jobs: 100, perMs: 3_600_000 }, maxFailed: 50 },
  ]);
  const mails = client.queue(MAILS);
  for (const [id, fate] of Object.entries(FATES)) expect(await mails.job(id), id).toMatchObject(fate);
  const letters = (await moldau(['-b', grpc, 'dead-letter', 'list', 'dlq.mails'])).out;
  expect(letters).toContain('failed');
  expect(letters).not.toContain('discarded');

  await mails.resume();
  await mails.runNow('retried');
  const attempts: Record<string, number> = {};
  await using _mailer = client.worker(MAILS, {}, ({ value, attempt }) => {
    // The date decides whether its lock has ended.
    if (value !== 'running') attempts[value] = attempt;
  });
  await until('the due jobs have run', () => 'retried' in attempts && 'waiting' in attempts);
  expect(attempts).toEqual({ retried: 2, waiting: 1 });

  expect(await client.schedules('reports').list()).toMatchObject([
    { name: 'pulse', cron: '0 2 * * *', timeZone: 'Europe/Prague' },
  ]);
  const ticks: unknown[] = [];
  const reports = defineQueue('reports', { value: string() });
  await using _reporter = client.worker(reports, {}, ({ value, schedule }) => {
    if (value === 'tick') ticks.push(schedule);
  });
  await until('the stored tick has run', () => ticks.length > 0);
  expect(ticks).toMatchObject([{ name: 'pulse' }]);
}

/** Starts a node with the bucket of the sample, and returns its address. */
async function start(name: string): Promise<string> {
  const node = nodes.start(name, {
    ...combined(await freePort(), path.join(nodes.root, name)),
    'broker.rack': 'a',
    ...bucketOf(path.join(nodes.root, 'stored')),
  });
  return (await nodes.untilReady(name, node)).grpc;
}

async function read(grpc: string, topic: string, ...flags: readonly string[]): Promise<string> {
  const { code, out, err } = await moldau(['-b', grpc, 'consume', topic, '--until-end', ...flags]);
  expect(code, err).toBe(0);
  return out.trim().replaceAll('\n', ' ');
}
