import { assert, type ErrorCode, type PartitionId, type ProducerEpoch, type ProducerId } from '@moldau/base';

// The state of one transactional id.
//
//            add partitions             end            markers are written
//   Empty ──────────────────> Ongoing ──────> Prepare* ──────────────────> Complete*
//     ^                          ^                                           │  │
//     │                          └───────────── add partitions ──────────────┘  │
//     └────────────────────────────── InitProducerId ───────────────────────────┘
//
// A producer may also abort without partitions: Empty and Complete* then go to PrepareAbort. The outcome is decided by
// the record of Prepare*: from then on it never changes, whoever coordinates.
//
// The epoch of the producer is raised at every end (KIP-890), so that a late request of one transaction cannot change
// the next one. Clients that end transactions with EndTxn below version 5 keep their epoch.

/** The states in the order of their numbers in Kafka's records. */
export const TRANSACTION_STATES = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
] as const;

export type TransactionState = (typeof TRANSACTION_STATES)[number];

const SUCCESSORS: Readonly<Record<TransactionState, readonly TransactionState[]>> = {
  Empty: ['Empty', 'Ongoing', 'PrepareAbort'],
  Ongoing: ['Ongoing', 'PrepareCommit', 'PrepareAbort'],
  PrepareCommit: ['CompleteCommit'],
  PrepareAbort: ['CompleteAbort'],
  CompleteCommit: ['Empty', 'Ongoing', 'PrepareAbort'],
  CompleteAbort: ['Empty', 'Ongoing', 'PrepareAbort'],
};

/** The highest epoch. Only the coordinator uses it, so that it can always fence a producer. */
export const PRODUCER_EPOCH_MAX = 32_767;
/** The highest epoch of a producer. The next one gets a new producer id. */
const CLIENT_EPOCH_MAX = PRODUCER_EPOCH_MAX - 1;

export interface ProducerIdentity {
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
}

/** Partition numbers by topic name. */
export type PartitionsByTopic = ReadonlyMap<string, ReadonlySet<PartitionId>>;

/** A transactional id with its current or last transaction. Never changed, only replaced. */
export interface Transaction extends ProducerIdentity {
  readonly state: TransactionState;
  /**
   * Identity that the producer had before its last own request raised it. A repetition of that request is recognised by
   * it. Undefined after another producer or the coordinator has fenced the producer.
   */
  readonly previous: ProducerIdentity | undefined;
  /** Producer id after the completion, if the epoch is used up; otherwise undefined. Only in Prepare*. */
  readonly nextProducerId: ProducerId | undefined;
  /** Whether the last end raised the epoch. The markers then have a higher epoch than the records. */
  readonly isEpochRaised: boolean;
  readonly timeoutMs: number;
  readonly partitions: PartitionsByTopic;
  /** Unix time of the first partition, by the clock of the log; -1 if there was no transaction yet. */
  readonly startedMs: number;
  /** Unix time of the last change, by the clock of the log. */
  readonly updatedMs: number;
}

/** The outcome of a request. */
export type Decision =
  | { readonly kind: 'rejected'; readonly error: ErrorCode }
  /**
   * A change to write. It is in force when the record is replicated. `error`: the client then has to repeat its request,
   * because this is only the first step.
   */
  | { readonly kind: 'changed'; readonly next: Transaction; readonly error?: ErrorCode }
  /** The state stays as it is. `isOutcome`: the response tells the producer how its transaction has ended. */
  | { readonly kind: 'unchanged'; readonly isOutcome?: true }
  /** The decision needs a new producer id. Repeat the call with one. */
  | { readonly kind: 'needs-producer-id' };

const UNCHANGED: Decision = { kind: 'unchanged' };
const ENDED_BEFORE: Decision = { kind: 'unchanged', isOutcome: true };
const NEEDS_ID: Decision = { kind: 'needs-producer-id' };
const NO_PARTITIONS: PartitionsByTopic = new Map();

export interface InitRequest {
  readonly timeoutMs: number;
  /** Identity of a producer that recovers from an error; undefined for a new producer, which fences the others. */
  readonly current: ProducerIdentity | undefined;
}

export interface EndRequest extends ProducerIdentity {
  readonly committed: boolean;
  /** Whether the client accepts a new epoch: EndTxn from version 5 on. */
  readonly canRaiseEpoch: boolean;
}

export interface DecisionContext {
  /** Current Unix time by the clock of the log. */
  readonly ageMs: number;
  /** An unused producer id, after a decision that needs one. */
  readonly newProducerId?: ProducerId | undefined;
}

/** Returns the identity that the producer has to use from now on. In Prepare* it is already that of the next one. */
export function producerOf({ producerId, producerEpoch, nextProducerId }: Transaction): ProducerIdentity {
  return nextProducerId === undefined
    ? { producerId, producerEpoch }
    : { producerId: nextProducerId, producerEpoch: 0 };
}

