import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { QUEUE_SYNC } from '../../src/sync/queues/queue-sync.ts';
import { caughtUp, earlyRound, losing, mirrored, put, repair, reported } from './ledger.ts';
import { CALL, MirrorWorld, type Site } from './mirror-world.ts';
import { removeHistory } from './old-data.ts';

async function work(world: MirrorWorld, { client }: Site, ms = 5_000): Promise<unknown[]> {
  const jobs: unknown[] = [];
  await using _ = client.worker('t', { group: 'q', value: string() }, ({ value }) => void jobs.push(value));
  await world.sleep(ms);
  return jobs.sort();
}

/** Mirrors a queue with one finished job. One broker of the east is enough to work on it. */
async function begin(world: MirrorWorld) {
  const copier = await mirrored(world, ['a=kept'], { 'queue.groups': 'q' });
  expect(await work(world, world.east)).toEqual(['kept']);
  const change = { type: 'topic', name: '__share_group_state', setting: 'min.insync.replicas', value: '1' } as const;
  await world.east.admin.alterConfigs([change], { force: true });
  return copier;
}

/** Returns the leader and the follower in the east, when both are in sync. */
async function replicasOf(world: MirrorWorld): Promise<Site['brokers']> {
  const { admin, brokers } = world.east;
  const state = async () => present((await admin.describeTopics(['t']))[0]?.partitions[0], 'the partition');
  await world.until('both replicas are in sync', async () => (await state()).isr.length === 2);
  return (await state()).leaderId === 1 ? brokers : brokers.toReversed();
}

test.each([
  { restarts: 0, isForced: true },
  { restarts: 5, isForced: false },
])('replaced jobs: they run after a failover, $restarts clean elections after the unclean one', (of) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await losing(world, async () => {
      await put(east, 'b=lost');
      expect(await work(world, east, 10_000)).toEqual(['lost']);
      await caughtUp(world);
    });
    await reported(world, /mirror repair/);
    await repair(world);
    await put(east, 'c=new');
    const later = Array.from({ length: of.restarts }, (_, index) => `later${index}`);
    for (const value of later) {
      const [leader] = await replicasOf(world);
      leader?.kill();
      await world.sleep(6_000);
      leader?.start();
      await world.sleep(3_000);
      await put(east, `d=${value}`);
      await caughtUp(world);
    }
    await world.sleep(10_000);
    await world.failOver(of.isForced);
    expect(await work(world, west)).toEqual([...later, 'new']);
  }),
);

test('replaced jobs: those that a second unclean election brings back run after a failover', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    const [first, second] = await replicasOf(world);
    const elect = async (...topics: string[]): Promise<void> => {
      await world.sleep(6_000);
      await east.admin.electLeaders(
        topics.map((topic) => ({ topic, partition: 0 })),
        { unclean: true },
      );
    };
    second?.kill();
    await put(east, 'b=old');
    await caughtUp(world);
    await world.sleep(3_000);
    first?.kill();
    second?.start();
    await elect('t', '__share_group_state');
    await put(east, 'c=lost');
    expect(await work(world, east, 15_000)).toContain('lost');
    second?.kill();
    first?.start();
    await elect('t');
    second?.start();
    await world.sleep(6_000);
    await put(east, 'd=new');
    await reported(world, /mirror repair/);
    await repair(world);
    await world.sleep(10_000);
    await world.failOver(true);
    expect(await work(world, west)).toEqual(['new', 'old']);
  }));

const ONLY_T = { step: { topics: ['t'], groups: [] } };
const ONE_REPLICA = { 'min.insync.replicas': '1' };

/** Keeps the mirror going after `t` has moved. */
async function createOtherTopic({ east }: MirrorWorld): Promise<void> {
  await east.admin.createTopics([{ name: 'u', assignments: [{ partition: 0, brokerIds: [1] }], configs: ONE_REPLICA }]);
}

async function finishTwoJobs(world: MirrorWorld): Promise<void> {
  await put(world.east, 'b=first', 'c=second');
  expect(await work(world, world.east, 10_000)).toEqual(['first', 'second']);
  await caughtUp(world);
  await world.sleep(5_000);
}

