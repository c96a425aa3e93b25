import { setImmediate } from 'node:timers/promises';
import type { DiskLane } from '@moldau/base';
import { expect, test } from 'vitest';
import { DiskLanes, type Lane } from '../src/disk-lanes.ts';

/** Queues 20 tasks in each directory, and returns how many of them run before the first one ends. */
async function running(
  poolThreads: number,
  devices: Readonly<Record<string, number>>,
  lane: DiskLane | 'names' = 'read',
): Promise<number[]> {
  const lanes = new DiskLanes(poolThreads);
  for (const [directory, device] of Object.entries(devices)) lanes.addDirectory(directory, device);
  const started: string[] = [];
  const counted = setImmediate().then(() =>
    Object.keys(devices).map((directory) => started.filter((each) => each === directory).length),
  );
  const reads = Object.keys(devices).flatMap((directory) =>
    Array.from({ length: 20 }, (_, index) =>
      lanes.laneOf(`${directory}/orders-${index}/0.log`, lane).run(() => {
        started.push(directory);
        return counted;
      }),
    ),
  );
  await Promise.all(reads);
  return counted;
}

test('disk lanes: a disk that hangs does not stop the reads of another', async () => {
  expect(await running(40, { '/data/1': 1, '/data/10': 2 })).toEqual([8, 8]);
});

test('disk lanes: the directories of one disk share its lane', async () => {
  expect(await running(40, { '/data/1': 1, 'relative/2': 1 })).toEqual([8, 0]);
});

test.each([
  [24, [2, 1, 1]],
  [40, [8, 7, 1]],
  [64, [8, 7, 1]],
  [72, [8, 8, 8]],
])('disk lanes: reads leave the other lanes their threads in a pool of %i', async (poolThreads, counts) => {
  expect(await running(poolThreads, { '/a': 1, '/b': 2, '/c': 3 })).toEqual(counts);
});

test.each([
  ['journal', 8],
  ['checkpoint', 8],
  ['bulk', 2],
  ['names', 2],
] as const)('disk lanes: a disk that hangs takes half of the lane %s', async (lane, count) => {
  expect(await running(64, { '/node': 1, '/node/mounted': 2 }, lane)).toEqual([count, count]);
});

test.each([2, 3, 4])('disk lanes: a disk works in all lanes while %i others and a store hang', async (count) => {
  const lanes = new DiskLanes(64);
  for (let disk = 0; disk <= count; disk++) lanes.addDirectory(`/${disk}`, disk);
  const names = ['journal', 'checkpoint', 'read', 'bulk', 'names'] as const;
  const lanesOf = (disk: number) => names.map((name) => lanes.laneOf(`/${disk}`, name));
  const fill = (all: Lane[], task: () => Promise<unknown>) =>
    Promise.all(all.flatMap((lane) => Array.from({ length: 20 }, () => lane.run(task))));
  const healed = Promise.withResolvers<void>();
  let [threads, done] = [0, 0];
  const sick = [lanes.watched('/0/store'), ...Array.from({ length: count }, (_, disk) => lanesOf(disk)).flat()];
  const hanging = fill(sick, () => {
    threads++;
    return healed.promise;
  });
  const healthy = fill(lanesOf(count), async () => done++);
  await setImmediate();
  expect(done).toBe(100);
  expect(threads).toBeLessThanOrEqual(56);
  healed.resolve();
  await Promise.all([hanging, healthy]);
});

test('disk lanes: a disk is named while a task of it runs', async () => {
  const lanes = new DiskLanes(64);
  lanes.addDirectory('/a', 1);
  lanes.addDirectory('/b', 2);
  const during = await lanes
    .laneOf('/b', 'names')
    .run(() => setImmediate().then(() => [0, 60_000].map((ms) => lanes.hanging(ms))));
  expect(during).toMatchObject([[{ path: '/b' }], []]);
  expect(lanes.hanging(0)).toEqual([]);
});
