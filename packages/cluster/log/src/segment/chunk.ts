import type { Offset } from '@moldau/base';

/** The batches of one append, contiguous in memory. */
export interface Chunk {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly maxTimestamp: number;
  readonly bytes: Uint8Array;
  /** The number of reads that still use these batches. */
  readers?: number;
  /** Whether the log has dropped these batches from memory. The last read that uses them then frees their buffer. */
  isDropped?: boolean;
}
