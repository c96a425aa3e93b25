import { byteLength, present, storageSecret } from '@moldau/base';
import { expect, test, vi } from 'vitest';
import { BlobWriter } from '../../src/formats/blob-writer.ts';
import type { Pointer } from '../../src/formats/object-key.ts';
import { verifyManifests } from '../../src/reads/verify.ts';
import { inWorld, type TreeWorld } from '../support/tree-world.ts';

const BLOCK_BYTES = 16 * 1024;
const LIMITS = { blockBytes: BLOCK_BYTES, packBytes: 16 * BLOCK_BYTES, cacheBytes: 8 * BLOCK_BYTES };

/** Writes a pack for each round, and returns the extents by partition. Their bytes are the partition's number. */
async function packs(world: TreeWorld, { rounds = 30, partitions = 30, bytes = 1000 } = {}): Promise<Pointer[][]> {
  const terms = {
    folder: 'f',
    generation: 1,
    secretId: storageSecret(world.ports.crypto, 'secret').id,
  };
  const out = new BlobWriter(world.ports, world.bucket, terms, world.cache.limits);
  const extents = Array.from({ length: partitions }, (): Pointer[] => []);
  for (let round = 0; round < rounds; round++) {
    for (const [partition, own] of extents.entries())
      own.push(await out.packed('extent', new Uint8Array(bytes).fill(partition)));
    await out.finish();
  }
  return extents;
}

/** Returns a function that counts the downloaded or decrypted bytes that are not freed. A freed buffer is empty. */
function watchBuffers({ bucket }: TreeWorld, source: 'get' | 'open'): () => number {
  const { mock } = vi.spyOn(bucket, source);
  return () => byteLength(mock.settledResults.flatMap((each) => (each.type === 'fulfilled' ? [each.value] : [])));
}

test('blob cache: a reader of one partition after another downloads little more than it needs', () =>
  inWorld(LIMITS, async (world) => {
    for (const at of (await packs(world)).flat()) await world.cache.check(at, 'extent');
    expect(world.store.bytes.get / world.store.bytes.put).toBeLessThan(1.25);
  }));

test('blob cache: readers of neighbours share blocks, also after a reader that had no use for them', () =>
  inWorld(LIMITS, async (world) => {
    for (const at of present((await packs(world))[0], 'a partition')) await world.cache.check(at, 'extent');
    const small = (await packs(world, { rounds: 1, partitions: 3000, bytes: 40 })).flat();
    await Promise.all(small.map((at) => world.cache.check(at, 'extent')));
    expect(world.store.requests.get).toBeLessThan(small.length / 8);
  }));

test('blob cache: evicted blocks are freed, and the others when it closes', () =>
  inWorld(LIMITS, async (world) => {
    const extents = (await packs(world, { rounds: 1, partitions: 3000, bytes: 100 })).flat();
    const unfreedBytes = watchBuffers(world, 'get');
    for (const at of extents) await world.cache.check(at, 'extent');
    expect(unfreedBytes()).toBeLessThan(LIMITS.cacheBytes);
    world.cache.close();
    expect(unfreedBytes()).toBe(0);
  }));

test('blob cache: readers keep their bytes through evictions and its end', () =>
  inWorld(LIMITS, async (world) => {
    const extents = await packs(world);
    const read = await Promise.all(extents.map((own) => Promise.all(own.map((at) => world.cache.get(at, 'extent')))));
    const loan = await world.cache.hold(present(extents[7]?.[0], 'an extent'));
    world.cache.close();
    expect(loan.plain).toEqual(new Uint8Array(1000).fill(7));
    for (const [partition, own] of read.entries())
      expect(own.map((plain) => plain.filter((byte) => byte === partition).length)).toEqual(own.map(() => 1000));
  }));

const SCANS: Record<string, (world: TreeWorld) => Promise<unknown>> = {
  'a verification': ({ cache, manifest }) => verifyManifests(cache, [manifest], { index: 0, offset: 0 }, () => true),
  'a search for aborted transactions': ({ remote }) => remote.aborted({ from: 0, to: Infinity }),
};

test.each(Object.entries(SCANS))('blob cache: %s leaves no more memory in use than the cache has', (_, scan) =>
  inWorld({ ...LIMITS, extentBytes: 30_000 }, async (world) => {
    for (let count = 0; count < 40; count++) {
      world.append([`k=${'v'.repeat(20_000)}`], { producerId: 1 });
      world.end(1, 'abort');
    }
    await world.upload();
    const unfreedBytes = watchBuffers(world, 'open');
    await scan(world);
    expect(world.store.bytes.get).toBeGreaterThan(4 * LIMITS.cacheBytes);
    expect(unfreedBytes()).toBeLessThan(LIMITS.cacheBytes);
  }),
);
