import { type ErrorCode, type Offset, type PartitionId, RequestError, type TopicId } from '@moldau/base';
import { PRODUCER_EPOCH_MAX } from '@moldau/coordinators';
import type { TransactionEnd } from '@moldau/log';
import { topicConfigValue } from '@moldau/metadata';
import type { AbortInPartitionRequest } from '@moldau/proto';
import { RESET_PRODUCER_ID } from '@moldau/records';
import type { Partition, ProduceWait } from '../../partitions/partition.ts';
import { ledPartition } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import { startKey } from './transaction-starts.ts';

/** Maximum number of markers in one request: each one waits for its replication. */
export const MARKERS_MAX = 10_000;

/** Time limit for the replication of a marker. The coordinator then sends it again. */
const WAIT_MS_MAX = 8_000;

/**
 * Appends the marker that ends a producer's transaction in a partition. Resolves when it is replicated, or with the error code.
 * A marker may be sent again at any time.
 */
export async function writeMarker(
  context: RequestContext,
  at: { readonly topicId: TopicId; readonly partition: PartitionId },
  end: TransactionEnd,
): Promise<ErrorCode | undefined> {
  const fault = markerFault(end);
  if (fault !== undefined) return fault;
  try {
    const partition = ledPartition(context, at);
    // A producer may have added the partition to its transaction, but has no records in it. A marker would take an offset
    // of the source.
    if (isCopy(context, partition)) return undefined;
    const { leader } = partition;
    if (!leader.hasMinIsr) return 'NOT_ENOUGH_REPLICAS';
    if (partition.config.mirrorState === 'stopped' && !mayHaveRecords(context, partition, end)) {
      // The closed source of a mirror must not grow. But the log may end with a marker that is not replicated yet, and a
      // follower that has not reported to this leader may have records of the transaction.
      if (leader.maximalIsr().some((id) => leader.countedEndOf(id) === undefined)) return 'NOT_ENOUGH_REPLICAS';
      const { endOffset } = partition.log;
      if (partition.highWatermark >= endOffset) return undefined;
      return await replication(context, partition, { baseOffset: endOffset, endOffset });
    }
    const outcome = partition.endTransaction(end, leader);
    if (outcome.kind === 'rejected') {
      const { topic, partition: number } = partition;
      const fields = { topic, partition: number, ...end.producer, code: outcome.code, reason: outcome.message };
      context.logger.info('marker of a transaction rejected', fields);
      return outcome.code;
    }
    return await replication(context, partition, outcome);
  } catch (error) {
    if (error instanceof RequestError) return error.code;
    throw error;
  }
}

/** Whether the partition's producers are those of another cluster. That also holds in the middle of a failover. */
function isCopy(context: RequestContext, { topic, config }: Partition): boolean {
  if (config.mirrorState !== 'stopped') return config.mirrorState === 'mirroring';
  return Boolean(topicConfigValue(context.image(), topic, 'mirror.source.topic.id'));
}

/** Whether the transaction is open in the log, or its first batch waits for the coordinator. */
function mayHaveRecords({ starts }: RequestContext, partition: Partition, { producer }: TransactionEnd): boolean {
  const isOpen = partition.log.openTransactions.some(({ producerId }) => producerId === producer.producerId);
  return isOpen || starts.isBusy(startKey(partition, producer));
}

function replication(
  { clock }: RequestContext,
  partition: Partition,
  { baseOffset, endOffset: requiredOffset }: { readonly baseOffset: Offset; readonly endOffset: Offset },
): Promise<ErrorCode | undefined> {
  const deadlineMs = clock.nowMs() + WAIT_MS_MAX;
  return new Promise((resolve) => {
    const produced: ProduceWait['answerTo']['produced'] = (_, __, error) => resolve(error);
    partition.awaitReplication({ baseOffset, requiredOffset, deadlineMs, answerTo: { produced } });
  });
}

/** Aborts exactly the transaction that an operator has seen in a partition. @throws RequestError */
export async function abortInPartition(
  context: RequestContext,
  { producer: seen, ...at }: AbortInPartitionRequest,
): Promise<void> {
  const partition = ledPartition(context, at);
  if (isCopy(context, partition))
    throw new RequestError(
      'POLICY_VIOLATION',
      'the partition is a copy: end the transaction in the source of the mirror',
    );
  const open = partition.log.producers.find(
    ({ producerId, transactionStart }) => producerId === seen?.producerId && transactionStart >= 0,
  );
  if (open === undefined || open.transactionStart !== seen?.transactionStartOffset)
    throw new RequestError('INVALID_TXN_STATE', 'the transaction is not open in this partition');
  const { producerId, producerEpoch, coordinatorEpoch } = open;
  const code = await writeMarker(context, at, {
    producer: { producerId, producerEpoch },
    coordinatorEpoch,
    outcome: 'abort',
    raisesEpoch: false,
  });
  if (code !== undefined)
    throw new RequestError(code, `the abort is not confirmed (${code}): look whether the transaction is still open`);
}

/** Returns the error for a marker that no transaction can have. */
function markerFault({ producer, coordinatorEpoch }: TransactionEnd): ErrorCode | undefined {
  const { producerId, producerEpoch } = producer;
  // A control batch with the id of a reset would make the partition forget all its producers.
  if (producerId < 0 || producerId >= RESET_PRODUCER_ID) return 'INVALID_REQUEST';
  if (producerEpoch < 0 || producerEpoch > PRODUCER_EPOCH_MAX) return 'INVALID_PRODUCER_EPOCH';
  // DescribeProducers shows -1 for a producer without markers, and an operator may send that back.
  return coordinatorEpoch < -1 ? 'TRANSACTION_COORDINATOR_FENCED' : undefined;
}
