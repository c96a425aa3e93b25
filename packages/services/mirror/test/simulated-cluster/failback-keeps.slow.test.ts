import { Admin } from '@moldau/client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { truncateMirrored } from '../../src/cluster/mirror-calls.ts';
import { failBack, planFailback } from '../../src/index.ts';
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
  SAVED,
  savedTopics,
} from './ledger.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const FOR_EVER = { 'retention.ms': '-1' };
const COMPACT = { 'cleanup.policy': 'compact' };
const EARLY = ['a=1', 'b=1', 'c=1'];
const UNFENCED = { fences: false };
const KEPT = 'mirror.kept.offsets';

async function back(world: MirrorWorld, { from, to } = { from: world.west, to: world.east }) {
  const clusters = world.clusters(from, to);
  const wanted = { name: LINK, sourceAddresses: from.kafka, sourceProfile: '' };
  const plan = await planFailback(clusters, wanted, CALL);
  return { ...plan, saved: await failBack(clusters, plan, CALL) };
}

/** Fails over by force when east has {@link EARLY} and the tail, and west only the former. West then gets `new=1`. */
async function split(world: MirrorWorld, configs: Record<string, string>, tail: string[] = []): Promise<void> {
  (await mirrored(world, EARLY, configs)).kill();
  await put(world.east, ...tail);
  await world.failOver(true, UNFENCED);
  await put(world.west, 'new=1');
}

async function copyBack(world: MirrorWorld): Promise<string[]> {
  world.copier('copier-back', world.west, world.east);
  await caughtUp(world);
  // A round of the copier compares the configs.
  await world.sleep(6_000);
  return await recordsOf(world.east);
}

function trim({ admin }: Site, before: bigint) {
  return admin.deleteRecords([{ topic: 't', partition: 0, before }]);
}

function configure({ admin }: Site, setting: string, value: string | undefined) {
  return admin.alterConfigs([{ type: 'topic', name: 't', setting, value }]);
}

describe('failback: early records that only the old source has', () => {
  test('are counted by check and failover, and stay until the operator gives them up', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      const copier = await mirrored(world, EARLY, FOR_EVER);
      await trim(west, 2n);
      expect(await check(world)).toContain('the source has 2 offsets below the start of the copy');
      await world.until('the copier reports', async () => (await world.status()).isCopierRunning);
      expect(await world.failOver(false)).toMatchObject([{ missingRecords: 0, earlierOffsets: 2 }]);
      copier.kill();
      expect((await back(world)).warnings).toEqual([expect.stringContaining('2 offsets that the source has deleted')]);
      expect([await copyBack(world), await east.config('t', KEPT)]).toEqual([EARLY, '2,0']);
      await configure(east, KEPT, undefined);
      await world.sleep(6_000);
      await put(west, 'new=1');
      await world.expectEqual('t');
    }));

  test.each([
    ['stay if the source begins at their end', 3n, [...EARLY, 'new=1'], []],
    ['are saved if the source begins beyond it', 4n, ['new=1'], [EARLY]],
  ])('%s', (_, start, inTopic, saved) =>
    MirrorWorld.run({}, async (world) => {
      await split(world, FOR_EVER);
      await trim(world.west, start);
      await back(world);
      expect(await copyBack(world)).toEqual(inTopic);
      expect(await Promise.all((await savedTopics(world.east)).map((it) => recordsOf(world.east, it)))).toEqual(saved);
      await world.failOver(false, { from: world.west, to: world.east });
      expect([await recordsOf(world.east), await world.east.config('t', KEPT)]).toEqual([inTopic, undefined]);
    }),
  );

  test.each([
    ['retention.ms', '3600000', '-1'],
    ['cleanup.policy', 'compact', 'delete'],
  ])('keep their %s until they are deleted', (name, theirs, ours) =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await split(world, FOR_EVER);
      await trim(west, 1n);
      await configure(west, name, theirs);
      expect((await back(world)).warnings).toEqual([expect.stringContaining('3 offsets that the source does not')]);
      expect([await copyBack(world), await east.config('t', name)]).toEqual([[...EARLY, 'new=1'], ours]);
      await trim(east, 3n);
      await world.until('the config follows', async () => (await east.config('t', name)) === theirs);
    }),
  );

  test('do not make the copy compact what the source keeps', () =>
    MirrorWorld.run({}, async (world) => {
      await split(world, COMPACTED);
      await configure(world.west, 'cleanup.policy', 'delete');
      await put(world.west, 'new=2');
      await back(world);
      await copyBack(world);
      await age(world, world.west, 3);
      expect(await recordsOf(world.east)).toEqual([...EARLY, 'new=1', 'new=2']);
    }));

  test.each([COMPACT, { ...FOR_EVER, 'retention.bytes': '1000000000' }])(
    'do not make the copy expire what the source keeps with %j',
    (configs) =>
      MirrorWorld.run({}, async (world) => {
        const { east, west } = world;
        await split(world, { 'retention.ms': '3600000' });
        for (const [name, value] of Object.entries(configs)) await configure(west, name, value);
        await back(world);
        const found = ['cleanup.policy', 'retention.ms', 'retention.bytes'].map((name) => east.config('t', name));
        expect(await Promise.all(found)).toEqual(['delete', '-1', '-1']);
      }),
  );

  test.each([
    ['do not count when they are beyond their own retention', 1, []],
    ['count when they have no timestamp', -1, [expect.stringContaining('1 offset that the source has deleted')]],
  ])('%s', (_, timestamp, warnings) =>
    MirrorWorld.run({}, async (world) => {
      await createLedger(world, { 'retention.ms': '3600000' });
      await using producer = world.east.producer();
      await producer.send('t', { value: 'old', timestamp });
      await put(world.east, ...EARLY);
      await world.link();
      world.copier();
      await caughtUp(world);
      await trim(world.west, 1n);
      expect(await world.failOver(true)).toMatchObject([{ earlierOffsets: 0 }]);
      expect([await world.east.range('t'), (await back(world)).warnings]).toEqual([[0, 4], warnings]);
    }),
  );
});

