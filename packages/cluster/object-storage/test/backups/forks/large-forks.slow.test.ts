import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { ForkWorld, RARE_ROUNDS, record } from './fork-world.ts';

const PARTITIONS = 70;

/** Returns a cluster with the topic `wide`, and the spec of a fork that ends within an extent of each partition. */
async function wideWorld(seed: string) {
  const world = await ForkWorld.tiered(seed, {}, { ...RARE_ROUNDS, roundBytes: 64_000 });
  const configs = { 'remote.storage.enable': 'true' };
  await world.settle(
    world.admin.createTopics([{ name: 'wide', partitions: PARTITIONS, replicationFactor: 1, configs }]),
  );
  const producer = world.user.producer();
  const sendToAll = (value: string) =>
    world.settle(
      Promise.all(
        Array.from({ length: PARTITIONS }, (_, partition) => producer.send('wide', { ...record(value), partition })),
      ),
    );
  await sendToAll('full'.repeat(300));
  await sendToAll('early');
  const timeMs = world.nowMs;
  await world.run(100);
  await sendToAll('late'.repeat(300));
  const spec = { source: 'wide', name: 'second', timeMs };
  expect(await world.fork({ ...spec, name: 'first' })).toMatchObject({ isPartial: false, warnings: [] });
  return { world, spec };
}

test('large forks: damage at the end of a partition makes the fork partial', async () => {
  const { world, spec } = await wideWorld('damaged');
  // Only the longest extents have the last record of the fork. Another may have just a later one.
  const extents = world.extents.map((key) => present(world.bucket.objects.get(key), key));
  present(extents.toSorted((left, right) => left.length - right.length).at(-1), 'an extent').fill(0);
  expect(await world.fork(spec)).toMatchObject({
    isPartial: true,
    warnings: [expect.stringContaining('are damaged in')],
  });
});

test('large forks: partitions that a slow bucket leaves unchecked make the fork partial', async () => {
  const { world, spec } = await wideWorld('slow');
  world.bucket.inject({ kind: 'slow', operation: 'get', keyPart: 'objects', delayMs: 1500 });
  const warnings = [expect.stringContaining('6 of 70 partitions')];
  expect(await world.settle(world.admin.forkTopic(spec))).toMatchObject({ isPartial: true, warnings });
});
