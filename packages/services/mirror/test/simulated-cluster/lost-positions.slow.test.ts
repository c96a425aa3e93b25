import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { editLink } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { GROUP_SYNC } from '../../src/sync/groups/group-sync.ts';
import { caughtUp, earlyRound, losing, mirrored, put, repair, reported } from './ledger.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { withBucket } from './site-bucket.ts';

const ONLY_T = { step: { topics: ['t'], groups: [] } };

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

function commit({ admin }: Site, offset: bigint, metadata = ''): Promise<unknown> {
  return admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset, metadata }]);
}

async function committed({ admin }: Site): Promise<bigint | undefined> {
  return (await admin.describeGroup('g')).partitions[0]?.committedOffset;
}

async function createOnBroker({ admin }: Site, name: string, brokerId: number): Promise<void> {
  const assignments = [{ partition: 0, brokerIds: [brokerId] }];
  await admin.createTopics([{ name, assignments, configs: { 'min.insync.replicas': '1' } }]);
}

async function commitWithOneBroker({ admin }: Site): Promise<void> {
  const change = { type: 'topic', name: '__consumer_offsets', setting: 'min.insync.replicas', value: '1' } as const;
  await admin.alterConfigs([change], { force: true });
}

async function restartBrokers(world: MirrorWorld): Promise<void> {
  for (const broker of world.east.brokers) {
    broker.kill();
    await world.sleep(8_000);
    broker.start();
    await world.sleep(8_000);
  }
}

/** Mirrors two topics, and a group that has read the only record of `t`. */
async function begin(world: MirrorWorld) {
  const { east, west } = world;
  await createOnBroker(east, 'u', 1);
  const copier = await mirrored(world, ['a=kept'], {});
  expect(await consume(world, east)).toEqual(['kept']);
  await commitWithOneBroker(east);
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

/** While the copier is away, a source with a bucket has elections, gets two records, and deletes all three. */
async function followStart(world: MirrorWorld, beforeDeletion?: () => Promise<unknown>) {
  const { east } = world;
  const copier = await mirrored(world, ['a=kept'], { 'remote.storage.enable': 'true', 'segment.ms': '1000' });
  await consume(world, east);
  copier.kill();
  await restartBrokers(world);
  await put(east, 'b=first', 'c=second');
  await beforeDeletion?.();
  await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 3n }]);
  copier.start();
  await world.sleep(25_000);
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
    expect(problems).toMatchObject([{ message: expect.stringMatching(/group g in t\/0: .*offset 1, .*lost records/) }]);
  }));

test.each([0n, 2n, 3n])('a failover could not ask the source, whose log start moves to %s: the group stays', (before) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await replaceUnseen(world);
    for (const broker of east.brokers) broker.kill();
    await world.failOver(true, ONLY_T);
    for (const broker of east.brokers) broker.start();
    copier.start();
    await world.sleep(30_000);
    await east.admin.deleteRecords([{ topic: 't', partition: 0, before }]);
    await world.sleep(10_000);
    expect(await committed(west)).toBe(1n);
    await reported(world, /group g in t\/0: .*lost records/);
    await world.failOver(false);
    expect(await consume(world, west)).toEqual(['first', 'second']);
  }),
);

test('a source that has deleted all that could show its loss confirms no forced failover, and the group stays', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const copier = await replaceUnseen(world);
    await world.east.admin.deleteRecords([{ topic: 't', partition: 0, before: 3n }]);
    expect(await world.failOver(true, ONLY_T)).toMatchObject([{ topic: 't', isExact: false }]);
    copier.start();
    await reported(world, /group g in t\/0: .*deleted all that could show a loss/);
    await world.failOver(false);
    expect(await consume(world, world.west)).toEqual(['first', 'second']);
  }));

test.each([
  { isAway: false, elects: true },
  { isAway: true, elects: false },
])('a source that has deleted all confirms a forced failover (copier away: $isAway, election: $elects)', (of) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const copier = await begin(world);
    if (of.isAway) copier.kill();
    if (of.elects) await restartBrokers(world);
    await world.east.admin.deleteRecords([{ topic: 't', partition: 0, before: 1n }]);
    expect(await world.failOver(true, ONLY_T)).toMatchObject([{ topic: 't', missingRecords: 0, isExact: true }]);
  }),
);

