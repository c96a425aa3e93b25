import { Ghost } from '../../src/ghost/ghost.ts';
import type {
  TransactionBatch,
  TransactionEvent,
  TransactionMarker,
  TransactionStep,
} from '../../src/ghost/transaction-history.ts';
import type { Observation } from '../../src/observation.ts';
import { broker, KEY, observation, replica, type Story } from './states.ts';

/** Returns an observation for each step, with the events of that step and all earlier ones. */
function seen(...steps: readonly (readonly TransactionEvent[])[]): readonly Observation[] {
  return steps.map((_, last) => observation({ ghost: ghostOf(steps.slice(0, last + 1).flat()) }));
}

function ghostOf(events: readonly TransactionEvent[]): Ghost {
  const ghost = new Ghost();
  for (const event of events) ghost.transactionSeen(event);
  return ghost;
}

/** A step of producer 7. From PrepareCommit or PrepareAbort on, its epoch is one higher than that of the records. */
function step(state: string, producerEpoch: number, options: Partial<TransactionStep> = {}): TransactionStep {
  const isEpochRaised = state !== 'Empty' && state !== 'Ongoing';
  const base = { kind: 'step', transactionalId: 'x', producerId: 7, partitions: [KEY] } as const;
  return { ...base, state, producerEpoch, isEpochRaised, ...options };
}

/** A batch with the record `a<offset>`. */
function batch(baseOffset: number, producerEpoch = 1, producerId = 7): TransactionBatch {
  const records = [{ offset: baseOffset, value: `a${baseOffset}` }];
  return { kind: 'batch', key: KEY, producerId, producerEpoch, baseOffset, endOffset: baseOffset + 1, records };
}

function marker(baseOffset: number, outcome: 'commit' | 'abort', producerEpoch = 2, producerId = 7): TransactionMarker {
  return { kind: 'marker', key: KEY, producerId, producerEpoch, baseOffset, endOffset: baseOffset + 1, outcome };
}

function read(isCommittedOnly: boolean, to: number, ...offsets: readonly number[]): TransactionEvent {
  const records = offsets.map((offset) => ({ offset, value: `a${offset}` }));
  return { kind: 'read', key: KEY, isCommittedOnly, from: 0, to, records };
}

function stable(events: readonly TransactionEvent[], highWatermark: number, lastStableOffset: number): Observation {
  const replicas = [replica(1, { role: 'leader', endOffset: 9, highWatermark, lastStableOffset })];
  return observation({ ghost: ghostOf(events), brokers: [broker(1, replicas)] });
}

