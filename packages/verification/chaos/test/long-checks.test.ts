import { describe, expect, test } from 'vitest';
import type { Entry } from '../src/history-file/entry.ts';
import { reportPage } from '../src/report/page.ts';
import { failedChecks, judge } from '../src/report/verdict.ts';
import { readScenario } from '../src/scenarios/read-scenario.ts';

/** As jobs, these are plain, delayed, flaky, doomed and plain. */
const ALL = [0, 1, 2, 3, 4];
const record = (sequence: number) => ({ load: 0, key: 'key-0', sequence, partition: 0, offset: sequence });
const output = (sequence: number, others = {}): Entry => ({
  kind: 'output',
  ...record(sequence),
  count: sequence + 1,
  ...others,
});

function verdictOf(kind: string, entries: readonly Entry[], others = {}) {
  const workloads = [{ kind, retentionMs: 1000 }, { kind: 'produce' }];
  const scenario = readScenario(JSON.stringify({ name: 'x', workloads, ...others }), 'x');
  const log = [0, 1].flatMap((load) =>
    ALL.flatMap((sequence): Entry[] => [
      { kind: 'sent', atMs: 0, outcome: 'acknowledged', tookMs: 1, ...record(sequence), load },
      { kind: 'found', ...record(sequence), load },
    ]),
  );
  return judge([
    { kind: 'run', format: 1, scenario, startedAt: 0, topics: [] },
    ...log,
    ...entries,
    { kind: 'end', atMs: 0 },
  ]);
}

function violations(kind: string, entries: readonly Entry[]): string[] {
  const violated = verdictOf(kind, entries).checks.filter(({ result }) => result === 'violated');
  return violated.flatMap(({ name, findings }) => (findings.length === 0 ? name : findings.map((each) => each.kind)));
}

describe.each(['mirror', 'stream', 'compaction'])('verdict of a %s', (kind) => {
  const of = (sequences: readonly number[]): string[] =>
    violations(
      kind,
      sequences.map((each) => output(each)),
    );
  test('all records in order are accepted', () => expect(of(ALL)).toEqual([]));
  test.each([
    ['lost', [0, 1, 2, 3]],
    ['duplicate', [0, 1, 1, 2, 3, 4]],
    ['disorder', [0, 2, 1, 3, 4]],
  ])('%s is found', (violation, sequences) => expect(of(sequences)).toContain(violation));
});

test('verdict of a stream: a state that begins again is found', () => {
  expect(
    violations(
      'stream',
      ALL.map((each) => output(each, { count: (each % 3) + 1 })),
    ),
  ).toEqual(['miscounted']);
});

describe('verdict of a queue', () => {
  const attempt = (sequence: number, others = {}): Entry => {
    return {
      kind: 'attempt',
      atMs: 0,
      ...record(sequence),
      startedMs: sequence,
      waitedMs: 2000,
      isDone: sequence !== 3,
      ...others,
    };
  };
  const sound = [...ALL.map((each) => attempt(each)), output(3)];
  test.each<[string, readonly Entry[], string[]]>([
    ['reports in any order, and a job that is done again', [attempt(0, { startedMs: 9 }), ...sound.toReversed()], []],
    ['a job that never ran', sound.slice(1), ['lost']],
    ['a job that was not retried', sound.with(2, attempt(2, { isDone: false })), ['lost']],
    ['a missing dead letter', sound.slice(0, -1), ['lost']],
    ['a job that overtakes a delayed one', sound.with(2, attempt(2, { startedMs: 0.5 })), ['disorder']],
    ['a delay that is cut short', sound.with(1, attempt(1, { waitedMs: 1999 })), ['early']],
    ['a dead letter of a sound job', [...sound, output(0)], ['given-up']],
    ['a job that nobody sent', [...sound, attempt(5)], ['phantom']],
  ])('%s', (_, entries, found) => expect(violations('queue', entries)).toEqual(found));
});

