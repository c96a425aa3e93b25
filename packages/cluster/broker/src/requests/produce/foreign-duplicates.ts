import { bytesEqual, concatBytes, type Offset, RequestError } from '@moldau/base';
import { BATCH_HEADER_BYTES, parseBatchHeader } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import type { RequestContext } from '../request-context.ts';
import { type ProduceRejection, produceError } from './record-rules.ts';

/** Time limit for reading a batch that is only in the bucket. */
const READ_MS = 8_000;

/** The offsets of a batch in the log. `baseOffset` is -1 if the log has forgotten it. */
interface Stored {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
}

/**
 * Checks a batch that has the producer id and sequences of a stored one. Before a failover, both clusters may have
 * assigned that id. So the batch counts as a duplicate only if it has the same records too.
 *
 * @returns undefined for a duplicate
 */
export async function duplicateRejection(
  context: RequestContext,
  partition: Partition,
  batch: Uint8Array,
  stored: Stored,
): Promise<ProduceRejection | undefined> {
  const { producerId, baseSequence } = parseBatchHeader(batch);
  try {
    const compare = (): Promise<boolean> => isStored(context, partition, batch, stored);
    if (await withBucketDeadline(context, partition, context.clock.nowMs() + READ_MS, compare)) return undefined;
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return produceError('REQUEST_TIMED_OUT', `the batch may be stored already (${error.message}); send it again`);
  }
  return produceError(
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    `producer ${producerId} has used sequence ${baseSequence} before, but the log does not show these records there. Its id is from before a failover, and another producer may have it too; start a new producer`,
  );
}

/** @throws RequestError */
async function isStored(
  context: RequestContext,
  { history }: Partition,
  batch: Uint8Array,
  { baseOffset, endOffset }: Stored,
): Promise<boolean> {
  if (baseOffset < (history.startOffset ?? 0)) return false;
  const read = await history.readWithin(context, baseOffset, { maxBytes: 1, end: endOffset, minOneBatch: true });
  const stored = concatBytes(read.parts);
  // The rest of the header differs by what the leader writes into it.
  const isSame =
    stored.length === batch.length &&
    bytesEqual(stored.subarray(BATCH_HEADER_BYTES), batch.subarray(BATCH_HEADER_BYTES)) &&
    parseBatchHeader(stored).baseTimestamp === parseBatchHeader(batch).baseTimestamp;
  read.release();
  return isSame;
}
