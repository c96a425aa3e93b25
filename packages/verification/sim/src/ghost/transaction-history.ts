import type { Offset, ProducerEpoch, ProducerId } from '@moldau/base';
import type { Witnessed } from './partition-ghost.ts';

/** A producer in one epoch. */
export interface ProducerName {
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
}

export type TransactionOutcome = 'commit' | 'abort';

/**
 * A replicated change of a transactional id, from the log of its coordinator. `partitions` are the keys of the partitions
 * in its transaction (`topicId:partition`).
 */
export interface TransactionStep extends ProducerName {
  readonly kind: 'step';
  readonly transactionalId: string;
  readonly state: string;
  /** Whether the producer epoch is already higher than that of the transaction's records. */
  readonly isEpochRaised: boolean;
  readonly partitions: readonly string[];
}

/** A replicated batch of a transaction. */
export interface TransactionBatch extends ProducerName {
  readonly kind: 'batch';
  readonly key: string;
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly records: readonly Witnessed[];
}

/** A replicated marker. */
export interface TransactionMarker extends ProducerName {
  readonly kind: 'marker';
  readonly key: string;
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly outcome: TransactionOutcome;
}

/** What a reader of a partition got for the offsets `[from, to)`. */
export interface TransactionalRead {
  readonly kind: 'read';
  readonly key: string;
  /** Whether the reader uses `read_committed`. */
  readonly isCommittedOnly: boolean;
  readonly from: Offset;
  readonly to: Offset;
  readonly records: readonly Witnessed[];
}

/** An event of a transaction, seen in a log, by a client, or at the end of a run. */
export type TransactionEvent =
  | TransactionStep
  | TransactionBatch
  | TransactionMarker
  | TransactionalRead
  /** A producer asks to end its transaction. `keepsEpoch`: it uses the old protocol, in which its epoch stays the same. */
  | (ProducerName & { readonly kind: 'ending'; readonly keepsEpoch: boolean })
  /** A producer was told that its transaction with these records has this outcome. */
  | { readonly kind: 'ended'; readonly values: readonly string[]; readonly outcome: TransactionOutcome }
  /** A transaction is still open, long after its timeout. */
  | { readonly kind: 'hanging'; readonly what: string };

/** All events of transactions, in true order. */
export class TransactionHistory {
  readonly events: TransactionEvent[] = [];
  /**
   * Maps `topicId:partition offset epoch` to the batch that a leader has appended there. No two batches share offset and
   * leader epoch, so this stays right when logs are truncated.
   */
  readonly appended: Map<string, readonly (TransactionStep | TransactionBatch | TransactionMarker)[]> = new Map();
  /** Maps `topicId:partition` to the offset up to which replicated batches are among the events. */
  readonly replicatedEnds: Map<string, Offset> = new Map();
}

/** Returns a function that gives each event once over repeated calls. */
export function transactionEvents(): (history: TransactionHistory) => Iterable<TransactionEvent> {
  let next = 0;
  return ({ events }) => {
    const first = next;
    next = events.length;
    return first === next ? [] : events.slice(first);
  };
}
