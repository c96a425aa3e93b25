import { present } from '@moldau/base';
import { ApiService, ControllerService, ElectLeadersRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { RestoreWorld } from '../backups/restore/restore-world.ts';
import { COORDINATOR, EvictedWorld } from '../support/evicted-world.ts';
import { EVICTING, numbered, type TieredWorld, tieredWorld } from '../support/tiered-world.ts';

const RECORDS = numbered(30);
const KEEPING = { 'retention.ms': '-1', 'segment.bytes': '1000' };

function starts(world: TieredWorld): (number | undefined)[] {
  return world.led.state.replicas.map(({ brokerId }) => world.replica(brokerId, world.topicId)?.startOffset);
}

function refilled(world: TieredWorld): Promise<void> {
  return world.until(() => starts(world).every((start) => start === 0));
}

function inSync(world: TieredWorld): Promise<void> {
  return world.until(() => world.led.isr.length === world.led.state.replicas.length);
}

async function lose(world: TieredWorld, id: number): Promise<void> {
  world.kill(id);
  world.controller.fence(id);
  await world.run(500);
}

/** Gives up the bucket, and returns what each replica then serves. */
async function withoutBucket(world: TieredWorld): Promise<string[][]> {
  const { storeId } = world.controller.image;
  world.bucket.objects.clear();
  await world.call(ApiService.resetStorage, { storeId, force: false });
  const served: string[][] = [];
  for (const { brokerId } of world.led.state.replicas) {
    await world.run(2000);
    await inSync(world);
    await world.moveLeader(brokerId);
    served.push(await world.read());
  }
  return served;
}

/** Returns a cluster whose disks have evicted the records. */
async function evictedWorld(seed: string, configs: Record<string, string> = {}): Promise<TieredWorld> {
  const world = await tieredWorld(seed, { configs: { ...EVICTING, ...configs } });
  await world.write(RECORDS);
  await world.until(() => starts(world).every((start) => start === 30));
  return world;
}

async function shortReplicas(world: TieredWorld): Promise<number[]> {
  const { partitions } = await world.call(ApiService.describeStorage, { topics: ['t'] });
  return partitions.flatMap(({ replicas }) => replicas.flatMap(({ brokerId, isShort }) => (isShort ? brokerId : [])));
}

test.each<[string, (world: TieredWorld) => Promise<void>]>([
  [
    'moved',
    async (world) => {
      world.controller.reassign('t', 0, [1, 3]);
      await world.until(() => world.replica(3, world.topicId)?.endOffset === 30 && !world.replica(2, world.topicId));
    },
  ],
  [
    'replaced',
    async (world) => {
      await lose(world, 2);
      world.node(2).disk.wipe();
      await world.startBroker(2);
    },
  ],
  [
    'repaired',
    async (world) => {
      const { disk } = world.node(2);
      const last = disk.files().findLast(({ path }) => path.includes(world.topicId) && path.endsWith('.log'));
      await lose(world, 2);
      disk.flipBit(present(last, 'a segment').path, present(last, 'a segment').size - 10);
      await world.startBroker(2);
    },
  ],
])('replicas: a %s one copies all that the disks keep, without the bucket', async (name, change) => {
  const world = await tieredWorld(name, { configs: KEEPING, replicas: [[1, 2]] });
  await world.write(RECORDS);
  await world.run(3000);
  world.bucket.inject({ kind: 'unavailable' });
  await change(world);
  await world.run(2000);
  await inSync(world);
  expect(starts(world)).toEqual([0, 0]);
  world.bucket.heal();
  expect(await withoutBucket(world)).toEqual([RECORDS, RECORDS]);
});

test('replicas: a follower keeps its records behind a leader that lacks them', async () => {
  const world = await evictedWorld('behind');
  const heal = world.bucket.inject({ kind: 'denied', client: 'broker-2', keyPart: 'objects' });
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.until(() => starts(world).join() === '0,30,0');
  await world.moveLeader(2);
  await world.run(20_000);
  expect([starts(world), await shortReplicas(world)]).toEqual([[0, 30, 0], [2]]);
  expect(await world.problems()).toContainEqual(expect.objectContaining({ kind: 'storage-short', nodeIds: [2] }));
  heal();
  await refilled(world);
  expect(await shortReplicas(world)).toEqual([]);
  expect(await withoutBucket(world)).toEqual([RECORDS, RECORDS, RECORDS]);
});

test('replicas: a follower keeps its records behind a leader that lacks only a part of an extent', async () => {
  // A record has 200 bytes, and an extent fifteen records.
  const configs = { ...EVICTING, 'local.retention.bytes': '2000' };
  const world = await tieredWorld('part', { configs, tuning: { extentBytes: 3000 } });
  await world.write(numbered(35));
  await world.until(() => starts(world).join() === '25,25,25');
  world.node(2).disk.capacityBytes = 280 * 1024 * 1024;
  await world.configure({ 'local.retention.bytes': '4500' });
  await world.until(() => starts(world).join() === '0,25,0');
  await world.moveLeader(2);
  await world.write(numbered(5, 'm'));
  await world.run(5000);
  expect([starts(world), await shortReplicas(world)]).toEqual([[15, 25, 15], []]);
  await world.write(numbered(20, 'n'));
  await world.run(5000);
  expect(starts(world)).toEqual([35, 35, 35]);
});

test('replicas: one that was away keeps its records until its short leader has caught up', async () => {
  const world = await tieredWorld('away', { configs: { ...KEEPING, 'min.insync.replicas': '2' } });
  await world.write(RECORDS.slice(0, 10));
  await lose(world, 3);
  await world.write(RECORDS.slice(10));
  await world.configure({ 'local.retention.bytes': '0' });
  await world.evicted();
  await world.restart(2);
  await world.restart(1);
  const heal = world.bucket.inject({ kind: 'denied', keyPart: 'objects' });
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.startBroker(3);
  await world.run(5000);
  expect(starts(world)).toEqual([30, 30, 0]);
  heal();
  await refilled(world);
  await inSync(world);
  expect(await withoutBucket(world)).toEqual([RECORDS, RECORDS, RECORDS]);
});

test('replicas: the old leader keeps its records behind one that has recovered from the bucket', async () => {
  const configs = { ...KEEPING, 'min.insync.replicas': '1' };
  const world = await tieredWorld('adopted', { configs, replicas: [[1, 2]] });
  await lose(world, 2);
  await world.write(RECORDS);
  await world.run(2000);
  await lose(world, 1);
  await world.startBroker(2);
  await world.run(3000);
  const request = ElectLeadersRequest.create({ partitions: [{ topic: 't', partition: 0 }], unclean: true });
  await world.call(ControllerService.electLeaders, request, world.controller.address);
  await world.served();
  world.bucket.inject({ kind: 'denied', keyPart: 'objects' });
  await world.startBroker(1);
  await world.run(3000);
  await inSync(world);
  expect(starts(world)).toEqual([0, 30]);
});

test('refill: a longer local retention brings back what it keeps, and no more', async () => {
  const world = await evictedWorld('longer');
  await world.configure({ 'local.retention.bytes': '2500' });
  await world.until(() => starts(world).every((start) => start === 15));
  await world.moveLeader(2);
  await world.run(1000);
  const refilledBytes = () =>
    [...world.broker(2).metrics.samples()].find(({ name }) => name === 'moldau_storage_refilled_bytes_total')?.value;
  expect(refilledBytes()).toBe(3000);
  await world.write(numbered(10, 'n'));
  await world.run(10_000);
  expect([starts(world), refilledBytes()]).toEqual([[25, 25, 25], 3000]);
});

test('refill: it stops with a problem before the disk runs low', async () => {
  const world = await evictedWorld('stops');
  const { disk } = world.node(3);
  disk.capacityBytes = 280 * 1024 * 1024;
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.run(20_000);
  expect(starts(world)).toEqual([0, 0, 30]);
  expect(await world.problems()).toMatchObject([
    { kind: 'storage-short', nodeIds: [3], cause: expect.stringContaining('a tenth of the disk') },
  ]);
  disk.capacityBytes = Infinity;
  await refilled(world);
  await world.run(3000);
  expect(await world.problems()).toEqual([]);
});

test('refill: it takes what follows a lost object, and the rest when that is back', async () => {
  const world = await evictedWorld('lost');
  const { objects } = world.bucket;
  const extents = [...objects].filter(([key, bytes]) => key.includes('/objects/') && bytes[1] === 1);
  const [key, bytes] = present(extents.filter(([, { length }]) => length > 1000 && length < 1100)[2], 'an extent');
  objects.delete(key);
  for (const id of [1, 2, 3]) await world.restart(id);
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.run(17_000);
  const [start = 0] = starts(world);
  expect([start > 0 && start < 30, starts(world)]).toEqual([true, [start, start, start]]);
  const cause = expect.stringContaining(`to ${start - 1} cannot be read`);
  expect(await world.problems()).toContainEqual(expect.objectContaining({ kind: 'storage-short', cause }));
  objects.set(key, bytes);
  await refilled(world);
});

test('refill: deleted records do not come back', async () => {
  const world = await evictedWorld('deleted');
  await world.deleteBelow(7);
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.until(() => starts(world).every((start) => start === 7));
  await world.run(3000);
  expect(starts(world)).toEqual([7, 7, 7]);
});

test('refill: a fork and an undeleted topic outlive the bucket', async () => {
  const world = await ForkWorld.tiered('fork', { 'retention.ms': '-1', 'undelete.retention.ms': '3600000' });
  await world.write(RECORDS);
  await world.fork();
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  for (const topic of ['f', 't']) {
    await world.turnTo(topic);
    await refilled(world);
  }
  expect(await withoutBucket(world)).toEqual([RECORDS, RECORDS, RECORDS]);
  expect(await world.pairs('f')).toEqual(RECORDS);
});

test('refill: a wait for the first compaction is not reported as an outage', async () => {
  const world = await ForkWorld.tiered('uncompacted', {
    'cleanup.policy': 'compact',
    'min.compaction.lag.ms': '3600000',
    'local.retention.bytes': '1000000',
  });
  await world.write(RECORDS);
  await withoutBucket(world);
  await world.fork();
  await world.run(20_000);
  const steps = (await world.problems()).flatMap(({ kind, nextStep }) => (kind === 'storage-short' ? nextStep : []));
  expect([...new Set(steps)]).toEqual([expect.stringContaining('min.compaction.lag.ms')]);
});

test('refill: a restored topic serves at once, and later outlives the bucket', async () => {
  const original = await RestoreWorld.original('original');
  await original.configure({ 'local.retention.bytes': '-2' });
  await original.point();
  original.destroy();
  const world = await RestoreWorld.empty('restored', { beside: original, brokers: 2 });
  for (const id of [1, 2]) world.node(id).disk.capacityBytes = 280 * 1024 * 1024;
  await world.restore(original);
  expect([await world.read(), starts(world)]).toEqual([RECORDS, [world.led.log.endOffset]]);
  for (const id of [1, 2]) world.node(id).disk.capacityBytes = Infinity;
  await refilled(world);
  expect(await withoutBucket(world)).toEqual([RECORDS]);
});

test('replicas: a leader without a storage coordinator still tells where they start', async () => {
  const world = await EvictedWorld.open('no coordinator');
  await world.fill();
  world.kill(COORDINATOR);
  await world.failOver();
  expect(await world.call(ApiService.describeStorage, { topics: ['t'] })).toMatchObject({
    partitions: [],
    diskOnlyPartitions: [{ replicas: [2, 1].map((brokerId) => ({ brokerId, localStartOffset: 30 })) }],
  });
});
