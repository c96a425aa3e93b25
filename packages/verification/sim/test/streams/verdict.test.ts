import { present } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { batchResults } from './batch-model.ts';
import { type Case, drawCase, TROUBLES, type Trouble } from './cases.ts';
import { KINDS } from './kinds.ts';
import { faultOf, type Outcome } from './verdict.ts';

const CASES = Array.from({ length: KINDS.length * TROUBLES.length }, (_, seed) => drawCase(seed));

function caseOf(kind: string, trouble: Trouble): Case {
  return present(
    CASES.find((each) => each.kind === kind && each.trouble === trouble),
    'a case',
  );
}

/** Judges an outcome that is right, except for the given parts. */
function judge(of: Case, parts: Partial<Outcome>): string | undefined {
  return faultOf(of, { outputs: batchResults(of.plan, of.inputs), letters: [], stops: [], forgotten: [], ...parts });
}

describe('the judge of streams', () => {
  test('nearly all cases have results', () => {
    const empty = CASES.filter(({ plan, inputs }) => batchResults(plan, inputs).length === 0);
    expect(empty.length).toBeLessThan(CASES.length / 25);
  });

  test('it finds a missing, a repeated and a misdated result', () => {
    const of = caseOf('stateless steps', 'kills');
    const all = batchResults(of.plan, of.inputs);
    const [first, rest] = [present(all[0], 'a result'), all.slice(1)];
    expect(judge(of, {})).toBeUndefined();
    expect(judge(of, { outputs: rest })).toContain('1 are missing, and 0 others');
    expect(judge(of, { outputs: [first, ...all] })).toContain('0 are missing, and 1 others');
    expect(judge(of, { outputs: [{ ...first, timeMs: 1 }, ...rest] })).toContain('1 are missing, and 1 others');
  });

  test('disorder within the grace excuses no dead letter', () => {
    const of = caseOf('sessions', 'disorder');
    for (const { value } of of.inputs.slice(0, 30))
      expect(judge(of, { letters: [`${value}`] })).toContain('not later than the grace');
  });

  test('a stop needs a reason in the case, and must name it', () => {
    const of = caseOf('aggregation', 'pause with losses');
    const stops = ['group app has lost 3 records of a/0 by retention'];
    expect(judge(of, { stops })).toContain('without a reason');
    expect(judge(of, { stops, forgotten: of.unattended })).toBeUndefined();
    expect(judge(of, { stops: ['TypeError'], forgotten: of.unattended })).toContain('without a reason');
  });
});
