/** The source's log start passes records of the copy while no copier runs. */

import { present } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { changeLink } from '../../src/index.ts';
import {
  age,
  COMPACTED,
  caughtUp,
  check,
  createLedger,
  losing,
  mirrored,
  put,
  recordsOf,
  repair,
  reported,
  SAVED,
  savedTopics,
} from './ledger.ts';
import { CALL, LINK, MirrorWorld, values } from './mirror-world.ts';

import { withBucket } from './site-bucket.ts';

const OLD_COPY = ['ann=1', 'x=lost', 'y=lost'];

function run(story: (world: MirrorWorld) => Promise<void>): Promise<void> {
  return MirrorWorld.run({ brokers: 2 }, story);
}

/** Leaves the source with `ann=1` and three later records, and the copy with {@link OLD_COPY}. */
async function diverged(world: MirrorWorld, configs: Record<string, string> = {}) {
  const copier = await mirrored(world, ['ann=1'], configs);
  await losing(world, async () => {
    await put(world.east, 'x=lost', 'y=lost');
    await caughtUp(world);
    copier.kill();
  });
  await put(world.east, 'a=2', 'b=2', 'c=2');
  return copier;
}

async function deleteBefore({ east }: MirrorWorld, before: number): Promise<void> {
  await east.admin.deleteRecords([{ topic: 't', partition: 0, before: BigInt(before) }]);
}

async function partitionOf({ east }: MirrorWorld) {
  return present((await east.admin.describeTopics(['t']))[0]?.partitions[0], 'the partition');
}

/** Moves the leadership to the other replica, which has all records. */
async function changeLeader(world: MirrorWorld): Promise<void> {
  await world.until('both replicas are in sync', async () => (await partitionOf(world)).isr.length === 2);
  const { leaderId } = await partitionOf(world);
  const leader = present(world.east.brokers[leaderId - 1], 'the leader');
  leader.kill();
  await world.until('the other one leads', async () => (await partitionOf(world)).leaderId === 3 - leaderId);
  leader.start();
  await world.until('both replicas are in sync', async () => (await partitionOf(world)).isr.length === 2);
}

async function expectQuiet(world: MirrorWorld, copier: { start(): void }): Promise<void> {
  expect(await check(world)).toBe('');
  copier.start();
  await world.expectEqual('t');
  await reported(world, /^$/);
  expect(await savedTopics(world.west)).toEqual([]);
}

