import { present, sleep, storageSecret } from '@moldau/base';
import { LOG_CONFIG_DEFAULT, NO_PRODUCERS } from '@moldau/log';
import { TierPage, TierRoot } from '@moldau/proto';
import { describe, expect, test, vi } from 'vitest';
import { Bucket } from '../../../src/formats/bucket.ts';
import { objectKey, type Pointer } from '../../../src/formats/object-key.ts';
import { continues, NEW_MANIFEST, startingAt } from '../../../src/formats/partition-manifest.ts';
import { DamagedRange } from '../../../src/reads/remote-log.ts';
import { evictedRetainedFrom } from '../../../src/uploads/tree/retention.ts';
import { COMPACTION, inWorld, type TreeWorld } from '../../support/tree-world.ts';

const HOUR_MS = 3_600_000;
const ONE_BATCH = { maxBytes: 1, end: Infinity, minOneBatch: true };

async function pairs(world: TreeWorld): Promise<string[]> {
  return (await world.rows()).map(({ key, value }) => (value === null ? key : `${key}=${value}`));
}

async function uploadEach(world: TreeWorld, all: readonly string[], pauseMs = 0): Promise<void> {
  for (const pair of all) {
    world.append([pair]);
    await world.upload();
    world.nowMs += pauseMs;
  }
}

async function getsOf({ store }: TreeWorld, work: () => Promise<unknown>): Promise<number> {
  const before = store.requests.get;
  await work();
  return store.requests.get - before;
}

test('a second reader decodes no root or page again', () =>
  inWorld({}, async (world) => {
    await world.fill(20);
    using roots = vi.spyOn(TierRoot, 'decode');
    using pages = vi.spyOn(TierPage, 'decode');
    const rows = await world.rows();
    const count = pages.mock.calls.length;
    expect(await world.rows()).toEqual(rows);
    expect(count).toBeGreaterThan(0);
    expect([roots.mock.calls.length, pages.mock.calls.length]).toEqual([1, count]);
  }));

test.each([false, true])(
  'a large blob is freed after its put, unless a failed attempt may still write it: %s',
  (fails) =>
    inWorld({}, async (world) => {
      const put = vi.spyOn(world.bucket, 'put');
      // The extent and the root.
      if (fails) world.store.inject({ kind: 'late', operation: 'put', count: 2, delayMs: 5000 });
      const rows = world.append([`k=${'v'.repeat(20_000)}`]);
      await world.upload();
      const isFreed = put.mock.calls.some(([, parts]) => parts.some(({ length }) => length === 0));
      expect(isFreed).toBe(!fails);
      expect(await world.rows()).toEqual(rows);
    }),
);

