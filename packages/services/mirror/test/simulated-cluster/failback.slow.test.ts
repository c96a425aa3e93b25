import { present, randomInteger } from '@moldau/base';
import { Client, MoldauError, type NewTopicSpec } from '@moldau/client';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { truncateMirrored } from '../../src/cluster/mirror-calls.ts';
import { failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site, values } from './mirror-world.ts';
import { withBucket } from './site-bucket.ts';

const SAVED = '__failback.1.t';
const ADMINS = { east: ['User:ANONYMOUS'], west: ['User:ANONYMOUS'] };
const READ = { operation: 'read', resourceType: 'topic' } as const;
const TIERED = { 'remote.storage.enable': 'true', 'segment.bytes': '4096' };
const EVICTING = { ...TIERED, 'local.retention.bytes': '0', 'segment.ms': '1000' };

function plan(world: MirrorWorld, clusters = world.clusters(world.west, world.east)) {
  return planFailback(clusters, { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' }, CALL);
}

async function back(world: MirrorWorld, clusters = world.clusters(world.west, world.east), call = CALL) {
  return await failBack(clusters, await plan(world, clusters), call);
}

/** Creates `t` with the records `a0` and `a1`, and its mirror. */
async function begin(world: MirrorWorld, topic: Partial<NewTopicSpec> = {}): Promise<void> {
  await world.east.admin.createTopics([{ name: 't', partitions: 1, ...topic }]);
  await world.east.send('t', values('a', 2));
  await world.link({ groups: [] });
}

/** Copies all that east has now, and fails over by force. West then gets the record `b`. */
async function split(world: MirrorWorld): Promise<void> {
  const copier = world.copier();
  await world.expectEqual('t');
  copier.kill();
  await world.failOver(true, { fences: false });
  await world.west.send('t', ['b']);
}

/** Splits at offset 5, within a transaction that commits only in east. */
async function splitInTransaction(world: MirrorWorld): Promise<void> {
  const { east } = world;
  await using producer = east.producer({ transactionalId: 'x' });
  await producer.transaction(async (each) => {
    await each.send('t', { value: 'x0' });
    await east.send('t', ['both']);
    await each.send('t', { value: 'x1' });
    await split(world);
  });
  await world.until('east has the marker', async () => (await east.range('t'))[1] === 6);
  await east.send('t', ['lost']);
}
const ONLY_EAST = ['2 x0', '4 x1', '6 lost'];
const OF_WEST = ['0 a0', '1 a1', '3 both', '7 b'];

async function copyBack(world: MirrorWorld): Promise<string[]> {
  world.copier('copier-back', world.west, world.east);
  await world.expectEqual('t');
  return await world.east.read('t');
}

async function shapeOf({ admin }: Site) {
  const { topicId, partitions } = present((await admin.describeTopics(['t']))[0], 'the topic');
  const [described] = await admin.describeConfigs([{ type: 'topic', name: 't' }]);
  const configs = described?.entries.filter(({ name }) => !name.startsWith('mirror.'));
  return {
    topicId,
    replicas: partitions.map(({ replicas }) => replicas),
    configs: configs?.map(({ name, value }) => `${name}=${value}`),
  };
}

function logsOf({ brokers }: Site, topicId: string) {
  return brokers.flatMap(({ node }) => node?.replica(topicId, 0)?.log ?? []);
}

async function mayRead({ admin }: Site, user: string, resourceName = SAVED): Promise<boolean> {
  return (await admin.checkAccess({ ...READ, resourceName, principal: `User:${user}`, host: '10.0.0.1' })).allowed;
}

test('failback: saves a transaction that committed only in the old source, and keeps topic and groups', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    await begin(world);
    await east.admin.alterGroupOffsets('own', [{ topic: 't', partition: 0, offset: 1n }]);
    await splitInTransaction(world);
    await using producer = east.producer({ transactionalId: 'y' });
    const aborted = producer.transaction(async (each) => {
      await each.send('t', { value: 'aborted' });
      await expect(back(world, undefined, { timeoutMs: 1_000 })).rejects.toThrow('has an open transaction');
      throw new Error('given up');
    });
    await expect(aborted).rejects.toThrow('given up');
    const shape = await shapeOf(east);
    expect((await plan(world)).surplus).toMatchObject([{ startOffset: 2 }]);
    expect(await back(world)).toEqual([{ topic: 't', savedTopic: SAVED, records: 3 }]);
    expect(await east.read(SAVED)).toEqual(ONLY_EAST);
    expect([await east.range('t'), await east.read('t')]).toEqual([
      [0, 5],
      ['0 a0', '1 a1'],
    ]);
    expect(await copyBack(world)).toEqual(OF_WEST);
    expect(await shapeOf(east)).toEqual(shape);
    expect((await east.admin.describeGroup('own')).partitions[0]?.committedOffset).toBe(1n);
    await expect(east.send(SAVED, ['x'])).rejects.toThrow('read-only');
  }));

