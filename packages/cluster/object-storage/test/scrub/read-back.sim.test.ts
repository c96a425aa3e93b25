import { expect, test } from 'vitest';
import { numbered, type TieredWorld, tieredWorld } from '../support/tiered-world.ts';
import { eraseBoth, extentsOf, flip, manifestOf } from './bucket-damage.ts';

const KEEPING = { 'retention.ms': '-1', 'segment.bytes': '1000' };
const EVICT = { 'local.retention.bytes': '0' };

async function filled(seed: string, configs: Record<string, string> = KEEPING): Promise<TieredWorld> {
  const world = await tieredWorld(seed, { configs, tuning: { garbageCollectionMs: 60_000 } });
  await world.write(numbered(22));
  await world.uploaded();
  await world.run(1000);
  return world;
}

/** Returns the records, as a leader with an empty cache reads them after the disks have given them up. */
async function evictedRecords(world: TieredWorld, from = 0): Promise<string[]> {
  await world.configure(EVICT);
  await world.evicted();
  await world.moveLeader(3);
  await world.evicted();
  return await world.read(from);
}

test.each([
  ['the same leader', 1],
  ['another leader', 2],
])('read-back: %s uploads a damaged extent again before it evicts', async (_, leader) => {
  const world = await filled('extent');
  flip(world, (await extentsOf(world))[1]?.at);
  if (leader !== 1) await world.moveLeader(leader);
  expect(await evictedRecords(world)).toEqual(numbered(22));
  expect(await world.problems()).toEqual([]);
});

test.each([
  ['the cache', 1],
  ['the disk', 2],
])('read-back: a lost root is made again from %s', async (_, leader) => {
  const world = await filled('root');
  eraseBoth(world, manifestOf(world).root);
  if (leader !== 1) await world.moveLeader(leader);
  expect(await evictedRecords(world)).toEqual(numbered(22));
});

test('read-back: nothing is evicted while the bucket cannot be read', async () => {
  const world = await filled('no gets');
  const heal = world.bucket.inject({ kind: 'unavailable', operation: 'get', keyPart: 'objects' });
  await world.configure(EVICT);
  await world.run(3000);
  expect([world.led.log.startOffset, await world.problems()]).toMatchObject([0, [{ kind: 'storage-unavailable' }]]);
  heal();
  await world.evicted();
});

test('read-back: a merge does not replace evicted records by a copy that cannot be read', async () => {
  const world = await filled('merge', { ...KEEPING, ...EVICT });
  await world.evicted();
  world.bucket.onChange = (key, bytes) => {
    if (key.includes('/objects/')) bytes?.fill(0, 30, 40);
  };
  await world.write(numbered(4, 'm'));
  await world.run(2000);
  world.bucket.onChange = undefined;
  expect(await evictedRecords(world)).toEqual([...numbered(22), ...numbered(4, 'm')]);
});

test('read-back: the advice for a lost root spares the records on the disk, and uploads then go on', async () => {
  const world = await filled('advice', { ...KEEPING, 'local.retention.bytes': '2000' });
  const { startOffset } = world.led.log;
  expect(startOffset).toBeGreaterThan(0);
  eraseBoth(world, manifestOf(world).root);
  await world.moveLeader(2);
  await world.write(numbered(8, 'm'));
  await world.run(2000);
  expect(await world.problems()).toMatchObject([
    { kind: 'storage-damaged', nextStep: expect.stringContaining(`below offset ${startOffset} `) },
  ]);
  await world.deleteBelow(startOffset);
  expect(await evictedRecords(world, startOffset)).toEqual([...numbered(22).slice(startOffset), ...numbered(8, 'm')]);
  expect(await world.problems()).toEqual([]);
});
