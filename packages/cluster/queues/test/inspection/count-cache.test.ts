import { expect, test } from 'vitest';
import { CountCaches } from '../../src/inspection/count-cache.ts';
import { QueueTally } from '../../src/state/queue-tally.ts';

test('count memory: it knows no record behind its limit, and has room again when records are done', () => {
  const memory = new CountCaches().of('queue', 0);
  for (let at = 0; at < 25_000; at++) memory.add({ first: at, end: at + 1, due: at + 1 });
  const tally = new QueueTally(100);
  expect(memory.count({ first: 10, end: 25_000, dueMsMin: 0, count: 0 }, tally)).toBe(20_000);
  expect([tally.waiting, tally.delayed, memory.isFull]).toEqual([90, 19_900, true]);
  memory.forgetBefore(10);
  expect(memory.isFull).toBe(false);
});