test.each([
  ['on the disks too', TIERED, 0],
  ['only in the bucket', EVICTING, 7],
])('failback: a tiered topic whose tail is %s keeps replicas, configs, history and forks', (_, configs, localStart) =>
  MirrorWorld.run({ ...withBucket(), brokers: 3 }, async (world) => {
    const { east } = world;
    await begin(world, { replicationFactor: 2, configs: { ...configs, 'min.insync.replicas': '1' } });
    await splitInTransaction(world);
    const shape = await shapeOf(east);
    const uploaded = (end: number, start: number) =>
      world.until(
        `the bucket ends at ${end}`,
        () =>
          east.brokers.some(({ node }) => node?.replica(shape.topicId, 0)?.history.manifest?.end === end) &&
          logsOf(east, shape.topicId).every(({ startOffset, endOffset }) => startOffset >= start && endOffset === end),
      );
    await uploaded(7, localStart);
    const before = await east.read('t');
    await east.admin.forkTopic({ source: 't', name: 'fork' });
    await back(world);
    expect(await shapeOf(east)).toEqual(shape);
    await uploaded(5, 0);
    expect(logsOf(east, shape.topicId).map((log) => log.openTransactions.length)).toEqual([1, 1]);
    expect([await east.read('t'), await east.read(SAVED)]).toEqual([['0 a0', '1 a1'], ONLY_EAST]);
    await copyBack(world);
    await uploaded(8, localStart);
    // A later recovery from the bucket removes nothing.
    await east.admin.adoptPartitions([{ topic: 't', partition: 0 }]);
    await world.sleep(2_000);
    expect([await east.read('t'), await east.read('fork')]).toEqual([OF_WEST, before]);
  }),
);

const KINDS = [
  ['plain', {}],
  ['tiered', TIERED],
] as const;

test.each(KINDS)('failback: a %s compacted topic gets back the values that its tail had replaced', (_, configs) =>
  MirrorWorld.run(withBucket(), async (world) => {
    const { east } = world;
    await begin(world, {
      configs: { ...configs, 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0' },
    });
    await split(world);
    await east.send('t', ['a0', ...values('filler'.repeat(20), 30)]);
    await world.until('the old value is gone', async () => !(await east.read('t')).includes('0 a0'));
    expect((await plan(world)).warnings).toEqual([expect.stringContaining('is compacted')]);
    expect(await back(world)).toMatchObject([{ records: 31 }]);
    expect([await east.config(SAVED, 'cleanup.policy'), await east.config(SAVED, 'retention.ms')]).toEqual([
      'delete',
      '-1',
    ]);
    expect(await copyBack(world)).toEqual(['0 a0', '1 a1', '3 b']);
  }),
);

test.each(KINDS)('failback: a %s topic may start beyond the point, and have new partitions', (_, configs) =>
  MirrorWorld.run(withBucket(), async (world) => {
    const { east } = world;
    await begin(world, { configs });
    await split(world);
    await east.send('t', values('lost', 4));
    await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 5n }]);
    await east.admin.createPartitions([{ name: 't', partitions: 2 }]);
    await east.send('t', ['new'], 1);
    expect((await plan(world)).warnings).toEqual([expect.stringContaining('more partitions')]);
    expect(await back(world)).toMatchObject([{ records: 2 }]);
    expect([await east.read(SAVED), await east.range(SAVED, 1)]).toEqual([['5 lost3'], [0, 1]]);
    expect([await east.range('t'), await east.range('t', 1)]).toEqual([
      [2, 2],
      [0, 0],
    ]);
    world.copier('copier-back', world.west, east);
    await world.until('the copy goes on', async () => String(await east.read('t')) === '3 b');
  }),
);

