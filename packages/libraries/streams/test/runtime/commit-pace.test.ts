import { expect, test } from 'vitest';
import { CommitPace } from '../../src/runtime/commit-pace.ts';

/** Returns the times of the commits in the first 450 ms. A commit takes no time. */
function commitsOf(worksAt: (nowMs: number) => boolean, isDrainedAt: (nowMs: number) => boolean): number[] {
  const pace = new CommitPace({ intervalMs: 100, mayBeEarly: true });
  const times: number[] = [];
  for (let [nowMs, workCount] = [0, 0]; nowMs < 450; nowMs++) {
    if (worksAt(nowMs)) workCount++;
    pace.note(workCount, nowMs);
    if (!pace.isDue(nowMs, () => isDrainedAt(nowMs))) continue;
    pace.begun(nowMs);
    times.push(nowMs);
  }
  return times;
}

test('commit pace: a backlog is committed once in each interval, and at its end', () => {
  const isBehind = (nowMs: number): boolean => nowMs < 330;
  expect(commitsOf(isBehind, (nowMs) => !isBehind(nowMs))).toEqual([0, 100, 200, 300, 330, 430]);
});

test('commit pace: steady traffic uses up the early commits, and a pause brings them back', () => {
  const worksAt = (nowMs: number): boolean => nowMs < 250 || nowMs === 340 || nowMs === 350;
  const early = Array.from({ length: 16 }, (_, index) => index);
  expect(commitsOf(worksAt, () => true)).toEqual([...early, 115, 215, 315, 340, 350]);
});
