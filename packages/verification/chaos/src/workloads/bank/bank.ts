import type { MoldauError } from '@moldau/client';
import type { SentRecord } from '@moldau/history';
import { tenths } from '../../history-file/history-writer.ts';
import { AckGaps } from '../../report/ack-gaps.ts';
import { type BankSpec, sumOfAccounts } from '../../scenarios/scenario.ts';
import { until } from '../../waiting.ts';
import { TopicReader } from '../topic-reader.ts';
import type { Workload, WorkloadContext } from '../workload.ts';
import { Ledger } from './ledger.ts';
import { postingOf, SumReader } from './sum-reader.ts';
import { Teller } from './teller.ts';

/** Each transfer has two records. */
const RECORDS = 2;

/** Runs tellers that transfer money, and readers that compute the sum of all accounts. */
export function bank(spec: BankSpec, context: WorkloadContext): Workload {
  const { client, history, load, topic, signal } = context;
  const sum = sumOfAccounts(spec);
  const gaps = new AckGaps(spec.partitions, performance.now());
  let committed = 0;
  let aborted = 0;
  const onSettled = (records: readonly SentRecord[], tookMs: number, error: MoldauError | undefined): void => {
    for (const { key, sequence, outcome } of records) {
      const { partition, offset } = outcome.kind === 'acknowledged' ? outcome : { partition: -1, offset: -1n };
      if (outcome.kind === 'acknowledged') gaps.acknowledged(partition, performance.now());
      const place = { partition, offset: Number(offset), tookMs: tenths(tookMs) };
      history.write({ kind: 'sent', atMs: history.atMs, load, key, sequence, outcome: outcome.kind, ...place });
    }
    if (records.every(({ outcome }) => outcome.kind === 'acknowledged')) committed++;
    if (records.every(({ outcome }) => outcome.kind === 'refused')) aborted++;
    if (error) writeError(error);
  };
  const writeError = ({ code, message }: MoldauError): void =>
    history.write({ kind: 'error', atMs: history.atMs, load, code, message });
  const writeSum = (reader: string, state: Ledger['state']): void =>
    history.write({ kind: 'sum', atMs: history.atMs, load, reader, ...state });
  const intervalMs = (1000 * RECORDS * spec.tellers) / spec.recordsPerSecond;
  const tellers = Array.from(
    { length: spec.tellers },
    (_, index) =>
      new Teller(client, {
        name: `teller-${index + 1}`,
        topic,
        accounts: spec.accounts,
        intervalMs,
        signal,
        onSettled,
      }),
  );
  const readers = Array.from({ length: spec.readers }, (_, index) => {
    const onSum = (state: Ledger['state']): void => writeSum(`reader-${index + 1}`, state);
    return new SumReader(client, { topic, sum, signal }, { onSum, onError: writeError });
  });
  const ledger = new Ledger(sum);
  const last = new TopicReader(context, spec.retentionMs, (record, message) => {
    history.write({ kind: 'found', ...record });
    ledger.add(postingOf(message));
  });
  let gapMs = 0;
  return {
    gaps,
    finish: async () => {
      await Promise.all(tellers.map((teller) => teller.finish()));
      gapMs = Math.max(...gaps.longestMs(performance.now()));
      const isBehind = (): boolean => readers.some(({ state }) => state.half > 0 || state.transfers < committed);
      try {
        await until(
          () => !isBehind(),
          () => `the readers of ${topic} to get both records of all ${committed} transfers`,
          signal,
        );
      } finally {
        await Promise.all(readers.map((reader) => reader.close()));
      }
    },
    readBack: async () => {
      await last.finish();
      writeSum('last reader', ledger.state);
      history.write({ kind: 'transactions', load, committed, aborted, gapMs: Math.round(gapMs) });
    },
  };
}
