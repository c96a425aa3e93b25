import { expect, test } from 'vitest';
import { SourceQueue } from '../../src/runtime/source-queue.ts';
import { SKEW_MS_MAX } from '../../src/task/progress.ts';
import type { Task } from '../../src/task/task.ts';

const HOUR_MS = 3_600_000;
const TASK: Pick<Task, 'timeOf'> = { timeOf: (_, { timestamp }) => timestamp };

const WRONG_MS = 20 * HOUR_MS;

function queueOf(end: number): SourceQueue {
  return new SourceQueue({
    source: { name: 't', isInternal: false },
    topic: 't',
    partition: 0,
    offset: 0n,
    end: BigInt(end),
    metadata: '',
    lane: 0,
    order: { aheadMs: 0, slackMs: SKEW_MS_MAX },
    wallMs: () => 48 * HOUR_MS,
  });
}

/** Returns the times of the places that a fetch with records of these times decides. */
function placesOf(queue: SourceQueue, times: number[], { isLast = true } = {}): number[] {
  const first = Number(queue.offset) + queue.count;
  const messages = times.map((timestamp, index) => {
    return { topic: 't', partition: 0, offset: BigInt(first + index), timestamp, key: null, value: null, headers: [] };
  });
  queue.push(messages, BigInt(first + times.length + Number(!isLast)), 0);
  queue.setBehind(!isLast, 0);
  const places: number[] = [];
  for (let place = queue.placeHead(TASK); place !== undefined; place = queue.placeHead(TASK)) {
    places.push(place.timeMs);
    queue.shift();
  }
  return places;
}

test.each([1, 2, 3, 7])('a wrong record at the end of a fetch delays no other: fetches of %i', (fetchCount) => {
  const times = [1_000, 2_000, WRONG_MS, 3_000, 4_000, 5_000, WRONG_MS, 6_000, 7_000, 8_000];
  const queue = queueOf(times.length);
  const places: number[] = [];
  while (times.length > 0) places.push(...placesOf(queue, times.splice(0, fetchCount), { isLast: times.length === 0 }));
  expect(places).toEqual([1_000, 2_000, 3_000, 3_000, 4_000, 5_000, 6_000, 6_000, 7_000, 8_000]);
});

test.each([
  ['two at once outvote it', [[3_000, 4_000]], [3_000, 4_000]],
  ['two in turn outvote it', [[3_000], [4_000], [5_000]], [WRONG_MS, 4_000, 5_000]],
  ['an ancient record has no vote', [[5], [3_000, 4_000]], [WRONG_MS, 3_000, 4_000]],
  ['one bears it out', [[WRONG_MS], [3_000, 4_000]], [WRONG_MS, WRONG_MS, WRONG_MS]],
])('later records vote on the last one of a partition: %s', (_, fetches, places) => {
  const queue = queueOf(3);
  expect(placesOf(queue, [1_000, 2_000, WRONG_MS])).toEqual([1_000, 2_000, WRONG_MS]);
  expect(fetches.flatMap((times) => placesOf(queue, times))).toEqual(places);
});