describe('failback: the clusters differ below the failover point', () => {
  test.each([
    ['delete', ['x=1', 'y=1', 'z=1']],
    ['compact', ['x=1']],
  ])('with the policy %s, it saves %j, which the old source got after a loss', (policy, late) =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      const { east } = world;
      const copier = await mirrored(world, EARLY, { 'cleanup.policy': policy });
      await losing(world, async () => {
        await put(east, 'd=1', 'e=1');
        await caughtUp(world);
        copier.kill();
        await world.failOver(true, UNFENCED);
      });
      await put(east, ...late);
      await east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 4n }]);
      expect(await back(world)).toMatchObject({ surplus: [{ startOffset: 3 }], saved: [{ records: late.length }] });
      expect((await east.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(3n);
      expect([await recordsOf(east, SAVED), await copyBack(world)]).toEqual([late, [...EARLY, 'd=1', 'e=1']]);
    }),
  );

  test('it saves what the new source has lost, also after an attempt that saved less', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await split(world, COMPACT, ['late=1']);
      const { createTopics } = Admin.prototype;
      const spy = vi.spyOn(Admin.prototype, 'createTopics').mockImplementation(function (this: Admin, topics, call) {
        if (topics[0]?.name === '__failback.2.t') throw new Error('interrupted');
        return createTopics.call(this, topics, call);
      });
      onTestFinished(() => spy.mockRestore());
      await expect(back(world)).rejects.toThrow('interrupted');
      spy.mockRestore();
      const [{ topicId = '' } = {}] = await west.admin.describeTopics(['t']);
      await configure(west, 'mirror.state', 'stopped');
      await configure(west, 'mirror.source.topic.id', 'any');
      await truncateMirrored(west.client, { topic: 't', topicId, partition: 0 }, { offset: 1, expectedEnd: 5 }, CALL);
      expect((await back(world)).saved).toMatchObject([{ records: 1 }, { records: 3 }]);
      expect(await recordsOf(east, '__failback.2.t')).toEqual(['b=1', 'c=1', 'late=1']);
    }));
});

