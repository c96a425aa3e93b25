import { expect, test } from 'vitest';
import { runJob } from '../../src/command/run-job.ts';
import { addCoverage, emptyCoverage } from '../../src/coverage.ts';
import type { SeedResult } from '../../src/run-seed.ts';

/**
 * A handful, because they all run on one core. They were chosen for their coverage. CI runs more with `npm run sim --
 * --ci`.
 */
const SEEDS = [1, 2, 3, 4, 7, 11, 12, 16];

async function run(seed: number): Promise<SeedResult> {
  return (await runJob({ seed, only: undefined, planted: undefined })).result;
}

const results = new Map<number, SeedResult>();

/** Runs the seed once for all tests. */
async function resultOf(seed: number): Promise<SeedResult> {
  const result = results.get(seed) ?? (await run(seed));
  results.set(seed, result);
  return result;
}

test.each([7, 10])('simulation: seed %i replays event by event', async (seed) => {
  const [first, second] = [await resultOf(seed), await run(seed)];
  expect(second.traceHash).toBe(first.traceHash);
  expect(second.eventCount).toBe(first.eventCount);
  expect(second.coverage).toEqual(first.coverage);
});

test('simulation: two seeds run differently', async () => {
  expect((await resultOf(7)).traceHash).not.toBe((await resultOf(10)).traceHash);
});

const seen = emptyCoverage();

test.each(SEEDS)('simulation: seed %i loses nothing, and the cluster recovers', async (seed) => {
  const { failure, coverage, isThin } = await resultOf(seed);
  addCoverage(seen, coverage);
  expect(failure?.message).toBeUndefined();
  expect(isThin).toBe(false);
});

test('simulation: these seeds together cover every counter', () => {
  expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([]);
});
