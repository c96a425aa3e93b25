import { describe, expect, test } from 'vitest';
import type { Entry } from '../src/history-file/entry.ts';
import { reportPage } from '../src/report/page.ts';
import { judge } from '../src/report/verdict.ts';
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

function verdictOf(kind: string, entries: readonly Entry[]) {
  const workloads = [{ kind, retentionMs: 1000 }, { kind: 'produce' }];
  const scenario = readScenario(JSON.stringify({ name: 'x', workloads }), 'x');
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

  test('a short run tells nothing', () => {
    expect(judged(leak, { minutes: 29 }).trends).toEqual(Array(5).fill('told, too short to tell'));
  });

  test('after a restart only the disk of a process is judged', () => {
    const notJudged = 'told, restarted, so not judged';
    expect(judged(leak, { restartAt: 50 }).trends.slice(2)).toEqual([notJudged, notJudged, 'missed, grows']);
  });
});
