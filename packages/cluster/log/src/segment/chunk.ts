import type { Offset } from '@moldau/base';

/** The batches of one append, contiguous in memory. */
export interface Chunk {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly maxTimestamp: number;
  readonly bytes: Uint8Array;
  /** Number of reads that have not released the chunk. */
  readers?: number;
  /** The tail has dropped the chunk. The last reader frees its memory. */
  isDropped?: boolean;
}
