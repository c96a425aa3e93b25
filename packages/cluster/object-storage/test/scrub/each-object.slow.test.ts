import { present } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { objectKey } from '../../src/formats/object-key.ts';
import type { TreeEntry } from '../../src/formats/tree-entry.ts';
import { GARBAGE_COLLECTION_MS, RestoreWorld } from '../backups/restore/restore-world.ts';
import { EVICTING, numbered } from '../support/tiered-world.ts';
import { bucketProblems, coordinatorOf, extentsOf, manifestOf } from './bucket-damage.ts';

const SETUP = { tuning: { scrubMs: 1e9, mergeMs: 1e9, pageEntries: 2 } };
const TOPICS = { t: EVICTING, kept: {}, gone: { 'undelete.retention.ms': '600000' } };
const RECORDS = numbered(12);

/**
 * The same seed makes the same bucket: extents, pages and packs of three topics, two points, their fallback copies and
 * the cluster manifest.
 */
async function smallBucket(): Promise<{ world: RestoreWorld; extents: Map<string, TreeEntry[]> }> {
  const world = await RestoreWorld.empty('each object', SETUP);
  await world.set({ 'backup.enable': 'true', 'backup.interval.ms': '3600000', 'backup.retention.ms': '0' });
  const specs = Object.entries(TOPICS).map(([name, configs]) => ({
    name,
    partitions: 1,
    replicationFactor: 1,
    configs: { ...configs, 'segment.bytes': '4096' },
  }));
  await world.settle(world.admin.createTopics(specs));
  for (const records of [RECORDS.slice(0, -1), RECORDS.slice(-1)]) {
    for (const { name } of specs) {
      await turnTo(world, name);
      await world.write(records);
    }
    await world.point();
  }
  const extents = new Map<string, TreeEntry[]>();
  for (const { name } of specs)
    extents.set(name, await extentsOf(world, manifestOf(world, topicByName(world.image, name)?.tierId)));
  await world.settle(world.admin.deleteTopics(['gone']));
  await turnTo(world, 't');
  await world.evicted();
  await world.run(3 * GARBAGE_COLLECTION_MS);
  return { world, extents };
}

async function turnTo(world: RestoreWorld, topic: string): Promise<void> {
  world.topicId = present(topicByName(world.image, topic), topic).topicId;
  await world.served();
}

/** Expects every record outside the extent. */
async function expectRecords(world: RestoreWorld, topic: string, lost: TreeEntry | undefined): Promise<void> {
  await turnTo(world, topic);
  const { base = 0, end = 0 } = lost ?? {};
  const read = async (from: number): Promise<string[]> =>
    (await world.read(from)).filter((pair) => !pair.startsWith('new'));
  if (base > 0) expect((await read(0)).slice(0, base), topic).toEqual(RECORDS.slice(0, base));
  if (end < RECORDS.length) expect(await read(end), topic).toEqual(RECORDS.slice(end));
}

test('one object: its loss or damage costs only its own records, and none that a disk has', async () => {
  const keys = [...(await smallBucket()).world.bucket.objects.keys()].sort();
  expect(new Set(keys.map((key) => key.split('/')[1]))).toEqual(new Set(['objects', 'catalogs', 'spares']));
  for (const [index, key] of keys.entries()) {
    const { world, extents } = await smallBucket();
    const lostOf = (topic: string) => extents.get(topic)?.find(({ at }) => at !== undefined && objectKey(at) === key);
    world.destroy();
    const object = present(world.bucket.objects.get(key), key);
    if (index % 3 === 0) world.bucket.objects.delete(key);
    else if (index % 3 === 1) object.fill(0, 30);
    // The id of the secret.
    else object[3] = ~(object[3] ?? 0);

    const restored = await RestoreWorld.empty('restored', { ...SETUP, beside: world });
    await restored.restore(world);
    for (const topic of ['t', 'kept']) await expectRecords(restored, topic, lostOf(topic));
    restored.destroy();

    await world.restart(1);
    await world.settle(world.admin.undeleteTopic({ name: 'gone' }));
    await world.settle(world.admin.forkTopic({ source: 't', name: 'fork' }));
    for (const topic of ['kept', 't']) {
      await turnTo(world, topic);
      await world.settle(
        world.admin.alterConfigs([{ type: 'topic', name: topic, setting: 'local.retention.bytes', value: '0' }]),
      );
      await world.write(['new=1']);
      await world.evicted();
    }
    await world.point();
    // The restored cluster has pinned the generations before.
    const generation = coordinatorOf(world).state.summary.generation + 2;
    const garbage = objectKey({ folder: world.image.storeId, generation, id: 'A'.repeat(22) });
    world.bucket.objects.set(garbage, new Uint8Array(1));
    await world.until(() => !world.bucket.objects.has(garbage));
    await world.restart(1);
    await expectRecords(world, 'kept', undefined);
    await expectRecords(world, 't', lostOf('t'));
    await expectRecords(world, 'fork', lostOf('t'));
    await expectRecords(world, 'gone', lostOf('gone'));
    const kinds = (await bucketProblems(world)).map(({ kind }) => kind);
    expect(
      kinds.filter((kind) => !kind.endsWith('-damaged')),
      key,
    ).toEqual([]);
  }
}, 60_000);
