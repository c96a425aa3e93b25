import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RecordRuns, type Run } from '../../src/runs/record-runs.ts';

const itself = (state: number): number => state;

function filled(states: readonly number[]): RecordRuns<number> {
  const runs = new RecordRuns<number>(0, (left, right) => (left.state === right.state ? left.state : undefined));
  for (const [offset, state] of states.entries()) runs.append(offset + 1, state);
  return runs;
}

function runsOf(states: readonly number[], startOffset: number): readonly Run<number>[] {
  const runs: { first: number; end: number; state: number }[] = [];
  for (const [first, state] of [...states.entries()].slice(startOffset)) {
    const last = runs.at(-1);
    if (last?.state === state) last.end++;
    else runs.push({ first, end: first + 1, state });
  }
  return runs;
}

test('record runs: they agree with an array of single records, over many blocks', async () => {
  const step = fc.record({
    kind: fc.constantFrom('update', 'update', 'update', 'append', 'start'),
    at: fc.nat(1000),
    count: fc.constantFrom(1, 1, 2, 40, 200),
    state: fc.nat(4),
  });
  const agrees = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const states = Array.from({ length: 1000 }, (_, offset) => 2 + (offset % 3));
    const runs = filled(states);
    let start = 0;
    for (const { kind, at, count, state } of steps) {
      if (kind === 'append') runs.append(states.push(...new Array<number>(count).fill(state)), state);
      else if (kind === 'start') {
        start = Math.min(start + count, states.length);
        runs.startAt(start);
      } else {
        const first = Math.max(at, start);
        states.fill(state, first, first + count);
        runs.update(first, Math.min(first + count, states.length), () => state);
      }
      const expected = runsOf(states, start);
      expect(JSON.stringify([...runs.within()])).toBe(JSON.stringify(expected));
      expect(runs.count).toBe(expected.length);
      expect([...runs.atMost(itself, 1)]).toEqual(expected.filter((run) => run.state <= 1));
    }
  });
  await fc.assert(agrees, { numRuns: 40, seed: propertySeed(932) });
});

test('record runs: a search after a change looks only at the runs near it', () => {
  const runs = filled(Array.from({ length: 20_000 }, (_, offset) => offset + 1));
  let looks = 0;
  const counted = (state: number): number => {
    looks++;
    return state;
  };
  expect([...runs.atMost(counted, 0)]).toEqual([]);
  looks = 0;
  runs.update(15_000, 15_001, () => 0);
  expect([...runs.atMost(counted, 0)]).toEqual([{ first: 15_000, end: 15_001, state: 0 }]);
  expect(looks).toBeLessThan(500);
});
