import { present, RequestError, randomInteger, sleep, storageSecret } from '@moldau/base';
import { TIER_STATE_TOPIC } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import type { ManifestAnswers } from '../../src/coordinator/coordinator-client.ts';
import { CoordinatorWorld, GARBAGE_COLLECTION_MS, manifestOf, SAVE_MS } from './coordinator-world.ts';

/** After its first cluster manifest, a storage coordinator saves only on request. */
const ON_REQUEST = { saveMs: 1e9, garbageCollectionMs: 1e9 };
const THREE_COLLECTIONS_MS = 3 * GARBAGE_COLLECTION_MS + SAVE_MS;
const save = (world: CoordinatorWorld) => world.call((client) => client.save());
const poll = (world: CoordinatorWorld) => world.call((client) => client.commit([]));
const endOf = async (world: CoordinatorWorld, partition = 0) =>
  manifestOf(await world.openManifest(world.key(partition))).end;
const problem = (kind: string, cause: string) => ({ kind, cause: expect.stringContaining(cause) });

describe('manifests', () => {
  test('a commit fails after another opening, and in a later leader epoch, also at the next storage coordinator', async () => {
    const world = await CoordinatorWorld.opened();
    expect(await endOf(world)).toBe(-1);
    const late = await world.prepare(5);
    await world.upload(10);
    const deposed = await world.prepare(20);
    world.stop(1);
    expect((await world.call((client) => client.commit([late]))).answers).toEqual([{ error: 'stale-version' }]);
    world.raiseLeaderEpoch();
    await world.run(50);
    expect((await world.call((client) => client.commit([deposed]))).answers).toEqual([{ error: 'fenced' }]);
    expect((await world.openManifest(world.key(), 0)).answers).toEqual([{ error: 'fenced' }]);
    expect((await world.openManifest(world.key(), 2)).answers).toEqual([{ error: 'unknown-tier' }]);
    expect(manifestOf(await world.openManifest(world.key(), 1))).toMatchObject({ end: 10, leaderEpoch: 1 });
    await expect(world.settle(world.coordinator.commit([late, late]))).rejects.toThrow('each only once');
  });

  test('a request waits for a storage coordinator that starts', async () => {
    const world = await CoordinatorWorld.opened();
    world.controller.intercept(ControllerService.confirmKeeper, (_, handle) =>
      sleep(world.client.timers, 300).then(handle),
    );
    world.moveCoordinator(2);
    await world.run(50);
    expect((await world.settle(world.coordinator.commit([]))).at.epoch).toBe(1);
  });

  test.for(['deleted', 'switched off and on'])(
    'a topic that is %s leaves no manifest and no object',
    async (change) => {
      const world = await CoordinatorWorld.opened({ replicas: [1] });
      await world.configure({ 'undelete.retention.ms': '0' });
      const key = world.key();
      await world.upload(10);
      const late = await world.prepare(20);
      if (change === 'deleted') await world.ask(ControllerService.deleteTopics, { names: ['t'], topicIds: [] });
      else {
        await world.configure({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
        await world.configure({ 'remote.storage.enable': 'true' });
      }
      await world.run(2 * SAVE_MS);
      expect((await world.call((client) => client.commit([late]))).answers).toEqual([{ error: 'unknown-tier' }]);
      expect((await world.openManifest(key)).answers).toEqual([{ error: 'unknown-tier' }]);
      await world.run(THREE_COLLECTIONS_MS);
      expect([world.broker(1).storageCoordinator.shards.size, world.keys('objects')]).toEqual([0, []]);
    },
  );

  test('many manifests take bounded requests and blobs, and return after a crash during their reload', async () => {
    const partitions = 4100;
    const world = await CoordinatorWorld.opened({ replicas: [1], partitions, tuning: ON_REQUEST });
    const items = Array.from({ length: partitions }, (_, at) => ({ key: world.key(at), leaderEpoch: 0 }));
    expect((await world.call((client) => client.open(items))).answers).toHaveLength(partitions);
    const { at } = await world.upload(7, world.key(partitions - 1));
    await save(world);
    expect(world.keys('catalogs')).toHaveLength(3);
    world.controller.setClusterConfig('coordinator.skipped.records', `${TIER_STATE_TOPIC}:0:${at.offset - 2}`);
    // The reload has dropped all manifests, and has written three batches of them again.
    await world.until(() => (world.replica(1, world.state.topicId)?.flushedEnd ?? 0) > at.offset + partitions + 1500);
    await world.start(1);
    expect(await endOf(world, partitions - 1)).toBe(7);
    expect(world.broker(1).storageCoordinator.shards.size).toBe(partitions);
  });
});

describe('cluster manifests', () => {
  test('manifests change and fail over during an outage, but count as saved only after it', async () => {
    const world = await CoordinatorWorld.opened();
    await world.upload(10);
    await save(world);
    world.bucket.inject({ kind: 'unavailable', keyPart: 'catalogs' });
    await world.upload(20);
    await world.run(3 * SAVE_MS);
    expect((await world.openManifest()).answers).toMatchObject([{ manifest: { end: 20 }, saved: { stableEnd: 10 } }]);
    expect(world.problems).toMatchObject([problem('catalog-not-saved', 'unavailable')]);
    const samples = await world.settle(Promise.resolve(world.broker(2).metrics.details?.()));
    expect([...(samples ?? [])].map(({ labels }) => labels['kind'])).toContain('catalog-not-saved');
    world.stop(1);
    const { at, savedAt } = await world.upload(30);
    expect(savedAt).toBeUndefined();
    world.bucket.heal();
    await world.run(2 * SAVE_MS);
    expect((await poll(world)).savedAt?.offset).toBeGreaterThanOrEqual(at.offset);
    expect(world.problems).toEqual([]);
  });

  test('an idle storage coordinator makes no requests, and callers that wait share a cluster manifest', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1], tuning: { garbageCollectionMs: 1e9 } });
    const before = { ...world.bucket.requests };
    await poll(world);
    await world.run(5 * SAVE_MS);
    expect(world.bucket.requests).toEqual(before);
    await world.settle(Promise.all(Array.from({ length: 20 }, () => world.coordinator.save())));
    expect(world.bucket.requests.put - before.put).toBeLessThanOrEqual(2);
  });

  test('a cluster whose cluster manifest another has replaced neither saves nor collects garbage, until it is reset', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    await world.upload(10);
    await world.run(2 * SAVE_MS);
    const { storeId, clusterManifest } = world.controller.image;
    const next = `${String(Number.parseInt(clusterManifest, 10) + 1).padStart(12, '0')}-${'A'.repeat(22)}`;
    world.bucket.objects.delete(`${storeId}/catalogs/${clusterManifest}`);
    world.bucket.objects.set(`${storeId}/catalogs/${next}`, new Uint8Array(1));
    const { root } = manifestOf(await world.upload(20));
    const pin = expect.stringContaining(`/pins/${storeId}-`);
    const keys = [...world.bucket.objects.keys(), pin, pin];
    await world.run(THREE_COLLECTIONS_MS);
    expect([...world.bucket.objects.keys()]).toEqual(keys);
    expect((await world.openManifest()).answers).toMatchObject([{ saved: { stableEnd: 10 } }]);
    expect(world.problems).toMatchObject([problem('catalog-not-saved', next)]);
    await expect(world.settle(world.coordinator.prove(await poll(world)))).rejects.toThrow('missing');

    await world.ask(ControllerService.resetStore, { storeId, force: false });
    await world.run(THREE_COLLECTIONS_MS);
    expect([await endOf(world), world.problems]).toEqual([-1, []]);
    const ofOldFolder = { key: world.key(), manifest: { ...manifestOf(await world.openManifest()), root } };
    expect((await world.call((client) => client.commit([ofOldFolder]))).answers).toEqual([{ error: 'old-generation' }]);
    expect([...world.bucket.objects.keys()].filter((key) => key.startsWith(storeId))).toEqual(keys);
    await world.settle(world.coordinator.prove(await poll(world)));
  });

  test('a lost cluster manifest is saved again, but not into another bucket', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    await world.upload(10);
    const bucket = world.newBucket();
    await world.start(1, { bucket });
    await world.run(2 * SAVE_MS);
    expect(world.problems).toMatchObject([problem('catalog-not-saved', 'nothing in the cluster folder')]);
    expect([await endOf(world), bucket.objects.size]).toEqual([10, 0]);
    for (const key of world.keys('catalogs')) world.bucket.objects.delete(key);
    await world.start(1);
    await save(world);
    await world.destroyCoordinators();
    expect(await endOf(world)).toBe(10);
  });

  test('a storage coordinator without an object store serves manifests, and is a problem while a topic is tiered', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    await world.upload(10);
    world.stop(1);
    await world.startBroker(1);
    expect(await endOf(world)).toBe(10);
    await world.run(SAVE_MS * 20);
    expect(world.problems.map(({ kind }) => kind)).toEqual(['storage-settings-differ', 'catalog-not-saved']);
    await world.configure({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
    expect(world.problems).toEqual([]);
  });

  test('a broker with another bucket or secret fails its proof', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    const prove = async () => world.settle(world.coordinator.prove(await poll(world)));
    await world.start(4, { bucket: world.newBucket() });
    await expect(prove()).rejects.toThrow('missing');
    await world.start(4, { secrets: ['other'] });
    await expect(prove()).rejects.toThrow(`the id ${storageSecret(world.client.crypto, 'first').id}`);
    expect(world.problems[0]).toMatchObject(problem('storage-settings-differ', 'no secret'));
    await world.start(4);
    const outdated = await poll(world);
    await save(world);
    await world.settle(world.coordinator.prove(outdated));
  });

  test('a new secret is used once all brokers have it', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1], tuning: { garbageCollectionMs: 1e9 } });
    const secrets = ['second', 'first'];
    const [second, first] = secrets.map((text) => storageSecret(world.client.crypto, text).id);
    await world.start(1, { secrets });
    expect((await save(world)).secretId).toBe(first);
    await world.start(4, { secrets });
    await world.run(2 * SAVE_MS);
    await world.destroyCoordinators({ secrets: ['second'] });
    expect((await poll(world)).secretId).toBe(second);
  });

  test.for(['before', 'during', 'after'])(
    'a name that reaches the controller %s the next save loses nothing',
    async (when) => {
      const world = await CoordinatorWorld.opened({ replicas: [1], tuning: ON_REQUEST });
      const { recoveryId } = await world.upload(10);
      let late: (() => Promise<unknown>) | undefined;
      world.controller.intercept(ControllerService.confirmKeeper, async (_, handle) => {
        if (late === undefined) {
          late = handle;
          throw new RequestError('REQUEST_TIMED_OUT', 'the outcome is unknown');
        }
        if (when === 'during') await late();
        return handle();
      });
      await expect(world.settle(world.coordinator.save())).rejects.toThrow('unknown');
      if (when === 'before') await world.settle(present(late, 'the request')());
      await world.upload(20);
      expect((await save(world)).recoveryId).toBe(recoveryId);
      if (when === 'after') await world.settle(present(late, 'the request')());
      world.controller.intercept(ControllerService.confirmKeeper, undefined);
      await world.destroyCoordinators();
      expect(await endOf(world)).toBe(20);
    },
  );
});