describe('damage', () => {
  const harms = {
    flipped: (bytes: Uint8Array, at: Pointer) =>
      bytes.map((byte, index) => (index === at.position + 30 ? ~byte : byte)),
    truncation: (bytes: Uint8Array, at: Pointer) => bytes.slice(0, at.position + at.bytes - 1),
    removed: () => undefined,
  };
  const cases = (['root', 'page', 'extent', 'loose extent'] as const).flatMap((kind) =>
    Object.entries(harms).map(([name, harm]) => ({ kind, name, harm })),
  );

  test.each(cases)('a $name $kind is reported, and is read once it is back', ({ kind, harm }) =>
    inWorld({}, async (world) => {
      world.hasCopies = false;
      await world.fill(4);
      await uploadEach(world, ['a=1', 'b=2']);
      const [page, extent, loose] = (await world.remote.root()).entries.map(({ at }) => at);
      const at = present({ root: world.manifest.root, page, extent, 'loose extent': loose }[kind], kind);
      const { objects } = world.store;
      const sound = present(objects.get(objectKey(at)), 'the object');
      const harmed = harm(sound, at);
      if (harmed === undefined) objects.delete(objectKey(at));
      else objects.set(objectKey(at), harmed);
      world.forget();
      await expect(world.rows()).rejects.toMatchObject({
        name: 'DamagedBlob',
        message: expect.stringContaining(at.id),
      });
      objects.set(objectKey(at), sound);
      expect(await world.rows()).toHaveLength(6);
    }),
  );

  test('a blob is unreadable in another place, as another kind, and without its secret', () =>
    inWorld({}, async (world) => {
      await world.fill(1);
      const [key, blob] = present(
        [...world.store.objects].find(([, bytes]) => bytes.length > 400),
        'the extent',
      );
      const { bucket, ports, store } = world;
      const place = { key, position: 0 };
      expect(String.fromCharCode(...(await bucket.open('extent', blob.slice(), place)))).toContain('vvvvvv');
      expect(String.fromCharCode(...blob)).not.toContain('vvvvvv');
      await expect(bucket.open('extent', blob.slice(), { key: 'other', position: 0 })).rejects.toThrow('is damaged');
      await expect(bucket.open('extent', blob.slice(), { key, position: 1 })).rejects.toThrow('is damaged');
      await expect(bucket.open('page', blob.slice(), place)).rejects.toThrow('is damaged');
      const stranger = new Bucket(ports, { store: store.connect(ports.timers), secrets: [] });
      const { id } = storageSecret(ports.crypto, 'secret');
      await expect(stranger.open('extent', blob.slice(), place)).rejects.toThrow(
        `lacks the storage secret with the id ${id}`,
      );
    }));

  test.each([false, true])('a lost pack does not stop uploads, and the disk heals it; evicted: %s', (isEvicted) =>
    inWorld({}, async (world) => {
      await uploadEach(world, ['a=1', 'b=2', 'c=3']);
      world.store.objects.delete(objectKey(present((await world.extents())[1]?.at, 'the second')));
      if (isEvicted) world.evict();
      await world.fill(1);
      expect(world.damages).toMatchObject(isEvicted ? [{ base: 1, end: 2 }] : []);
      expect(await world.rows({ from: 2 })).toHaveLength(2);
      if (isEvicted) await expect(world.rows()).rejects.toThrow('the offsets 1 to 1 cannot be read');
      else expect(await world.rows()).toHaveLength(4);
    }),
  );

  test('records that were lost before their upload read as damage, as does a transaction whose marker they had', () =>
    inWorld({}, async (world) => {
      world.append(['a=1'], { producerId: 1 });
      await world.upload();
      world.end(1, 'abort');
      world.log.advanceStartOffset(2);
      await uploadEach(world, ['b=2']);
      expect(world.damages).toMatchObject([{ base: 1, end: 2 }]);
      await expect(world.remote.read(1, ONE_BATCH)).rejects.toThrow('the disks lost them');
      await expect(world.remote.read(0, { ...ONE_BATCH, withAborted: true })).rejects.toThrow(DamagedRange);
      expect(await world.rows({ from: 2, withAborted: true })).toMatchObject([{ key: 'b' }]);
    }));
});

describe('manifests', () => {
  test('a log does not continue a manifest if it is shorter, or has other records at its end', () =>
    inWorld({}, async (world) => {
      await world.fill(3);
      await world.log.truncateTo(2);
      expect(continues(world.log, world.manifest)).toBe(false);
      world.log.beginEpoch(1);
      world.append(['a=1', 'b=2']);
      expect(continues(world.log, world.manifest)).toBe(false);
    }));

  test.each([
    { first: { epoch: 0, startOffset: 8 }, uploaded: 0, continues: true },
    { first: { epoch: 1, startOffset: 8 }, uploaded: 0, continues: true },
    { first: { epoch: 0, startOffset: 8 }, uploaded: 1, continues: false },
    { first: { epoch: 2, startOffset: 8 }, uploaded: 1, continues: false },
  ])('a replica of a compacted log has its first batch after the end of the manifest: %j', (of) => {
    const epochs = { entries: [of.first] };
    const manifest = { ...NEW_MANIFEST, end: 5, epochs: [{ epoch: of.uploaded, startOffset: 0 }] };
    expect(continues({ startOffset: 0, endOffset: 9, epochs }, manifest)).toBe(of.continues);
  });

  test('a deleted transaction that a recovering log never saw does not hold the stable end', () =>
    inWorld({}, async (world) => {
      world.append(['a=1'], { producerId: 1 });
      await world.fill(1);
      world.manifest = startingAt(world.manifest, 1);
      await world.fill(1);
      expect(world.manifest.stableEnd).toBe(1);
      await world.log.resetTo(3, [{ epoch: 1, startOffset: 3 }], NO_PRODUCERS);
      await world.fill(1);
      expect(world.manifest.stableEnd).toBe(4);
    }));

  test('root and manifest stay small, however many extents, idle producers and epochs there are', () =>
    inWorld({}, async (world) => {
      for (let producerId = 1; producerId <= 100; producerId++) {
        world.log.beginEpoch(producerId);
        world.append([`a=${'v'.repeat(400)}`], { producerId });
        world.end(producerId, 'commit');
      }
      await sleep(world.ports.timers, 15 * 60_000);
      await world.upload();
      expect(world.manifest).toMatchObject({ producerIdMax: 100, epochs: { length: 64 } });
      expect(world.manifest.root?.bytes).toBeLessThan(600);
    }));
});

