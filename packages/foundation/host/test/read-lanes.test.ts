import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ReadLanes } from '../src/read-lanes.ts';

/** Queues 20 reads in each directory, and returns how many of them run before the first one ends. */
async function running(poolThreads: number, devices: Readonly<Record<string, number>>): Promise<number[]> {
  const lanes = new ReadLanes(poolThreads);
  for (const [directory, device] of Object.entries(devices)) lanes.addDirectory(directory, device);
  const started: string[] = [];
  const counted = setImmediate().then(() =>
    Object.keys(devices).map((directory) => started.filter((each) => each === directory).length),
  );
  const reads = Object.keys(devices).flatMap((directory) =>
    Array.from({ length: 20 }, (_, index) =>
      lanes.laneOf(`${directory}/orders-${index}/0.log`).run(() => {
        started.push(directory);
        return counted;
      }),
    ),
  );
  await Promise.all(reads);
  return counted;
}

test('read lanes: a disk that hangs does not stop the reads of another', async () => {
  expect(await running(40, { '/data/1': 1, '/data/10': 2 })).toEqual([8, 8]);
});

test('read lanes: the directories of one disk share its lane', async () => {
  expect(await running(40, { '/data/1': 1, 'relative/2': 1 })).toEqual([8, 0]);
});

test.each([
  [24, [2, 2, 0]],
  [40, [8, 8, 0]],
  [64, [8, 8, 8]],
])('read lanes: reads leave the other lanes their threads in a pool of %i', async (poolThreads, counts) => {
  expect(await running(poolThreads, { '/a': 1, '/b': 2, '/c': 3 })).toEqual(counts);
});
