import { ObjectStoreError, present, pureChecksum, sleep, storageSecret } from '@moldau/base';
import {
  ClusterManifestPart,
  ManifestEntry,
  ManifestItem,
  PointEntry,
  PointPart,
  TierEntry,
  TierPage,
  TierRoot,
} from '@moldau/proto';
import { Scheduler, SimObjectStore, SimProcess, SimRandom, SimTimers, simCrypto } from '@moldau/sim-host';
import { expect, test, vi } from 'vitest';
import { answering } from '../../src/backups/points/point-access.ts';
import { BlobWriter } from '../../src/formats/blob-writer.ts';
import { Bucket } from '../../src/formats/bucket.ts';
import { FOLDERS_MAX, listFolders, viewFolder } from '../../src/formats/cluster-folders.ts';
import {
  checkSoleClusterManifest,
  ForeignFolder,
  nextClusterManifestName,
  putClusterManifest,
  putRetiredManifest,
} from '../../src/formats/cluster-manifests.ts';
import { TIER_LIMITS_DEFAULT } from '../../src/formats/limits.ts';
import { objectKey, type Pointer } from '../../src/formats/object-key.ts';
import { NEW_MANIFEST } from '../../src/formats/partition-manifest.ts';
import { writePoint } from '../../src/formats/point-objects.ts';
import { collectGarbage } from '../../src/garbage-collection/collect-garbage.ts';
import { KeyFilter } from '../../src/garbage-collection/key-filter.ts';
import { listPins, putPin } from '../../src/garbage-collection/pins.ts';

function setUp(seed = 1) {
  const random = new SimRandom(seed);
  const scheduler = new Scheduler(random.fork('scheduler'));
  const timers = new SimTimers(new SimProcess(scheduler, { name: 'keeper' }).start(), random.fork('timers'));
  const ports = { timers, random, crypto: simCrypto(timers), checksum: pureChecksum };
  const store = new SimObjectStore(scheduler, random.fork('bucket'));
  const secret = storageSecret(ports.crypto, 'secret');
  const port = store.connect(timers);
  const access = { folder: 'own', bucket: new Bucket(ports, { store: port, secrets: [secret] }) };
  const settle = <T>(promise: Promise<T>) => scheduler.settle(promise, { eventsMax: 1_000_000 });
  const write = async <T>(work: (out: BlobWriter) => Promise<T>, terms = { folder: 'own', generation: 1 }) => {
    const out = new BlobWriter(ports, access.bucket, { ...terms, secretId: secret.id }, TIER_LIMITS_DEFAULT);
    const written = await settle(work(out));
    await settle(out.finish());
    return written;
  };
  const collectGarbageBy = (roots: readonly Pointer[], start = 0, entries: ManifestEntry[] = []) => {
    const manifests = roots.map((root) => ManifestItem.create({ manifest: { ...NEW_MANIFEST, root, start, end: 4 } }));
    const events = { check: () => undefined, deleted: () => undefined };
    return settle(
      collectGarbage(ports, access, ClusterManifestPart.create({ generation: 3, manifests, entries }), events),
    );
  };
  return { ...ports, store, port, access, secretId: secret.id, settle, write, collectGarbageBy };
}

const extent = (out: BlobWriter) => out.alone('extent', new Uint8Array(1));

/** A root with two pages of two extents, each of one offset. */
async function writeTree(out: BlobWriter) {
  const extents = await Promise.all([0, 1, 2, 3].map(() => extent(out)));
  const leaves = extents.map((at, base) => TierEntry.create({ at, base, end: base + 1 }));
  const page = (base: number) => out.alone('page', TierPage.encode({ entries: leaves.slice(base, base + 2) }));
  const pages = [await page(0), await page(2)] as const;
  const entries = pages.map((at, index) => TierEntry.create({ at, height: 1, base: 2 * index, end: 2 * index + 2 }));
  return { extents, pages, root: await out.packed('root', TierRoot.encode(TierRoot.create({ entries }))) };
}

