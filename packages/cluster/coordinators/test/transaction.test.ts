import { describe, expect, test } from 'vitest';
import {
  addPartitions,
  complete,
  type Decision,
  type DecisionContext,
  end,
  fence,
  initialize,
  type ProducerIdentity,
  producerOf,
  TRANSACTION_STATES,
  type Transaction,
  type TransactionState,
  verifyPartition,
} from '../src/transactions/transaction.ts';

const CONTEXT: DecisionContext & { partitionsMax: number } = { ageMs: 1000, partitionsMax: 3 };
const PARTITIONS = new Map([['t', new Set([0, 1])]]);
const TIMEOUT_MS = 60_000;

function inState(state: TransactionState, more: Partial<Transaction> = {}): Transaction {
  return {
    state,
    producerId: 7,
    producerEpoch: 3,
    previous: undefined,
    nextProducerId: undefined,
    isEpochRaised: true,
    timeoutMs: TIMEOUT_MS,
    partitions: state === 'Ongoing' || state.startsWith('Prepare') ? PARTITIONS : new Map(),
    startedMs: state === 'Empty' ? -1 : 900,
    updatedMs: 900,
    ...more,
  };
}

function outcomeOf(decision: Decision): string {
  if (decision.kind === 'rejected') return decision.error;
  if (decision.kind !== 'changed') return decision.kind;
  const { state, producerId, producerEpoch } = decision.next;
  return `${state} ${producerId}/${producerEpoch}`;
}

function next(decision: Decision): Transaction {
  if (decision.kind !== 'changed') throw new Error(outcomeOf(decision));
  return decision.next;
}

const CURRENT = { producerId: 7, producerEpoch: 3 };
const OLD = { producerId: 7, producerEpoch: 2 };

describe('transaction: decisions by state', () => {
  const requests: Readonly<Record<string, (transaction: Transaction) => Decision>> = {
    'a new producer': (each) => initialize(each, { timeoutMs: TIMEOUT_MS, current: undefined }, CONTEXT),
    'a recovering producer': (each) => initialize(each, { timeoutMs: TIMEOUT_MS, current: CURRENT }, CONTEXT),
    'a recovering old producer': (each) => initialize(each, { timeoutMs: TIMEOUT_MS, current: OLD }, CONTEXT),
    'a new partition': (each) => addPartitions(each, CURRENT, new Map([['t', new Set([2])]]), CONTEXT),
    commit: (each) => end(each, { ...CURRENT, committed: true, canRaiseEpoch: true }, CONTEXT),
    abort: (each) => end(each, { ...CURRENT, committed: false, canRaiseEpoch: true }, CONTEXT),
    'commit of an old client': (each) => end(each, { ...CURRENT, committed: true, canRaiseEpoch: false }, CONTEXT),
    'abort of an old client': (each) => end(each, { ...CURRENT, committed: false, canRaiseEpoch: false }, CONTEXT),
    'commit with an old epoch': (each) => end(each, { ...OLD, committed: true, canRaiseEpoch: true }, CONTEXT),
    timeout: (each) => fence(each, CONTEXT),
  };
  const [waits, fenced, invalid] = ['CONCURRENT_TRANSACTIONS', 'PRODUCER_FENCED', 'INVALID_TXN_STATE'];

  test.each([
    // In the order of the states: Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort.
    ['a new producer', ['Empty 7/4', 'PrepareAbort 7/4', waits, waits, 'Empty 7/4', 'Empty 7/4']],
    ['a recovering producer', ['Empty 7/4', 'PrepareAbort 7/4', waits, waits, 'Empty 7/4', 'Empty 7/4']],
    ['a recovering old producer', [fenced, fenced, fenced, fenced, fenced, fenced]],
    ['a new partition', ['Ongoing 7/3', 'Ongoing 7/3', waits, waits, 'Ongoing 7/3', 'Ongoing 7/3']],
    ['commit', [invalid, 'PrepareCommit 7/4', waits, waits, invalid, invalid]],
    ['abort', ['PrepareAbort 7/4', 'PrepareAbort 7/4', waits, waits, 'PrepareAbort 7/4', 'PrepareAbort 7/4']],
    ['commit of an old client', [invalid, 'PrepareCommit 7/3', waits, invalid, 'unchanged', invalid]],
    ['abort of an old client', [invalid, 'PrepareAbort 7/3', invalid, waits, invalid, 'unchanged']],
    ['commit with an old epoch', [fenced, fenced, fenced, fenced, fenced, fenced]],
    ['timeout', [invalid, 'PrepareAbort 7/4', invalid, invalid, invalid, invalid]],
  ])('%s', (request, expected) => {
    const outcomes = TRANSACTION_STATES.map((state) => outcomeOf((requests[request] ?? fail)(inState(state))));
    expect(outcomes).toEqual(expected);
  });
});

