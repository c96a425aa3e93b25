import { DiskError, MalformedBytesError, type Offset, RequestError } from '@moldau/base';
import { isAborted } from '@moldau/log';
import { NO_RECORD, TIME_UNKNOWN } from '@moldau/monitoring';
import type { LagPosition } from '@moldau/proto';
import { type BatchHeader, batchEndOffset, isAppendTime, isControl, parseBatchHeader } from '@moldau/records';
import { isLedHere, type LedPartition } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import type { RequestContext } from '../request-context.ts';

/** Maximum number of batches that are read for one position. All but the last hold markers, or were aborted or emptied. */
const BATCHES_MAX = 16;
/** Time that one position waits for the bucket. The others of a request wait meanwhile. */
const BUCKET_WAIT_MS = 200;

interface Found {
  readonly timestampMs?: number;
  /** Where the search goes on. */
  readonly nextOffset?: Offset;
}

/**
 * Returns the timestamp of the record that a consumer at this position gets next. Markers of transactions do not count:
 * a consumer that has read everything often stays before one. Nor do aborted records count, if no others follow them.
 */
export async function nextRecordTime(context: RequestContext, position: LagPosition): Promise<number> {
  const partition = context.partition(position.topicId, position.partition);
  let from: Offset = position.offset;
  let firstMs: number | undefined;
  const deadlineMs = context.clock.nowMs() + BUCKET_WAIT_MS;
  try {
    for (let count = 0; count < BATCHES_MAX; count++) {
      if (!isLedHere(partition) || !partition.leader.reachedEpochStart) return TIME_UNKNOWN;
      from = Math.max(from, partition.history.startOffset ?? 0);
      if (from >= partition.highWatermark) return NO_RECORD;
      const found = await (partition.history.isEvicted(from)
        ? withBucketDeadline(context, partition, deadlineMs, () => inBucket(context, partition, from))
        : inNextBatch(context, partition, from));
      firstMs ??= found.timestampMs;
      if (found.nextOffset === undefined) break;
      from = found.nextOffset;
    }
  } catch (error) {
    // The log reports damage and failed disks itself. The coordinator counts the unknown times.
    if (!isReadFault(error)) throw error;
  }
  return firstMs ?? TIME_UNKNOWN;
}

/** Whether a read has failed for a reason that is no bug. */
export function isReadFault(error: unknown): boolean {
  return [DiskError, RequestError, MalformedBytesError].some((kind) => error instanceof kind);
}

/** Downloads records only near the end of the log, where markers may be all that follows. */
async function inBucket(context: RequestContext, partition: LedPartition, from: Offset): Promise<Found> {
  if (partition.highWatermark - from < BATCHES_MAX) return await inNextBatch(context, partition, from);
  return { timestampMs: await partition.history.timeAt(from) };
}

async function inNextBatch(
  context: RequestContext,
  { history, highWatermark }: LedPartition,
  from: Offset,
): Promise<Found> {
  const limits = { maxBytes: 1, end: highWatermark, minOneBatch: true, withAborted: true };
  const read = await history.readWithin(context, from, limits);
  try {
    const [batch] = read.parts;
    if (batch === undefined) return { nextOffset: highWatermark };
    const header = parseBatchHeader(batch);
    const timestampMs = isControl(header) ? undefined : await firstTime(context, batch, header, from);
    if (timestampMs === undefined) return { nextOffset: batchEndOffset(header) };
    const next = isAborted(header, read.aborted ?? []) && { nextOffset: batchEndOffset(header) };
    return { timestampMs: timestampMs < 0 ? TIME_UNKNOWN : timestampMs, ...next };
  } finally {
    read.release();
  }
}

/** Returns the timestamp of the batch's first record at or after the offset; undefined if compaction has left none. */
async function firstTime(
  { preparation }: RequestContext,
  batch: Uint8Array,
  header: BatchHeader,
  from: Offset,
): Promise<number | undefined> {
  if (header.recordCount === 0) return undefined;
  let found: number | undefined;
  await preparation.walk(batch, header, ({ offsetDelta, timestampMs }) => {
    if (header.baseOffset + offsetDelta >= from) found = isAppendTime(header) ? header.maxTimestamp : timestampMs;
    return found === undefined;
  });
  return found;
}
