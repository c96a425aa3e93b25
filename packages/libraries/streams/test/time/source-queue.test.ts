import { expect, test } from 'vitest';
import { SourceQueue } from '../../src/runtime/source-queue.ts';
import { SKEW_MS_MAX } from '../../src/task/progress.ts';
import type { Task } from '../../src/task/task.ts';

const HOUR_MS = 3_600_000;
const TASK: Pick<Task, 'timeOf'> = { timeOf: (_, { timestamp }) => timestamp };

test.each([1, 2, 3, 7])('a wrong record at the end of a fetch delays no other: fetches of %i', (fetchCount) => {
  const times = [1_000, 2_000, 20 * HOUR_MS, 3_000, 4_000, 5_000, 20 * HOUR_MS, 6_000, 7_000, 8_000];
  const log = times.map((timestamp, index) => {
    return { topic: 't', partition: 0, offset: BigInt(index), timestamp, key: null, value: null, headers: [] };
  });
  const end = BigInt(log.length);
  const queue = new SourceQueue({
    source: { name: 't', isInternal: false },
    topic: 't',
    partition: 0,
    offset: 0n,
    end,
    metadata: '',
    lane: 0,
    order: { aheadMs: 0, slackMs: SKEW_MS_MAX },
    wallMs: () => 48 * HOUR_MS,
  });
  const places: number[] = [];
  while (log.length > 0) {
    queue.push(log.splice(0, fetchCount), end, 0);
    queue.setBehind(log.length > 0, 0);
    for (let place = queue.placeHead(TASK); place !== undefined; place = queue.placeHead(TASK)) {
      places.push(place.timeMs);
      queue.shift();
    }
  }
  expect(places).toEqual([1_000, 2_000, 3_000, 3_000, 4_000, 5_000, 6_000, 6_000, 7_000, 8_000]);
});
