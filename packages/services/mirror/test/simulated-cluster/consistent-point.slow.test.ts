import { randomInteger } from '@moldau/base';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { createLink, drill, findSplits, type RecoveryPoint, repairCopies } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { BANK_TOPICS, Bank, committedIn, PARTITIONS } from './bank.ts';
import { COMPACTED } from './ledger.ts';
import { CALL, LINK, MirrorWorld, Site } from './mirror-world.ts';
import { book, destroyEast, hasPoint, mirrored, reverse } from './point-stories.ts';

const SEEDS = Array.from({ length: 60 }, (_, index) => index + 1);

test.each(sampled(SEEDS, 3))('consistent point: seed %i destroys the source under load', (seed) =>
  MirrorWorld.run({ seed, brokers: seed % 3 === 0 ? 1 : 3 }, async (world) => {
    const { east, west, network } = world;
    const random = world.random.fork('story');
    await east.admin.createTopics(BANK_TOPICS.map((name) => ({ name, partitions: PARTITIONS })));
    await world.link();
    const copiers = ['copier', 'copier-2'].slice(0, 1 + (seed % 2)).map((host) => world.copier(host));
    for (const { host } of copiers)
      for (const [index, broker] of east.brokers.entries())
        network.setQuality(host, broker.host, { startMs: 1 + 30 * index, endMs: 5 + 40 * index });
    const bank = new Bank();
    const app = world.machine('app', async (ports) => bank.start(ports, east));
    await world.until('there is a point', () => hasPoint(world));
    const victim = [undefined, copiers[0], west.brokers[1], east.brokers[0]][seed % 4];
    victim?.kill();
    await world.sleep(300);
    victim?.start();
    await world.sleep(randomInteger(random, 500, 3_000));
    const seen = await Promise.all(['debits', 'credits'].map((topic) => committedIn(west, topic)));
    destroyEast(world);
    app.kill();

    const points = await world.failOver(true);
    const [debits, credits] = [await committedIn(west, 'debits'), await committedIn(west, 'credits')];
    expect(credits).toEqual(debits);
    expect(debits).toEqual(expect.arrayContaining(seen.flat()));
    const [{ consistentMs = 0 } = {}] = points;
    expect(consistentMs).toBeGreaterThan(0);
    const before = [...bank.committedMs].flatMap(([value, atMs]) => (atMs < consistentMs ? value : []));
    expect(debits).toEqual(expect.arrayContaining(before));
    expect(await findSplits({ source: undefined, target: west.client }, points, CALL)).toMatchObject({ producers: [] });

    bank.isOpen = false;
    world.machine('app-2', async (ports) => bank.start(ports, west));
    const orders = await committedIn(west, 'orders');
    await world.until('all is booked', async () => (await committedIn(west, 'booked')).includes(orders.at(-1) ?? ''));
    await world.sleep(1_000);
    expect(await committedIn(west, 'booked')).toEqual(orders);
  }),
);

test('consistent point: clusters that demand logins have one at once', () =>
  MirrorWorld.run({ hasLogins: true, brokers: 3 }, async (world) => {
    const { stall } = await mirrored(world);
    expect(world.scheduler.nowMs).toBeLessThan(10_000);
    await stall();
    await world.failOver(true);
    expect([await world.west.read('a'), await world.west.read('b')]).toEqual([['0 first'], ['0 first']]);
  }));

test('consistent point: what is copied beyond it is hidden, saved and reported, and a failback saves it too', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { stall, copier } = await mirrored(world);
    await stall();
    await east.send('plain', ['kept']);
    await world.expectEqual('plain');
    expect(await west.read('a')).toEqual(['0 first']);
    expect((await world.status()).pointSeconds).toBeGreaterThan(1);
    copier.kill();

    const points = await world.failOver(true);
    expect(points).toMatchObject([
      { topic: 'a', endOffset: 2, missingRecords: 2, savedTopic: '__failback.1.a' },
      { topic: 'b', endOffset: 2, missingRecords: 2 },
      { topic: 'plain', endOffset: 1, missingRecords: 0 },
    ]);
    expect(await world.failOver(true)).toMatchObject([{ savedTopic: '__failback.1.a' }, {}, {}]);
    expect([await west.read('a'), await west.read('b')]).toEqual([['0 first'], ['0 first']]);
    expect(await west.read('__failback.1.a')).toEqual(['2 second']);
    expect(await west.config('__failback.1.a', 'mirror.state')).toBe('stopped');
    await west.send('a', ['own']);
    expect((await west.read('a')).at(-1)).toMatch(/own/);

    expect(await reverse(world, west, east)).toMatchObject([{ records: 1 }, { records: 1 }]);
    world.copier('back', west, east);
    await world.until('the old source follows', async () => String(await east.read('a')).endsWith('own'));
  }));

