import { KeptShareState, MirrorGroupsApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { listCopies, listTopics } from '../../src/cluster/topics.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { GROUP_SYNC } from '../../src/sync/groups/group-sync.ts';
import { targetQueues } from '../../src/sync/queues/queue-states.ts';
import { QUEUE_SYNC } from '../../src/sync/queues/queue-sync.ts';
import type { StateSync } from '../../src/sync/state-sync.ts';
import { CALL, MirrorWorld, type Site } from './mirror-world.ts';
import { WORLD } from './rights.ts';
import { roundOf, startLink } from './rounds.ts';

const commit = ({ admin }: Site, groupId: string, offset: bigint) =>
  admin.alterGroupOffsets(groupId, [{ topic: 't', partition: 0, offset }]);
const offsetIn = async ({ client }: Site, groupId: string) => (await offsetsOf(client, groupId, CALL))[0]?.offset;

async function copyRecords(world: MirrorWorld): Promise<void> {
  await startLink(world);
  await world.east.send('t', ['one', 'two']);
  const copier = world.copier();
  await world.sleep(5_000);
  copier.kill();
}

/** Runs a round that stalls after it has found that it may change the target. */
async function stalledRound(world: MirrorWorld, sync: StateSync, stall: () => Promise<unknown>): Promise<void> {
  await using store = await LinkStore.open(world.west.client, CALL);
  const round = roundOf(store);
  const copies = await listCopies(world.west.client, round.link, CALL);
  const mayChange = async () => {
    const may = await round.mayChange();
    await stall();
    return may;
  };
  expect(await sync.copy(world.clusters(), { ...round, mayChange, copies }, CALL)).toEqual([]);
}

test.each([
  { what: 'the whole mirror', options: {} },
  { what: 'the whole mirror without a fence', options: { fences: false } },
  { what: 'its group', options: { step: { topics: [], groups: ['a'] } } },
])('a late commit undoes no reset, whenever it arrives in the failover of $what', async ({ options }) => {
  for (let afterMs = 0, hasEnded = false; !hasEnded; afterMs += 8 + Math.floor(afterMs / 8))
    await MirrorWorld.run(WORLD, async (world) => {
      await copyRecords(world);
      await commit(world.east, 'a', 2n);
      let failover: Promise<boolean> | undefined;
      await stalledRound(world, GROUP_SYNC, async () => {
        await commit(world.east, 'a', 0n);
        failover = world.failOver(false, options).then(() => true);
        hasEnded = await Promise.race([failover, world.sleep(afterMs).then(() => false)]);
      });
      expect(await failover).toBe(true);
      expect(await offsetIn(world.west, 'a'), `after a stall of ${afterMs} ms`).toBe(0n);
    });
});

test.each([
  { what: 'the whole mirror', options: {} },
  { what: 'another group', options: { step: { topics: ['t'], groups: ['b'] } } },
])('offsets are still copied while the failover of $what waits for records', ({ options }) =>
  MirrorWorld.run(WORLD, async (world) => {
    await copyRecords(world);
    await world.east.send('t', ['late']);
    const failover = world.failOver(false, options);
    await world.sleep(1_000);
    await commit(world.east, 'a', 2n);
    await stalledRound(world, GROUP_SYNC, () => world.sleep(1));
    expect(await offsetIn(world.west, 'a')).toBe(2n);
    world.copier();
    await failover;
  }),
);

test('the first state of a queue that the source has deleted does not arrive after a failover', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const topicsOf = async ({ client }: Site) =>
      (await listTopics(client, CALL)).topics.filter(({ name }) => name === 't');
    await copyRecords(world);
    await east.admin.createTopics([{ name: 'jobs', partitions: 1 }]);
    {
      // Its state creates the topic of all states.
      await using _ = east.client.worker('jobs', { group: 'other' }, () => undefined);
      await world.sleep(1_500);
    }
    const state = KeptShareState.encode(KeptShareState.create({ groupId: 'q', startOffset: 2 }));
    const request = { topicId: (await topicsOf(east))[0]?.topicId ?? '', state, expectedStateEpoch: -1 };
    await east.channel('1', 19100).call(MirrorGroupsApiService.mirrorQueue, request, CALL);
    let changes = 0;
    await stalledRound(world, QUEUE_SYNC, async () => {
      // The first change lists the queue, and the second one writes its state.
      if (++changes !== 2) return;
      await east.admin.deleteGroup('q');
      await world.failOver(false);
    });
    expect((await world.status()).link.state).toBe('failed-over');
    expect(await targetQueues(world.clusters(), await topicsOf(west), CALL)).toEqual([]);
  }));