export const TRANSACTION_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'transactions/legal-steps': [
    {
      complaint: /x goes from PrepareCommit to PrepareAbort/,
      steps: () => seen([step('Empty', 0), step('Ongoing', 0)], [step('PrepareCommit', 1)], [step('PrepareAbort', 1)]),
    },
    {
      complaint: /x goes from CompleteAbort to CompleteAbort/,
      steps: () => seen([step('PrepareAbort', 1), step('CompleteAbort', 1)], [step('CompleteAbort', 1)]),
    },
    {
      complaint: /x goes from epoch 3 to 2/,
      // A new producer id starts with epoch 0.
      steps: () =>
        seen([step('Empty', 5, { producerId: 6 }), step('Empty', 0)], [step('Ongoing', 3)], [step('Ongoing', 2)]),
    },
  ],
  'transactions/known-to-coordinator': [
    {
      complaint: /producer 7 epoch 2 begins a transaction in T:0 at 3/,
      steps: () =>
        seen(
          [step('Ongoing', 1), batch(0), batch(1)],
          [step('PrepareCommit', 2), marker(2, 'commit'), step('CompleteCommit', 2)],
          [step('Ongoing', 2, { partitions: ['T:1'] }), batch(3, 2)],
        ),
    },
  ],
  'transactions/one-outcome': [
    {
      complaint: /T:0: the transaction of producer 7 epoch 1 gets abort, decided is commit/,
      // A second marker has nothing to end.
      steps: () =>
        seen(
          [step('Ongoing', 0), batch(0, 0), step('PrepareAbort', 1), marker(1, 'abort', 1), marker(2, 'abort', 1)],
          [step('CompleteAbort', 1), step('Ongoing', 1), batch(3), step('PrepareCommit', 2)],
          [marker(4, 'abort')],
        ),
    },
    {
      complaint: /x is in CompleteCommit, but open in T:0/,
      steps: () => seen([step('Ongoing', 1), batch(0), step('PrepareCommit', 2)], [step('CompleteCommit', 2)]),
    },
    {
      complaint: /the producer of a4 is told commit/,
      // An aborted record need not exist, a committed one must.
      steps: () =>
        seen(
          [step('Ongoing', 0), batch(0, 0), step('PrepareAbort', 1)],
          [{ kind: 'ended', values: ['a0', 'a1'], outcome: 'abort' }, marker(1, 'abort', 1), step('CompleteAbort', 1)],
          [
            step('Ongoing', 1),
            batch(2),
            step('PrepareCommit', 2),
            { kind: 'ended', values: ['a2'], outcome: 'commit' },
          ],
          [{ kind: 'ended', values: ['a2', 'a4'], outcome: 'commit' }],
        ),
    },
  ],
  'transactions/markers-have-higher-epochs': [
    {
      complaint: /T:0: a marker of epoch 2 ends producer 7 epoch 2/,
      // Producer 8 uses the old protocol.
      steps: () =>
        seen(
          [batch(0), marker(1, 'commit')],
          [
            { kind: 'ending', producerId: 8, producerEpoch: 1, keepsEpoch: true },
            batch(2, 1, 8),
            marker(3, 'commit', 1, 8),
          ],
          [batch(4, 2), marker(5, 'commit')],
        ),
    },
  ],
  'transactions/last-stable-offset': [
    {
      complaint: /broker 1: T:0 is stable up to 3, at most 2 is/,
      // The marker of the first transaction is not below the high watermark of the second step.
      steps: () => {
        const events = [batch(0), marker(1, 'commit'), batch(2, 2)];
        return [stable(events, 3, 2), stable(events, 1, 0), stable(events, 3, 3)];
      },
    },
  ],
  'transactions/isolation': [
    {
      complaint: /T:0: a reader with read_committed passes the open transaction at 2, up to 3/,
      steps: () =>
        seen(
          [batch(0), marker(1, 'commit'), batch(2, 2)],
          [read(true, 2, 0), read(false, 3, 0, 2)],
          [read(true, 3, 0)],
        ),
    },
    {
      complaint: /T:0: a reader with read_committed gets \[0 a0, 2 a2\] in \[0, 4\), expected \[0 a0\]/,
      steps: () =>
        seen(
          [batch(0), marker(1, 'commit'), batch(2, 2), marker(3, 'abort', 3)],
          [read(true, 4, 0), read(false, 4, 0, 2)],
          [read(true, 4, 0, 2)],
        ),
    },
  ],
  'transactions/copied-once': [
    {
      complaint: /T:0: after 0, 0 is copied, expected 2/,
      // The aborted copy does not count.
      steps: () => {
        const copy = (baseOffset: number, producerEpoch: number): TransactionBatch => {
          const records = [{ offset: baseOffset, value: 'copy of 0@0' }];
          return { ...batch(baseOffset, producerEpoch, 8), key: 'T:1', records };
        };
        const end = (baseOffset: number, producerEpoch: number, outcome: 'commit' | 'abort'): TransactionMarker => {
          return { ...marker(baseOffset, outcome, producerEpoch, 8), key: 'T:1' };
        };
        return seen(
          [batch(0), marker(1, 'commit'), batch(2, 2), marker(3, 'commit', 3)],
          [copy(0, 0), end(1, 1, 'abort'), copy(2, 1), end(3, 2, 'commit')],
          [copy(4, 2), end(5, 3, 'commit')],
        );
      },
    },
  ],
  'transactions/nothing-hangs': [
    {
      complaint: /x is in Ongoing/,
      steps: () => seen([step('Ongoing', 1)], [{ kind: 'hanging', what: 'x is in Ongoing' }]),
    },
  ],
};
