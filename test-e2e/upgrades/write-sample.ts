/**
 * Writes the sample of a release: `npm run program -- test-e2e/upgrades/write-sample.ts COMMIT`. Its nodes, commands and
 * libraries are those of that commit, and all of them end by SIGKILL. `stored-releases.process.test.ts` has what it holds.
 *
 * Nothing in a sample may expire, because the tests open it for years.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { present } from '@moldau/base';
import { freePort } from '@moldau/harness';
import { step } from '../support/installed.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { installOld } from '../support/old-version.ts';
import { until } from '../support/until.ts';
import { archiveOf, RELEASES, SINCE, startReleaseNodes } from './samples.ts';

const { commit, level } = present(
  RELEASES.find((release) => release.commit === process.argv[2]),
  'a commit in RELEASES',
);
const installed = await installOld(commit);
if (installed.missing !== undefined) throw new Error(installed.missing);
const checkout = installed.folder;

const nodes = new LoneNodes();
const { root } = nodes;
if (level >= SINCE.bucket) mkdirSync(path.join(root, 'bucket'));
const settings = {
  'offsets.topic.num.partitions': '1',
  'log.retention.ms': '-1',
  'log.retention.check.interval.ms': '500',
  ...(level >= SINCE.services && {
    'transaction.state.log.num.partitions': '1',
    'share.coordinator.state.topic.num.partitions': '1',
  }),
  ...(level >= SINCE.bucket && { 'remote.log.manager.task.interval.ms': '500' }),
};
const { grpc, source, processes } = await startReleaseNodes(nodes, { level, checkout, settings });
const running = [...processes];
// The types are today's. The calls below are those that all releases with the feature have.
const library: typeof import('@moldau/client') = await load('client');
const { string } = library;
const client = library.createClient({ bootstrap: grpc });
const admin = client.admin();
const producer = client.producer({ key: string(), value: string() });

try {
  await writeRecords();
  if (level >= SINCE.services) for (const write of [writeJobs, writeMirror, writeConnector, writeCounts]) await write();
  if (level >= SINCE.queues) await writeQueue();
  if (level >= SINCE.bucket) await writeBucket();
  if (level >= SINCE.services) await writeTransactions();
  await producer.send('orders', { partition: 1, value: 'last' });
  await Promise.all(running.map((each) => each.kill()));
  for (const name of ['first', 'second', 'source'])
    for (const file of ['node.properties', 'node.json']) rmSync(path.join(root, name, file), { force: true });
  const options = ['--sort=name', '--owner=0', '--group=0', '--numeric-owner', '-I', 'gzip -9'];
  await step('tar', ['-c', ...options, '-f', archiveOf(`release-${commit}`), '-C', root, '.']);
} finally {
  await nodes.close();
}
// The old client and the stream application still wait for their cluster.
process.exit(0);

function load<Module>(name: string): Promise<Module> {
  const group = level >= 16 ? 'packages/libraries' : 'packages';
  return import(pathToFileURL(path.join(checkout, group, name, 'src/index.ts')).href);
}

async function run(line: string, bootstrap = grpc.join()): Promise<string> {
  const command = nodes.run(['-b', bootstrap, ...line.split(' ')], checkout);
  if ((await command.ended) !== 0) throw new Error(`${line}: ${command.out}${command.err}`);
  return command.out;
}

function keepRunning(line: string): void {
  running.push(nodes.run(['-b', grpc.join(), ...line.split(' ')], checkout));
}

async function createTopic(name: string, configs: Record<string, string> = {}, partitions = 1): Promise<void> {
  await admin.createTopics([{ name, partitions, replicationFactor: 2, configs }]);
}

/** Waits until a topic has this many committed records. */
async function readFirst(topic: string, count: number): Promise<void> {
  await using consumer = client.consumer({ assignments: [{ topic, partition: 0, from: 'earliest' }] });
  let seen = 0;
  for await (const _ of consumer) if (++seen === count) return;
}

async function hasCommitted(group: string, offset: bigint): Promise<boolean> {
  if (!(await admin.listGroups()).some(({ groupId }) => groupId === group)) return false;
  return (await admin.describeGroup(group)).partitions.some(({ committedOffset }) => committedOffset === offset);
}

async function writeRecords(): Promise<void> {
  await createTopic('orders', { 'max.message.bytes': '500000' }, 2);
  const compressing = client.producer({ key: string(), value: string(), compression: 'gzip' });
  await producer.send('orders', { partition: 0, key: 'ann', value: 'one', headers: { shop: 'north' } });
  await compressing.send('orders', { partition: 0, key: 'bob', value: 'two' });
  await producer.send('orders', { partition: 0, key: 'ann', value: null });
  await admin.alterGroupOffsets('readers', [{ topic: 'orders', partition: 0, offset: 1n, metadata: 'noted' }]);

  // The first release removes nothing from such a topic, so the replaced value must stay.
  await createTopic('prices', { 'cleanup.policy': 'compact', ...(level === 1 && { 'segment.ms': '1' }) });
  for (const value of level === 1 ? ['1', '2'] : ['2']) await producer.send('prices', { key: 'tea', value });
  await producer.send('prices', { key: 'milk', value: '3' });
}