/** InitProducerId. An open transaction is aborted first; the client repeats the request until that is done. */
export function initialize(
  transaction: Transaction | undefined,
  { timeoutMs, current }: InitRequest,
  context: DecisionContext,
): Decision {
  const { newProducerId } = context;
  if (transaction === undefined) {
    // Also for a producer that recovers: its transactional id has expired.
    if (newProducerId === undefined) return NEEDS_ID;
    return { kind: 'changed', next: newTransaction(newProducerId, timeoutMs, context) };
  }
  const isCurrent = current !== undefined && checkProducer(transaction, current) === undefined;
  const isRepeated = current !== undefined && !isCurrent && isSame(current, transaction.previous);
  if (current !== undefined && !isCurrent && !isRepeated) return rejection('PRODUCER_FENCED');
  const { state } = transaction;
  if (state === 'PrepareCommit' || state === 'PrepareAbort') return rejection('CONCURRENT_TRANSACTIONS');
  if (state === 'Ongoing') {
    // A late request: the producer has got its response and goes on.
    if (isRepeated) return rejection('PRODUCER_FENCED');
    // The producer itself may continue after the abort; any other one fences it.
    const decision = isCurrent
      ? prepare(transaction, { committed: false, raises: true }, context)
      : fence(transaction, context);
    return decision.kind === 'changed' ? { ...decision, error: 'CONCURRENT_TRANSACTIONS' } : decision;
  }
  const to = { state: 'Empty', timeoutMs, partitions: NO_PARTITIONS, startedMs: -1 } as const;
  if (isRepeated) return change(transaction, to, context);
  const { producerId, producerEpoch } = transaction;
  const previous = isCurrent ? { producerId, producerEpoch } : undefined;
  if (producerEpoch < CLIENT_EPOCH_MAX) {
    return change(transaction, { ...to, producerEpoch: producerEpoch + 1, previous }, context);
  }
  if (newProducerId === undefined) return NEEDS_ID;
  return change(transaction, { ...to, producerId: newProducerId, producerEpoch: 0, previous }, context);
}

/** Adds partitions, which opens a transaction if there is none. */
export function addPartitions(
  transaction: Transaction | undefined,
  from: ProducerIdentity,
  added: PartitionsByTopic,
  context: DecisionContext & { readonly partitionsMax: number },
): Decision {
  const error = checkProducer(transaction, from);
  if (error !== undefined || transaction === undefined) return rejection(error ?? 'INVALID_PRODUCER_ID_MAPPING');
  const { state } = transaction;
  if (state === 'PrepareCommit' || state === 'PrepareAbort') return rejection('CONCURRENT_TRANSACTIONS');
  const isOpen = state === 'Ongoing';
  const before = isOpen ? transaction.partitions : NO_PARTITIONS;
  const partitions = union(before, added);
  if (partitionCount(partitions) === partitionCount(before)) return UNCHANGED;
  if (partitionCount(partitions) > context.partitionsMax) return rejection('TRANSACTION_ABORTABLE');
  const startedMs = isOpen ? transaction.startedMs : context.ageMs;
  return change(transaction, { state: 'Ongoing', partitions, startedMs }, context);
}

/**
 * Returns why this producer may not write to the partition now; undefined if the partition belongs to its open
 * transaction.
 */
export function verifyPartition(
  transaction: Transaction | undefined,
  from: ProducerIdentity,
  { topic, partition }: { readonly topic: string; readonly partition: PartitionId },
): ErrorCode | undefined {
  const error = checkProducer(transaction, from);
  if (error !== undefined || transaction === undefined) return error ?? 'INVALID_PRODUCER_ID_MAPPING';
  const { state } = transaction;
  if (state === 'PrepareCommit' || state === 'PrepareAbort') return 'CONCURRENT_TRANSACTIONS';
  const isIn = state === 'Ongoing' && transaction.partitions.get(topic)?.has(partition) === true;
  return isIn ? undefined : 'TRANSACTION_ABORTABLE';
}

/** EndTxn. Unchanged: this request was carried out before, and gets the same response. */
export function end(transaction: Transaction | undefined, request: EndRequest, context: DecisionContext): Decision {
  if (transaction === undefined) return rejection('INVALID_PRODUCER_ID_MAPPING');
  const { committed, canRaiseEpoch } = request;
  const { state } = transaction;
  const isEnding = state !== 'Empty' && state !== 'Ongoing';
  // A process that recovers may repeat the commit of its predecessor in an older version of the request, as Flink does.
  const mayRepeat = canRaiseEpoch || (committed && (state === 'PrepareCommit' || state === 'CompleteCommit'));
  if (isEnding && mayRepeat && isSame(request, transaction.previous)) return repeatedEnd(state, committed);
  const error = checkProducer(transaction, request);
  if (error !== undefined) return rejection(error);
  // Without a raised epoch, a repeated request cannot be told from the next one.
  if (!canRaiseEpoch && state !== 'Ongoing') {
    return state === 'Empty' ? rejection('INVALID_TXN_STATE') : repeatedEnd(state, committed);
  }
  if (state === 'PrepareCommit' || state === 'PrepareAbort') return rejection('CONCURRENT_TRANSACTIONS');
  if (state !== 'Ongoing' && committed) return rejection('INVALID_TXN_STATE');
  return prepare(transaction, { committed, raises: canRaiseEpoch }, context);
}