describe('reads', () => {
  test('a committed read gets only the later extents that abort its records', () =>
    inWorld({ readAhead: 0, pageEntries: 64 }, async (world) => {
      await world.fill(1);
      world.append(['a=1'], { producerId: 1 });
      await world.fill(20);
      world.end(1, 'abort');
      await world.fill(5);
      const read = (from: number) => world.remote.read(from, { ...ONE_BATCH, withAborted: true });
      expect(await getsOf(world, () => read(0))).toBe(1);
      expect(await getsOf(world, () => read(1))).toBe(2);
      expect((await read(1)).aborted).toMatchObject([{ firstOffset: 1, markerOffset: 22 }]);
    }));

  test('readers share a slow download, and a failed one is not kept', () =>
    inWorld({}, async (world) => {
      await world.fill(1);
      const end = world.store.inject({ kind: 'unavailable' });
      await expect(world.rows()).rejects.toThrow('unavailable');
      end();
      world.store.inject({ kind: 'slow', delayMs: 20_000 });
      const late = () => sleep(world.ports.timers, 10_000).then(() => world.rows());
      expect(await getsOf(world, () => Promise.all([world.rows(), late()]))).toBe(1);
    }));

  test('more readers than the cache has extents download each extent once', () =>
    inWorld({ extentBytes: 4000, cacheBytes: 40_000, pageEntries: 64, readAhead: 0 }, async (world) => {
      await world.fill(270);
      const extents = await world.extents();
      const reader = async ({ base, end }: { base: number; end: number }): Promise<void> => {
        for (let from = base; from < end; from++) {
          await world.remote.read(from, ONE_BATCH);
          await sleep(world.ports.timers, 50);
        }
      };
      expect(await getsOf(world, () => Promise.all(extents.map(reader)))).toBe(30);
    }));

  test('a sequential reader waits for few of its downloads', () =>
    inWorld({ pageEntries: 64 }, async (world) => {
      await world.fill(60);
      world.store.inject({ kind: 'slow', delayMs: 1000 });
      const startMs = world.ports.clock.nowMs();
      expect(await getsOf(world, () => world.rows())).toBe(60);
      expect(world.ports.clock.nowMs() - startMs).toBeLessThan(10_000);
    }));

  test('the highest timestamp ignores deleted batches, and an estimated time needs no download', () =>
    inWorld({}, async (world) => {
      for (const timestampMs of [900, 100, 300]) world.append(['a=1'], { timestampMs });
      await world.upload();
      expect([await world.remote.maxTimestamp(), await world.remote.timeAt(1)]).toEqual([900, 500]);
      expect(world.store.requests.get).toBe(0);
      world.manifest = startingAt(world.manifest, 1);
      expect(await world.remote.maxTimestamp()).toBe(300);
    }));
});

describe('retention', () => {
  async function startAt({ remote, manifest }: TreeWorld, retentionMs: number, nowMs: number): Promise<number> {
    const task = {
      config: { ...LOG_CONFIG_DEFAULT, retentionMs },
      nowMs,
      wallMs: nowMs,
      knownMs: nowMs,
      ledMs: nowMs,
      laterBytes: 0,
    };
    return (await evictedRetainedFrom(remote, manifest.end, task)).start;
  }

  test('a record that was uploaded with a clock that is behind expires by its timestamp', () =>
    inWorld({}, async (world) => {
      const timestampMs = Math.floor(world.ports.clock.wallMs()) + 1000 * HOUR_MS;
      world.append(['a=1'], { timestampMs });
      await world.upload();
      const startAfter = (ms: number) => startAt(world, HOUR_MS, timestampMs + ms);
      expect([await startAfter(-HOUR_MS), await startAfter(HOUR_MS), await startAfter(HOUR_MS + 1)]).toEqual([0, 0, 1]);
    }));

  test.each([-1, 4_102_444_800_000])(
    'a record with the timestamp %i expires by the time of its upload',
    (timestampMs) =>
      inWorld({}, async (world) => {
        world.append(['a=1'], { timestampMs });
        await world.upload();
        const startAfter = (ms: number) => startAt(world, 1000, world.nowMs + ms);
        expect([await startAfter(1000), await startAfter(1001)]).toEqual([0, 1]);
      }),
  );

  test('merges keep a record for at most an eighth longer', () =>
    inWorld({ extentBytes: 100_000 }, async (world) => {
      world.config = { ...world.config, retentionMs: 80 * HOUR_MS };
      await uploadEach(world, Array(60).fill('a=1'), HOUR_MS);
      const spans = (await world.extents()).map(({ oldestMs, newestMs }) => (newestMs - oldestMs) / HOUR_MS);
      expect(Math.max(...spans)).toBe(9);
    }));
});