function fail(): never {
  throw new Error('there is no such request');
}

describe('transaction: ends', () => {
  const commit = { ...CURRENT, committed: true, canRaiseEpoch: true };

  test('a repeated end waits for the markers and then gets the same identity', () => {
    const prepared = next(end(inState('Ongoing'), commit, CONTEXT));
    expect(producerOf(prepared)).toEqual({ producerId: 7, producerEpoch: 4 });
    expect(outcomeOf(end(prepared, commit, CONTEXT))).toBe('CONCURRENT_TRANSACTIONS');
    const completed = complete(prepared, CONTEXT);
    expect(completed).toMatchObject({ state: 'CompleteCommit', producerId: 7, producerEpoch: 4 });
    expect(outcomeOf(end(completed, commit, CONTEXT))).toBe('unchanged');
    expect(outcomeOf(end(completed, { ...commit, committed: false }, CONTEXT))).toBe('INVALID_TXN_STATE');
  });

  test('a commit may be repeated in an older version of the request, but never succeeds after an abort', () => {
    const older = { ...commit, canRaiseEpoch: false };
    const ended = (committed: boolean): Transaction =>
      complete(next(end(inState('Ongoing'), { ...commit, committed }, CONTEXT)), CONTEXT);
    expect(outcomeOf(end(ended(true), older, CONTEXT))).toBe('unchanged');
    expect(outcomeOf(end(ended(false), older, CONTEXT))).toBe('PRODUCER_FENCED');
  });

  test('a late end does not touch the next transaction', () => {
    const completed = complete(next(end(inState('Ongoing'), commit, CONTEXT)), CONTEXT);
    const following = next(addPartitions(completed, producerOf(completed), PARTITIONS, CONTEXT));
    expect(outcomeOf(end(following, commit, CONTEXT))).toBe('PRODUCER_FENCED');
  });

  test('a used up epoch is followed by a new producer id, also for a repeated end', () => {
    const last = { producerId: 7, producerEpoch: 32_766 };
    const open = inState('Ongoing', last);
    expect(outcomeOf(end(open, { ...commit, ...last }, CONTEXT))).toBe('needs-producer-id');
    const prepared = next(end(open, { ...commit, ...last }, { ...CONTEXT, newProducerId: 8 }));
    expect(prepared).toMatchObject({ producerId: 7, producerEpoch: 32_767, nextProducerId: 8 });
    expect(producerOf(prepared)).toEqual({ producerId: 8, producerEpoch: 0 });
    const completed = complete(prepared, CONTEXT);
    expect(completed).toMatchObject({ producerId: 8, producerEpoch: 0, nextProducerId: undefined });
    expect(outcomeOf(end(completed, { ...commit, ...last }, CONTEXT))).toBe('unchanged');
  });

  test('a fence at the last epoch leads to a new producer id with the next producer', () => {
    const fenced = next(fence(inState('Ongoing', { producerEpoch: 32_766 }), CONTEXT));
    const completed = complete(fenced, CONTEXT);
    expect(completed).toMatchObject({ producerId: 7, producerEpoch: 32_767 });
    const request = { timeoutMs: TIMEOUT_MS, current: undefined };
    expect(outcomeOf(initialize(completed, request, CONTEXT))).toBe('needs-producer-id');
    expect(outcomeOf(initialize(completed, request, { ...CONTEXT, newProducerId: 9 }))).toBe('Empty 9/0');
  });

  test('a transaction with markers of both outcomes cannot be built', () => {
    expect(() => complete(inState('Ongoing'), CONTEXT)).toThrow('only a decided transaction is completed');
  });
});

