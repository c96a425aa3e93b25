/** `CARELESS_SEEDS=7-9` selects seeds, and prints what they have exercised (docs/design/simulation.md#careless-operators). */
import { env, stdout } from 'node:process';
import { sampled } from '@moldau/sim-host/test-tier';
import { afterAll, expect, test } from 'vitest';
import { violationsOf } from './checkers/index.ts';
import { exercised } from './coverage.ts';
import { runSeed, transcript } from './run-seed.ts';

const SELECTED = env['CARELESS_SEEDS'];
const [FIRST = 1, LAST = FIRST] = (SELECTED ?? '1-500').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const FIXED = [8, 16, 35, 110, 166, 217, 255, 272, 283, 317, 351, 357, 584];
/** Seeds in which every command is refused would pass all checkers. */
const REQUIRED = [
  'mirror failover ends with 0',
  'mirror failback ends with 0',
  'failover is killed',
  'a failover or failback runs beside another',
  'a count is checked: N',
  'a revocation is checked',
];

const counts = new Map<string, number>();

test.each(SELECTED ? SEEDS : sampled([...new Set([...FIXED, ...SEEDS])], FIXED.length))(
  'careless operators: seed %i',
  async (seed) => {
    const run = await runSeed(seed);
    for (const what of ['seeds', ...exercised(run)]) counts.set(what, (counts.get(what) ?? 0) + 1);
    expect(violationsOf(run.history), transcript(run)).toEqual([]);
  },
);

test('careless operators: a seed takes the same course each time', async () => {
  const [first, second] = [await runSeed(FIRST), await runSeed(FIRST)];
  expect([second.traceHash, transcript(second)]).toEqual([first.traceHash, transcript(first)]);
});

afterAll(() => {
  if (SELECTED)
    stdout.write(
      [...counts]
        .map(([what, count]) => `${what}: ${count}\n`)
        .sort()
        .join(''),
    );
  else if ((counts.get('seeds') ?? 0) >= FIXED.length)
    expect([...counts.keys()]).toEqual(expect.arrayContaining(REQUIRED));
});
