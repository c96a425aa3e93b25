import { describe, expect, test } from 'vitest';
import type { Entry, SentEntry } from '../src/history-file/entry.ts';
import { reportPage } from '../src/report/page.ts';
import { judge } from '../src/report/verdict.ts';
import { readScenario } from '../src/scenarios/read-scenario.ts';

const scenario = (others: object = {}) =>
  readScenario(
    JSON.stringify({ name: 'x', workloads: [{ kind: 'produce', partitions: 1 }], goals: { gapMsP99: 100 }, ...others }),
    'x.json',
  );
const run = (others?: object): Entry => ({
  kind: 'run',
  format: 1,
  scenario: scenario(others),
  startedAt: 0,
  topics: ['t'],
});
const sent = (sequence: number, atMs: number): SentEntry => ({
  kind: 'sent',
  atMs,
  load: 0,
  key: 'a',
  sequence,
  outcome: 'acknowledged',
  partition: 0,
  offset: sequence,
  tookMs: 2,
});
const found = (sequence: number): Entry => ({
  kind: 'found',
  load: 0,
  partition: 0,
  offset: sequence,
  key: 'a',
  sequence,
});
const fault = (phase: 'begins' | 'repairs' | 'over', atMs: number): Entry => {
  return { kind: 'fault', atMs, phase, name: 'kill leader', detail: '<script>' };
};
const leaders: Entry = { kind: 'leaders', atMs: 0, load: 0, leaders: [1] };
const end: Entry = { kind: 'end', atMs: 1000 };

const HISTORY: readonly Entry[] = [
  run(),
  leaders,
  sent(0, 10),
  fault('begins', 20),
  sent(1, 90),
  fault('repairs', 100),
  sent(2, 130),
  fault('over', 140),
  found(0),
  found(1),
  found(2),
  end,
];

describe('verdict', () => {
  test('the gap of a fault counts from the last acknowledgement before it to its repair', () => {
    const { figures, checks } = judge(HISTORY);
    expect(figures.faults).toMatchObject([{ name: 'kill leader', gapMs: 80, repairGapMs: 40 }]);
    expect(checks.map(({ name, result }) => `${name}: ${result}`)).toEqual([
      'produce 1: kept',
      'client errors: told',
      'gap p50, kill leader: told',
      'gap p99, kill leader: kept',
    ]);
  });

  test.each([
    { count: 0, doubt: '', goal: 0, result: 'kept' },
    { count: 1, doubt: '', goal: 0, result: 'missed' },
    { count: 0, doubt: 'no answer', goal: 0, result: 'missed' },
    { count: 1, doubt: '', goal: undefined, result: 'told' },
  ])('$count demotions with the doubt $doubt and the goal $goal are $result', ({ count, doubt, goal, result }) => {
    const { checks } = judge([
      run({ goals: { demotions: goal } }),
      { kind: 'demotions', count, doubt, examples: [] },
      end,
    ]);
    expect(checks.find(({ name }) => name === 'demotions')?.result).toBe(result);
  });

  test.each<[string, readonly Entry[], string]>([
    [
      'a lost record',
      HISTORY.filter((entry) => !(entry.kind === 'found' && entry.sequence === 1)),
      'produce 1: violated',
    ],
    ['nothing acknowledged', [run(), leaders, end], 'produce 1: violated'],
    [
      'a cluster that does not recover',
      [...HISTORY.slice(0, -1), { kind: 'stuck', atMs: 900, message: 'in vain' }, end],
      'recovery: violated',
    ],
    [
      'a gap above the goal',
      HISTORY.map((entry) => (entry === HISTORY[4] ? sent(1, 120) : entry)),
      'gap p99, kill leader: missed',
    ],
  ])('%s is reported', (_, history, check) => {
    expect(judge(history).checks.map(({ name, result }) => `${name}: ${result}`)).toContain(check);
  });

  test('a silent workload without measuresGaps does not lengthen a gap', () => {
    const workloads = [{ kind: 'produce' }, { kind: 'bank', measuresGaps: false }];
    const { figures } = judge([run({ workloads }), { ...leaders, load: 1 }, ...HISTORY.slice(1)]);
    expect(figures.faults[0]?.gapMs).toBe(80);
  });

  test('a fault without an end has the open gap', () => {
    const stuck: Entry = { kind: 'stuck', atMs: 900, message: 'in vain' };
    const { figures } = judge([...HISTORY.slice(0, 4), stuck, found(0), end]);
    expect(figures.faults[0]?.gapMs).toBe(890);
  });

  test.each([
    ['without an end', HISTORY.slice(0, -1), 'has no end'],
    ['without a run entry', HISTORY.slice(1), 'does not begin with a run entry'],
  ])('a history %s is rejected', (_, history, message) => {
    expect(() => judge(history)).toThrow(message);
  });
});

test('report page: text of the scenario and of faults is escaped', () => {
  const page = reportPage(judge([run({ about: '<img src=x>' }), ...HISTORY.slice(1)]));
  expect(page).toContain('&lt;img src=x&gt;');
  expect(page).toContain('&lt;script&gt;');
  expect(page).not.toContain('<img');
  expect(page).not.toContain('<script');
  expect(page).not.toMatch(/https?:|src=["']/);
});
