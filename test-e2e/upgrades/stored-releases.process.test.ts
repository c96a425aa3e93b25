/** Opens the killed cluster of each release, which `write-sample.ts` has written, and goes on with all that it had. */
import { appendFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { present } from '@moldau/base';
import { type Client, createClient, defineQueue, type Message, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import type { NodeInfo } from '@moldau/server';
import { int64, streams, topic } from '@moldau/streams';
import { beforeEach, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';
import { bucketOf, RELEASES, SINCE, startReleaseNodes, unpack } from './samples.ts';

/** Outlasts the timeouts of the sessions and transactions that the killed programs have left open. */
const PATIENT = { timeout: 150_000, interval: 250 };
const TEXTS = { key: string(), value: string() };
const MAILS = defineQueue('mails', { value: string(), partitions: 1, orderBy: 'key', retries: 0 });

let nodes: LoneNodes;
beforeEach(() => {
  nodes = new LoneNodes();
  return () => nodes.close();
});

test.for(RELEASES)(
  'stored release: the killed cluster of commit $commit opens with all that it had',
  { timeout: 2 * START_TIMEOUT_MS },
  async ({ commit, level }) => {
    await unpack(`release-${commit}`, nodes.root);
    const { grpc, source } = await startReleaseNodes(nodes, { level });
    await using client = createClient({ bootstrap: grpc });
    const admin = client.admin();
    expect((await admin.describeFeatures()).levels).toEqual([{ name: 'metadata.version', level: 18 }]);
    await expectRecords(client, level);
    if (level >= SINCE.bucket) expect(await values(client, 'archive')).toEqual(['old', 'older']);
    if (level >= SINCE.queues) await expectQueue(client);
    if (level >= SINCE.services) {
      // Each of these waits for the session of its killed predecessor.
      const services = [expectCounts(client), expectConnector(client, grpc), expectMirror(client, grpc, source)];
      await Promise.all([expectTransactions(client), expectJobs(client), ...services]);
    }

    expect(await moldau(['-b', grpc.join(), 'cluster', 'metadata-version', 'raise', '--yes'])).toMatchObject({
      code: 0,
    });
    expect(await client.producer().send('orders', { partition: 0, value: null })).toMatchObject({ offset: 3n });
    expect(await moldau(['-b', grpc.join(), 'replica', 'compare', '--all'])).toMatchObject({ code: 0 });
  },
);

test('stored release: a restore of the point of 0.2.0 converts its queue', { timeout: START_TIMEOUT_MS }, async () => {
  await unpack('release-42947a44', nodes.root);
  const settings = { ...combined(await freePort(), path.join(nodes.root, 'fresh')), ...bucketOf(nodes.root) };
  await using client = createClient({
    bootstrap: [(await nodes.untilReady('fresh', nodes.start('fresh', settings))).grpc],
  });
  const admin = client.admin();
  const { storeId, points } = present(
    (await admin.listBackups({ allStores: true })).find((each) => each.points.length > 0),
    'the old cluster',
  );
  await admin.restoreBackup({ storeId, pointId: present(points.at(-1), 'the newest point').id });
  await until('the restore is done', async () => (await admin.describeRestore())?.isDone === true);
  expect(await values(client, 'archive')).toEqual(['old', 'older']);
  await expectQueue(client);
});

async function records(
  client: Client,
  name: string,
  isolation: 'read-committed' | 'read-uncommitted' = 'read-committed',
) {
  const assignments = [{ topic: name, from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, until: 'end', isolation, ...TEXTS });
  const all: Message<string, string>[] = [];
  for await (const record of consumer) all.push(record);
  return all.sort((left, right) => left.partition - right.partition);
}

async function values(...of: Parameters<typeof records>): Promise<unknown[]> {
  return (await records(...of)).map(({ value }) => value);
}

async function expectRecords(client: Client, level: number): Promise<void> {
  const admin = client.admin();
  expect(await records(client, 'orders')).toMatchObject([
    { partition: 0, offset: 0n, key: 'ann', value: 'one', headers: [{ name: 'shop' }] },
    { partition: 0, offset: 1n, key: 'bob', value: 'two' },
    { partition: 0, offset: 2n, key: 'ann', value: null },
    { partition: 1, offset: 0n, key: null, value: 'last' },
  ]);
  expect(await admin.listGroupOffsets('readers')).toMatchObject([{ topic: 'orders', offset: 1n, metadata: 'noted' }]);
  const [configs] = await admin.describeConfigs([{ type: 'topic', name: 'orders' }]);
  expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'max.message.bytes', value: '500000' }));

  expect(await values(client, 'prices')).toEqual(level === 1 ? ['1', '2', '3'] : ['2', '3']);
  const held = async () => (await admin.describeProblems()).filter(({ kind }) => kind === 'compaction-held');
  if (level > 1) return expect(await held()).toEqual([]);
  expect(await held()).toMatchObject([{ summary: 'prices is not compacted' }]);
  await admin.alterConfigs([{ type: 'topic', name: 'prices', setting: 'min.compaction.lag.ms', value: undefined }]);
  await expect.poll(held, PATIENT).toEqual([]);
}

