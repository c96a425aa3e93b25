import type { PartitionName } from '../partition-name.ts';

/**
 * State of a transactional id. `Ongoing`: a transaction is open. `Prepare...`: its outcome is decided, and the
 * partitions are being informed.
 */
export type TransactionState =
  | 'Empty'
  | 'Ongoing'
  | 'PrepareCommit'
  | 'PrepareAbort'
  | 'CompleteCommit'
  | 'CompleteAbort'
  | 'Unknown';

export interface TransactionListing {
  readonly transactionalId: string;
  readonly state: TransactionState;
  readonly producerId: number;
}

export interface TransactionDescription extends TransactionListing {
  readonly producerEpoch: number;
  readonly coordinatorId: number;
  /** Time after which the cluster aborts an open transaction, in ms. */
  readonly timeoutMs: number;
  /** Unix time in ms at which the transaction was opened; undefined if none is open. */
  readonly startedMs: number | undefined;
  /** Partitions of the open transaction. */
  readonly partitions: readonly PartitionName[];
}