test('a topic that has moved whole stays confirmed when its source has an election and deletes all', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const copier = await begin(world);
    await world.failOver(true, { ...ONLY_T, fences: false });
    copier.kill();
    await restartBrokers(world);
    await world.east.admin.deleteRecords([{ topic: 't', partition: 0, before: 1n }]);
    expect(await world.failOver(true)).toContainEqual(expect.objectContaining({ topic: 't', isExact: true }));
  }));

test('a copier that returns when the source has deleted the start of its loss does not move a group', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const copier = await replaceUnseen(world);
    await world.east.admin.deleteRecords([{ topic: 't', partition: 0, before: 2n }]);
    copier.start();
    await world.sleep(20_000);
    expect(await world.failOver(true)).toContainEqual(expect.objectContaining({ topic: 't', missingRecords: 1 }));
    expect(await consume(world, world.west)).toEqual(['first', 'second']);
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

    await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 2n }]);
    await world.until('the offset follows the log start', async () => (await committed(west)) === 2n);

    await commit(east, 3n);
    await world.until('a new commit is copied', async () => (await committed(west)) === 3n);
    await world.until('no problem is left', async () => (await world.problems()) === '');
  }));

test('an offset that was copied before a loss does not get the metadata of the records that replace the lost ones', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await commit(east, 3n, 'after second');
      await world.until('the offset is copied', async () => (await committed(west)) === 3n);
    });
    await reported(world, /mirror repair/);
    await world.failOver(true, { ...ONLY_T, fences: false });
    await put(east, 'x=new1', 'y=new2');
    await commit(east, 3n, 'after new2');
    await world.sleep(10_000);
    expect(await offsetsOf(west.client, 'g', CALL)).toMatchObject([{ offset: 3n, metadata: 'after second' }]);
    await reported(world, /group g in t\/0: .*offset 1, .*lost records/);
  }));

test('a commit that counts lost records does not make its group skip new ones in a copy that never had the lost ones', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await begin(world);
    copier.kill();
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await world.sleep(10_000);
      expect(await consume(world, east)).toEqual(['first', 'second']);
    });
    await world.sleep(8_000);
    await put(east, 'x=new1', 'y=new2', 'z=new3');
    copier.start();
    await caughtUp(world);
    await world.failOver(false);
    expect(world.notes.join()).toMatch(/group g in t\/0: .*lost records.*Reset its offset in the source/);
    expect(await consume(world, west)).toEqual(['new1', 'new2', 'new3']);
  }));

test('a commit of an epoch that the copy has forgotten is copied if the source has its records', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await put(east, 'b=first');
    await editLink(world.clusters(), LINK, { excludedGroups: ['g'] }, CALL);
    expect(await consume(world, east)).toEqual(['first']);
    for (let round = 0; round < 6; round++) {
      await restartBrokers(world);
      await put(east, 'c=later');
    }
    await caughtUp(world);
    expect(await committed(west)).toBe(1n);
    await editLink(world.clusters(), LINK, { excludedGroups: [] }, CALL);
    await world.until('the offset is copied', async () => (await committed(west)) === 2n);
    await world.until('no problem is left', async () => (await world.problems()) === '');
  }));

test.each([
  { isAway: false, moves: false, deletes: true },
  { isAway: true, moves: false, deletes: true },
  { isAway: true, moves: true, deletes: true },
  { isAway: true, moves: true, deletes: false },
])('clean elections hold up no offset (copier away: $isAway, moved: $moves, deleted: $deletes)', (of) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await begin(world);
    await put(east, 'b=first', 'c=second');
    await caughtUp(world);
    if (of.moves) await world.failOver(true, { ...ONLY_T, fences: false });
    if (of.isAway) copier.kill();
    await restartBrokers(world);
    if (of.deletes) await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 3n }]);
    await restartBrokers(world);
    if (of.isAway) copier.start();
    await commit(east, 3n);
    await world.sleep(15_000);
    expect(await committed(west)).toBe(3n);
    expect(await world.problems()).not.toContain('group g');
  }),
);