describe('a log start that has passed lost records', () => {
  test.each([
    ['at the end of the copy', 3],
    ['at the end of the source', 4],
    ['between the two', 5],
  ])('%s, the copy is saved and reported, and the mirror goes on', (_, start) =>
    run(async (world) => {
      const copier = await diverged(world);
      if (start > 4) await put(world.east, 'd=2', 'e=2');
      await deleteBefore(world, start);
      const before = await check(world);
      copier.start();
      await world.expectEqual('t');
      expect(await savedTopics(world.west)).toEqual([SAVED]);
      expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
      expect(before).toContain('may have lost');
      expect(await check(world)).toContain(`${SAVED} has an earlier copy of partition 0`);
      await world.until('the status names it', async () =>
        (await world.status()).differences.some(({ message }) => message.includes(SAVED)),
      );
      await reported(world, /^$/);
      await world.west.admin.deleteTopics([SAVED]);
      expect(await check(world)).toBe('');
    }),
  );

  test('if it has passed only some of them, those are saved too', () =>
    run(async (world) => {
      const copier = await diverged(world);
      await deleteBefore(world, 2);
      await world.west.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 3n }]);
      copier.start();
      await reported(world, /lost records are saved/);
      await repair(world);
      await world.expectEqual('t');
      expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
      expect((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(2n);
    }));

  test('an older epoch at the start shows the loss, and stops the topic', () =>
    run(async (world) => {
      const { east, west } = world;
      const copier = await mirrored(world, ['ann=1'], {});
      copier.kill();
      // Only the first leader gets these. The second one writes the lost records in a later epoch.
      await world.until('both replicas are in sync', async () => (await partitionOf(world)).isr.length === 2);
      const { leaderId } = await partitionOf(world);
      const [first, second] = leaderId === 1 ? east.brokers : east.brokers.toReversed();
      const elect = async (): Promise<void> => {
        await world.until('no replica leads', async () => (await partitionOf(world)).leaderId < 0);
        await east.admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
      };
      second?.kill();
      await put(east, 'a=2', 'b=2', 'c=2');
      first?.kill();
      second?.start();
      await world.sleep(6_000);
      await elect();
      await put(east, 'x=lost', 'y=lost');
      copier.start();
      await caughtUp(world);
      copier.kill();
      second?.kill();
      await world.sleep(6_000);
      first?.start();
      await world.sleep(6_000);
      await elect();
      second?.start();
      await deleteBefore(world, 3);
      expect(await check(world)).toContain('has lost records');
      copier.start();
      await reported(world, /has lost records.*lost records are saved/);
      expect(await recordsOf(west)).toEqual(OLD_COPY);
      expect(await repair(world)).toMatchObject([{ reason: 'source lost records', savedTopic: SAVED }]);
      await world.expectEqual('t');
      expect(await recordsOf(west, SAVED)).toEqual(OLD_COPY);
    }));

  test('a loss that was found before stays one, and is saved once', () =>
    run(async (world) => {
      (await diverged(world)).start();
      await reported(world, /lost records are saved/);
      await deleteBefore(world, 4);
      expect(await repair(world)).toMatchObject([{ reason: 'source lost records', savedTopic: SAVED }]);
      await world.expectEqual('t');
      expect(await recordsOf(world.west, SAVED)).toEqual(['x=lost', 'y=lost']);
    }));

  test('an old copy stays if the source can no longer confirm it when the new one is whole', () =>
    run(async (world) => {
      const { east, west } = world;
      const copier = await mirrored(world, ['ann=1', 'bob=1'], { ...COMPACTED, 'cleanup.policy': 'compact,delete' });
      copier.kill();
      await put(east, 'bob', ...['a', 'b', 'c', 'd'].map((key) => `${key}=${'v'.repeat(40_000)}`));
      await age(world);
      await changeLink(west.client, LINK, { bytesPerSecondMax: 10_000 }, CALL);
      copier.start();
      await reported(world, /being copied anew/);
      copier.kill();
      await changeLeader(world);
      await put(east, 'cid=1');
      await deleteBefore(world, present((await east.range('t'))[1], 'the end') - 1);
      copier.start();
      await world.expectEqual('t');
      await reported(world, /^$/);
      expect(await check(world)).toContain(`${SAVED} has an earlier copy`);
      expect(await recordsOf(west, SAVED)).toEqual(['ann=1', 'bob=1']);
    }));
});

describe('a log start in a source whose bucket has the earlier epochs', () => {
  const TIERED = { 'remote.storage.enable': 'true', 'segment.ms': '1000' };
  const runTiered = (story: (world: MirrorWorld) => Promise<void>): Promise<void> =>
    MirrorWorld.run({ brokers: 2, ...withBucket('east') }, story);

  test('the end of the last epoch shows the loss', () =>
    runTiered(async (world) => {
      const copier = await diverged(world, TIERED);
      await age(world);
      await deleteBefore(world, 4);
      copier.start();
      await reported(world, /has lost records.*lost records are saved/);
      expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
    }));

  test('the end of the last epoch excludes a loss after a clean change of the leader', () =>
    runTiered(async (world) => {
      const copier = await mirrored(world, ['ann=1'], TIERED);
      await changeLeader(world);
      await put(world.east, 'bob=1');
      await caughtUp(world);
      copier.kill();
      await changeLeader(world);
      await age(world);
      await deleteBefore(world, 4);
      await expectQuiet(world, copier);
    }));
});

describe('a log start that has passed a copy without a loss', () => {
  test.each([2, 3])('nothing is reported under the same leader, with the start at %i', (start) =>
    run(async (world) => {
      const copier = await mirrored(world, ['ann=1'], {});
      copier.kill();
      await put(world.east, 'a=2', 'b=2');
      await deleteBefore(world, start);
      await expectQuiet(world, copier);
    }),
  );

  test('nothing is reported if the first record is from before a change of the leader', () =>
    run(async (world) => {
      const copier = await mirrored(world, ['ann=1'], {});
      copier.kill();
      await put(world.east, 'a=2', 'b=2');
      await changeLeader(world);
      await deleteBefore(world, 2);
      await expectQuiet(world, copier);
    }));

  test('nothing is reported if a copier has seen the new leader, though it copied none of its records', () =>
    run(async (world) => {
      const copier = await mirrored(world, ['ann=1'], {});
      await changeLeader(world);
      await world.sleep(10_000);
      copier.kill();
      await put(world.east, 'a=2', 'b=2');
      await changeLeader(world);
      await deleteBefore(world, 2);
      await expectQuiet(world, copier);
    }));
});