test('verdict: a later success does not hide a failed command', () => {
  const observed = (result: 'kept' | 'violated'): Entry => ({
    kind: 'observed',
    atMs: 0,
    name: 'x',
    result,
    detail: '',
  });
  expect(violations('produce', [observed('violated'), observed('kept')])).toEqual(['failed']);
});

describe('curves', () => {
  const MIB = 1024 * 1024;
  const leak = (minute: number): number => 100 + minute;
  const judged = (valueAt: (minute: number) => number, { minutes = 90, restartAt = 2 } = {}) => {
    const entries = Array.from({ length: 2 * minutes }, (_, half): Entry[] => {
      const [atMs, value] = [half * 30_000, valueAt(half / 2)];
      const process = {
        pid: half / 2 < restartAt ? 1 : 2,
        memoryBytes: value * MIB,
        descriptors: value,
        processorSeconds: 0,
      };
      return [
        { kind: 'sample', atMs, name: 'node', process, diskBytes: value * MIB },
        { kind: 'sent', atMs, outcome: 'acknowledged', tookMs: value - 99, ...record(0) },
      ];
    });
    const verdict = verdictOf('produce', entries.flat());
    const curves = verdict.checks.filter(({ name }) => /^(latency|memory|descriptors|disk),/.test(name));
    return { verdict, trends: curves.map(({ result, detail }) => `${result}, ${detail.split(':')[0]}`) };
  };

  test('a warm-up, teeth and a peak level off', () => {
    const { trends } = judged((minute) => (minute === 80 ? 900 : leak(Math.min(minute, 25)) + 10 * (minute % 3)));
    expect(trends).toEqual(Array(5).fill('kept, levels off'));
  });

  test('a leak grows, and the page draws it', () => {
    const { trends, verdict } = judged(leak);
    expect(trends).toEqual(Array(5).fill('missed, grows'));
    expect(reportPage(verdict)).toMatch(/aria-label="memory of node".*grows: 145, then 175 MiB/);
  });

  const heapRun = (valueAt: (minute: number) => number, others = {}) => {
    const process = { pid: 1, memoryBytes: 0, descriptors: 0, processorSeconds: 0 };
    const entries = Array.from({ length: 90 }, (_, minute): Entry[] => {
      const fault = { kind: 'fault', atMs: minute * 60_000, name: 'wait', detail: '' } as const;
      const bytes = valueAt(minute) * MIB;
      return [
        { ...fault, phase: 'begins' },
        { kind: 'sample', atMs: fault.atMs, name: 'node', process, heapBytes: bytes, diskBytes: bytes },
        { ...fault, atMs: fault.atMs + 1000, phase: 'over' },
      ];
    });
    const faults = Array(26).fill({ kind: 'wait' });
    return failedChecks(verdictOf('produce', entries.flat(), { faults, goals: { required: true }, ...others }));
  };

  test('a leak fails a run whose goals are required, and its peak is named', () => {
    expect(heapRun(leak).map(({ name }) => name)).toEqual(['heap, node', 'disk, node']);
    expect(heapRun(leak)[0]?.detail).toContain('peak 189 MiB at 5340 s (fault 90, wait)');
    expect(heapRun(leak, { goals: {} })).toEqual([]);
  });

  test('a level that follows the cycle of faults does not grow, whatever its phase', () => {
    for (let phase = 0; phase < 26; phase++)
      expect(heapRun((minute) => ((minute + phase) % 26 < 12 ? 200 : 100))).toEqual([]);
  });

  test('a heap that returns to its level does not grow', () => {
    const failed = heapRun((minute) => (minute < 60 || minute % 10 === 0 ? 100 : 200));
    expect(failed.map(({ name }) => name)).toEqual(['disk, node']);
  });

  test('a short run tells nothing', () => {
    expect(judged(leak, { minutes: 29 }).trends).toEqual(Array(5).fill('told, too short to tell'));
  });

  test('after a restart only the disk of a process is judged', () => {
    const notJudged = 'told, restarted, so not judged';
    expect(judged(leak, { restartAt: 50 }).trends.slice(2)).toEqual([notJudged, notJudged, 'missed, grows']);
  });
});
