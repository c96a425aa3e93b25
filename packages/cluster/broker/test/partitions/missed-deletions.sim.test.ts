import { SINK_OFFSET_PREFIX } from '@moldau/base';
import { type Consumer, type GroupOptions, MissedDeletionsError, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { AbsenceWorld } from './absence-world.ts';

const AT = { topic: 'q', partition: 0 };
const CODECS = { key: string(), value: string() };
const MEMBER = { ...CODECS, group: 'g', topics: ['q'] };

/** Deletes bob, and lets compactions drop the tombstone. */
async function purgeBob(world: AbsenceWorld): Promise<void> {
  await world.put('bob', null);
  for (let each = 0; each < 5; each++) {
    await world.put('tick', 'x'.repeat(3000));
    await world.run(1000);
  }
  expect(world.log(1).purgeOffset).toBeGreaterThan(0);
}

async function nextKey(consumer: Consumer<string, string>): Promise<string | null> {
  for await (const { key } of consumer) {
    await consumer.commit();
    return key;
  }
  return null;
}

async function prepared(): Promise<AbsenceWorld> {
  const world = await AbsenceWorld.start('deletions');
  for (const key of ['ann', 'amy', 'bob']) await world.put(key, 'personal');
  return world;
}

/** Returns the key that a new member of the group gets first. */
function restarted(world: AbsenceWorld, options: Partial<GroupOptions<string, string>> = {}) {
  const read = async () => {
    await using consumer = world.user.consumer({ ...MEMBER, ...options });
    return await nextKey(consumer);
  };
  return world.settle(read());
}

test('missed deletions: a group that was away fails, until it reads from the start or asks to skip', async () => {
  const world = await prepared();
  expect(await restarted(world)).toBe('ann');
  await purgeBob(world);
  await expect(restarted(world)).rejects.toThrow(MissedDeletionsError);
  await expect(restarted(world)).rejects.toThrow('moldau group seek g --topics q --to start');
  expect(await restarted(world, { onOffsetOutOfRange: 'earliest' })).toBe('amy');
  await world.settle(world.user.admin().alterGroupOffsets('g', [{ ...AT, offset: 0n }]));
  expect(await restarted(world)).toBe('ann');
});

test('missed deletions: a group that was away goes on if only markers were dropped', async () => {
  const world = await prepared();
  expect(await restarted(world)).toBe('ann');
  await world.churn(8);
  expect(world.log(1).purgeOffset).toBeGreaterThan(3);
  expect(await restarted(world)).toBe('amy');
});

test('missed deletions: a consumer with assignments fails if it has rested too long', async () => {
  const world = await prepared();
  const consumer = world.user.consumer({ ...CODECS, assignments: [{ ...AT, from: 'earliest' }] });
  expect(await world.settle(nextKey(consumer))).toBe('ann');
  await purgeBob(world);
  await expect(world.settle(nextKey(consumer))).rejects.toThrow(MissedDeletionsError);
  consumer.seek('q', 0, 'earliest');
  expect(await world.settle(nextKey(consumer))).toBe('ann');
});

test('missed deletions: a first read needs no earlier tombstone, also across restarts or from an offset', async () => {
  const world = await prepared();
  await purgeBob(world);
  expect([await restarted(world), await restarted(world), await restarted(world)]).toEqual(['ann', 'amy', 'tick']);
  const consumer = world.user.consumer({ ...CODECS, assignments: [{ ...AT, from: 1n }] });
  expect(await world.settle(nextKey(consumer))).toBe('amy');
});

test('missed deletions: the commits of a sink are checked too, and an application keeps its own metadata', async () => {
  const world = await prepared();
  await purgeBob(world);
  const commitFirst = async (group: string, metadata: string): Promise<string | undefined> => {
    await using consumer = world.user.consumer({ ...MEMBER, group, autoCommit: false });
    await consumer[Symbol.asyncIterator]().next();
    await consumer.commit([{ ...AT, offset: 1n, metadata }]);
    return (await consumer.committed())[0]?.metadata;
  };
  expect(await world.settle(commitFirst('own', 'mine'))).toBe('mine');
  await world.settle(commitFirst('g', SINK_OFFSET_PREFIX));
  expect(await restarted(world)).toBe('amy');
  await world.settle(commitFirst('sink', SINK_OFFSET_PREFIX));
  await world.put('bob', 'again');
  await purgeBob(world);
  await expect(world.settle(nextKey(world.user.consumer({ ...MEMBER, group: 'sink' })))).rejects.toThrow(
    MissedDeletionsError,
  );
});

/** Lets a member run for longer than `autoCommitIntervalMs`, without a record. */
async function idled(world: AbsenceWorld, options: Partial<GroupOptions<string, string>> = {}): Promise<void> {
  const consumer = world.user.consumer({ ...MEMBER, ...options });
  await world.settle(consumer.start());
  await world.run(6000);
  await world.settle(consumer.close());
}

test('missed deletions: a stored start needs the later tombstones, unless it is the start of the log', async () => {
  const world = await prepared();
  world.controller.setConfig('q', 'cleanup.policy', 'compact,delete');
  await world.run(500);
  await world.settle(world.user.admin().deleteRecords([{ ...AT, before: 1n }]));
  await idled(world, { autoOffsetReset: 'latest' });
  await idled(world, { group: 'whole', autoCommit: false });
  await purgeBob(world);
  await expect(restarted(world)).rejects.toThrow(MissedDeletionsError);
  expect(await restarted(world, { group: 'whole' })).toBe('amy');
});

test.each([1n, 3n])('missed deletions: the set offset %s is checked once a member has been there', async (offset) => {
  const world = await prepared();
  await world.settle(world.user.admin().alterGroupOffsets('g', [{ ...AT, offset }]));
  await idled(world, { autoCommit: false });
  await purgeBob(world);
  await expect(restarted(world)).rejects.toThrow(MissedDeletionsError);
  await world.settle(world.user.admin().alterGroupOffsets('g', [{ ...AT, offset: 1n }]));
  await idled(world, { autoCommit: false });
  expect(await restarted(world)).toBe('amy');
});

test("missed deletions: a commit with the application's metadata is checked, except in a first read", async () => {
  const world = await prepared();
  const commitNext = async (group: string): Promise<string | null> => {
    await using consumer = world.user.consumer({ ...MEMBER, group, autoCommit: false });
    for await (const { key, offset } of consumer) {
      await consumer.commit([{ ...AT, offset: offset + 1n, metadata: 'mine' }]);
      return key;
    }
    return null;
  };
  await world.settle(commitNext('early'));
  await purgeBob(world);
  await expect(world.settle(commitNext('early'))).rejects.toThrow(MissedDeletionsError);
  expect([await world.settle(commitNext('late')), await world.settle(commitNext('late'))]).toEqual(['ann', 'amy']);
});