test('cluster manifests: a save that meets the late upload of a failed one may be tried again', async () => {
  const { access, random, secretId, settle } = setUp();
  const save = (name: string) =>
    putClusterManifest(access, ClusterManifestPart.create({}), { previous: '', name, tried: [name], secretId });
  const put = access.bucket.put.bind(access.bucket);
  const late = nextClusterManifestName('', random);
  vi.spyOn(access.bucket, 'put').mockImplementationOnce(async (key, ...rest) => {
    await put(key.replace(/[^/]+$/, late), ...rest);
    return put(key, ...rest);
  });
  const attempt = () => settle(answering(() => save(nextClusterManifestName('', random))));
  await expect(attempt()).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE' });
  expect(await attempt()).toEqual([expect.stringContaining(late)]);
});

test('cluster manifests: of clusters with copies of the same disks, only one ever collects garbage', async () => {
  let swept = 0;
  for (let seed = 0; seed < 100; seed++) {
    const { access, random, secretId, settle, store, timers, write } = setUp(seed);
    await write(extent);
    const first = nextClusterManifestName('', random);
    await settle(
      putClusterManifest(access, ClusterManifestPart.create({}), { previous: '', name: first, tried: [], secretId }),
    );
    store.pageKeys = 1 + (seed % 3);
    for (const kind of ['late', 'lost-response', 'slow', 'denied'] as const)
      store.inject({ kind, probability: 0.04, delayMs: 300 });
    const sweepers = new Set<number>();
    const cluster = async (id: number) => {
      let [previous, tried] = [first, [] as string[]];
      for (let round = 0; round < 6; round++) {
        await sleep(timers, random.between(0, 200));
        try {
          const name = nextClusterManifestName(previous, random);
          tried.push(name);
          const outdated = await putClusterManifest(access, ClusterManifestPart.create({}), {
            previous,
            name,
            tried,
            secretId,
          });
          [previous, tried] = [name, []];
          // The controller takes its time.
          await sleep(timers, random.between(0, 200));
          await access.bucket.delete(outdated);
          await checkSoleClusterManifest(access, name);
          sweepers.add(id);
        } catch (error) {
          if (!(error instanceof ForeignFolder || error instanceof ObjectStoreError)) throw error;
        }
      }
    };
    await settle(Promise.all([1, 2, 3].map(cluster)));
    expect(sweepers.size, `seed ${seed}`).toBeLessThanOrEqual(1);
    expect([...store.objects.keys()].join(), `seed ${seed}`).toContain('catalogs');
    swept += sweepers.size;
  }
  expect(swept).toBeGreaterThan(70);
});

test('cluster manifests: one whose put may still arrive is not saved', async () => {
  const { access, random, secretId, settle, store } = setUp();
  store.inject({ kind: 'late', operation: 'put', count: 1, delayMs: 5000 });
  const save = { previous: '', name: nextClusterManifestName('', random), tried: [], secretId };
  await expect(settle(putClusterManifest(access, ClusterManifestPart.create({}), save))).rejects.toThrow('late');
});

test('garbage collection: it deletes orphans and what lies below the start, but nothing recent, unknown or of another cluster folder', async () => {
  const { store, collectGarbageBy, write } = setUp();
  store.pageKeys = 2;
  const { root, pages, extents } = await write(writeTree);
  await write(extent);
  const recent = await write(extent, { folder: 'own', generation: 2 });
  const foreign = await write(extent, { folder: 'own2', generation: 1 });
  store.objects.set('own/objects/notes', new Uint8Array(1));
  await collectGarbageBy([root], 3);
  const kept = [root, pages[1], ...extents.slice(3), recent, foreign].map(objectKey);
  expect(new Set(store.objects.keys())).toEqual(new Set([...kept, 'own/objects/notes']));
});

test.for(['missing', 'unavailable'] as const)(
  'garbage collection: nothing is deleted while a page is %s',
  async (kind) => {
    const { store, collectGarbageBy, write } = setUp();
    const { root, pages } = await write(writeTree);
    await write(extent);
    store.inject({ kind, keyPart: pages[1].id });
    await expect(collectGarbageBy([root])).rejects.toThrow(kind);
    expect(store.requests.delete).toBe(0);
  },
);

test('garbage collection: 1,000 partitions take as many requests as 10', async () => {
  const requestsFor = async (length: number) => {
    const { store, collectGarbageBy, write } = setUp();
    const plain = TierRoot.encode(TierRoot.create({}));
    const round = (out: BlobWriter) => Promise.all(Array.from({ length }, () => out.packed('root', plain)));
    await write(round);
    await collectGarbageBy(await write(round));
    return store.requests;
  };
  for (const count of [10, 1000]) expect(await requestsFor(count)).toEqual({ put: 3, list: 4, get: 1, delete: 2 });
});

