import { expect, test } from 'vitest';
import { gridCells, runGrid } from '../../src/sick-grid/grid.ts';
import { outageMs } from '../../src/sick-grid/trial.ts';

test('sick grid: long stretches without a prompt acknowledgement add up, until the end of the fault', () => {
  const everyHalfSecond = Array.from({ length: 55 }, (_, index) => 2_000 + index * 500);
  expect(outageMs(everyHalfSecond, 0)).toBe(3_000);
});

test('sick grid: a hanging disk costs about two seconds, and no wrong demotion', async () => {
  const lines: string[] = [];
  await runGrid(gridCells('readme: a disk hangs'), { seedStart: 1, seedEnd: 2 }, (line) => lines.push(line));
  expect(lines.at(-1)).toMatch(/^ +(1\.9|2\.[0-4]) +0 {2}total of all, 1 trials$/);
});