test('a copy that has followed the log start of a source with a bucket shows no loss', () =>
  MirrorWorld.run({ brokers: 2, ...withBucket() }, async (world) => {
    const { east, west } = world;
    await followStart(world, () => consume(world, east));
    expect(await committed(west)).toBe(3n);
    expect(await world.problems()).not.toContain('group g');
    await world.failOver(true);
    expect((await world.status()).link.divergences).toEqual([]);
  }));

test('a copy that has followed the log start of its source, and has moved with a record missing, gets its offsets', () =>
  MirrorWorld.run({ brokers: 2, ...withBucket() }, async (world) => {
    const { east, west } = world;
    await createOnBroker(east, 'u', 1);
    const copier = await followStart(world);
    copier.kill();
    await put(east, 'd=missing');
    await commit(east, 3n);
    await world.failOver(true, ONLY_T);
    expect(await committed(west)).toBe(1n);
    copier.start();
    await world.until('the offset is copied', async () => (await committed(west)) === 3n);
    expect(await world.problems()).not.toContain('group g');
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
    await createOnBroker(east, 't', 2);
    await put(east, 'a=first', 'b=second');
    await commit(east, 1n);
    await commitWithOneBroker(east);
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

test('a group that has gone on in the target needs no leader in the source for the last failover', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await createOnBroker(east, 'u', 1);
    await createOnBroker(east, 't', 2);
    await put(east, 'a=done');
    await world.link();
    world.copier();
    expect(await consume(world, east)).toEqual(['done']);
    await commitWithOneBroker(east);
    await world.failOver(false, ONLY_T);
    await put(west, 'b=own');
    expect(await consume(world, west)).toEqual(['own']);
    east.brokers[1]?.kill();
    await world.sleep(15_000);
    await world.failOver(false);
    expect(await committed(west)).toBe((await west.range('t')).map(BigInt)[1]);
  }));

test('an offset that is lowered to a loss does not get the metadata of the commit beyond it', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await begin(world);
    await commit(east, 0n, 'nothing read');
    await world.until('the offset is copied', async () => (await committed(west)) === 0n);
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await caughtUp(world);
    });
    await reported(world, /mirror repair/);
    await world.failOver(true, { ...ONLY_T, fences: false });
    await put(east, 'x=new1', 'y=new2');
    await commit(east, 3n, 'after new2');
    await world.sleep(10_000);
    const [copied] = await offsetsOf(west.client, 'g', CALL);
    expect(copied).toMatchObject({ offset: 1n, metadata: 'nothing read' });
  }));

test.each([
  [3n, 'after second'],
  [2n, ''],
])('a commit of offset %d that the source cannot confirm brings no metadata', (offset, metadata) =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    const { east, west } = world;
    const assignments = [{ partition: 0, brokerIds: [1, 2] }];
    await east.admin.createTopics([{ name: 't', assignments, configs: { 'min.insync.replicas': '1' } }]);
    await put(east, 'a=kept');
    await commit(east, 1n);
    await commitWithOneBroker(east);
    await world.link();
    const copier = world.copier();
    await caughtUp(world);
    await losing(world, async () => {
      await put(east, 'b=first', 'c=second');
      await commit(east, 3n, 'after second');
      await world.until('the offset is copied', async () => (await committed(west)) === 3n);
      copier.kill();
    });
    await world.sleep(10_000);
    await put(east, 'x=new1', 'y=new2');
    await commit(east, offset, 'after a new record');
    for (const broker of east.brokers.slice(0, 2)) {
      broker.kill();
      await world.sleep(10_000);
    }
    copier.start();
    await world.sleep(40_000);
    expect(await offsetsOf(west.client, 'g', CALL)).toMatchObject([{ offset, metadata }]);
  }),
);

test('an offset that is lowered to the end of the copy does not get the metadata of the commit beyond it', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await begin(world);
    await commit(east, 1n, 'after kept');
    await world.sleep(10_000);
    copier.kill();
    await put(east, 'b=first', 'c=second');
    await commit(east, 3n, 'after second');
    await world.failOver(true, ONLY_T);
    copier.start();
    await world.sleep(20_000);
    expect(await offsetsOf(west.client, 'g', CALL)).toMatchObject([{ offset: 1n, metadata: 'after kept' }]);
  }));
