import type { PartitionName } from '../../core/base/partition-name.ts';

/**
 * State of a transactional id. `Ongoing`: a transaction is open. `Prepare...`: its outcome is decided, and the
 * partitions are being informed.
 */
export type TransactionState =
  'Empty' | 'Ongoing' | 'PrepareCommit' | 'PrepareAbort' | 'CompleteCommit' | 'CompleteAbort' | 'Unknown';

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

/** A partition of an open transaction. Both offsets are undefined if it has no record there yet, or if they are unknown. */
export interface HeldPartition extends PartitionName {
  /** The first record of the transaction. Readers of committed records wait before it. */
  readonly firstOffset: bigint | undefined;
  /** The high watermark. */
  readonly endOffset: bigint | undefined;
}

/** A transaction that a coordinator or a partition has open. */
export interface OpenTransaction {
  /** Undefined if only partitions know the transaction. */
  readonly transactionalId: string | undefined;
  readonly producerId: number;
  /**
   * `Orphaned`: no coordinator knows it, so no timeout ends it. `Unknown` without an id: its coordinator may be down, or may
   * hide it from the caller.
   */
  readonly state: TransactionState | 'Orphaned';
  /** Unix ms. Without an id it is the time of the last write, which may be later. */
  readonly startedMs: number;
  readonly timeoutMs: number | undefined;
  readonly partitions: readonly HeldPartition[];
}
