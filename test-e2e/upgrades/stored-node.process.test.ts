import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { CopyHistory, createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { startRegistry } from '@moldau/registry';
import { frame, RegistryClient } from '@moldau/registry-client';
import { sampled } from '@moldau/sim-host/test-tier';
import { beforeEach, expect, test, vi } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';
import { bucketOf, unpack } from './samples.ts';

let nodes: LoneNodes;
// The nodes of earlier cases would keep using the processor.
beforeEach(() => {
  nodes = new LoneNodes();
  return () => nodes.close();
});

// The sample is the directory of a node with both roles, after `user create`, `topic create`, `acl create` and `produce`.
test('stored node: a directory of level 7 opens with its user, ACLs and log', async () => {
  const directory = await unpack('level-7', path.join(nodes.root, 'stored'));
  const node = nodes.start('stored', {
    ...combined(await freePort(), directory),
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  });
  const { grpc } = await nodes.untilReady('stored', node);
  await using client = createClient({ bootstrap: [grpc] });
  const admin = client.admin();
  expect(await admin.describeUsers()).toMatchObject([{ name: 'ann' }]);
  expect(await admin.describeAcls()).toMatchObject([
    { principal: 'User:ann', operation: 'read', resourceName: 'orders' },
    { principal: 'User:ann', operation: 'write', resourceName: 'orders' },
  ]);
  expect(await client.producer().send('orders', { value: null })).toMatchObject({ offset: 1n });
});

// The sample is such a directory after a mirror of `prices`, a failover of a mirror of `orders`, a cordon and `may-stop`.
test('stored node: a directory of level 8 opens with its mirrors, producer reset and cordon', async () => {
  const directory = await unpack('level-8', path.join(nodes.root, 'mirrored'));
  const { grpc } = await nodes.untilReady('mirrored', nodes.start('mirrored', combined(await freePort(), directory)));
  await using client = createClient({ bootstrap: [grpc] });
  expect((await client.admin().describeCluster()).brokers).toMatchObject([{ cordoned: true }]);
  expect((await moldau(['-b', grpc, 'mirror', 'list'])).out).toMatch(/^orders +failed-over .*\nprices +active /m);
  const producer = client.producer();
  await expect(producer.send('prices', { value: null })).rejects.toMatchObject({ code: 'POLICY_VIOLATION' });
  // The producer reset has offset 1.
  expect(await producer.send('orders', { value: null })).toMatchObject({ offset: 2n });
});

// The sample is such a directory after `topic create` with `confluent.value.schema.validation=true`.
test('stored node: a directory of level 9 opens with its validating topic and its timeline', async () => {
  const directory = await unpack('level-9', path.join(nodes.root, 'validating'));
  const node = nodes.start('validating', combined(await freePort(), directory));
  await using client = createClient({ bootstrap: [(await nodes.untilReady('validating', node)).grpc] });
  await expect(client.producer().send('orders', { value: null })).rejects.toThrow('orders validates records');
  // Only the broker's store has this event: it cannot be derived from the metadata.
  expect((await client.admin().describeEvents({ kinds: ['controller-elected'] })).events).toContainEqual(
    expect.objectContaining({ id: 'c1-my4fffj2-000000001', cause: 'it has heard of no leader since it started' }),
  );
});

// The sample is such a directory after `topic create`, `produce`, and changes of these configs.
test('stored node: a directory of level 10 opens with the configs of that level', async () => {
  const directory = await unpack('level-10', path.join(nodes.root, 'tuned'));
  const { grpc } = await nodes.untilReady('tuned', nodes.start('tuned', combined(await freePort(), directory)));
  await using client = createClient({ bootstrap: [grpc] });
  const described = await client.admin().describeConfigs([
    { type: 'topic', name: 'orders' },
    { type: 'group', name: 'readers' },
    { type: 'cluster', name: '' },
  ]);
  expect(described.flatMap(({ entries }) => entries.map(({ name, value }) => `${name}=${value}`))).toEqual(
    expect.arrayContaining([
      'batch.validation.enable=false',
      'consumer.session.timeout.ms=50000',
      'share.auto.offset.reset=by_duration:PT1H',
      'coordinator.skipped.records=__transaction_state:3:1200',
    ]),
  );
  expect(await client.producer().send('orders', { value: null })).toMatchObject({ offset: 1n });
});

// The sample is such a directory after `topic create` with two partitions, a record into the first, a checkpoint and a kill.
test('stored node: a directory of level 11 opens with a partition in the shared file and an empty one', async () => {
  const directory = await unpack('level-11', path.join(nodes.root, 'shared'));
  const { grpc } = await nodes.untilReady('shared', nodes.start('shared', combined(await freePort(), directory)));
  await using client = createClient({ bootstrap: [grpc] });
  expect(await client.producer().send('orders', { value: null, partition: 1 })).toMatchObject({ offset: 0n });
  expect((await moldau(['-b', grpc, 'consume', 'orders', '-p', '0', '--until-end'])).out).toBe('kept\n');
});

// The sample is such a directory after four jobs: delayed until 2200, done, delayed until 2201, and given up.
test('stored node: a directory of level 12 opens with its delayed run and its totals', async () => {
  const directory = await unpack('level-12', path.join(nodes.root, 'queue'));
  const { grpc } = await nodes.untilReady('queue', nodes.start('queue', combined(await freePort(), directory)));
  await using client = createClient({ bootstrap: [grpc] });
  const offsets: bigint[] = [];
  const worker = client.worker('mails', { group: 'mailers' }, ({ offset }) => offsets.push(offset));
  await client.producer().send('mails', { value: null });
  await until('a job has run', () => offsets.length > 0);
  await worker.close();
  expect(offsets).toEqual([4n]);
  expect(await client.admin().describeQueues('all')).toMatchObject([{ counts: { waiting: 0, delayed: 2, failed: 1 } }]);
});

// The sample is such a directory after `topic create` with the validation of values and of formats.
test('stored node: a directory of level 13 opens, and its topic checks formats as long as it asks for that', async () => {
  const directory = await unpack('level-13', path.join(nodes.root, 'formats'));
  const port = await freePort(2);
  const listen = `127.0.0.1:${port + 1}`;
  const settings = { ...combined(port, directory), 'confluent.schema.registry.url': `http://${listen}` };
  const node = nodes.start('formats', settings);
  const bootstrap = [(await nodes.untilReady('formats', node)).grpc];
  await using client = createClient({ bootstrap });
  await using registry = await startRegistry({ client: { bootstrap }, listen });
  const schema = { schemaType: 'JSON', schema: '{"type":"string","format":"date"}' } as const;
  const id = await new RegistryClient({ url: registry.url }).register('days-value', schema);
  const producer = client.producer();
  const send = (day: string) => producer.send('days', { value: frame(id, Buffer.from(`"${day}"`)) });
  await send('2026-02-28');
  await expect(send('soon')).rejects.toThrow('format');
  await client
    .admin()
    .alterConfigs([{ type: 'topic', name: 'days', setting: 'schema.validation.formats.enable', value: 'false' }]);
  expect(await vi.waitFor(() => send('soon'), { timeout: START_TIMEOUT_MS })).toMatchObject({ offset: 1n });
  await client.admin().createTopics([{ name: 'idle', configs: { 'schema.validation.formats.enable': 'true' } }]);
  await node.untilSaid(/formats\.enable has no effect/);
});

// The sample is such a directory after `produce` and `broker drain-directory`, without the drained data directory.
test('stored node: a directory of level 14 opens with a replica that has moved, and misses no disk', async () => {
  const directory = await unpack('level-14', path.join(nodes.root, 'drained'));
  const { grpc } = await nodes.untilReady('drained', nodes.start('drained', combined(await freePort(), directory)));
  await using client = createClient({ bootstrap: [grpc] });
  expect(await client.admin().describeLogDirs(1)).toMatchObject([{ problem: '' }]);
  expect(await client.producer().send('orders', { value: null })).toMatchObject({ offset: 1n });
});

// The sample is such a directory with its bucket, after a plain, an aborted and a committed record have left the disk.
test('stored node: a directory of level 15 reads its bucket, also without its logs, and a copy of it saves nothing', async () => {
  const start = (name: string) => startWithBucket(name, 'tiered');
  for (const name of ['tiered', 'copied']) await unpack('level-15', path.join(nodes.root, name));

  // Without logs, the node needs the stored cluster manifest.
  for (const folder of ['log', 'metadata']) rmSync(path.join(nodes.root, 'tiered', folder), { recursive: true });
  const emptied = await start('tiered');
  await using client = createClient({ bootstrap: [emptied.grpc] });
  const partitions = ['__tier_state', 'orders'].map((topic) => ({ topic, partition: 0 }));
  await client.admin().electLeaders(partitions, { unclean: true });
  expect(await read(emptied.grpc)).toBe('plain\ncommitted\n');

  // That manifest is gone now, so this node needs the stored `__tier_state`.
  const { node, grpc } = await start('copied');
  expect(await read(grpc)).toBe('plain\ncommitted\n');
  await node.untilSaid(/another cluster runs on a copy/);
});

// The sample is such a directory with its bucket. Its point has a group, an open transaction, and a topic that was then deleted.
test('stored node: a directory of level 16 undeletes its topic, and a new node restores its point', async () => {
  await unpack('level-16', path.join(nodes.root, 'saved'));
  const [saved, fresh] = [await startWithBucket('saved', 'saved'), await startWithBucket('fresh', 'saved')];
  await using old = createClient({ bootstrap: [saved.grpc] });
  const [store] = await old.admin().listBackups();
  await old.admin().undeleteTopic({ name: 'orders' });
  expect(await read(saved.grpc)).toBe('plain\ncommitted\n');

  await using client = createClient({ bootstrap: [fresh.grpc] });
  await client.admin().restoreBackup({ storeId: store?.storeId ?? '', pointId: '5ffc5c702c65' });
  await until('the restore is done', async () => (await client.admin().describeRestore())?.isDone === true);
  expect(await read(fresh.grpc)).toBe('plain\n');
  expect(await client.admin().listGroupOffsets('readers')).toMatchObject([{ topic: 'orders', offset: 1n }]);
});

// The sample is such a directory with its bucket, after a scrub. Both topics have lost their first record from the disk.
// `orders` had an ACL, a group at offset 1 and a share group at its end, and was then deleted.
test('stored node: a directory of level 17 undeletes its topic with the offsets of groups', async () => {
  await unpack('level-17', path.join(nodes.root, 'whole'));
  const whole = await startWithBucket('whole', 'whole');
  await using old = createClient({ bootstrap: [whole.grpc] });
  expect(await old.admin().undeleteTopic({ name: 'orders' })).toMatchObject({ hasGroupOffsets: true });
  expect(await read(whole.grpc)).toBe('one\ntwo\nthree\n');
  expect(await old.admin().listGroupOffsets('readers')).toMatchObject([{ topic: 'orders', offset: 1n }]);
  const jobs: bigint[] = [];
  await using _worker = old.worker('orders', { group: 'mailers' }, ({ offset }) => jobs.push(offset));
  const sent = await old.producer().send('orders', { value: null });
  await until('a job has run', () => jobs.length > 0);
  expect(jobs).toEqual([sent.offset]);
});

// These objects of the sample have the two copies of the point's parts.
test.each(['0000000001-7I19Zb-bJz1S1qfug0QOTQ', '0000000001-Jo6TWir9IaxXh9NnALfrgQ'])(
  'stored node: a point of level 17 is restored without the object %s',
  async (lost) => {
    const storeId = 'jhu3r2dWEru5mObt4rh9nQ';
    const old = await unpack('level-17', path.join(nodes.root, 'old'));
    rmSync(path.join(old, 'bucket', storeId, 'objects', lost));
    const { grpc } = await startWithBucket('fresh', 'old');
    await using client = createClient({ bootstrap: [grpc] });
    await client.admin().restoreBackup({ storeId, pointId: 'fb34b527458d' });
    await until('the restore is done', async () => (await client.admin().describeRestore())?.isDone === true);
    expect(await read(grpc)).toBe('one\ntwo\nthree\n');
  },
);

// The sample is such a directory with a compacted topic, which has dropped the tombstone at offset 2.
test('stored node: a directory of level 18 knows how far it has dropped tombstones', async () => {
  const directory = await unpack('level-18', path.join(nodes.root, 'purged'));
  const { grpc } = await nodes.untilReady('purged', nodes.start('purged', combined(await freePort(), directory)));
  expect(await read(grpc)).toMatch(/^kept\n(tick\n)+$/);
  await using client = createClient({ bootstrap: [grpc] });
  const at = { topic: 'orders', partition: 0 };
  const history = new CopyHistory(client, { ...at, resume: { offset: 2n } });
  await using consumer = client.consumer({ assignments: [{ ...at, from: 2n }], until: 'end', history: () => history });
  await expect(consumer.run(() => undefined)).rejects.toThrow('has dropped tombstones or markers up to 3');
});

/** Starts a node with the bucket that lies in the directory of `owner`. */
async function startWithBucket(name: string, owner: string) {
  const node = nodes.start(name, {
    ...combined(await freePort(), path.join(nodes.root, name)),
    ...bucketOf(path.join(nodes.root, owner)),
  });
  return { node, ...(await nodes.untilReady(name, node)) };
}

async function read(grpc: string): Promise<string> {
  return (await moldau(['-b', grpc, 'consume', 'orders', '--until-end'])).out;
}

test.each(sampled([7, 17, 11, 8, 9, 10, 12, 13, 14, 15, 16, 18], 3))(
  'stored node: a directory of level %i gets its lost quorum back, and is converted',
  async (level) => {
    const directory = await unpack(`level-${level}`, path.join(nodes.root, 'lost'));
    rmSync(path.join(directory, 'quorum'), { recursive: true });
    const settings = { ...combined(await freePort(), directory), 'metadata.log.dir': directory };
    const sets = Object.entries(settings).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
    const said = await moldau(['cluster', 'quorum', 'recover', '--yes', ...sets]);
    expect(said.code, said.err).toBe(0);
    const { grpc, admin } = existsSync(path.join(directory, 'bucket'))
      ? await startWithBucket('lost', 'lost')
      : await nodes.untilReady('lost', nodes.start('lost', settings));
    await using client = createClient({ bootstrap: [grpc] });
    await until('all partitions have leaders', async () => {
      const partitions = (await client.admin().describeTopics([])).flatMap((topic) => topic.partitions);
      return partitions.length > 0 && partitions.every(({ leaderId }) => leaderId === 1);
    });
    expect(await (await fetch(`http://${admin}/version`)).text()).toContain('metadata.version 18,');
    if (level === 11) expect(await read(grpc)).toBe('kept\n');
  },
);