async function expectTransactions(client: Client): Promise<void> {
  expect(await values(client, 'payments', 'read-uncommitted')).toEqual(['committed', 'aborted', 'open']);
  // This id has the open transaction, unless that has timed out.
  const producer = client.producer({ transactionalId: 'shop', value: string() });
  await producer.transaction((transaction) => transaction.send('payments', { value: 'new' }));
  await expect.poll(() => values(client, 'payments'), PATIENT).toEqual(['committed', 'new']);
}

async function expectJobs(client: Client): Promise<void> {
  const ran: unknown[] = [];
  await using _worker = client.worker('jobs', { group: 'workers', value: string() }, ({ value }) => ran.push(value));
  await client.producer({ value: string() }).send('jobs', { value: 'new' });
  const counts = async () => (await client.admin().describeQueues(['workers']))[0]?.counts;
  await expect.poll(() => ran.toSorted(), PATIENT).toEqual(['new', 'waiting']);
  await expect.poll(counts, PATIENT).toMatchObject({ waiting: 0, running: 0, delayed: 1 });
  expect(await values(client, 'dlq.workers')).toEqual(['failed']);
}

async function expectQueue(client: Client): Promise<void> {
  // No client of this version has declared the queue yet.
  const declared = await client.admin().queueDeclarations(['mails']);
  expect(declared).toMatchObject([{ orderBy: 'key', deadLetterTopic: 'dlq.mails' }]);
  const queue = client.queue(MAILS);
  expect(await queue.counts()).toMatchObject({ waiting: 1, delayed: 1 });
  expect(await values(client, 'dlq.mails')).toEqual(['failed']);
  const ran: unknown[] = [];
  await using _worker = client.worker(MAILS, {}, ({ value }) => ran.push(value));
  await expect.poll(() => queue.counts(), PATIENT).toMatchObject({ waiting: 0, running: 0, delayed: 1 });
  expect(ran).toEqual(['waiting']);
  expect(await queue.job('delayed')).toMatchObject({ state: 'delayed' });
}

async function expectMirror(client: Client, grpc: readonly string[], source: NodeInfo | undefined): Promise<void> {
  const { grpc: address, kafka } = present(source, 'the source');
  expect(await values(client, 'stock')).toEqual(['first', 'second']);
  expect(await client.admin().listGroupOffsets('buyers')).toMatchObject([{ topic: 'stock', offset: 1n }]);
  await expect(client.producer().send('stock', { value: null })).rejects.toMatchObject({ code: 'POLICY_VIOLATION' });

  // The source has another port than it had in the sample.
  const file = path.join(nodes.root, 'source.properties');
  writeFileSync(file, `bootstrap.servers=${kafka}\n`);
  nodes.run(['-b', grpc.join(), 'mirror', 'run', 'inward', '--source-config', file]);
  await using other = createClient({ bootstrap: [address] });
  await other.producer({ value: string() }).send('stock', { value: 'third' });
  await expect.poll(() => values(client, 'stock'), PATIENT).toEqual(['first', 'second', 'third']);
}

async function expectConnector(client: Client, bootstrap: readonly string[]): Promise<void> {
  const files = path.join(nodes.root, 'files');
  appendFileSync(path.join(files, 'in.txt'), 'gamma\n');
  await using _worker = await startWorker({
    client: { bootstrap },
    listen: '127.0.0.1:0',
    logLevel: 'error',
    plugins: [CONNECTORS_ENTRY_FILE],
    directories: [files],
  });
  const lines = async () => (await values(client, 'lines')).map((value) => JSON.parse(String(value)).payload);
  await expect.poll(lines, PATIENT).toEqual(['alpha', 'beta', 'gamma']);
}

async function expectCounts(client: Client): Promise<void> {
  const builder = streams();
  builder
    .stream(topic('clicks', string(), string()))
    .groupByKey()
    .count({ store: 'counts' })
    .to(topic('counts', string(), int64()));
  await using _counter = await builder.run({
    applicationId: 'counter',
    client,
    stateDirectory: path.join(nodes.root, 'state'),
  });
  for (const key of ['ann', 'bob']) await client.producer(TEXTS).send('clicks', { key, value: 'click' });
  const counts = async () => {
    const assignments = [{ topic: 'counts', from: 'earliest' as const }];
    await using consumer = client.consumer({ assignments, until: 'end', key: string(), value: int64() });
    const last = new Map<unknown, unknown>();
    for await (const { key, value } of consumer) last.set(key, value);
    return Object.fromEntries(last);
  };
  await expect.poll(counts, PATIENT).toEqual({ ann: 3n, bob: 2n });
}