describe('reloading the state', () => {
  test('after the loss of all replicas the saved manifests return, and a late commit fails', async () => {
    const world = await CoordinatorWorld.opened({ tuning: ON_REQUEST });
    const before = await world.upload(10);
    const late = await world.prepare(20);
    await save(world);
    await world.upload(30);
    await world.destroyCoordinators();
    const after = await world.call((client) => client.commit([late]));
    expect(after).toMatchObject({ folder: before.folder, answers: [{ error: 'stale-version' }] });
    expect(after.recoveryId).not.toBe(before.recoveryId);
    expect(await endOf(world)).toBe(10);
  });

  test.for([
    ['older than the cluster manifest is replaced', true, 30],
    ['as new as the cluster manifest is kept', false, 20],
  ] as const)('an uncleanly elected log that is %s', async ([, savesLater, end]) => {
    const world = await CoordinatorWorld.opened({ tuning: ON_REQUEST });
    await world.upload(10);
    await save(world);
    await world.upload(20);
    world.stop(3);
    await world.upload(30);
    if (savesLater) await save(world);
    for (const id of [2, 1]) world.stop(id);
    await world.start(3);
    world.controller.electUncleanly(world.state.topicId, 0, 3);
    await world.start(2);
    expect(await endOf(world)).toBe(end);
  });

  test('a manifest that is missing in the middle of the log is not taken for a new one', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    const { at } = await world.upload(10);
    await save(world);
    world.controller.setClusterConfig('coordinator.skipped.records', `${TIER_STATE_TOPIC}:0:${at.offset - 2}`);
    await world.run(500);
    expect(await endOf(world)).toBe(10);
    const { recoveryId } = await poll(world);
    await world.start(1);
    expect((await poll(world)).recoveryId).toBe(recoveryId);
  });

  test.for(['missing', 'damaged', 'secret', 'unavailable'])(
    'an empty storage coordinator waits for its cluster manifest: %s',
    async (fault) => {
      const world = await CoordinatorWorld.opened({ replicas: [1], tuning: ON_REQUEST });
      // Older cluster manifests stay, and must not be used.
      world.bucket.inject({ kind: 'denied', operation: 'delete' });
      await world.upload(10);
      const { folder, clusterManifest } = await save(world);
      const key = `${folder}/catalogs/${clusterManifest}`;
      const bytes = present(world.bucket.objects.get(key), 'the cluster manifest');
      if (fault === 'missing') world.bucket.objects.delete(key);
      if (fault === 'damaged') world.bucket.objects.set(key, bytes.slice(0, -1));
      if (fault === 'unavailable') world.bucket.inject({ kind: fault });
      await world.destroyCoordinators(fault === 'secret' ? { secrets: ['other'] } : {});
      await world.run(3000);
      await expect(world.settle(world.coordinator.commit([]))).rejects.toMatchObject({
        code: 'COORDINATOR_LOAD_IN_PROGRESS',
      });
      expect(world.problems.at(-1)).toMatchObject(problem('catalog-unreadable', fault));
      world.bucket.objects.set(key, bytes);
      world.bucket.heal();
      if (fault === 'secret') await world.start(1);
      expect([await endOf(world), world.problems]).toEqual([10, []]);
    },
  );

  test('a storage coordinator that was replaced during a save neither names its cluster manifest nor deletes another', async () => {
    const world = await CoordinatorWorld.opened();
    await world.upload(10);
    const released = Promise.withResolvers<void>();
    let isHeld = false;
    world.controller.intercept(ControllerService.confirmKeeper, async ({ leaderEpoch }, handle) => {
      isHeld = true;
      if (leaderEpoch === 0) await released.promise;
      return handle();
    });
    await world.until(() => isHeld);
    const { clusterManifest } = world.controller.image;
    const keys = world.keys('catalogs');
    world.bucket.inject({ kind: 'unavailable', client: 'broker-2' });
    world.moveCoordinator(2);
    released.resolve();
    await world.run(SAVE_MS);
    expect([world.controller.image.clusterManifest, world.keys('catalogs')]).toEqual([clusterManifest, keys]);
  });

  test.for([1, 2])(
    'under random faults no saved manifest goes back, and no manifest loses its root: seed %i',
    async (seed) => {
      const world = await CoordinatorWorld.opened({ seed, tuning: { saveMs: 300, garbageCollectionMs: 700 } });
      const random = new SimRandom(seed);
      const anyCoordinator = () => randomInteger(random, 1, 4);
      world.bucket.pageKeys = 2;
      for (const client of ['broker-1', 'broker-2', 'broker-3'])
        for (const kind of ['late', 'lost-response', 'slow'] as const)
          world.bucket.inject({ kind, client, probability: 0.03, delayMs: kind === 'lost-response' ? 0 : 1500 });
      world.controller.intercept(ControllerService.confirmKeeper, async (_, handle) => {
        if (random.chance(0.85)) return handle();
        void Promise.allSettled([sleep(world.client.timers, random.between(0, 1500)).then(handle)]);
        throw new RequestError('REQUEST_TIMED_OUT', 'the outcome is unknown');
      });
      const savedEnds = [-1, -1];
      const check = (partition: number, { answers: [answer] }: ManifestAnswers) => {
        if (answer === undefined || 'error' in answer) return;
        expect(answer.manifest.end).toBeGreaterThanOrEqual(savedEnds[partition] ?? 0);
        if (answer.manifest.end > 0) expect(world.hasRoot(answer.manifest)).toBe(true);
        if (answer.saved?.stableEnd) savedEnds[partition] = answer.saved.stableEnd;
      };
      const faults = [
        () => world.destroyCoordinators(),
        () => world.start(world.state.leader),
        () => world.moveCoordinator(anyCoordinator()),
        async (end: number) => {
          const behind = anyCoordinator();
          world.stop(behind);
          await world.upload(end, world.key(0));
          await world.run(random.between(0, 1500));
          check(0, await world.openManifest());
          const others = [1, 2, 3].filter((id) => id !== behind);
          for (const id of others) world.stop(id);
          await world.start(behind);
          world.controller.electUncleanly(world.state.topicId, 0, behind);
          for (const id of others) await world.start(id);
        },
      ];
      for (let end = 1; end <= 40; end++) {
        const partition = end % 2;
        const item = await world.prepare(end, world.key(partition));
        await faults[randomInteger(random, 0, 4 * faults.length)]?.(end);
        await world.run(random.between(0, 600));
        check(partition, await world.call((client) => client.commit([item])));
        check(1 - partition, await world.openManifest(world.key(1 - partition)));
      }
      world.bucket.heal();
      await world.until(() => world.keys('objects').length === 2 && world.keys('catalogs').length === 1);
      for (const partition of [0, 1]) check(partition, await world.openManifest(world.key(partition)));
      expect(Math.min(...savedEnds)).toBeGreaterThan(20);
    },
  );
});