const LATE_COMPACTION = { 'cleanup.policy': 'compact', 'min.compaction.lag.ms': '600000' };

test.each([
  { isForced: true, configs: {} },
  { isForced: false, configs: {} },
  { isForced: true, configs: LATE_COMPACTION },
])('consistent point: a failback begins with that of the failover, with %j', ({ isForced, configs }) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { copier } = await mirrored(world, configs);
    await book(east, 'booked', 1n);
    await world.sleep(3_000);
    if (isForced) {
      copier.kill();
      await east.send('plain', ['unread']);
      await book(east, 'lost', 3n);
    }
    await world.failOver(isForced);
    await book(west, 'split', 2n);
    await reverse(world, west, east);
    await east.admin.alterConfigs([{ type: 'topic', name: 'b', setting: 'mirror.state', value: 'stopped' }]);
    const back = world.copier('back', west, east);
    await world.untilCopied('a');
    await world.sleep(5_000);
    back.kill();

    const points = await world.failOver(true, { from: west, to: east });
    for (const topic of ['a', 'b']) expect(await east.read(topic)).toEqual(['0 first', '2 booked']);
    expect(await offsetsOf(east.client, 'clerk', CALL)).toMatchObject([{ offset: 1n, metadata: 'booked' }]);
    expect(points[0]?.consistentMs).toBeGreaterThan(0);
    // The second failover has noted the offsets again, although its point has none.
    await reverse(world, east, west);
    expect(await offsetsOf(west.client, 'clerk', CALL)).toMatchObject([{ offset: 1n, metadata: 'booked' }]);
  }),
);

const OFF_POINT: Record<string, (world: MirrorWorld) => Promise<RecoveryPoint[]>> = {
  'a: partition 0 lacks records': async (world) => {
    const { copier, commit } = await mirrored(world);
    await world.west.admin.alterConfigs([{ type: 'topic', name: 'b', setting: 'mirror.state', value: 'stopped' }]);
    copier.kill();
    await commit('second');
    await world.sleep(500);
    await world.east.admin.deleteRecords([{ topic: 'a', partition: 0, before: 4n }]);
    copier.start();
    await world.untilCopied('a');
    return await world.failOver(true);
  },
  'plain: group clerk is used in this cluster': async (world) => {
    await mirrored(world);
    await book(world.east, 'booked', 1n);
    await world.sleep(3_000);
    await world.west.admin.alterGroupOffsets('clerk', [{ topic: 'plain', partition: 0, offset: 0n }]);
    return await world.failOver(true);
  },
  // The old source compacts the value of the point away, and nothing copies that of the new one.
  'b: partition 0 lacks records': async (world) => {
    const { east, west } = world;
    const { copier, commit } = await mirrored(world, COMPACTED);
    copier.kill();
    for (const value of ['second', 'third', 'fourth']) await world.sleep(1_500).then(() => commit(value, ['b']));
    await world.until('it is compacted', async () => !(await east.read('b')).includes('0 first'));
    await world.failOver(true);
    await reverse(world, west, east);
    return await world.failOver(true, { from: west, to: east });
  },
};

test.each(Object.entries(OFF_POINT))('consistent point: it is not claimed with %s', (why, story) =>
  MirrorWorld.run({}, async (world) => {
    const points = await story(world);
    expect(points.filter((it) => it.consistentMs !== undefined)).toEqual([]);
    const reasons = points.flatMap(({ topic, offPoint }) => (offPoint ? `${topic}: ${offPoint}` : []));
    expect(reasons).toEqual([expect.stringContaining(why)]);
  }),
);

test('consistent point: records before the next transaction stay', () =>
  MirrorWorld.run({}, async (world) => {
    const { stall, commit } = await mirrored(world);
    await world.west.admin.alterConfigs([{ type: 'topic', name: 'b', setting: 'mirror.state', value: 'stopped' }]);
    await commit('uncopied', ['b']);
    await world.east.send('a', ['before']);
    await stall();
    await world.east.send('a', ['after']);
    await world.untilCopied('a');
    await world.failOver(true);
    expect(await world.west.read('a')).toEqual(['0 first', '2 before']);
    expect(await world.west.read('__failback.1.a')).toEqual(['3 second', '5 after']);
  }));

