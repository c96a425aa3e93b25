import { type Offset, present } from '@moldau/base';
import { type BatchAt, batchEndOffset } from '@moldau/records';

/** Bounds of the times at which a leader appended some batches, by this log's age clock. */
export interface AppendTimes {
  readonly firstAppendMs: number;
  readonly lastAppendMs: number;
}

/** The batches of one append, contiguous in memory. */
export interface Chunk extends AppendTimes {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly maxTimestamp: number;
  readonly bytes: Uint8Array;
  /** The number of reads that still use these batches. */
  readers: number;
  /** Whether the log has dropped these batches from memory. The last read that uses them then frees their buffer. */
  isDropped: boolean;
}

/** Returns the chunk of one or more consecutive batches within `bytes`, which it does not copy. */
export function chunkOf(bytes: Uint8Array, batches: readonly BatchAt[], times: AppendTimes): Chunk {
  const first = present(batches[0], 'the first batch of a chunk');
  let last = first;
  let maxTimestamp = -1;
  for (const batch of batches) {
    maxTimestamp = Math.max(maxTimestamp, batch.header.maxTimestamp);
    last = batch;
  }
  const end = last.position + last.header.sizeBytes;
  return {
    baseOffset: first.header.baseOffset,
    endOffset: batchEndOffset(last.header),
    maxTimestamp,
    firstAppendMs: times.firstAppendMs,
    lastAppendMs: times.lastAppendMs,
    // A view would cost each append an allocation.
    bytes: end - first.position === bytes.length ? bytes : bytes.subarray(first.position, end),
    readers: 0,
    isDropped: false,
  };
}