describe('failback: a compacted partition with a tail', () => {
  test('gets its keys back if the other cluster is lost before the new copy is whole', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await split(world, COMPACT, ['late=1']);
      await back(world);
      for (const machine of west.machines) machine.kill();
      await world.failOver(true, { from: west, to: east });
      expect([await recordsOf(east), await recordsOf(east, SAVED)]).toEqual([EARLY, ['late=1']]);
    }));

  test('keeps the values that the restored copy of the other cluster lacks', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await split(world, COMPACTED, ['a=late']);
      await age(world, east, 3);
      await back(world);
      await world.failOver(true, { from: west, to: east });
      expect(await recordsOf(east)).toEqual(['b=1', 'c=1']);
      await back(world, { from: east, to: west });
      world.copier('copier-again');
      await caughtUp(world);
      await world.sleep(12_000);
      expect(await Promise.all((await savedTopics(west)).map((it) => recordsOf(west, it)))).toEqual([['new=1'], EARLY]);
    }));

  test.each([
    ['loses its old copy when the new one is whole', 0n, [SAVED]],
    ['keeps its old copy if the source lacks records of it', 1n, [SAVED, '__failback.2.t']],
  ])('%s', (_, start, saved) =>
    MirrorWorld.run({}, async (world) => {
      await split(world, { ...FOR_EVER, 'cleanup.policy': 'compact,delete' }, ['late=1']);
      await trim(world.west, start);
      await back(world);
      expect(await copyBack(world)).toEqual([...EARLY, 'new=1'].slice(Number(start)));
      expect(await savedTopics(world.east)).toEqual(saved);
    }),
  );
});

test('failback: counts and keeps the topics that the new source lacks, has deleted, or has made anew', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const create = async (site: Site, name: string): Promise<void> => {
      await site.admin.createTopics([{ name, partitions: 1 }]);
      await site.send(name, [site.name]);
    };
    for (const name of ['anew', 'deleted']) await create(east, name);
    await split(world, FOR_EVER);
    await create(east, 'late');
    await west.admin.deleteTopics(['anew', 'deleted']);
    await create(west, 'anew');
    const names = ['anew', 'deleted', 'late'];
    const warnings = names.map((name) => expect.stringContaining(`topic ${name} keeps 1 offset in 1 partition`));
    expect(await back(world)).toMatchObject({ warnings, taken: ['anew'] });
    await copyBack(world);
    for (const name of names) expect(await east.read(name)).toEqual(['0 east']);
  }));

test('failback: the saved records do not go to the next owner of the name', () =>
  MirrorWorld.run({ superUsers: { east: ['User:ANONYMOUS'] } }, async ({ east: { admin } }) => {
    const bob = { principal: 'User:bob', resourceType: 'topic' } as const;
    const rights = () =>
      Promise.all(
        (['read', 'alter-configs', 'delete', 'describe'] as const).map(
          async (operation) => (await admin.checkAccess({ ...bob, operation, resourceName: SAVED })).allowed,
        ),
      );
    await admin.createTopics(['t', SAVED, '__failback.2.t'].map((name) => ({ name, partitions: 1 })));
    await admin.createAcls(['t', '*'].map((resourceName) => ({ ...bob, operation: 'all', resourceName })));
    expect(await rights()).toEqual([true, true, true, true]);
    await admin.deleteTopics(['t', '__failback.2.t']);
    await admin.createTopics([{ name: 't', partitions: 1 }]);
    expect(await rights()).toEqual([false, false, false, true]);
    await admin.createAcls([{ ...bob, operation: 'read', resourceName: SAVED }]);
    expect(await rights()).toEqual([true, false, false, true]);
  }));

test('failback: follows a copy that has failed over with more partitions than its source', () =>
  MirrorWorld.run({}, async (world) => {
    (await mirrored(world, EARLY, FOR_EVER)).kill();
    await world.west.admin.createPartitions([{ name: 't', partitions: 2 }]);
    await world.failOver(true);
    await world.west.send('t', ['new'], 1);
    await back(world);
    world.copier('copier-back', world.west, world.east);
    await world.expectEqual('t', 1);
  }));