async function writeTransactions(): Promise<void> {
  await createTopic('payments');
  const paying = client.producer({ transactionalId: 'shop', value: string() });
  await paying.transaction((transaction) => transaction.send('payments', { value: 'committed' }));
  const cancelled = new Error('cancelled');
  const aborting = paying.transaction(async (transaction) => {
    await transaction.send('payments', { value: 'aborted' });
    throw cancelled;
  });
  await aborting.catch((error: unknown) => (error === cancelled ? undefined : Promise.reject(error)));
  await new Promise((sent, failed) => {
    const endless = new Promise(() => undefined);
    paying
      .transaction((transaction) =>
        transaction
          .send('payments', { value: 'open' })
          .then(sent)
          .then(() => endless),
      )
      .catch(failed);
  });
}

/** A share group on a topic, with a dead-letter topic. */
async function writeJobs(): Promise<void> {
  await createTopic('jobs');
  await createTopic('dlq.workers', { 'errors.deadletterqueue.group.enable': 'true' });
  const letters = 'errors.deadletterqueue.topic.name=dlq.workers errors.deadletterqueue.copy.record.enable=true';
  await run(`group config set workers share.auto.offset.reset=earliest ${letters}`);
  await producer.send('jobs', { value: 'delayed', headers: { 'deliver-at': String(Date.UTC(2200, 0)) } });
  for (const value of ['done', 'failed']) await producer.send('jobs', { value });
  const worker = client.worker('jobs', { group: 'workers', retries: 0, value: string() }, ({ value }) => {
    if (value === 'failed') throw new Error('no such mailbox');
  });
  await readFirst('dlq.workers', 1);
  await worker.close();
  await producer.send('jobs', { value: 'waiting' });
}

async function writeQueue(): Promise<void> {
  const mails = library.defineQueue('mails', { value: string(), partitions: 1, orderBy: 'key', retries: 0 });
  const queue = client.queue(mails);
  await queue.send('delayed', { id: 'delayed', key: 'a', at: new Date(Date.UTC(2200, 0)) });
  for (const id of ['done', 'failed']) await queue.send(id, { id, key: id });
  const worker = client.worker(mails, {}, ({ value }) => {
    if (value === 'failed') throw new Error('no such mailbox');
  });
  await readFirst('dlq.mails', 1);
  await worker.close();
  await queue.send('waiting', { id: 'waiting', key: 'b' });
}

async function writeMirror(): Promise<void> {
  const { grpc: address, kafka } = present(source, 'the source');
  await using other = library.createClient({ bootstrap: [address] });
  await other.admin().createTopics([{ name: 'stock', partitions: 1, configs: { 'retention.ms': '-1' } }]);
  for (const value of ['first', 'second']) await other.producer({ value: string() }).send('stock', { value });
  await other.admin().alterGroupOffsets('buyers', [{ topic: 'stock', partition: 0, offset: 1n }]);
  await run(`mirror create inward --source kafka://${kafka} --topics stock`);
  keepRunning('mirror run inward');
  await readFirst('stock', 2);
  await until('the offset is copied', () => hasCommitted('buyers', 1n));
}

async function writeConnector(): Promise<void> {
  await createTopic('lines');
  const files = path.join(root, 'files');
  mkdirSync(files);
  writeFileSync(path.join(files, 'in.txt'), 'alpha\nbeta\n');
  const listen = `127.0.0.1:${await freePort()}`;
  keepRunning(`connect worker --allow-dir ${files} --listen ${listen}`);
  const config = { 'connector.class': 'FileSource', file: 'in.txt', topic: 'lines' };
  const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(config) };
  await until('the connector is stored', async () => {
    const response = await fetch(`http://${listen}/connectors/lines/config`, request).catch(() => undefined);
    return response?.ok === true;
  });
  await readFirst('lines', 2);
}

async function writeCounts(): Promise<void> {
  for (const name of ['clicks', 'counts']) await createTopic(name);
  for (const key of ['ann', 'bob', 'ann']) await producer.send('clicks', { key, value: 'click' });
  const { int64, streams, topic }: typeof import('@moldau/streams') = await load('streams');
  const builder = streams();
  builder
    .stream(topic('clicks', string(), string()))
    .groupByKey()
    .count({ store: 'counts' })
    .to(topic('counts', string(), int64()));
  await builder.run({ applicationId: 'counter', client, stateDirectory: path.join(root, 'state') });
  await until('all clicks are counted', () => hasCommitted('counter', 3n));
}

/** Records that only the bucket has, and a restore point. */
async function writeBucket(): Promise<void> {
  await run('cluster config set backup.enable=true');
  await createTopic('archive', { 'local.retention.ms': '1' });
  for (const value of ['old', 'older']) await producer.send('archive', { value });
  await until('the records have left the disks', async () => {
    const stored = (await admin.describeStorage(['archive'])).topics[0]?.partitions[0];
    return stored !== undefined && stored.localStartOffset >= 2;
  });
  await run('backup create');
}
