/** Two worlds with one seed have the same disks, hosts and ids. They take turns at one bucket. */
import { ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { CoordinatorWorld, manifestOf, SAVE_MS } from './coordinator-world.ts';

const GARBAGE_COLLECTION_MS = 240 * SAVE_MS;
/** A new storage coordinator deletes nothing for this time. */
const WAIT_MS = GARBAGE_COLLECTION_MS / 12;

/**
 * Returns a cluster with one saved manifest, shortly before the first garbage collection that could delete its root.
 */
async function cluster() {
  const world = await CoordinatorWorld.opened({
    replicas: [1],
    tuning: { garbageCollectionMs: GARBAGE_COLLECTION_MS },
  });
  const manifest = manifestOf(await world.upload(10));
  await world.run(2 * GARBAGE_COLLECTION_MS - 5 * SAVE_MS);
  return { world, manifest };
}

function handOver(from: CoordinatorWorld, to: CoordinatorWorld): void {
  to.bucket.objects.clear();
  for (const [key, bytes] of from.bucket.objects) to.bucket.objects.set(key, bytes);
}

async function runBoth(first: CoordinatorWorld, second: CoordinatorWorld, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += SAVE_MS) {
    await first.run(SAVE_MS);
    handOver(first, second);
    await second.run(SAVE_MS);
    handOver(second, first);
  }
}

function deleteKeys(world: CoordinatorWorld, part: string): void {
  for (const key of [...world.bucket.objects.keys()]) if (key.includes(part)) world.bucket.objects.delete(key);
}

const pinsOf = (world: CoordinatorWorld) => [...world.bucket.objects.keys()].filter((key) => key.includes('/pins/'));

test('copies: an exact copy that saves first deletes nothing, and the original can take its cluster folder back', async () => {
  const [{ world: original, manifest }, { world: copy }] = [await cluster(), await cluster()];
  const { storeId } = original.controller.image;
  expect(copy.controller.image.storeId).toBe(storeId);
  await copy.ask(ControllerService.deleteTopics, { names: ['t'], topicIds: [] });
  await copy.start(1);
  // The copy's garbage collection is due, and the original is off for half of the wait.
  await copy.run(WAIT_MS / 2);
  handOver(copy, original);
  await runBoth(original, copy, 2 * WAIT_MS);
  expect(original.hasRoot(manifest)).toBe(true);
  const nextStep = expect.stringContaining(`${storeId}/pins/${storeId}-0000000000-`);
  expect(original.problems).toMatchObject([{ kind: 'catalog-not-saved', nextStep }]);
  expect(copy.problems).toMatchObject([{ kind: 'sweep-stopped', nextStep }]);

  deleteKeys(original, '/catalogs/');
  await original.run(2 * SAVE_MS);
  deleteKeys(original, `/pins/${storeId}-0000000000-`);
  await original.run(GARBAGE_COLLECTION_MS);
  expect([original.problems, pinsOf(original), original.hasRoot(manifest)]).toEqual([[], [], true]);
  await original.destroyCoordinators();
  expect(manifestOf(await original.openManifest()).end).toBe(10);
});

test('copies: an idle original notices within the wait that its cluster manifest was replaced', async () => {
  const open = () => CoordinatorWorld.opened({ replicas: [1], tuning: { garbageCollectionMs: GARBAGE_COLLECTION_MS } });
  const [original, copy] = [await open(), await open()];
  await copy.start(1);
  await copy.upload(10);
  await copy.run(2 * SAVE_MS);
  handOver(copy, original);
  await original.run(WAIT_MS / 2);
  expect(pinsOf(original)).toHaveLength(2);
});

test('copies: a storage coordinator that was replaced does not take its successor for another cluster', async () => {
  const world = await CoordinatorWorld.opened();
  await world.upload(10);
  // The old coordinator's saves fail until the new one has saved.
  const heal = world.bucket.inject({ kind: 'unavailable', client: 'broker-1' });
  await world.run(3 * SAVE_MS);
  heal();
  world.bucket.inject({ kind: 'slow', client: 'broker-1', operation: 'list', delayMs: 3 * SAVE_MS });
  await world.run(1.5 * SAVE_MS);
  world.moveCoordinator(2);
  await world.upload(20);
  await world.run(20 * SAVE_MS);
  expect([world.problems, pinsOf(world).filter((key) => !key.includes('-end-'))]).toEqual([[], []]);
});
