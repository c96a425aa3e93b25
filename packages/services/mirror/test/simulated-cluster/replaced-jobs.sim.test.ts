import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { caughtUp, losing, mirrored, put, repair, reported } from './ledger.ts';
import { MirrorWorld, type Site } from './mirror-world.ts';

async function work(world: MirrorWorld, { client }: Site, ms = 5_000): Promise<unknown[]> {
  const jobs: unknown[] = [];
  await using _ = client.worker('t', { group: 'q', value: string() }, ({ value }) => void jobs.push(value));
  await world.sleep(ms);
  return jobs.sort();
}

/** Mirrors a queue with one finished job. One broker of the east is enough to work on it. */
async function begin(world: MirrorWorld): Promise<void> {
  await mirrored(world, ['a=kept'], { 'queue.groups': 'q' });
  expect(await work(world, world.east)).toEqual(['kept']);
  const change = { type: 'topic', name: '__share_group_state', setting: 'min.insync.replicas', value: '1' } as const;
  await world.east.admin.alterConfigs([change], { force: true });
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