test('failback: finds an open transaction whose abort marker the new source has deleted', () =>
  MirrorWorld.run({}, async (world) => {
    await begin(world);
    await splitInTransaction(world);
    await world.west.admin.deleteRecords([{ topic: 't', partition: 0, before: 7n }]);
    await back(world);
    expect([await world.east.read(SAVED), await copyBack(world)]).toEqual([ONLY_EAST, ['7 b']]);
  }));

test('failback: a replica that was down drops the tail before it leads', () =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    const { east } = world;
    await begin(world);
    await splitInTransaction(world);
    const [late, ...others] = east.brokers;
    late?.losePower();
    await back(world);
    for (const broker of others) broker.kill();
    late?.start();
    await world.sleep(8_000);
    await east.admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
    const { topicId } = await shapeOf(east);
    await world.until('it leads', () => late?.node?.replica(topicId, 0)?.leader !== undefined);
    expect(logsOf(east, topicId).map((log) => [log.endOffset, log.openTransactions.length])).toEqual([[5, 1]]);
    for (const broker of others) broker.start();
    expect(await copyBack(world)).toEqual(OF_WEST);
  }));

const SEEDS = sampled(
  Array.from({ length: 16 }, (_, index) => index + 1),
  2,
);

test.each(SEEDS)('failback: seed %i: continues after kills of the command and of brokers, and a move', (seed) =>
  MirrorWorld.run({ ...withBucket(), seed, brokers: 3 }, async (world) => {
    const { east, west } = world;
    const random = world.random.fork('faults');
    await begin(world, { replicationFactor: 2, configs: seed % 2 === 0 ? EVICTING : {} });
    await splitInTransaction(world);
    const { topicId } = await shapeOf(east);
    await east.admin.alterPartitionReassignments([{ topic: 't', partition: 0, replicas: [1, 2, 3] }], {
      allowReplicationFactorChange: true,
    });
    let isDone = false;
    let isPlanned = false;
    const command = world.machine('command', (ports) => {
      const clusters = {
        source: new Client(ports, { bootstrap: west.kafka }),
        target: new Client(ports, { bootstrap: east.grpc }),
      };
      const run = async (): Promise<void> => {
        const planned = await plan(world, clusters).finally(() => {
          isPlanned = true;
        });
        await failBack(clusters, planned, CALL);
        isDone = true;
      };
      run().catch((error: unknown) => {
        if (!(error instanceof MoldauError)) return ports.stopProcess(error);
        isDone = error.code === 'DUPLICATE_RESOURCE';
      });
      return Promise.resolve();
    });
    let attempts = 0;
    for (let ms = 5; ; ms *= 1.3) {
      while (!isPlanned) await world.sleep(5);
      await world.sleep(ms);
      command.kill();
      if (isDone) break;
      expect(++attempts).toBeLessThan(35);
      const broker = east.brokers[randomInteger(random, 0, 9)];
      broker?.losePower();
      broker?.start();
      if (broker !== undefined) await world.sleep(randomInteger(random, 0, 4_000));
      isPlanned = false;
      command.start();
    }
    expect(attempts).toBeGreaterThan(3);
    expect([await east.read(SAVED), await copyBack(world)]).toEqual([ONLY_EAST, OF_WEST]);
    expect((await east.admin.listTopics()).filter((name) => name.startsWith('__failback'))).toEqual([SAVED]);
    // What was copied since stays through a restart.
    await world.failOver(true, { fences: false, from: west, to: east });
    for (const broker of east.brokers) broker.kill();
    for (const broker of east.brokers) broker.start();
    await world.until(
      'the replicas agree',
      () => String(logsOf(east, topicId).map((log) => log.highWatermark)) === '9,9,9',
    );
    expect(await east.read('t')).toEqual(OF_WEST);
  }),
);