describe('transaction: producers', () => {
  test('a producer that recovers continues after the abort of its transaction', () => {
    const request = { timeoutMs: TIMEOUT_MS, current: CURRENT };
    const prepared = next(initialize(inState('Ongoing'), request, CONTEXT));
    expect(outcomeOf(initialize(prepared, request, CONTEXT))).toBe('CONCURRENT_TRANSACTIONS');
    const completed = complete(prepared, CONTEXT);
    const initialized = next(initialize(completed, request, CONTEXT));
    expect(initialized).toMatchObject({ state: 'Empty', producerId: 7, producerEpoch: 4 });
    expect(next(initialize(initialized, request, CONTEXT))).toEqual(initialized);
  });

  test('a producer whose transaction was fenced cannot recover', () => {
    const completed = complete(next(fence(inState('Ongoing'), CONTEXT)), CONTEXT);
    const request = { timeoutMs: TIMEOUT_MS, current: CURRENT };
    expect(outcomeOf(initialize(completed, request, CONTEXT))).toBe('PRODUCER_FENCED');
    expect(outcomeOf(end(completed, { ...CURRENT, committed: false, canRaiseEpoch: true }, CONTEXT))).toBe(
      'PRODUCER_FENCED',
    );
  });

  test('a producer with an expired transactional id gets a new identity', () => {
    const request = { timeoutMs: TIMEOUT_MS, current: CURRENT };
    expect(outcomeOf(initialize(undefined, request, CONTEXT))).toBe('needs-producer-id');
    expect(outcomeOf(initialize(undefined, request, { ...CONTEXT, newProducerId: 9 }))).toBe('Empty 9/0');
  });
});

describe('transaction: partitions', () => {
  const add = (transaction: Transaction, numbers: readonly number[], from: ProducerIdentity = CURRENT): Decision =>
    addPartitions(transaction, from, new Map([['t', new Set(numbers)]]), CONTEXT);

  test('the first partition sets the start, the next ones keep it', () => {
    const opened = next(add(inState('CompleteCommit'), [0]));
    expect(opened).toMatchObject({ startedMs: 1000, partitions: new Map([['t', new Set([0])]]) });
    expect(next(add({ ...opened, startedMs: 950 }, [1]))).toMatchObject({
      startedMs: 950,
      partitions: new Map([['t', new Set([0, 1])]]),
    });
  });

  test('known partitions change nothing, too many are rejected, and so is an unknown producer', () => {
    expect(outcomeOf(add(inState('Ongoing'), [1]))).toBe('unchanged');
    expect(outcomeOf(add(inState('Ongoing'), [2, 3]))).toBe('TRANSACTION_ABORTABLE');
    expect(outcomeOf(add(inState('Ongoing'), [2], { producerId: 8, producerEpoch: 3 }))).toBe(
      'INVALID_PRODUCER_ID_MAPPING',
    );
    expect(outcomeOf(addPartitions(undefined, CURRENT, PARTITIONS, CONTEXT))).toBe('INVALID_PRODUCER_ID_MAPPING');
  });

  test('only partitions of the open transaction are verified', () => {
    const verify = (state: TransactionState, partition: number): string | undefined =>
      verifyPartition(inState(state), CURRENT, { topic: 't', partition });
    expect(verify('Ongoing', 1)).toBeUndefined();
    expect(verify('Ongoing', 2)).toBe('TRANSACTION_ABORTABLE');
    expect(verify('Empty', 1)).toBe('TRANSACTION_ABORTABLE');
    expect(verify('PrepareCommit', 1)).toBe('CONCURRENT_TRANSACTIONS');
    expect(verifyPartition(inState('Ongoing'), OLD, { topic: 't', partition: 1 })).toBe('PRODUCER_FENCED');
  });
});
