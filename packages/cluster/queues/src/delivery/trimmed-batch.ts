import { type Checksum, concatBytes, MalformedBytesError } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchEndOffset,
  compressionCodec,
  headerWithCount,
  isChecksumRight,
  parseBatchHeader,
  RecordCursor,
  withRecords,
} from '@moldau/records';
import type { AcquiredRecords } from '../state/record-locks.ts';

/** Size from which a batch is trimmed. A smaller one is sent faster than it is trimmed. */
const TRIMMED_BYTES_MIN = 4096;

/**
 * Returns the batch with only its acquired records, as compaction would leave it. A member that takes one record at a time
 * would otherwise receive and decode the whole batch for each. A compressed or damaged batch stays as it is.
 *
 * @param acquired in order
 */
export function trimmedBatch(batch: Uint8Array, acquired: readonly AcquiredRecords[], checksum: Checksum): Uint8Array {
  if (batch.length < TRIMMED_BYTES_MIN) return batch;
  const header = parseBatchHeader(batch);
  const [first, end] = [header.baseOffset, batchEndOffset(header)];
  const ranges = acquired.filter((each) => each.first < end && each.end > first);
  const count = ranges.reduce((sum, each) => sum + Math.min(each.end, end) - Math.max(each.first, first), 0);
  // A new checksum would hide damage from the member.
  if (compressionCodec(header) !== 0 || count * 2 > header.recordCount || !isChecksumRight(batch, header, checksum, 0))
    return batch;
  try {
    const kept = recordsIn(batch.subarray(BATCH_HEADER_BYTES), header, ranges);
    return withRecords(headerWithCount(batch, kept.length), concatBytes(kept), undefined, checksum);
  } catch (error) {
    // The member reports such a batch.
    if (error instanceof MalformedBytesError) return batch;
    throw error;
  }
}

/** Returns the bytes of each record of the ranges. @throws MalformedBytesError */
function recordsIn(records: Uint8Array, header: BatchHeader, ranges: readonly AcquiredRecords[]): Uint8Array[] {
  const kept: Uint8Array[] = [];
  const cursor = new RecordCursor(records);
  let [at, previous] = [0, -1];
  for (let index = 0; index < header.recordCount; index++) {
    cursor.nextRecord();
    if (cursor.offsetDelta <= previous || cursor.offsetDelta > header.lastOffsetDelta)
      throw new MalformedBytesError(`offset delta ${cursor.offsetDelta} follows ${previous} in a batch`);
    previous = cursor.offsetDelta;
    const offset = header.baseOffset + previous;
    while ((ranges[at]?.end ?? Infinity) <= offset) at++;
    if ((ranges[at]?.first ?? Infinity) <= offset) kept.push(records.subarray(cursor.start, cursor.end));
  }
  cursor.finish();
  return kept;
}
