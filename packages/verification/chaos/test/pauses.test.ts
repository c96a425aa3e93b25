import { describe, expect, test } from 'vitest';
import type { Entry } from '../src/history-file/entry.ts';
import { reportPage } from '../src/report/page.ts';
import { failedChecks, judge } from '../src/report/verdict.ts';
import { readScenario } from '../src/scenarios/read-scenario.ts';

type Progress = (atMs: number, partition: number) => Entry;

const record = { load: 0, key: 'key-0', sequence: 0, offset: 0 };
const sent: Progress = (atMs, partition) => ({
  kind: 'sent',
  ...record,
  atMs,
  partition,
  outcome: 'acknowledged',
  tookMs: 1,
});
const visible: Progress = (atMs, partition) => ({ kind: 'visible', load: 0, atMs, counts: [1 - partition, partition] });
const sum: Progress = (atMs, reader) => ({
  kind: 'sum',
  load: 0,
  atMs,
  reader: `r${reader}`,
  sum: 0,
  transfers: atMs,
  half: 0,
});

/** Two partitions progress each second for 100 s. The second one stops at 10 s, just before the first of two faults. */
function judged(name: string, progress: Progress, resumesMs: number, meanwhile?: Entry) {
  const workloads = [
    { kind: name.split(' ')[0], partitions: 2, measuresGaps: false, pauseMsMax: 30_000 },
    { kind: 'produce' },
  ];
  const scenario = readScenario(JSON.stringify({ name: 'x', workloads, goals: { required: true } }), 'x');
  const history: Entry[] = [
    { kind: 'run', format: 1, scenario, startedAt: 0, topics: [] },
    { kind: 'steady', phase: 'begins', atMs: 0 },
  ];
  for (let atMs = 1000; atMs <= 100_000; atMs += 1000) {
    if (atMs === 11_000 || atMs === 20_000)
      history.push({ kind: 'fault', phase: 'begins', atMs, name: 'cut zone', detail: '' });
    history.push(progress(atMs, 0));
    if (atMs <= 10_000 || atMs >= resumesMs) history.push(progress(atMs, 1));
    else if (meanwhile && 'atMs' in meanwhile) history.push({ ...meanwhile, atMs });
  }
  history.push({ kind: 'steady', phase: 'ends', atMs: 100_000 }, progress(500_000, 0), { kind: 'end', atMs: 500_000 });
  const verdict = judge(history);
  return { verdict, failure: failedChecks(verdict).find((check) => check.name === `pause, ${name}`)?.detail };
}

describe.each<[string, Progress]>([
  ['compaction 1 writing', sent],
  ['group 1 reading', (atMs, partition) => ({ kind: 'polled', ...record, atMs, partition, member: 'm' })],
  ['bank 1 reading', sum],
  ['pipeline 1 processing', visible],
  ['stream 1 processing', visible],
  ['mirror 1 copying', visible],
  [
    'queue 1 processing',
    (atMs, partition) => ({ kind: 'attempt', ...record, atMs, partition, startedMs: 0, waitedMs: 0, isDone: true }),
  ],
])('pauses of %s', (name, progress) => {
  test('one within the goal passes', () => expect(judged(name, progress, 40_000).failure).toBeUndefined());

  test('a longer one fails the run, and names the fault with which it began', () => {
    expect(judged(name, progress, 45_000).failure).toMatch(/^35000 ms at 10 s \(fault 1, cut zone\)/);
  });

  test('one without an end fails the run', () => {
    expect(judged(name, progress, Number.POSITIVE_INFINITY).failure).toMatch(/^90000 ms and not over/);
  });
});

test('pauses: a sum without new transfers is no progress, and the page shows the pause at its fault', () => {
  const { verdict } = judged('bank 1 reading', sum, 45_000, sum(10_000, 1));
  expect(reportPage(verdict)).toContain('bank 1 reading 35000 ms');
});
