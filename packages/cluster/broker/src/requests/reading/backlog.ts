import { type Offset, type Timers, yieldToIo } from '@moldau/base';
import { isAborted } from '@moldau/log';
import type { Backlog, LagPosition } from '@moldau/proto';
import { type BatchAt, batchEndOffset, isControl, splitBatches } from '@moldau/records';
import { isLedHere, type LedPartition } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import type { RequestContext } from '../request-context.ts';
import { isReadFault } from './record-times.ts';

/** Size of one read, and of all reads for one position. An exact figure is not worth the page cache of the consumers. */
const READ_BYTES = 256 * 1024;
const COUNTED_BYTES_MAX = 4 * 1024 * 1024;
/** Records are downloaded only this near to the end, where markers and aborted records may be all that follows. */
const DOWNLOADED_OFFSETS_MAX = 1_000;
/** Time that one position waits for the bucket. The others of a request wait meanwhile. */
const BUCKET_WAIT_MS = 200;

export const BACKLOG_UNKNOWN: Backlog = { records: 0, firstOffset: -1, countedEnd: -1, stableEnd: -1, end: -1 };

/**
 * Counts the records that a reader of committed records gets from a position on: no markers of transactions, no aborted
 * records and no gaps. The count stops early if it would need a long read.
 */
export async function countBacklog(context: RequestContext, timers: Timers, position: LagPosition): Promise<Backlog> {
  const partition = context.partition(position.topicId, position.partition);
  if (!isLedHere(partition) || !partition.leader.reachedEpochStart) return BACKLOG_UNKNOWN;
  const { history, lastStableOffset: stableEnd, highWatermark: end } = partition;
  const from = Math.max(position.offset, history.startOffset ?? 0);
  const found = { records: 0, firstOffset: -1, countedEnd: from, stableEnd, end };
  if (from < stableEnd && hasOnlyRecords(partition, from))
    return { ...found, records: stableEnd - from, firstOffset: from, countedEnd: stableEnd };
  const deadlineMs = context.clock.nowMs() + BUCKET_WAIT_MS;
  try {
    for (let bytes = 0; found.countedEnd < stableEnd && bytes < COUNTED_BYTES_MAX; ) {
      const at = found.countedEnd;
      const isEvicted = history.isEvicted(at);
      if (!isLedHere(partition) || (isEvicted && stableEnd - at > DOWNLOADED_OFFSETS_MAX)) break;
      const count = () => countRead(context, partition, { from: at, end: stableEnd });
      const read = await (isEvicted ? withBucketDeadline(context, partition, deadlineMs, count) : count());
      found.records += read.records;
      if (found.firstOffset < 0) found.firstOffset = read.firstOffset;
      found.countedEnd = read.end;
      bytes += read.bytes;
      if (read.end < stableEnd) await yieldToIo(timers);
    }
  } catch (error) {
    // The rest stays uncounted, which the result shows.
    if (!isReadFault(error)) throw error;
  }
  return found;
}

/** Whether the log knows without a read that each offset from this one on has a record that counts. */
function hasOnlyRecords({ log }: LedPartition, from: Offset): boolean {
  const { records, isExact } = log.recordCount;
  const isDense = isExact && records === log.endOffset - log.startOffset;
  return isDense && from >= log.startOffset && log.abortedTransactionCount === 0;
}

async function countRead(
  context: RequestContext,
  { history }: LedPartition,
  { from, end }: { readonly from: Offset; readonly end: Offset },
): Promise<Pick<Backlog, 'records' | 'firstOffset' | 'end'> & { readonly bytes: number }> {
  const limits = { maxBytes: READ_BYTES, end, minOneBatch: true, withAborted: true };
  const read = await history.readWithin(context, from, limits);
  const found = { records: 0, firstOffset: -1, end: read.bytes === 0 ? end : read.nextOffset, bytes: read.bytes };
  try {
    for (const part of read.parts) {
      for (const batch of splitBatches(part)) {
        const { header } = batch;
        if (isControl(header) || header.recordCount === 0 || isAborted(header, read.aborted ?? [])) continue;
        if (found.records > 0) found.records += header.recordCount;
        else Object.assign(found, await recordsFrom(context, part, batch, from));
      }
    }
  } finally {
    read.release();
  }
  return found;
}

/** Counts the records of a batch at or after the offset. Only a batch that compaction has thinned is decoded. */
async function recordsFrom(
  { preparation }: RequestContext,
  part: Uint8Array,
  { header, position }: BatchAt,
  from: Offset,
): Promise<Pick<Backlog, 'records' | 'firstOffset'>> {
  if (header.recordCount === header.lastOffsetDelta + 1) {
    const firstOffset = Math.max(from, header.baseOffset);
    return { records: batchEndOffset(header) - firstOffset, firstOffset };
  }
  const found = { records: 0, firstOffset: -1 };
  await preparation.walk(part.subarray(position, position + header.sizeBytes), header, ({ offsetDelta }) => {
    const offset = header.baseOffset + offsetDelta;
    if (offset >= from && found.records++ === 0) found.firstOffset = offset;
    return true;
  });
  return found;
}
