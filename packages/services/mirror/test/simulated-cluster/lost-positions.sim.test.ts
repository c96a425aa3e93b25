import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { GROUP_SYNC } from '../../src/sync/group-sync.ts';
import { caughtUp, earlyRound, losing, mirrored, put, repair, reported } from './ledger.ts';
import { CALL, MirrorWorld, type Site } from './mirror-world.ts';

const ONLY_T = { step: { topics: ['t'], groups: [] } };
const ONE_REPLICA = { 'min.insync.replicas': '1' };

/** Reads as group `g` for a while, and commits. */
async function consume(world: MirrorWorld, { client }: Site): Promise<unknown[]> {
  const values: unknown[] = [];
  const consumer = client.consumer({ topics: ['t'], group: 'g', value: string() });
  const running = consumer.run(({ value }) => void values.push(value));
  await world.sleep(10_000);
  await consumer.close();
  await running;
  return values;
}

function commit({ admin }: Site, offset: bigint): Promise<unknown> {
  return admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset }]);
}

async function committed({ admin }: Site): Promise<bigint | undefined> {
  return (await admin.describeGroup('g')).partitions[0]?.committedOffset;
}

/** Mirrors two topics, and a group that has read the only record of `t`. One broker of the east is enough to commit. */
async function begin(world: MirrorWorld) {
  const { east, west } = world;
  await east.admin.createTopics([{ name: 'u', assignments: [{ partition: 0, brokerIds: [1] }], configs: ONE_REPLICA }]);
  const copier = await mirrored(world, ['a=kept'], {});
  expect(await consume(world, east)).toEqual(['kept']);
  const change = { type: 'topic', name: '__consumer_offsets', setting: 'min.insync.replicas', value: '1' } as const;
  await east.admin.alterConfigs([change], { force: true });
  await world.sleep(5_000);
  expect(await committed(west)).toBe(1n);
  return copier;
}

/** While the copier is away, the source replaces two records of the copy, and the group reads the new ones. */
async function replaceUnseen(world: MirrorWorld) {
  const copier = await begin(world);
  await losing(world, async () => {
    await put(world.east, 'b=first', 'c=second');
    await caughtUp(world);
    copier.kill();
  });
  await world.sleep(8_000);
  await put(world.east, 'x=new1', 'y=new2');
  expect(await consume(world, world.east)).toEqual(['new1', 'new2']);
  return copier;
}

test('a copier that has not compared the logs yet does not move a group past the records that the source has lost', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { west } = world;
    await replaceUnseen(world);
    const round = await earlyRound(world);
    const problems = await GROUP_SYNC.copy(world.clusters(), round, CALL);
    await world.failOver(true);
    expect(await consume(world, west)).toEqual(['first', 'second']);
    expect(problems).toMatchObject([{ message: expect.stringMatching(/group g in t\/0: .*lost records.* offset 1/) }]);
  }));

test('a failover that could not ask the source: the group does not pass a loss that shows later', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await replaceUnseen(world);
    for (const broker of east.brokers) broker.kill();
    await world.failOver(true, ONLY_T);
    for (const broker of east.brokers) broker.start();
    copier.start();
    await world.sleep(30_000);
    expect(await committed(west)).toBe(1n);
    await reported(world, /group g in t\/0: .*lost records/);
    await world.failOver(false);
    expect(await consume(world, west)).toEqual(['first', 'second']);
  }));

test('after a repair, a commit that counts lost records does not make its group skip the new ones', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await world.sleep(10_000);
      expect(await consume(world, east)).toEqual(['first', 'second']);
      await world.until('the offset is copied', async () => (await committed(west)) === 3n);
    });
    await reported(world, /mirror repair/);
    await repair(world);
    await put(east, 'x=new1', 'y=new2', 'z=new3');
    await caughtUp(world);
    await world.sleep(10_000);
    expect([await committed(east), await committed(west)]).toEqual([3n, 1n]);
    await reported(world, /group g in t\/0: .*lost records/);

    await commit(east, 2n);
    await world.until('a new commit is copied', async () => (await committed(west)) === 2n);
    await world.until('no problem is left', async () => (await world.problems()) === '');
  }));

test('a clean election does not hold up the offsets of a partition that gets no records', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await begin(world);
    await put(east, 'b=first', 'c=second');
    await caughtUp(world);
    copier.kill();
    await world.failOver(true, { ...ONLY_T, fences: false });
    await east.admin.alterConfigs([{ type: 'topic', name: 't', setting: 'min.insync.replicas', value: '1' }]);
    for (const broker of east.brokers) {
      broker.kill();
      await world.sleep(8_000);
      broker.start();
      await world.sleep(8_000);
    }
    copier.start();
    await commit(east, 3n);
    await world.until('the offset is copied', async () => (await committed(west)) === 3n);
    await world.until('no problem is left', async () => (await world.problems()) === '');
  }));

test('the offsets of a topic are copied while its failover is interrupted', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await put(east, 'b=first', 'c=second');
    await caughtUp(world);
    await world.failOver(false, ONLY_T);
    await commit(east, 2n);
    const { link, ...rest } = await earlyRound(world);
    const round = { ...rest, link: { ...link, movingTopics: ['t'] } };
    expect(await GROUP_SYNC.copy(world.clusters(), round, CALL)).toEqual([]);
    expect(await committed(west)).toBe(2n);
  }));

test('an offset waits while its partition has no leader in the source, and the status says so', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([
      { name: 't', assignments: [{ partition: 0, brokerIds: [2] }], configs: ONE_REPLICA },
    ]);
    await put(east, 'a=first', 'b=second');
    await commit(east, 1n);
    const change = { type: 'topic', name: '__consumer_offsets', setting: 'min.insync.replicas', value: '1' } as const;
    await east.admin.alterConfigs([change], { force: true });
    await world.link();
    world.copier();
    await world.sleep(10_000);
    east.brokers[1]?.kill();
    await world.sleep(10_000);
    await commit(east, 2n);
    await reported(world, /group g in t\/0: .*until a leader in the source confirms/);
    expect(await committed(west)).toBe(1n);
    east.brokers[1]?.start();
    await world.until('the offset is copied', async () => (await committed(west)) === 2n);
  }));