test('merges: the extents of an hour become one, and after a day one pack has everything', () =>
  inWorld({ extentBytes: 100_000, packBytes: 100_000, looseMax: 128 }, async (world) => {
    world.nowMs -= world.nowMs % (24 * HOUR_MS);
    await uploadEach(world, Array(14).fill('a=1'), HOUR_MS / 6);
    expect((await world.extents()).map(({ end }) => end)).toEqual([6, 12, 13, 14]);
    expect(world.store.requests).toMatchObject({ put: 14, get: 0 });
    world.evict();
    world.nowMs += 24 * HOUR_MS;
    await world.upload();
    await world.collectGarbage();
    expect(world.store.objects.size).toBe(1);
    expect(await world.rows()).toHaveLength(14);
  }));

describe('compaction', () => {
  test('a tombstone stays while the disk may have its value, and then for its time', () =>
    inWorld({}, async (world) => {
      const after = async (pauseMs: number): Promise<string[]> => {
        world.nowMs += pauseMs;
        await uploadEach(world, ['b=1']);
        await world.compact();
        return await pairs(world);
      };
      await uploadEach(world, ['a=1', 'a']);
      for (const pauseMs of [0, 5000]) expect(await after(pauseMs)).toEqual(['a', 'b=1']);
      world.evict();
      for (const pauseMs of [0, 999]) expect(await after(pauseMs)).toEqual(['a', 'b=1']);
      expect(await after(1)).toEqual(['b=1']);
    }));

  test('a tombstone keeps its time although a leader whose clock is behind has compacted it', () =>
    inWorld({}, async (world) => {
      await uploadEach(world, ['a=1', 'a']);
      for (const stepMs of [-HOUR_MS, HOUR_MS]) {
        world.nowMs += stepMs;
        await uploadEach(world, ['b=1']);
        world.evict();
        expect(await world.compact()).toBe(true);
      }
      expect(await pairs(world)).toEqual(['a', 'b=1']);
    }));

  test('a read goes on across extents that have become empty', () =>
    inWorld({ extentBytes: 1 }, async (world) => {
      await uploadEach(world, ['a=1', 'a=2', 'b=1', 'a=3', 'a=4', 'a=5']);
      while (await world.compact(1));
      const ends = [0, 3].map(async (from) => (await world.remote.read(from, ONE_BATCH)).nextOffset);
      expect(await Promise.all(ends)).toEqual([3, 6]);
    }));

  test('it keeps to the lags and the dirty ratio, and writes nothing if nothing is superseded', () =>
    inWorld({}, async (world) => {
      world.config = {
        ...world.config,
        compaction: { ...COMPACTION, dirtyRatioMin: 0.5, lagMsMin: 100, lagMsMax: 1000 },
      };
      const compactsAfter = (ms: number): Promise<boolean> => {
        world.nowMs += ms;
        return world.compact();
      };
      await world.fill(4);
      const { root } = world.manifest;
      expect([await compactsAfter(99), await compactsAfter(1)]).toEqual([false, true]);
      expect(world.manifest).toMatchObject({ root, compactedEnd: 4 });
      await world.fill(1);
      expect([await compactsAfter(1000), await compactsAfter(1)]).toEqual([false, true]);
    }));
});

test('an extent is freed when the cache has dropped it and its last reader has finished', () =>
  inWorld({ cacheBytes: 2000, readAhead: 0 }, async (world) => {
    await world.fill(6);
    const read = (from: number) => world.remote.read(from, ONE_BATCH);
    const [quick, slow] = await Promise.all([read(0), read(0)]);
    const kept = await world.remote.batches(present((await world.extents())[1], 'the second'));
    const before = structuredClone([slow.parts, kept]);
    quick.release();
    quick.release();
    for (let from = 1; from < 6; from++) (await read(from)).release();
    expect([slow.parts, kept]).toEqual(before);
    slow.release();
    expect(slow.parts[0]?.length).toBe(0);
    expect((await read(0)).parts).toEqual(before[0]);
  }));

test('tree: the compaction of a history without new tombstones reads only the new extents, and changes none', () =>
  inWorld({}, async (world) => {
    world.config = { ...world.config, compaction: { ...COMPACTION, keepsHistory: true } };
    await world.fill(20);
    await world.compact();
    const old = world.manifest;
    await world.fill(1);
    const uploaded = world.manifest;
    // One step with a budget for the new extent completes it.
    await world.compact(uploaded.bytes - old.bytes);
    expect(world.manifest).toEqual({ ...uploaded, compactedEnd: 21, wholeFrom: 0 });
  }));
