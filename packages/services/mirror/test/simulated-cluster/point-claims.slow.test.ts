import { expect, test } from 'vitest';
import { createLink, drill, findSplits, type RecoveryPoint } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { CALL, LINK, MirrorWorld, Site } from './mirror-world.ts';
import { book, destroyEast, mirrored, reverse, setState } from './point-stories.ts';

const isClaimed = (points: readonly RecoveryPoint[]): boolean => points.some((it) => it.consistentMs !== undefined);
const topics = (...names: string[]) => names.map((name) => ({ name, partitions: 1 }));

async function commitIn(site: Site, names: readonly string[]): Promise<void> {
  await using producer = site.producer({ transactionalId: 'other' });
  await producer.transaction(async (transaction) => {
    for (const topic of names) await transaction.send(topic, { key: 'k', value: 'half' });
  });
}

/** Returns the end of a chain whose middle is the west. */
async function chainEnd(world: MirrorWorld): Promise<Site> {
  const north = new Site(world, 'north', {});
  const link = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '', topics: ['*'], groups: [] };
  await createLink(world.clusters(world.west, north), { ...link, copiesAcls: false, bytesPerSecondMax: 0 }, CALL);
  world.copier('copier-north', world.west, north);
  return north;
}

test.each(['b', 'taken'])('point: it is not claimed if it has gone on without the topic %s', (name) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirrored(world);
    if (name === 'b') await east.admin.deleteTopics([name]);
    else await west.admin.createTopics(topics(name));
    await east.admin.createTopics(topics(name));
    await commitIn(east, ['a', name]);
    await world.until('the point goes on', async () => (await west.read('a')).length === 2);
    destroyEast(world);
    await world.until('the source is silent', async () => !(await world.problems()).includes(`${name}: `));
    const points = await world.failOver(true);
    expect(isClaimed(points)).toBe(false);
    expect(points[0]).toMatchObject({ topic: 'a', offPoint: expect.stringContaining(`without ${name},`) });
  }),
);

test('point: it is claimed again when a deleted original is known to be gone', () =>
  MirrorWorld.run({}, async (world) => {
    await mirrored(world);
    await world.east.admin.deleteTopics(['b']);
    await world.sleep(7_000);
    expect(isClaimed(await world.failOver(true))).toBe(true);
  }));

/** A mirror without transactions, whose copier has just listed the topics and so does not know of `new`. */
async function withNewTopic(world: MirrorWorld): Promise<void> {
  await world.east.admin.createTopics(topics('plain'));
  await world.link();
  world.copier();
  await world.sleep(5_500);
  await world.east.admin.createTopics(topics('new'));
}

test('point: the first transaction of a mirror is whole or absent', () =>
  MirrorWorld.run({}, async (world) => {
    await withNewTopic(world);
    await commitIn(world.east, ['plain', 'new']);
    await world.untilCopied('plain');
    destroyEast(world);
    expect(isClaimed(await world.failOver(true))).toBe(true);
    expect(await world.west.read('plain')).toEqual([]);
  }));

test('point: the offset of the first transaction is not ahead of its result', () =>
  MirrorWorld.run({}, async (world) => {
    await withNewTopic(world);
    await book(world.east, 'one', 1n, ['new']);
    await world.sleep(2_500);
    destroyEast(world);
    await world.failOver(true);
    expect(await offsetsOf(world.west.client, 'clerk', CALL)).toEqual([]);
  }));

test('point: without one, a single copy is searched for splits too', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics(topics('plain'));
    await book(east, 'one', 1n, ['plain']);
    await world.link();
    world.copier();
    await world.until('the offset is copied', async () => (await west.admin.listGroups()).length === 1);
    destroyEast(world);
    const points = (await world.failOver(true)).map(({ consistentMs, ...point }) => point);
    expect(await findSplits({ source: undefined, target: west.client }, points, CALL)).toMatchObject({
      groupIds: ['clerk'],
    });
  }));

test('point: an offline partition holds up no offset of a source without transactions', () =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    const { east, west } = world;
    const configs = { 'min.insync.replicas': '1' };
    await east.admin.createTopics([{ name: 'logs', partitions: 3, replicationFactor: 1, configs }, ...topics('plain')]);
    await east.send('plain', ['input']);
    await world.link();
    world.copier();
    await world.sleep(1_000);
    east.brokers[2]?.losePower();
    await east.admin.alterGroupOffsets('reader', [{ topic: 'plain', partition: 0, offset: 1n }]);
    await world.until('the offset is copied', async () => (await west.admin.listGroups()).length === 1);
  }));

