import { present, type StorageTuning } from '@moldau/base';
import { expect, test } from 'vitest';
import { POINT_ENTRIES, SCRUB_ENTRIES } from '../../src/formats/manifest-entries.ts';
import { RECORDS, RestoreWorld } from '../backups/restore/restore-world.ts';
import { EVICTING, numbered } from '../support/tiered-world.ts';
import { bucketProblems, coordinatorOf, extentsOf, flip, manifestOf, remoteOf } from './bucket-damage.ts';

const SCRUB_MS = 3000;
const FAST = { scrubMs: SCRUB_MS, scrubBytesPerSecond: 1e9 };

/** Returns a cluster with one point of the topic `t`. */
async function backedUp(
  seed: string,
  configs: Record<string, string>,
  tuning: Partial<StorageTuning> = {},
): Promise<RestoreWorld> {
  const world = await RestoreWorld.empty(seed, { tuning: { ...FAST, ...tuning } });
  await world.set({ 'backup.enable': 'true', 'backup.interval.ms': '3600000' });
  const topic = { name: 't', partitions: 1, replicationFactor: 1, configs: { ...configs, 'segment.bytes': '4096' } };
  await world.settle(world.admin.createTopics([topic]));
  world.topicId = present(world.image.topicIds.get('t'), 'the topic');
  await world.served();
  await world.write(RECORDS);
  await world.point();
  return world;
}

function damagedTopics(world: RestoreWorld, id: string): string[] | undefined {
  return coordinatorOf(world)
    .state.entriesOf(POINT_ENTRIES)
    .get(id)
    ?.damaged.map(({ topic }) => topic);
}

function newestPoint(world: RestoreWorld): string {
  return present([...coordinatorOf(world).state.entriesOf(POINT_ENTRIES).keys()].at(-1), 'a point');
}

async function damagedOffsets(world: RestoreWorld): Promise<number | undefined> {
  return (await world.settle(world.admin.describeStorage(['t']))).topics[0]?.partitions[0]?.damagedOffsets;
}

test('scrub: the disk repairs damage, and only the old point keeps it', async () => {
  const world = await backedUp('repair', {});
  const old = newestPoint(world);
  flip(world, (await extentsOf(world))[1]?.at);
  await world.run(2 * SCRUB_MS);
  expect(await bucketProblems(world)).toMatchObject([
    {
      kind: 'backup-damaged',
      summary: '1 restore point cannot restore all records of topic t',
      cause: expect.stringContaining(old),
    },
  ]);
  const next = await world.point();
  expect([damagedTopics(world, old), damagedTopics(world, next)]).toEqual([['t'], []]);
  expect(await world.settle(world.admin.verifyBackup({ pointId: next }))).toMatchObject({ damageCount: 0 });
  expect(coordinatorOf(world).state.entriesOf(SCRUB_ENTRIES).size).toBe(1);
});

test('scrub: damage that no disk can repair is known across a restart, until the object is put back', async () => {
  const world = await backedUp('evicted', EVICTING, { scrubMs: 20_000 });
  await world.evicted();
  const { at, base, end } = present((await extentsOf(world))[1], 'an extent');
  flip(world, at);
  await world.run(22_000);
  await world.restart(1);
  await world.run(2000);
  expect(await bucketProblems(world)).toMatchObject([
    { kind: 'storage-damaged', cause: expect.stringContaining(`offsets ${base} to ${end - 1}`) },
    { kind: 'backup-damaged' },
  ]);
  await world.write(numbered(5, 'm'));
  const next = await world.point();
  expect([await damagedOffsets(world), damagedTopics(world, next)]).toEqual([end - base, ['t']]);
  await world.evicted();

  flip(world, at);
  await world.run(10_000);
  expect([await bucketProblems(world), await damagedOffsets(world), damagedTopics(world, next)]).toEqual([[], 0, []]);
});

