import { type Offset, present } from '@moldau/base';
import { type BatchAt, type BatchHeader, batchEndOffset } from '@moldau/records';

/** The batches of one append, contiguous in memory. */
export interface Chunk {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly maxTimestamp: number;
  /** Whether a batch {@link isUntimed}. It ages from its write, however old the others are. */
  readonly hasUntimed: boolean;
  readonly bytes: Uint8Array;
  /** The number of reads that still use these batches. */
  readers?: number;
  /** Whether the log has dropped these batches from memory. The last read that uses them then frees their buffer. */
  isDropped?: boolean;
}

/** Returns the chunk of one or more consecutive batches within `bytes`, which it does not copy. */
export function chunkOf(bytes: Uint8Array, batches: readonly BatchAt[]): Chunk {
  const first = present(batches[0], 'the first batch of a chunk');
  let last = first;
  let maxTimestamp = -1;
  let hasUntimed = false;
  for (const batch of batches) {
    maxTimestamp = Math.max(maxTimestamp, batch.header.maxTimestamp);
    hasUntimed ||= isUntimed(batch.header);
    last = batch;
  }
  const end = last.position + last.header.sizeBytes;
  return {
    baseOffset: first.header.baseOffset,
    endOffset: batchEndOffset(last.header),
    maxTimestamp,
    hasUntimed,
    // A view would cost each append an allocation.
    bytes: end - first.position === bytes.length ? bytes : bytes.subarray(first.position, end),
  };
}

/** Whether the batch has records, but no timestamp. */
function isUntimed({ maxTimestamp, recordCount }: BatchHeader): boolean {
  return maxTimestamp < 0 && recordCount > 0;
}