test('failback: each one has its own saved topic, which no mirror copies', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await begin(world);
    for (const [from, to, savedTopic] of [
      [east, west, SAVED],
      [west, east, SAVED],
      [east, west, '__failback.2.t'],
    ] as const) {
      const copier = world.copier(`copier-${to.name}${savedTopic}`, from, to);
      await world.expectEqual('t');
      copier.kill();
      await world.failOver(true, { fences: false, from, to });
      await from.send('t', ['lost']);
      const clusters = world.clusters(to, from);
      const planned = await planFailback(clusters, { name: LINK, sourceAddresses: to.kafka, sourceProfile: '' }, CALL);
      expect(await failBack(clusters, planned, CALL)).toEqual([{ topic: 't', savedTopic, records: 1 }]);
    }
    expect(await east.read('t')).toEqual(['0 a0', '1 a1']);
  }));

test('failback: only those who may read the original now may read the saved records', () => {
  const authorizer = { superUsers: new Set(ADMINS.east), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: () => ({ authorizer }) }, async ({ east }) => {
    const readers = () => Promise.all(['ann', 'bob', 'eve'].map((user) => mayRead(east, user)));
    await east.admin.createAcls([{ ...READ, principal: 'User:ann', resourceName: 't' }]);
    expect(await readers()).toEqual([true, false, false]);
    await east.admin.createAcls([
      { ...READ, principal: 'User:bob', resourceName: '*' },
      { ...READ, principal: 'User:bob', resourceName: 't', permission: 'deny' },
      { ...READ, principal: 'User:eve', resourceName: '__', patternType: 'prefixed' },
    ]);
    expect(await readers()).toEqual([true, false, false]);
    await east.admin.deleteAcls([{ principal: 'User:ann' }]);
    expect(await readers()).toEqual([false, false, false]);
  });
});

test('failback: it creates a topic again from the template that an interruption below level 17 has left', () =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    const { east, west } = world;
    await begin(world, { replicationFactor: 2, configs: { 'min.insync.replicas': '1' } });
    await split(world);
    const { replicas, configs } = await shapeOf(east);
    const { topicId } = await shapeOf(west);
    const copy = { 'mirror.state': 'stopped', 'mirror.link': LINK, 'mirror.source.topic.id': topicId };
    const assignments = replicas.map((brokerIds, partition) => ({ partition, brokerIds }));
    const template = { name: '__failback.0.t', assignments, configs: { ...copy, 'min.insync.replicas': '1' } };
    await east.admin.createTopics([template]);
    await east.admin.deleteTopics(['t']);
    await back(world);
    expect(await copyBack(world)).toEqual(['0 a0', '1 a1', '3 b']);
    expect(await shapeOf(east)).toMatchObject({ replicas, configs });
    expect(await east.admin.listTopics()).not.toContain(template.name);
  }));

test('failback: brokers remove only whole batches of a stopped copy, up to the end that the caller knows', () =>
  MirrorWorld.run({}, async ({ east }) => {
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await using producer = east.producer();
    await Promise.all(values('a', 2).map((value) => producer.send('t', { value })));
    const at = { topic: 't', partition: 0, topicId: (await shapeOf(east)).topicId };
    const remove = (offset: number, expectedEnd = 2) =>
      truncateMirrored(east.client, at, { offset, expectedEnd }, CALL);
    const set = (setting: string, value: string) =>
      east.admin.alterConfigs([{ type: 'topic', name: 't', setting, value }]);
    await expect(remove(0)).rejects.toThrow('not stopped');
    await set('mirror.state', 'stopped');
    await expect(remove(0)).rejects.toThrow('not a stopped copy');
    await set('mirror.source.topic.id', 'other');
    await expect(remove(0, 1)).rejects.toThrow('nothing was removed');
    await expect(remove(1)).rejects.toThrow('within a batch');
    await expect(remove(-1)).rejects.toThrow('negative');
    expect(await east.range('t')).toEqual([0, 2]);
  }));