test('scrub: it reads what only a deleted topic or an old point reaches', async () => {
  const world = await backedUp('old', { 'undelete.retention.ms': '600000' });
  const old = newestPoint(world);
  const extents = await extentsOf(world);
  await world.deleteBelow(present(extents[1], 'an extent').base);
  const next = await world.point();
  flip(world, extents[0]?.at);
  await world.run(2 * SCRUB_MS);
  expect([damagedTopics(world, old), damagedTopics(world, next)]).toEqual([['t'], []]);

  await world.settle(world.admin.deleteTopics(['t']));
  flip(world, extents[2]?.at);
  await world.run(2 * SCRUB_MS);
  expect((await bucketProblems(world)).map(({ summary }) => summary)).toEqual([
    'an undelete cannot bring back all records of the deleted topic t',
  ]);
  expect(damagedTopics(world, next)).toEqual(['t']);
  const partial = { isPartial: true, warnings: [expect.stringContaining('are damaged in the bucket')] };
  expect(await world.settle(world.admin.forkTopic({ source: 't', name: 'f', pointId: next }))).toMatchObject(partial);
  expect(await world.settle(world.admin.undeleteTopic({ name: 't' }))).toMatchObject(partial);

  world.destroy();
  const fresh = await RestoreWorld.empty('fresh', { beside: world });
  expect(await fresh.restore(world)).toMatchObject({ hasLostRecords: true, point: { damaged: [{ topic: 't' }] } });
});

test('scrub: it keeps to its rate, and goes on after a restart where it was', async () => {
  // One request a second.
  const world = await backedUp(
    'slow',
    {},
    { scrubMs: 1000, scrubBytesPerSecond: 256 * 1024, garbageCollectionMs: 1e9 },
  );
  await world.write(numbered(100, 'm'));
  await world.uploaded();
  const progress = () => coordinatorOf(world).state.entriesOf(SCRUB_ENTRIES).get('');
  const beforeGets = world.bucket.requests.get;
  await world.run(20_000);
  expect(world.bucket.requests.get - beforeGets).toBeGreaterThan(10);
  // The requests for one root or page are paid afterwards.
  expect(world.bucket.requests.get - beforeGets).toBeLessThanOrEqual(20 + 4);
  const beganMs = progress()?.beganMs;
  expect(progress()?.coveredMs).toBe(0);
  await world.restart(1);
  await world.run(12_000);
  expect(progress()).toMatchObject({ beganMs, cursor: { offset: expect.toSatisfy((offset: number) => offset > 10) } });
  for (let turn = 0; turn < 30 && progress()?.coveredMs === 0; turn++) await world.run(10_000);
  expect(progress()?.coveredMs).toBe(beganMs);
});

test('scrub: a page that has lost its second copy gets another', async () => {
  const world = await backedUp('second copy', EVICTING);
  await world.evicted();
  const page = async () => (await world.settle(remoteOf(world).root())).entries.find(({ height }) => height > 0)?.at;
  const first = await page();
  flip(world, first?.copy);
  await world.run(2 * SCRUB_MS);
  expect((await page())?.copy?.id).not.toBeOneOf([undefined, first?.copy?.id]);
  expect(await bucketProblems(world)).toEqual([]);
});

test('scrub: downloads that keep failing are a problem, and no damage', async () => {
  const world = await backedUp('denied', {});
  const keyPart = present((await extentsOf(world))[0]?.at, 'an extent').id;
  const heal = world.bucket.inject({ kind: 'denied', operation: 'get', keyPart });
  await world.run(2 * SCRUB_MS);
  expect(await bucketProblems(world)).toMatchObject([{ kind: 'scrub-stopped' }]);
  heal();
  await world.run(SCRUB_MS);
  expect(await bucketProblems(world)).toEqual([]);
});

test('scrub: a compacted topic is repaired from the disk, and is compacted and evicted afterwards', async () => {
  const world = await backedUp('compacted', { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.01' });
  const updates = RECORDS.slice(0, 10).map((pair) => pair.replaceAll('v', 'w'));
  await world.write(updates);
  await world.until(() => manifestOf(world).compactedEnd === world.led.log.endOffset);
  flip(world, (await extentsOf(world))[1]?.at);
  await world.run(2 * SCRUB_MS);
  await world.configure({ 'local.retention.bytes': '0' });
  await world.evicted();
  // The disk must have flushed its new start.
  await world.run(500);
  await world.restart(1);
  expect(await world.read()).toEqual([...RECORDS.slice(10), ...updates]);
});
