import type { Offset } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';

/** Returns about how many offsets of `[first, end)` belong to a set. */
export type RangeCount = (range: { readonly first: Offset; readonly end: Offset }) => number;

/** The records of a log that its declared queues had not finished at one moment. */
export interface UnfinishedRecords {
  /** All records below this offset are finished. */
  readonly first: Offset;
  /** An estimate, which decides only when segments are rewritten. */
  readonly count: RangeCount;
  /** Returns a test for the unfinished offsets of a batch, to be asked in their order; undefined if it has none. */
  within(batch: Uint8Array, header: BatchHeader): Promise<((offset: Offset) => boolean) | undefined>;
  /** Finds out whether the finished records are still finished. The offsets of a queue may have been reset. */
  confirm(): Promise<boolean>;
}
