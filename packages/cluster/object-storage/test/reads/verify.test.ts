import { ObjectStoreError, present } from '@moldau/base';
import { expect, test } from 'vitest';
import { objectKey, type Pointer } from '../../src/formats/object-key.ts';
import { NEW_MANIFEST, type PartitionManifest } from '../../src/formats/partition-manifest.ts';
import { type VerifyCursor, verifyManifests } from '../../src/reads/verify.ts';
import { withTruncation } from '../../src/uploads/tree/truncation.ts';
import { inWorld, type TreeWorld } from '../support/tree-world.ts';

async function verify(world: TreeWorld, manifests: readonly PartitionManifest[]) {
  const all = { calls: 0, bytes: 0, damages: [] as string[] };
  for (let from: VerifyCursor | undefined = { index: 0, offset: 0 }; from !== undefined; all.calls++) {
    world.forget();
    const { next, bytes, damages }: Awaited<ReturnType<typeof verifyManifests>> = await verifyManifests(
      world.cache,
      manifests,
      from,
      () => false,
    );
    from = next;
    all.bytes += bytes;
    all.damages.push(...damages.map(({ index, damage }) => `${index}: ${damage.base}-${damage.end}`));
  }
  return all;
}

test('verify: short steps read each extent once, and name all damage before the truncation point', () =>
  inWorld({}, async (world) => {
    world.hasCopies = false;
    await world.fill(2);
    const early = world.manifest;
    await world.fill(18);
    const { manifest } = world;
    const bytes = manifest.bytes + early.bytes;
    expect(await verify(world, [manifest, NEW_MANIFEST, early])).toEqual({ calls: 3, bytes, damages: [] });

    const [extents, { entries }] = [await world.extents(), await world.remote.root()];
    const lost: (Pointer | undefined)[] = [early.root, entries[0]?.at, extents[12]?.at, extents[19]?.at];
    for (const at of lost) world.store.objects.delete(objectKey(present(at, 'a pointer')));
    const { damages } = await verify(world, [early, withTruncation(manifest, { end: 19 })]);
    expect(damages).toEqual(['0: 0-2', '1: 0-9', '1: 12-13']);

    world.store.inject({ kind: 'denied' });
    await expect(verify(world, [manifest])).rejects.toThrow(ObjectStoreError);
  }));
