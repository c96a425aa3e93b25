import type { Offset } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';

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

/** Whether the batch has records, but no timestamp. */
export function isUntimed({ maxTimestamp, recordCount }: BatchHeader): boolean {
  return maxTimestamp < 0 && recordCount > 0;
}
