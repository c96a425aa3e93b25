import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { objectKey } from '../../../src/formats/object-key.ts';
import type { TreeEntry } from '../../../src/formats/tree-entry.ts';
import { inspect } from '../../../src/reads/inspection.ts';
import { Probe } from '../../../src/reads/probe.ts';
import { COMPACTION, inWorld, type TreeWorld } from '../../support/tree-world.ts';

const ALL = { base: 0, end: Infinity };

function lose(world: TreeWorld, { at }: Pick<TreeEntry, 'at'>): () => void {
  const key = objectKey(present(at, 'a blob'));
  const bytes = present(world.store.objects.get(key), key);
  world.store.objects.delete(key);
  world.forget();
  return () => void world.store.objects.set(key, bytes);
}

async function losses(world: TreeWorld): Promise<number[][]> {
  const found: number[][] = [];
  const probe = new Probe(world.ports, world.bucket, world.cache.limits);
  for await (const { loss } of inspect(probe, world.manifest, { range: ALL }))
    if (loss) found.push([loss.base, loss.end]);
  return found;
}

test.each([1, 2, 3])('second ways: after each upload, the loss of any object hides only its extents; seed %s', (seed) =>
  inWorld({ seed, mergeMs: 300, repackMs: 2000 }, async (world) => {
    for (let round = 0; round < 25; round++) {
      const isLarge = world.ports.random.uint32() % 4 === 0;
      if (isLarge) await world.fill(2);
      else world.append([`k=${round}`], { producerId: round % 5 === 0 ? round : -1 });
      world.nowMs += 100;
      await world.upload();
      await world.collectGarbage();
      const [extents, root] = [await world.extents(), await world.remote.root()];
      for (const [key, bytes] of [...world.store.objects]) {
        world.store.objects.delete(key);
        world.forget();
        expect([await world.extents(), await world.remote.root()]).toEqual([extents, root]);
        world.store.objects.set(key, bytes);
      }
    }
  }),
);

test('second ways: a small upload needs one put', () =>
  inWorld({}, async (world) => {
    await world.fill(20);
    const before = world.store.requests.put;
    for (let round = 0; round < 4; round++) {
      world.append(['k=v']);
      await world.upload();
    }
    expect(world.store.requests.put - before).toBe(4);
  }));

test('repair: the disk replaces a page that has no copy, with its aborted transactions', () =>
  inWorld({}, async (world) => {
    world.hasCopies = false;
    for (const producerId of [1, 2, 3, 4]) {
      world.append([`k=${'v'.repeat(400)}`], { producerId });
      await world.fill(1);
      world.end(producerId, producerId % 2 === 0 ? 'commit' : 'abort');
    }
    await world.fill(1);
    const rows = await world.rows({ withAborted: true });
    const page = present(
      (await world.remote.root()).entries.findLast(({ height }) => height > 0),
      'a page',
    );
    lose(world, page);
    expect(await losses(world)).toEqual([[page.base, page.end]]);
    expect(await world.repair([ALL])).toMatchObject({ replaced: [{ base: page.base }], remaining: [] });
    world.forget();
    expect([await losses(world), await world.rows({ withAborted: true })]).toEqual([[], rows]);
  }));

test('repair: a partly evicted extent can still be put back', () =>
  inWorld({}, async (world) => {
    for (let count = 0; count < 12; count++) world.append([`k${count}=${'v'.repeat(40)}`]);
    await world.upload();
    const rows = await world.rows();
    const extent = present((await world.extents())[1], 'an extent');
    const localStart = extent.base + 1;
    world.log.advanceStartOffset(localStart);
    const putBack = lose(world, extent);
    await world.repair([ALL]);
    expect(await losses(world)).toEqual([[extent.base, localStart]]);
    putBack();
    expect([await losses(world), await world.rows({ maxBytes: 10_000 })]).toEqual([[], rows]);
  }));

test('repair: no value comes back without the tombstone that the bucket has compacted away', () =>
  inWorld({}, async (world) => {
    world.config = { ...world.config, compaction: COMPACTION };
    world.append(['deleted=1']);
    await world.fill(2);
    world.append(['deleted']);
    await world.fill(2);
    // The disk of an earlier leader was compacted, and this one's is not.
    const log = { startOffset: 0, compactedEnd: Infinity };
    for (let pass = 0; pass < 2; pass++) {
      await world.compact(Infinity, log);
      world.nowMs += 2 * COMPACTION.tombstoneMs;
      await world.fill(1);
    }
    const ofKey = async () => (await world.rows()).filter(({ key }) => key === 'deleted').map(({ value }) => value);
    expect(await ofKey()).toEqual([]);
    lose(world, present((await world.extents())[0], 'an extent'));
    await world.repair([{ base: 0, end: 1 }]);
    expect([await losses(world), await ofKey(), world.manifest.compactedEnd]).toEqual([[], ['1', null], 0]);
  }));

test('read-back: a pack that arrives damaged does not replace evicted records', () =>
  inWorld({}, async (world) => {
    const rows = world.append(['k=v']);
    await world.upload();
    world.evict();
    world.store.onChange = (_, bytes) => bytes?.fill(0, 30, 40);
    world.nowMs += world.cache.limits.repackMs;
    await expect(world.upload()).rejects.toThrow(/is damaged/);
    world.forget();
    expect(await world.rows()).toEqual(rows);
  }));