test('point: no offset passes a first transaction that lies only in an offline partition', () =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    const { east, west } = world;
    const configs = { 'min.insync.replicas': '1' };
    await east.admin.createTopics(topics('plain'));
    await world.link();
    world.copier();
    await world.sleep(5_500);
    await east.admin.createTopics([{ name: 'lone', assignments: [{ partition: 0, brokerIds: [3] }], configs }]);
    await book(east, 'one', 1n, ['lone']);
    east.brokers[2]?.losePower();
    await world.sleep(25_000);
    expect(await offsetsOf(west.client, 'clerk', CALL)).toEqual([]);
    expect(await world.problems()).toMatch(/lone-0 has no leader/);
  }));

test('point: while it stands still, its input is kept and the status says what it waits for', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { stall } = await mirrored(world);
    await stall();
    await book(east, 'one', 1n);
    await world.untilCopied('plain');
    await east.admin.deleteRecords([{ topic: 'plain', partition: 0, before: 1n }]);
    await world.sleep(31_000);
    expect(await west.range('plain')).toEqual([0, 1]);
    expect(await world.problems()).toMatch(/point stands still, .* the copy of b/);
    await setState(west, 'b', 'mirroring');
    await world.until('the deletion follows', async () => String(await west.range('plain')) === '1,1');
    await world.until('the problem is gone', async () => (await world.problems()) === '');
  }));

test('point: at the end of a chain it is as old as in the middle', () =>
  MirrorWorld.run({}, async (world) => {
    const { stall } = await mirrored(world);
    const north = await chainEnd(world);
    await world.sleep(12_000);
    expect((await world.status(north)).pointSeconds).toBeLessThan(7);
    await stall();
    await world.sleep(10_000);
    expect((await world.status(north)).pointSeconds).toBeGreaterThan(10);
  }));

test('point: the end of a chain knows what the middle has gone on without', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirrored(world);
    const north = await chainEnd(world);
    for (const site of [west, east]) await site.admin.createTopics(topics('taken'));
    await commitIn(east, ['a', 'taken']);
    await world.sleep(7_000);
    expect(await north.read('a')).toHaveLength(2);
    expect(isClaimed(await world.failOver(true, { from: west, to: north, fences: false }))).toBe(false);
  }));

test('point: a drill counts the transactions that are open there', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { copier } = await mirrored(world);
    await using producer = east.producer({ transactionalId: 'long' });
    await producer.transaction(async (transaction) => {
      for (const topic of ['a', 'b']) await transaction.send(topic, { key: 'k', value: 'long' });
      await world.sleep(2_000);
      await setState(west, 'b', 'stopped');
    });
    await world.sleep(1_000);
    copier.kill();
    await setState(west, 'b', 'mirroring');
    await world.sleep(500);
    const { points } = await drill(world.clusters(), LINK, CALL);
    expect(points.map((it) => it.abortedTransactions)).toEqual([1, 1, 0]);
  }));

test('point: a drill does not claim it if a group is used in the target', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { copier } = await mirrored(world);
    await book(east, 'one', 1n);
    await world.sleep(3_000);
    await book(east, 'two', 2n);
    await world.sleep(700);
    copier.kill();
    const before = await offsetsOf(west.client, 'clerk', CALL);
    expect(isClaimed((await drill(world.clusters(), LINK, CALL)).points)).toBe(true);
    expect(await offsetsOf(west.client, 'clerk', CALL)).toEqual(before);
    await west.admin.alterGroupOffsets('clerk', [{ topic: 'plain', partition: 0, offset: 0n }]);
    expect(isClaimed((await drill(world.clusters(), LINK, CALL)).points)).toBe(false);
  }));

test('point: the status shows it after a failback, before a copier runs', () =>
  MirrorWorld.run({}, async (world) => {
    const { copier } = await mirrored(world);
    await world.failOver(false);
    copier.kill();
    await reverse(world, world.west, world.east);
    expect((await world.status(world.east)).pointSeconds).toBeGreaterThan(0);
  }));