describe('garbage collection', () => {
  test('an upload may outlast one garbage collection, but not two', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    const [slow, slower] = [await world.prepare(10), await world.prepare(10, world.key(1))];
    await world.run(GARBAGE_COLLECTION_MS + SAVE_MS);
    expect(manifestOf(await world.call((client) => client.commit([slow]))).end).toBe(10);
    await world.run(GARBAGE_COLLECTION_MS);
    expect((await world.call((client) => client.commit([slower]))).answers).toEqual([{ error: 'old-generation' }]);
    expect([world.hasRoot(slow.manifest), world.hasRoot(slower.manifest)]).toEqual([true, false]);
  });

  test('it runs although no storage coordinator lasts for its interval', async () => {
    const world = await CoordinatorWorld.opened();
    await world.prepare(10);
    for (let move = 1; move <= 6; move++) {
      await world.run(GARBAGE_COLLECTION_MS / 2);
      world.moveCoordinator((move % 3) + 1);
    }
    expect(world.keys('objects')).toEqual([]);
  });

  test('a commit that is not replicated frees nothing', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1, 2] });
    const manifest = manifestOf(await world.upload(10));
    await world.run(2 * GARBAGE_COLLECTION_MS + SAVE_MS);
    const item = await world.prepare(20);
    world.node(2).process.pause();
    await expect(world.settle(world.coordinator.commit([item]))).rejects.toThrow('cannot replicate');
    await world.run(THREE_COLLECTIONS_MS);
    expect(world.hasRoot(manifest)).toBe(true);
  });

  test('a damaged root stops it in its generation, and a problem names the partition', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    const key = world.key(1);
    const manifest = manifestOf(await world.upload(10, key));
    for (const each of world.keys('objects')) world.bucket.objects.set(each, new Uint8Array(50));
    await world.prepare(10);
    await world.run(2 * THREE_COLLECTIONS_MS);
    const topics = [{ topic: 't', partitions: [1] }];
    expect(world.problems).toMatchObject([{ ...problem('sweep-stopped', 'damaged'), topics }]);
    expect([world.keys('objects').length, (await poll(world)).generation]).toEqual([2, 3]);
    await world.call((client) => client.commit([{ key, manifest: { ...manifest, root: undefined, start: 10 } }]));
    await world.run(GARBAGE_COLLECTION_MS + SAVE_MS);
    expect([world.keys('objects'), world.problems]).toEqual([[], []]);
  });

  test('without the right to delete, manifests are saved and a problem shows', async () => {
    const world = await CoordinatorWorld.opened({ replicas: [1] });
    world.bucket.inject({ kind: 'denied', operation: 'delete' });
    await world.prepare(5);
    await world.upload(10);
    await world.run(THREE_COLLECTIONS_MS);
    expect((await world.openManifest()).answers).toMatchObject([{ saved: { stableEnd: 10 } }]);
    expect(world.problems).toMatchObject([problem('sweep-stopped', 'other cluster manifests')]);
    world.bucket.heal();
    await world.until(() => world.bucket.objects.size === 2);
  });
});
