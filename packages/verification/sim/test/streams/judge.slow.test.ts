/** For the same input, a stream application has the results of a batch. `JUDGE_SEEDS=20-29` selects seeds. */
import { env } from 'node:process';
import { sampled, sized } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { drawCase, TROUBLES } from './cases.ts';
import { runOnCluster } from './cluster-run.ts';
import { runInDriver } from './driver-run.ts';
import { KINDS } from './kinds.ts';
import { drawTwoBacklogs, faultOfTwoBacklogs } from './two-backlogs.ts';
import { caseText, faultOf } from './verdict.ts';

const LOG_LINES = 30;
/** Stream time followed one record with a wrong clock, because a quiet time came after it. */
const WRONG_BEFORE_QUIET = 2_009;
/** The updates of a count by a new key had the times of their arrival order. */
const FAILED_ONCE = [166, 787, WRONG_BEFORE_QUIET];
/** A quiet topic did not take the time of the other one, and an update of the same ms as a record was no dead letter. */
const FAILED_IN_DRIVER = [1_589, 8_981, WRONG_BEFORE_QUIET];
/**
 * One record is under a minute ahead; a stream lags behind a computed table; a table lags before an aggregate; a joined
 * record has a wrong time in the past.
 */
const RARE = [194, 1_666, 4_394, 1_448];

const SELECTION = env['JUDGE_SEEDS'];
const [FIRST = 0, LAST = FIRST] = (SELECTION ?? '0-999').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);

describe('streams and the batch model', () => {
  const onCluster = SELECTION
    ? SEEDS
    : sampled(
        [...new Set([...FAILED_ONCE, ...RARE, ...SEEDS])],
        FAILED_ONCE.length + RARE.length + KINDS.length + TROUBLES.length,
      );

  test.for(onCluster)('seed %i on a cluster', async (seed) => {
    const drawn = drawCase(seed);
    const outcome = await runOnCluster(drawn);
    const fault = faultOf(drawn, outcome);
    if (fault !== undefined) expect.fail([caseText(drawn), fault, ...outcome.log().slice(-LOG_LINES)].join('\n'));
  });

  test.for(SELECTION ? SEEDS : sampled([...new Set([0, 3, ...SEEDS.slice(0, 100)])], 3))(
    'seed %i in two backlogs',
    async (seed) => {
      const drawn = drawTwoBacklogs(seed);
      const fault = faultOfTwoBacklogs(drawn, await runOnCluster(drawn));
      if (fault !== undefined) expect.fail(`${caseText(drawn)}\n${fault}`);
    },
  );

  test('the test driver has the same results', () => {
    const count = sized({ usual: KINDS.length * TROUBLES.length, nightly: SEEDS.length });
    for (const seed of [...FAILED_IN_DRIVER, ...SEEDS.slice(0, count)]) {
      const drawn = drawCase(seed);
      const fault = faultOf(drawn, runInDriver(drawn));
      if (fault !== undefined) expect.fail(`${caseText(drawn)}\n${fault}`);
    }
  });

  test.for([
    [109, 'stops', 'by retention'],
    [263, 'stops', 'has missed deletions'],
    [201, 'letters', 'a'],
    [560, 'letters', 'a'],
  ] as const)('the trouble of seed %i has an effect: its %s', async ([seed, part, text]) => {
    expect((await runOnCluster(drawCase(seed)))[part][0]).toContain(text);
  });

  test.for([126, 962])('seed %i has a table whose producer lags, and idleWaitMs covers that', async (seed) => {
    const drawn = { ...drawCase(seed), idleWaitMs: 8_000 };
    expect(faultOf(drawn, await runOnCluster(drawn))).toBeUndefined();
  });

  test('with the default idleWaitMs, dead letters account for all that a lagging table changes', async () => {
    const drawn = drawCase(962);
    const outcome = await runOnCluster(drawn);
    expect(faultOf(drawn, outcome)).toBeUndefined();
    expect(faultOf(drawn, { ...outcome, letters: [] })).toContain('are missing');
  });
});