/** Returns the end of a chain, which has copied what the middle has beyond its point. */
async function chained(world: MirrorWorld): Promise<Site> {
  const { west } = world;
  const north = new Site(world, 'north', {});
  const { stall } = await mirrored(world);
  const link = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '', topics: ['*'], groups: [] };
  await createLink(world.clusters(west, north), { ...link, copiesAcls: false, bytesPerSecondMax: 0 }, CALL);
  world.copier('copier-north', west, north);
  await stall();
  await world.sleep(2_000);
  expect(await north.range('a')).toEqual([0, 4]);
  return north;
}

test('consistent point: the end of a chain gets that of the middle', () =>
  MirrorWorld.run({}, async (world) => {
    const north = await chained(world);
    await world.failOver(true, { from: world.west, to: north, fences: false });
    expect([await north.read('a'), await north.read('b')]).toEqual([['0 first'], ['0 first']]);
  }));

test('consistent point: the end of a chain stops and names the repair if the middle cuts a tail', () =>
  MirrorWorld.run({}, async (world) => {
    const { west } = world;
    const north = await chained(world);
    await world.failOver(true);
    await west.send('a', ['own', 'more', 'beyond']);
    await world.until('the repair is named', async () =>
      (await world.status(north)).problems.some(({ message }) => message.includes('mirror repair dr --topics a')),
    );
    await world.sleep(2_000);
    expect(await north.read('a')).toEqual(['0 first']);
    await repairCopies(world.clusters(west, north), { name: LINK, topics: ['a'] }, CALL);
    await world.until('the copy follows', async () => String(await north.read('a')).endsWith('beyond'));
    expect(await north.batches('a')).toEqual(await west.batches('a'));
  }));

test('consistent point: a drill reports the ends of the point', () =>
  MirrorWorld.run({}, async (world) => {
    const { commit } = await mirrored(world);
    await world.sleep(1_000);
    await world.east.admin.createTopics([{ name: 'new', partitions: 1 }]);
    await commit('second', ['a', 'new']);
    await world.untilCopied('a');
    const { points } = await drill(world.clusters(), LINK, CALL);
    expect(points[0]).toMatchObject({ topic: 'a', endOffset: 2 });
    await world.until('the new topic has joined', async () => (await world.west.read('a')).length === 2);
    expect(await world.west.read('new')).toEqual(['0 second']);
  }));

test('consistent point: no offset and no deletion passes it', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const { stall } = await mirrored(world);
    await east.send('plain', ['input']);
    await stall();
    await east.admin.alterGroupOffsets('reader', [{ topic: 'plain', partition: 0, offset: 1n }]);
    await east.admin.deleteRecords([{ topic: 'a', partition: 0, before: 4n }]);
    await world.sleep(5_000);
    expect(await west.range('a')).toEqual([0, 4]);
    expect(await west.admin.listGroups()).toEqual([]);

    await west.admin.alterConfigs([{ type: 'topic', name: 'b', setting: 'mirror.state', value: 'mirroring' }]);
    await world.until('the deletion follows', async () => String(await west.range('a')) === '4,4');
    await world.until('the offset follows', async () => (await west.admin.listGroups()).length === 1);
  }));

test('consistent point: a compacted copy keeps the value of the point', () =>
  MirrorWorld.run({}, async (world) => {
    const { commit, stall } = await mirrored(world, COMPACTED);
    await stall();
    for (const value of ['third', 'fourth', 'fifth']) await world.sleep(1_500).then(() => commit(value));
    await world.sleep(3_000);
    destroyEast(world);
    await world.failOver(true);
    expect(await world.west.read('a')).toEqual(['0 first']);
  }));

test('consistent point: a deleted original holds up nothing, and its copy can be read to its end', () =>
  MirrorWorld.run({}, async (world) => {
    const { commit } = await mirrored(world);
    await commit('second');
    await world.untilCopied('b');
    await world.east.admin.deleteTopics(['b']);
    await commit('third', ['a']);
    await world.until('the point goes on', async () => (await world.west.read('a')).length === 3);
    expect(await world.west.read('b')).toEqual(['0 first', '2 second']);
  }));

test('consistent point: a mirror without transactions shows none', () =>
  MirrorWorld.run({}, async (world) => {
    await world.east.admin.createTopics([{ name: 'plain', partitions: 1 }]);
    await world.link();
    world.copier();
    await world.east.send('plain', ['a']);
    await world.expectEqual('plain');
    await world.sleep(2_000);
    expect(await hasPoint(world)).toBe(false);
  }));
