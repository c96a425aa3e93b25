import { expect, test } from 'vitest';
import { Progress } from '../src/progress/progress.ts';

test("progress: a follower was caught up when it matches the leader's log end of now or of its previous answer", () => {
  const progress = new Progress({ nodeId: 2, directoryId: 'two', address: 'two:1' }, 1, 0);
  expect(progress.caughtUpMs).toBeUndefined();
  const responses = (matchIndex: number, lastIndex: number, nowMs: number): number | undefined => {
    progress.accepted(matchIndex);
    progress.compare(lastIndex, nowMs);
    return progress.caughtUpMs;
  };
  expect(responses(3, 10, 100)).toBeUndefined();
  expect(responses(9, 20, 200)).toBeUndefined();
  // It now has everything that the leader had at its first response.
  expect(responses(10, 30, 300)).toBe(100);
  // Always slightly behind a leader that keeps appending.
  expect(responses(35, 40, 400)).toBe(300);
  expect(responses(45, 50, 500)).toBe(400);
  expect(responses(45, 60, 600)).toBe(400);
  expect(responses(60, 60, 700)).toBe(700);
  expect(responses(60, 60, 800)).toBe(800);
});