test('garbage collection: the filter has every marked key, and hardly any other', () => {
  const keys = Array.from({ length: 20_000 }, (_, at) => `key-${at}`);
  const filter = KeyFilter.empty(keys.length, new SimRandom(1));
  for (const key of keys) filter.add(key);
  expect(keys.every((key) => filter.mayHave(key))).toBe(true);
  expect(keys.filter((key) => filter.mayHave(`other-${key}`)).length).toBeLessThan(5);
});

test('garbage collection: a stored filter keeps its meaning', () => {
  const filter = new KeyFilter(Uint8Array.from({ length: 16 }, (_, at) => (at < 8 ? at : 0)));
  filter.add('store/objects/0000000001-key');
  expect(filter.bytes.subarray(8).join()).toMatchInlineSnapshot(`"32,32,0,2,2,2,34,32"`);
});

function pointEntry(id: string, parts: readonly Pointer[] = []) {
  return ManifestEntry.create({ kind: 'point', id, value: PointEntry.encode(PointEntry.create({ id, parts })) });
}

test('garbage collection: a point keeps what the manifest has passed, also within a shared page, and a damaged one keeps all', async () => {
  const { store, collectGarbageBy, write } = setUp();
  const { root, extents } = await write(writeTree);
  const manifests = [ManifestItem.create({ manifest: { ...NEW_MANIFEST, root, start: 1, end: 4 } })];
  const parts = await write((out) => writePoint(out, PointPart.create({ manifests })));
  const before = [...store.objects.keys()];
  const heals = [parts[0], parts[0]?.copy].map((at) => store.inject({ kind: 'missing', keyPart: at?.id ?? '' }));
  await expect(collectGarbageBy([root], 3, [pointEntry('p', parts)])).rejects.toThrow('in the restore point p');
  for (const heal of heals) heal();
  await collectGarbageBy([root], 3, [pointEntry('p', parts)]);
  expect(before.filter((key) => !store.objects.has(key))).toEqual(extents.slice(0, 1).map(objectKey));
});

test('pins: one that passes to another owner during a list still holds', async () => {
  for (let seed = 0; seed < 40; seed++) {
    const world = setUp(seed);
    const { access, settle, store, collectGarbageBy, timers, write } = world;
    const kept = objectKey(await write(extent));
    const pin = (owner: string, generationEnd: number) =>
      putPin(world, access, { owner, generation: 1, generationEnd });
    await settle(pin('z', 2));
    const old = (await settle(listPins(access))).map(({ key }) => key);
    for (const owner of 'bcdef') await settle(pin(owner, 1));
    store.pageKeys = 1;
    const handover = sleep(timers, seed * 10)
      .then(() => pin('a', 2))
      .then(() => access.bucket.delete(old));
    await collectGarbageBy([]);
    await settle(handover);
    expect(store.objects.has(kept), `seed ${seed}`).toBe(true);
  }
});

test('pins: a damaged one stops the garbage collection until its owner is retired', async () => {
  const { access, settle, store, collectGarbageBy, write } = setUp();
  const kept = objectKey(await write(extent));
  store.objects.set(`own/pins/other-0000000001-${'x'.repeat(22)}`, new Uint8Array(9));
  await expect(collectGarbageBy([])).rejects.toThrow('damaged');
  expect(store.objects.has(kept)).toBe(true);
  await settle(putRetiredManifest({ ...access, folder: 'other' }));
  await collectGarbageBy([]);
  expect([...store.objects.keys()].filter((key) => key.startsWith('own/'))).toEqual([]);
});

test.each([0, 1, 2, 3])(
  'pins: one lost or damaged object neither frees what it holds nor stops the garbage collection; %s',
  async (index) => {
    const { access, settle, store, collectGarbageBy, write, ...ports } = setUp();
    await write(extent);
    const held = [...store.objects.keys()];
    await settle(putPin(ports, access, { owner: 'other', generation: 1, generationEnd: 1000 }));
    const key = present([...store.objects.keys()].filter((each) => each.includes('/pins/'))[index % 2], 'a pin');
    if (index < 2) store.objects.delete(key);
    else store.objects.set(key, new Uint8Array(9));
    await collectGarbageBy([]);
    expect([...store.objects.keys()]).toEqual(expect.arrayContaining(held));
  },
);

