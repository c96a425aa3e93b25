import { type ErrorCode, isRetriable, MalformedBytesError, type Offset } from '@moldau/base';
import { type BatchHeader, isTransactional, parseBatchHeader, type RecordBatches } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import { aheadOfDeposed } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import { foreignTransactionRejection, type TransactionAsk, tryAgain } from '../transactions/transaction-starts.ts';
import { duplicateRejection } from './foreign-duplicates.ts';
import type { ProduceRejection } from './record-rules.ts';

// The log judges a batch by its producer's id and sequence alone. That can mislead in two cases: this leader may be
// deposed, or a mirror may have copied the batches of another cluster's producer with the same id.

/** Returns what the producer is told of a batch that the log has rejected. */
export function explainRejection(
  context: RequestContext,
  ask: TransactionAsk,
  partition: Partition,
  header: BatchHeader | undefined,
  rejection: ProduceRejection,
): ProduceRejection | Promise<ProduceRejection> {
  if (rejection.code !== 'OUT_OF_ORDER_SEQUENCE_NUMBER') return rejection;
  const position = `produce ${header?.producerId} ${header?.producerEpoch} ${header?.baseSequence}`;
  const outOfOrder = { ...rejection, ...aheadOfDeposed(partition, position) };
  if (!mayBeForeign(partition, header) || !isTransactional(header)) return outOfOrder;
  return foreignTransactionRejection(context, partition, header, ask).then((foreign) => foreign ?? outOfOrder);
}

/** Checks that a batch which the log takes for a duplicate is one. Returns no promise if there is no doubt. */
export function verifyDuplicate(
  context: RequestContext,
  partition: Partition,
  { batches, bytes }: RecordBatches,
  stored: { readonly baseOffset: Offset; readonly endOffset: Offset },
): Promise<ProduceRejection | undefined> | undefined {
  if (!mayBeForeign(partition, batches[0]?.header)) return undefined;
  return duplicateRejection(context, partition, bytes, stored);
}

/** Notes a rejected batch that its producer will send again. */
export function awaitRetry(partition: Partition, batch: Uint8Array, code: ErrorCode): void {
  if (partition.foreignIdEnd === 0 || !isRetriable(code)) return;
  try {
    const header = parseBatchHeader(batch);
    if (beginsAnywhere(partition, header)) partition.awaitedRetries.add(header);
  } catch (error) {
    // The retry of a malformed batch is rejected for that.
    if (!(error instanceof MalformedBytesError)) throw error;
  }
}

/** Rejects the batch with which a producer begins in the middle of its sequence, unless it is a retry. */
export function overtakingRejection(
  partition: Partition,
  header: BatchHeader | undefined,
): ProduceRejection | undefined {
  if (header === undefined || header.baseSequence <= 0 || !beginsAnywhere(partition, header)) return undefined;
  const { log, foreignIdEnd, awaitedRetries } = partition;
  if (!log.isNextOfProducer(header, foreignIdEnd) || awaitedRetries.take(header)) return undefined;
  return tryAgain('its producer is from before a failover, and an earlier batch may be under way');
}

function beginsAnywhere(partition: Partition, header: BatchHeader): boolean {
  if (!mayBeForeign(partition, header) || header.producerId < 0 || isTransactional(header)) return false;
  return partition.log.certainBatchCount(header, partition.foreignIdEnd) === 0;
}

function mayBeForeign({ foreignIdEnd }: Partition, header: BatchHeader | undefined): header is BatchHeader {
  return header !== undefined && header.producerId < foreignIdEnd;
}
