import { type ErrorCode, type Offset, WorkQueues } from '@moldau/base';
import { joinTransaction } from '@moldau/coordinators';
import type { BatchHeader } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import { type ProduceRejection, produceError } from '../produce/record-rules.ts';
import type { RequestContext } from '../request-context.ts';

// Transactional batches of producers wait for the coordinator as @moldau/coordinators describes in
// src/runtime/transaction-partitions.ts.

/** First version of Produce that adds the partition to the transaction. Earlier producers have added it on their own. */
const ADDING_VERSION = 12;
/** First version of Produce whose producers know TRANSACTION_ABORTABLE. */
const ABORTABLE_VERSION = 11;

/** The transaction of a request's batches, as the request names it. */
export interface TransactionAsk {
  /** Empty if there is none. */
  readonly transactionalId: string;
  /** Version of a Kafka client's Produce request. undefined: the gRPC API, which behaves as the newest version. */
  readonly produceVersion?: number | undefined;
  /** The end of the producer's last marker when the coordinator joined the partition to the transaction. */
  readonly joinedAfter?: Offset | undefined;
}

/** Batches of a producer wait while the coordinator is asked for an earlier one. Others of the partition do not. */
export class TransactionStarts extends WorkQueues<string> {}

/** Returns the key of the producer in {@link TransactionStarts}. */
export function startKey({ topicId, partition }: Partition, { producerId }: Pick<BatchHeader, 'producerId'>): string {
  return `${topicId}-${partition}-${producerId}`;
}

/** Asks the coordinator. Returns the value for {@link TransactionAsk.joinedAfter}, or why the batch is rejected. */
export async function joinBatch(
  { transactionPartitions }: RequestContext,
  partition: Partition,
  { producerId, producerEpoch }: BatchHeader,
  { transactionalId, produceVersion = Number.POSITIVE_INFINITY }: TransactionAsk,
): Promise<Offset | ProduceRejection> {
  const transaction = { transactionalId, producerId, producerEpoch, verifyOnly: produceVersion < ADDING_VERSION };
  const joined = await joinTransaction(transactionPartitions, partition, transaction);
  return joined.error === undefined ? joined.joinedAfter : joinRejection(joined.error, produceVersion);
}

/**
 * Returns the rejection of a batch whose transaction began in the source of a mirror; undefined if the coordinator knows
 * the producer. Such a batch is out of order too, but that error would be fatal in librdkafka. While the coordinator
 * cannot tell, the rejection is retriable.
 */
export async function foreignTransactionRejection(
  context: RequestContext,
  partition: Partition,
  header: BatchHeader,
  { transactionalId }: TransactionAsk,
): Promise<ProduceRejection | undefined> {
  // An older version only verifies the partition, and does not add it.
  const joined = await joinBatch(context, partition, header, { transactionalId, produceVersion: ADDING_VERSION - 1 });
  if (typeof joined !== 'object') return undefined;
  return joined.code === 'INVALID_PRODUCER_ID_MAPPING' || joined.code === 'NOT_ENOUGH_REPLICAS' ? joined : undefined;
}

/** A retriable rejection that every version of Kafka's producer handles without a look at the metadata. */
export function tryAgain(reason: string): ProduceRejection {
  return produceError('NOT_ENOUGH_REPLICAS', `${reason}; nothing was appended, send the batch again`);
}

/** Translates an error of the coordinator to one that the producer expects. */
function joinRejection(error: ErrorCode, produceVersion: number): ProduceRejection {
  switch (error) {
    case 'PRODUCER_FENCED':
    case 'INVALID_PRODUCER_EPOCH':
      return produceError(
        'INVALID_PRODUCER_EPOCH',
        'a newer producer has the transactional id, or the transaction has ended',
      );
    case 'CONCURRENT_TRANSACTIONS':
      if (produceVersion < ADDING_VERSION) return tryAgain('the previous transaction is still ending');
      return produceError(error, 'the previous transaction is still ending; send the batch again');
    case 'NETWORK_EXCEPTION':
    case 'COORDINATOR_LOAD_IN_PROGRESS':
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
    case 'REQUEST_TIMED_OUT':
      return tryAgain(`the coordinator of the transaction did not answer (${error})`);
    case 'INVALID_TXN_STATE':
    case 'TRANSACTION_ABORTABLE': {
      const code = produceVersion < ABORTABLE_VERSION ? 'INVALID_TXN_STATE' : error;
      return produceError(code, 'the partition does not belong to an open transaction of this producer; abort it');
    }
    default:
      return produceError(error, `the coordinator refused to add the partition to the transaction (${error})`);
  }
}