/** Aborts an open transaction and fences its producer, for another producer, an operator, or after its timeout. */
export function fence(transaction: Transaction, context: DecisionContext): Decision {
  if (transaction.state !== 'Ongoing') return rejection('INVALID_TXN_STATE');
  // A stored transaction may be open with the highest epoch. Its markers keep it, since no producer can use it again.
  const isEpochRaised = transaction.producerEpoch < PRODUCER_EPOCH_MAX;
  const producerEpoch = transaction.producerEpoch + (isEpochRaised ? 1 : 0);
  return change(transaction, { state: 'PrepareAbort', producerEpoch, previous: undefined, isEpochRaised }, context);
}

/** Called when all partitions have their markers. */
export function complete(transaction: Transaction, context: DecisionContext): Transaction {
  const { state } = transaction;
  assert(state === 'PrepareCommit' || state === 'PrepareAbort', 'only a decided transaction is completed', { state });
  const next = state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  const to = { state: next, partitions: NO_PARTITIONS, nextProducerId: undefined } as const;
  return withChanges(transaction, { ...to, ...producerOf(transaction) }, context);
}

function partitionCount(partitions: PartitionsByTopic): number {
  let count = 0;
  for (const numbers of partitions.values()) count += numbers.size;
  return count;
}

function newTransaction(producerId: ProducerId, timeoutMs: number, { ageMs }: DecisionContext): Transaction {
  return {
    state: 'Empty',
    producerId,
    producerEpoch: 0,
    previous: undefined,
    nextProducerId: undefined,
    isEpochRaised: false,
    timeoutMs,
    partitions: NO_PARTITIONS,
    startedMs: -1,
    updatedMs: ageMs,
  };
}

/** The producer ends its transaction. @param of `raises`: whether it gets a new epoch */
function prepare(
  transaction: Transaction,
  { committed, raises }: { readonly committed: boolean; readonly raises: boolean },
  context: DecisionContext,
): Decision {
  const { producerId, producerEpoch } = transaction;
  const state = committed ? 'PrepareCommit' : 'PrepareAbort';
  // An abort without partitions starts now.
  const startedMs = transaction.state === 'Ongoing' ? transaction.startedMs : context.ageMs;
  if (!raises) return change(transaction, { state, startedMs, previous: undefined, isEpochRaised: false }, context);
  const isUsedUp = producerEpoch >= CLIENT_EPOCH_MAX;
  if (isUsedUp && context.newProducerId === undefined) return NEEDS_ID;
  const to = {
    state,
    startedMs,
    producerEpoch: producerEpoch + 1,
    previous: { producerId, producerEpoch },
    nextProducerId: isUsedUp ? context.newProducerId : undefined,
    isEpochRaised: true,
  } as const;
  return change(transaction, to, context);
}

function repeatedEnd(state: Exclude<TransactionState, 'Empty' | 'Ongoing'>, committed: boolean): Decision {
  const wasCommitted = state === 'PrepareCommit' || state === 'CompleteCommit';
  if (wasCommitted !== committed) return rejection('INVALID_TXN_STATE');
  return state === 'CompleteCommit' || state === 'CompleteAbort' ? ENDED_BEFORE : rejection('CONCURRENT_TRANSACTIONS');
}

function checkProducer(transaction: Transaction | undefined, from: ProducerIdentity): ErrorCode | undefined {
  const newest = transaction && producerOf(transaction);
  if (newest?.producerId !== from.producerId) return 'INVALID_PRODUCER_ID_MAPPING';
  const isCurrent = newest.producerEpoch === from.producerEpoch && from.producerEpoch <= CLIENT_EPOCH_MAX;
  return isCurrent ? undefined : 'PRODUCER_FENCED';
}

function isSame(one: ProducerIdentity, other: ProducerIdentity | undefined): boolean {
  return one.producerId === other?.producerId && one.producerEpoch === other.producerEpoch;
}

function change(transaction: Transaction, to: Partial<Transaction>, context: DecisionContext): Decision {
  return { kind: 'changed', next: withChanges(transaction, to, context) };
}

function withChanges(transaction: Transaction, to: Partial<Transaction>, { ageMs }: DecisionContext): Transaction {
  const next = { ...transaction, ...to, updatedMs: ageMs };
  const { state, producerEpoch } = next;
  assert(SUCCESSORS[transaction.state].includes(state), 'a transaction takes only legal steps', {
    from: transaction.state,
    to: state,
  });
  assert(producerEpoch <= PRODUCER_EPOCH_MAX, 'a producer epoch has 16 bits', { producerEpoch });
  return next;
}

function union(partitions: PartitionsByTopic, added: PartitionsByTopic): PartitionsByTopic {
  const all = new Map(partitions);
  for (const [topic, numbers] of added) all.set(topic, new Set([...(all.get(topic) ?? []), ...numbers]));
  return all;
}

function rejection(error: ErrorCode): Decision {
  return { kind: 'rejected', error };
}
