/** `CARELESS_SEEDS=7-9,1007` selects seeds, and prints what they have exercised (docs/design/simulation.md#careless-operators). */
import { env, stdout } from 'node:process';
import { sampled, sized } from '@moldau/sim-host/test-tier';
import { afterAll, expect, test } from 'vitest';
import { violationsOf } from './checkers/index.ts';
import { exercised } from './coverage.ts';
import { type Run, runSeed, transcript } from './run-seed.ts';
import { FIRST_BUSY_SEED } from './stage.ts';

const SELECTED = env['CARELESS_SEEDS'];
const SEEDS = (SELECTED ?? `1-250,${FIRST_BUSY_SEED}-${FIRST_BUSY_SEED + 249}`).split(',').flatMap((range) => {
  const [first = 1, last = first] = range.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
const FIXED = [8, 16, 35, 110, 166, 217, 255, 272, 283, 317, 351, 357, 584, 1001, 1002, 1005, 1053, 1236];
/** Seeds in which every command is refused would pass all checkers. */
const REQUIRED = [
  'mirror failover ends with 0',
  'mirror failback ends with 0',
  'failover is killed',
  'a failover or failback runs beside another',
  'a count is checked: N',
  'a revocation is checked',
  'sums are checked',
];
/** One busy seed may lack any of these. */
const REQUIRED_AT_NIGHT = [
  'a broker restarts',
  'a controller restarts',
  'all nodes of a site lose power',
  'a forced failover leaves the side of the business',
  'a record is committed in the west',
  'a job is finished in the west',
  'a schema is registered in the west',
  'a transfer commits in the west',
  'a password is checked after a failover',
  'a revoked password is checked',
];
const DUE = sized({ usual: REQUIRED, nightly: [...REQUIRED, ...REQUIRED_AT_NIGHT] });

const counts = new Map<string, number>();
let last: { readonly seed: number; readonly run: Run } | undefined;

test.each(SELECTED ? SEEDS : sampled([...new Set([...FIXED, ...SEEDS])], FIXED.length))(
  'careless operators: seed %i',
  async (seed) => {
    const run = await runSeed(seed);
    last = { seed, run };
    for (const what of ['seeds', ...exercised(run)]) counts.set(what, (counts.get(what) ?? 0) + 1);
    expect(violationsOf(run.history), transcript(run)).toEqual([]);
  },
);

test('careless operators: a seed takes the same course each time', async () => {
  const { seed, run: first } = last ?? { seed: FIRST_BUSY_SEED, run: await runSeed(FIRST_BUSY_SEED) };
  const second = await runSeed(seed);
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
  else if ((counts.get('seeds') ?? 0) >= FIXED.length) expect([...counts.keys()]).toEqual(expect.arrayContaining(DUE));
});
