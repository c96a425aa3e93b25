import type { ErrorCode, Offset, PartitionId, ProducerEpoch, ProducerId, TopicId } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';
import type { Replica } from './broker-access.ts';

// The first batch of a transaction in a partition (KIP-890). A late one could begin a transaction that nobody ends, so the
// coordinator is asked first whether the transaction is open. A marker that is appended before the response arrives wins:
//
//   first batch ──> coordinator: add or verify ──> no marker since the question? ──> append
//                         └──rejected                    └──marker: the producer sends the batch again
//
// Where the question adds the partition, the marker is usually that of the previous transaction, for which the coordinator
// has waited. So it is asked once more. That is safe, because these producers have a new epoch in each transaction.

/** An open transaction, as its producer names it. */
interface OpenTransaction {
  readonly transactionalId: string;
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
  /** Whether the producer adds its partitions on its own. The coordinator then only checks that it did. */
  readonly verifyOnly: boolean;
}

/** A partition that gets the first batch of a producer's transaction. */
export interface PartitionInTransaction extends OpenTransaction {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

/** Asks the coordinators of transactions. */
export interface TransactionPartitions {
  /** Returns the error code for the producer; undefined if the partition belongs to the open transaction. */
  add(partition: PartitionInTransaction): Promise<ErrorCode | undefined>;
}

/** Asks the coordinator. Returns the error, or the end of the producer's last marker before the question. */
export async function joinTransaction(
  coordinators: TransactionPartitions,
  { topicId, partition, log }: Replica,
  transaction: OpenTransaction,
): Promise<{ readonly error: ErrorCode } | { readonly error: undefined; readonly joinedAfter: Offset }> {
  for (let isLast = transaction.verifyOnly; ; isLast = true) {
    const joinedAfter = log.lastMarkerEnd(transaction.producerId);
    const error = await coordinators.add({ ...transaction, topicId, partition });
    if (error !== undefined) return { error };
    if (isLast || joinedAfter === log.lastMarkerEnd(transaction.producerId)) return { error, joinedAfter };
  }
}

/**
 * Whether the batch would begin a transaction that its coordinator has not joined to this partition.
 *
 * @param joinedAfter the result of {@link joinTransaction}; undefined when the coordinator was not asked
 */
export function beginsUnjoined({ log }: Replica, header: BatchHeader, joinedAfter: Offset | undefined): boolean {
  return log.beginsTransaction(header) && joinedAfter !== log.lastMarkerEnd(header.producerId);
}