describe('a log start that overtakes the first copy of a source whose leader had changed before', () => {
  test.each(['a running copier', 'a restarted copier'])('%s reports nothing', (which) =>
    run(async (world) => {
      await createLedger(world, {});
      await put(world.east, ...values('k', 30).map((key) => `${key}=${'v'.repeat(40_000)}`));
      await changeLeader(world);
      await put(world.east, 'a=2', 'b=2');
      await world.link({ bytesPerSecondMax: 20_000 });
      const copier = world.copier();
      await world.sleep(10_000);
      if (which === 'a restarted copier') copier.kill();
      await deleteBefore(world, 31);
      if (which === 'a restarted copier') copier.start();
      await world.expectEqual('t');
      await world.sleep(3_000);
      expect([await world.problems(), await savedTopics(world.west)]).toEqual(['', []]);
    }),
  );
});

describe('a copy that ends within a transaction, whose marker the source has written at a lost offset', () => {
  async function divergedInTransaction(world: MirrorWorld, configs: Record<string, string> = {}) {
    const copier = await mirrored(world, ['ann=1'], configs);
    const [sent, lost] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const committed = world.east.producer({ transactionalId: 'x' }).transaction(async (transaction) => {
      await transaction.send('t', { key: 'bob', value: 'undecided' });
      sent.resolve();
      await lost.promise;
    });
    await sent.promise;
    await losing(world, async () => {
      await put(world.east, 'x=lost', 'y=lost');
      await caughtUp(world);
      copier.kill();
    });
    lost.resolve();
    await committed;
    await world.until('the marker is written', async () => (await world.east.range('t'))[1] === 3);
    await put(world.east, 'a=2', 'b=2', 'c=2');
    return copier;
  }

  test.each([4, 5])('consumers read the new and the saved records, with the start at %i', (start) =>
    run(async (world) => {
      const copier = await divergedInTransaction(world);
      await deleteBefore(world, start);
      copier.start();
      await world.expectEqual('t');
      expect(await recordsOf(world.west)).toEqual(['b=2', 'c=2'].slice(start - 4));
      await world.until('the saved topic is listed', async () => (await check(world)).includes('an earlier copy'));
      expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
    }),
  );

  test('consumers read the saved records of a known loss, also after a repair has saved them again', () =>
    run(async (world) => {
      (await divergedInTransaction(world, { 'cleanup.policy': 'compact' })).start();
      await reported(world, /lost records are saved/);
      await repair(world);
      await world.expectEqual('t');
      expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
      expect(await world.west.range(SAVED)).toEqual([0, 5]);
    }));
});

test('a log start that has passed a tiered copy: the saved records do not stay on the disks', () =>
  MirrorWorld.run({ brokers: 2, ...withBucket('west') }, async (world) => {
    const { admin } = world.west;
    const isEvicted = async (topic: string): Promise<boolean> => {
      const replicas = (await admin.describeStorage([topic])).topics[0]?.partitions[0]?.replicas;
      return replicas?.every(({ localStartOffset }) => localStartOffset === 3n) === true;
    };
    const copier = await diverged(world);
    const configs = Object.entries({ 'remote.storage.enable': 'true', 'local.retention.ms': '1' });
    await admin.alterConfigs(configs.map(([setting, value]) => ({ type: 'topic', name: 't', setting, value })));
    await world.until('the copy is evicted', () => isEvicted('t'));
    await deleteBefore(world, 4);
    copier.start();
    await world.expectEqual('t');
    await world.until('the saved topic is evicted', () => isEvicted(SAVED));
    expect(await recordsOf(world.west, SAVED)).toEqual(OLD_COPY);
  }));
