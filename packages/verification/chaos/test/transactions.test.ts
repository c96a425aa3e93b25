import { describe, expect, test } from 'vitest';
import type { Entry, FoundEntry, SumEntry } from '../src/history-file/entry.ts';
import { reportPage } from '../src/report/page.ts';
import { judge } from '../src/report/verdict.ts';
import { readScenario } from '../src/scenarios/read-scenario.ts';
import { Ledger } from '../src/workloads/bank/ledger.ts';
import { TransactionCounter } from '../src/workloads/pipeline/transaction-counter.ts';

const run = (workload: object): Entry => {
  const scenario = readScenario(JSON.stringify({ name: 'x', workloads: [workload] }), 'x.json');
  return { kind: 'run', format: 1, scenario, startedAt: 0, topics: ['t'] };
};
const sent = (sequence: number): readonly Entry[] => {
  const record = { load: 0, key: 'a', sequence, partition: 0, offset: sequence };
  return [
    { kind: 'sent', atMs: 10, outcome: 'acknowledged', tookMs: 1, ...record },
    { kind: 'found', ...record },
  ];
};
const transactions: Entry = { kind: 'transactions', load: 0, committed: 2, aborted: 1, gapMs: 70 };
const end: Entry = { kind: 'end', atMs: 1000 };
const resultsOf = (history: readonly Entry[]): readonly string[] =>
  judge(history).checks.map(({ name, result }) => `${name}: ${result}`);

describe('pipeline verdict', () => {
  const output = (sequence: number, offset: number): Entry => {
    const record: Omit<FoundEntry, 'kind'> = { load: 0, partition: 0, offset, key: 'a', sequence };
    return { kind: 'output', ...record };
  };
  const history = (outputs: readonly Entry[]): readonly Entry[] => [
    run({ kind: 'pipeline' }),
    ...sent(0),
    ...sent(1),
    { kind: 'visible', atMs: 20, load: 0, counts: [2] },
    { kind: 'killed', atMs: 30, load: 0, processor: 'processor-1' },
    ...outputs,
    transactions,
    end,
  ];

  test('one output for each input keeps the guarantee, with figures and marks in the timeline', () => {
    const verdict = judge(history([output(0, 0), output(1, 2)]));
    expect(verdict.checks[1]).toMatchObject({ name: 'pipeline 1, outputs', result: 'kept' });
    expect(verdict.checks[1]?.detail).toContain('2 transactions committed, 1 aborted, longest gap 70 ms');
    expect(verdict.checks[1]?.detail).toContain('1 processors killed');
    expect(reportPage(verdict)).toContain('class="kill-line"');
  });

  test.each([
    ['missing output', [output(0, 0)]],
    ['repeated output', [output(0, 0), output(1, 2), output(1, 4)]],
    ['output in the wrong order', [output(1, 0), output(0, 2)]],
    ['output without an input', [output(0, 0), output(1, 2), output(2, 4)]],
  ])('%s is reported', (_, outputs) => {
    expect(resultsOf(history(outputs))).toContain('pipeline 1, outputs: violated');
  });
});

describe('bank verdict', () => {
  const sum = (changes: Partial<SumEntry> = {}): Entry => {
    return { kind: 'sum', atMs: 5, load: 0, reader: 'reader-1', sum: 2000, transfers: 2, half: 0, ...changes };
  };
  const history = (sums: readonly Entry[]): readonly Entry[] => [
    run({ kind: 'bank', tellers: 1, accounts: 2 }),
    ...sent(0),
    ...sums,
    transactions,
    end,
  ];

  test('a transfer of which a reader has one record so far is allowed until the end', () => {
    expect(resultsOf(history([sum({ half: 1 }), sum()]))).toContain('bank 1, sum: kept');
  });

  test.each([
    ['another sum', [sum(), sum({ sum: 2001 }), sum()]],
    ['half a transfer at the end', [sum(), sum({ half: 1 })]],
    ['no transfer in the sum', [sum({ transfers: 0 })]],
  ])('%s is reported', (_, sums) => {
    expect(resultsOf(history(sums))).toContain('bank 1, sum: violated');
  });
});

test('ledger: a transfer counts when both records have arrived, and a repeated record stays half', () => {
  const ledger = new Ledger(100);
  ledger.add({ transfer: 'a', amount: -7 });
  expect(ledger.state).toEqual({ sum: 100, transfers: 0, half: 1 });
  ledger.add({ transfer: 'a', amount: 7 });
  expect(ledger.state).toEqual({ sum: 100, transfers: 1, half: 0 });
  ledger.add({ transfer: 'a', amount: 7 });
  ledger.add({ transfer: 'b', amount: -1 });
  ledger.add({ transfer: 'b', amount: 2 });
  expect(ledger.state).toEqual({ sum: 101, transfers: 2, half: 1 });
});

test('transaction counter: transactions without visible records are aborted', () => {
  const counter = new TransactionCounter();
  const of = (name: string) => ({ headers: [{ name: 'transaction', value: new TextEncoder().encode(name) }] });
  for (const name of ['a', 'a', 'b']) counter.committed(of(name));
  for (const name of ['a', 'a', 'b', 'c', 'c']) counter.written(of(name));
  expect(counter.counts).toEqual({ committed: 2, aborted: 1 });
});
