import { expect, test } from 'vitest';
import { RateWindow } from '../../src/rate/rate-window.ts';

const RATE = { rateLimit: 10, rateWindowMs: 5000 };

test.each([
  ['unused permits are free at once, used ones a window after their use', { sequence: 6, usedSequence: 5 }, 8, 5060],
  ['a grant that has not arrived is free', { sequence: 6, usedSequence: 4 }, 10, 101],
  ['a grant whose report went to another broker counts as used', { sequence: 8, usedSequence: 7 }, 4, 5060],
  [
    'a late request frees nothing, and a grant without a report counts from its end',
    { sequence: 4, usedSequence: 3 },
    4,
    6500,
  ],
])('rate window: %s', (_, report, free, allFreeMs) => {
  const window = new RateWindow();
  window.grant('a', { sequence: 5, count: 6, endMs: 1500 });
  window.settle({ holder: 'a', used: 2, usedAgoMs: 40, ...report }, RATE, 100);
  expect([100, allFreeMs - 1, allFreeMs].map((nowMs) => window.free(RATE, nowMs))).toEqual([free, free, 10]);
});