test('cluster folders: a point counts only if all newest cluster manifests list it', async () => {
  const { access, random, secretId, settle } = setUp();
  const put = async (previous: string, ids: string) => {
    const name = nextClusterManifestName(previous, random);
    const entries = [...ids].map((id) => pointEntry(id));
    await settle(
      putClusterManifest(access, ClusterManifestPart.create({ entries }), { previous, name, tried: [], secretId }),
    );
    return name;
  };
  const first = await put('', 'ab');
  await put(first, 'bcd');
  await put(first, 'ce');
  expect((await settle(viewFolder(access))).points).toMatchObject([{ id: 'c' }]);
});

test('cluster folders: the search takes a request for each folder, whatever its size', async () => {
  const { access, settle, store } = setUp();
  const ids = ['-', '0', 'z'].map((last) => last.padStart(22, 'a'));
  for (const id of [...ids, 'other'])
    for (let at = 0; at < 9; at++) store.objects.set(`${id}/objects/${at}`, new Uint8Array(1));
  store.pageKeys = 2;
  expect([await settle(listFolders(access.bucket)), store.requests.list]).toEqual([ids, 5]);
  for (let at = 0; at < FOLDERS_MAX; at++) store.objects.set(`${at}/x`, new Uint8Array(1));
  expect(await settle(listFolders(access.bucket))).toBeUndefined();
});

test.for([
  ['empty', () => ({ keys: [], hasMore: false })],
  ['cut short', (keys: readonly string[]) => ({ keys: keys.slice(0, 1), hasMore: false })],
  ['empty, with more to come', () => ({ keys: [], hasMore: true })],
  ['always the first page', (keys: readonly string[]) => ({ keys: keys.slice(0, 1), hasMore: true })],
] as const)('pins: nothing is deleted after a list that is %s', async ([, falsify]) => {
  const world = setUp();
  const { access, port, settle, store, collectGarbageBy, write } = world;
  await write(extent);
  await settle(putPin(world, access, { owner: 'a', generation: 1, generationEnd: 1 }));
  await settle(putPin(world, access, { owner: 'b', generation: 1, generationEnd: 2 }));
  const [before, { list }] = [[...store.objects.keys()], port];
  vi.spyOn(port, 'list').mockImplementation(async (prefix, after) =>
    prefix.endsWith('/pins/') ? falsify((await list(prefix)).keys) : await list(prefix, after),
  );
  await expect(collectGarbageBy([])).rejects.toThrow(ObjectStoreError);
  expect([...store.objects.keys()]).toEqual(before);
});

test('cluster manifests: that of another cluster survives a list that has missed it', async () => {
  const { access, port, random, secretId, settle, write } = setUp();
  await write(extent);
  const [theirs, previous] = [nextClusterManifestName('', random), nextClusterManifestName('', random)];
  await settle(
    putClusterManifest(access, ClusterManifestPart.create({}), { previous: '', name: theirs, tried: [], secretId }),
  );
  vi.spyOn(port, 'list').mockResolvedValueOnce({ keys: [], hasMore: false });
  const save = { previous, name: nextClusterManifestName(previous, random), tried: [], secretId };
  await expect(settle(putClusterManifest(access, ClusterManifestPart.create({}), save))).rejects.toThrow(ForeignFolder);
  await settle(checkSoleClusterManifest(access, theirs));
});

test('folder markers are neither cluster folders nor objects', async () => {
  const { access, port, random, secretId, settle, store } = setUp();
  store.objects.set('own/objects/', new Uint8Array());
  const previous = nextClusterManifestName('', random);
  const save = { previous, name: nextClusterManifestName(previous, random), tried: [], secretId };
  await expect(settle(putClusterManifest(access, ClusterManifestPart.create({}), save))).rejects.toThrow('has nothing');
  const list = vi.spyOn(port, 'list').mockRejectedValue(new Error('the list goes on'));
  list.mockResolvedValueOnce({ keys: [''], hasMore: false });
  expect(await settle(listFolders(access.bucket))).toEqual([]);
});