test.each([
  { restarts: false, isStep: false },
  { restarts: true, isStep: false },
  { restarts: false, isStep: true },
])('a kept copy: jobs that the source has lost stay finished (restart: $restarts, only the topic: $isStep)', (of) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    await createOtherTopic(world);
    const copier = await begin(world);
    await losing(world, async () => {
      await finishTwoJobs(world);
      if (of.restarts) copier.kill();
    });
    await world.sleep(8_000);
    if (of.restarts) copier.start();
    await reported(world, /mirror repair/);
    await world.failOver(true, of.isStep ? ONLY_T : {});
    await world.sleep(6_000);
    await put(world.west, 'd=own');
    expect(await work(world, world.west)).toEqual(['own']);
  }),
);

test('a kept copy from level 17: a new copier does not move its queue back', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { west } = world;
    const copier = await begin(world);
    await losing(world, async () => {
      await finishTwoJobs(world);
      copier.kill();
    });
    await removeHistory(world);
    await world.sleep(8_000);
    const round = await earlyRound(world);
    expect(await QUEUE_SYNC.copy(world.clusters(), round, CALL)).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('the source has lost records') }),
    );
    await world.failOver(true);
    await put(west, 'd=own');
    expect(await work(world, west)).toEqual(['own']);
  }));

test('a topic that has moved: a later loss in the source does not move its queue back', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    await createOtherTopic(world);
    await begin(world);
    await losing(world, async () => {
      await finishTwoJobs(world);
      await world.failOver(true, ONLY_T);
    });
    await world.sleep(15_000);
    await put(world.west, 'd=own');
    expect(await work(world, world.west)).toEqual(['own']);
  }));

test('a kept copy: its queues and groups do not skip the records at whose offsets the source has others', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const commit = (group: string, offset: bigint) =>
      east.admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset }]);
    const committed = async (group: string) => (await west.admin.describeGroup(group)).partitions[0]?.committedOffset;
    await createOtherTopic(world);
    await begin(world);
    await commit('behind', 0n);
    const change = { type: 'topic', name: '__consumer_offsets', setting: 'min.insync.replicas', value: '1' } as const;
    await east.admin.alterConfigs([change], { force: true });
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await caughtUp(world);
      await commit('ahead', 2n);
      await world.sleep(5_000);
    });
    await reported(world, /mirror repair/);
    await world.sleep(6_000);
    await put(east, 'x=new1', 'y=new2');
    expect(await work(world, east, 10_000)).toEqual(['new1', 'new2']);
    for (const group of ['behind', 'ahead']) await commit(group, 3n);
    await world.failOver(true, ONLY_T);
    await world.sleep(6_000);
    expect([await committed('behind'), await committed('ahead')]).toEqual([1n, 2n]);
    expect(await work(world, west)).toEqual(['first', 'second']);
  }));

test('a kept copy: a copier that was away does not finish its jobs with those that have replaced them', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await begin(world);
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await caughtUp(world);
      await world.sleep(5_000);
      copier.kill();
    });
    await world.sleep(8_000);
    await put(east, 'x=new1', 'y=new2');
    expect(await work(world, east, 10_000)).toEqual(['new1', 'new2']);
    const round = await earlyRound(world);
    expect(await QUEUE_SYNC.copy(world.clusters(), round, CALL)).toMatchObject([
      { message: expect.stringContaining('the source has lost records') },
    ]);
    await world.failOver(true);
    expect(await work(world, west)).toEqual(['first', 'second']);
  }));

test('a topic that has moved needs no leader in the source for the last failover, if its queue is copied', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const configs = { ...ONE_REPLICA, 'queue.groups': 'q' };
    await createOtherTopic(world);
    await east.admin.createTopics([{ name: 't', assignments: [{ partition: 0, brokerIds: [2] }], configs }]);
    await put(east, 'a=done');
    await world.link();
    world.copier();
    await caughtUp(world);
    expect(await work(world, east)).toEqual(['done']);
    const change = { type: 'topic', name: '__share_group_state', setting: 'min.insync.replicas', value: '1' } as const;
    await east.admin.alterConfigs([change], { force: true });
    await world.sleep(5_000);
    await world.failOver(false, ONLY_T);
    east.brokers[1]?.kill();
    await world.sleep(15_000);
    await world.failOver(false);
    await put(west, 'b=own');
    expect(await work(world, west)).toEqual(['own']);
  }));
