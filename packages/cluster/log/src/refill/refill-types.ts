import type { Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';

/**
 * The source of a refill: another copy of the log, such as the one in the bucket. A refill fetches earlier records from
 * it and puts them before the start of the local log.
 */
export interface RefillSource {
  /**
   * Returns the next part to fetch, which begins below the log's `start` and has the batches up to `end`. Returns
   * undefined if no part is needed. It must come from one state of the copy, taken after this call, because the log
   * keeps its tombstones only from this call on.
   */
  open(log: { readonly start: Offset; readonly end: Offset }): Promise<RefillPart | undefined>;
  /**
   * Returns the offset below which the partition's records have been deleted by now; undefined if the part is no longer
   * wanted.
   */
  deletedBelow(): Offset | undefined;
  bytesPerSecondMax(): number;
}

/** The range of earlier records that one refill fetches. */
export interface RefillPart {
  readonly start: Offset;
  readonly bytes: number;
  /** The latest leader epochs of the source. Earlier epochs are taken from the batches. */
  readonly epochs: readonly EpochEntry[];
  /** The pieces in which the part is read, in order. The first and the last one may have batches outside the part. */
  readonly pieces: readonly RefillPiece[];
}

interface RefillPiece {
  /** The time at which the piece was written. It replaces the timestamps of records that have none, or a later one. */
  readonly writtenMs: number;
  read(): Promise<Uint8Array>;
}

/**
 * The result of a refill. `busy` means that the log is being compacted, moved or truncated, or has changed meanwhile. A
 * later attempt may succeed.
 */
export type RefillOutcome =
  | { readonly kind: 'refilled'; readonly bytes: number }
  | { readonly kind: 'busy' }
  | { readonly kind: 'stopped'; readonly reason: 'space' | 'mismatch' | 'segment'; readonly message: string };

/** The interface through which one refill reads and changes its log. */
export interface RefillTarget {
  readonly segments: SegmentStore;
  readonly writtenEnd: Offset;
  /**
   * Whether the refill may continue. It may not once the log is truncated, reset, deleted, found damaged or moving, or
   * has another start offset.
   */
  readonly isCurrent: () => boolean;
  /**
   * Puts the new segments before the log. Must not run during a checkpoint. The next checkpoint makes the change
   * durable.
   */
  readonly prepend: (prefix: LogPrefix) => void;
}

/** The segments and offsets that a refill puts before a log. The files are already durable. */
export interface LogPrefix {
  readonly start: Offset;
  readonly end: Offset;
  readonly segments: readonly SegmentFacts[];
  /** The log's first segment, if the new segments replace it. */
  readonly replaced: Segment | undefined;
  /** The leader epochs of the whole log, including the new segments. */
  readonly epochs: readonly EpochEntry[];
}
