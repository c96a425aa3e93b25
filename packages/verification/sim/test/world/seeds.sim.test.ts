import type { PlantedBug } from '@moldau/base';
import { expect, test } from 'vitest';
import { runJob } from '../../src/command/run-job.ts';
import { addCoverage, emptyCoverage } from '../../src/coverage.ts';
import { drawOptions } from '../../src/options.ts';
import { catches, PLANTED_CASES } from '../../src/planted/table.ts';
import type { SeedResult } from '../../src/run-seed.ts';

/**
 * A handful, because they all run on one core. They were chosen for their coverage. CI runs more with `npm run sim --
 * --ci`.
 */
const SEEDS = [1, 2, 3, 4, 7, 11, 12, 16];

async function run(seed: number, planted?: PlantedBug): Promise<SeedResult> {
  return (await runJob({ seed, only: undefined, planted })).result;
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

/** Bugs that the first few seeds catch. `npm run sim -- --table` searches for all. */
const QUICK_BUGS: readonly PlantedBug[] = [
  'shrink-before-commit',
  'follower-reports-unflushed-end',
  'truncate-to-hw',
  'group-commit-ignores-generation',
  'two-coordinators-answer',
  'last-stable-offset-ignores-open-transactions',
];
const SEEDS_MAX = 12;

test.each(QUICK_BUGS)('planted bugs: the expected check catches %s', async (bug) => {
  const planted = PLANTED_CASES.find((each) => each.bug === bug);
  const failed: (string | undefined)[] = [];
  for (let seed = 1; seed <= SEEDS_MAX && failed.length === 0; seed++) {
    const { failure } = await run(seed, bug);
    if (failure !== undefined) failed.push(failure.check);
  }
  expect(planted && failed[0] !== undefined && catches(planted, failed[0]), failed[0]).toBe(true);
});

/** A nightly run has ten times as many seeds. */
const ORDINARY_SEEDS_MAX = 1_000;

test('planted bugs: an ordinary seed that draws crash-after-truncation catches replayed-truncation-keeps-hw', async () => {
  for (let seed = 1; seed <= ORDINARY_SEEDS_MAX; seed++) {
    if (!drawOptions(seed).faultEveryMs.has('crash-after-truncation')) continue;
    const { failure } = await run(seed, 'replayed-truncation-keeps-hw');
    if (failure === undefined) continue;
    expect(failure.check).toBe('replication/true-high-watermark');
    expect((await run(seed)).failure?.message).toBeUndefined();
    return;
  }
  expect.fail('no seed catches the bug');
});
