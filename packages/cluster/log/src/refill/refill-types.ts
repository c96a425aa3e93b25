import type { Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { Purges } from '../lineage.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';

/**
 * The source of a refill: another copy of the log, such as the one in the bucket. A refill fetches earlier records from
 * it and puts them before the start of the local log.
 */
export interface RefillSource {
  /**
   * Returns the next range of records to fetch, which begins below the log's `start` and has the batches up to `end`.
   * Returns undefined if nothing is needed. The whole range must come from one state of the source, read after this
   * call. The reason is that the local log stops removing tombstones only with this call.
   */
  open(log: { readonly start: Offset; readonly end: Offset }): Promise<RefillPart | undefined>;
  /**
   * Returns the offset below which the partition's records have been deleted by now; undefined if the records that are
   * being fetched are no longer wanted.
   */
  deletedBelow(): Offset | undefined;
  bytesPerSecondMax(): number;
}

/** The range of a log's earlier records that one refill fetches, usually from the bucket. */
export interface RefillPart {
  readonly start: Offset;
  readonly bytes: number;
  /**
   * The latest leader epochs of the copy that the records are fetched from. Earlier epochs are taken from the batches.
   */
  readonly epochs: readonly EpochEntry[];
  /** The purges of that copy. Default: none. */
  readonly purges?: Purges;
  /** The pieces in which the range is read, in order. The first and the last one may have batches outside the range. */
  readonly pieces: readonly RefillPiece[];
}

interface RefillPiece {
  /** The time from which these batches age. */
  readonly writtenMs: number;
  read(): Promise<Uint8Array>;
}

/**
 * The result of a refill, which fetches a log's earlier records. `busy` means that the log is being compacted, moved or
 * truncated, or has changed meanwhile. A later attempt may then succeed.
 */
export type RefillOutcome =
  | { readonly kind: 'refilled'; readonly bytes: number }
  | { readonly kind: 'busy' }
  | { readonly kind: 'stopped'; readonly reason: 'space' | 'mismatch' | 'segment'; readonly message: string };

/** The interface through which one refill, which fetches a log's earlier records, reads and changes that log. */
export interface RefillTarget {
  readonly segments: SegmentStore;
  readonly writtenEnd: Offset;
  /**
   * Whether the refill may continue. False once the log is truncated, reset, deleted, found damaged or being moved to
   * another data directory, or once its start offset has changed.
   */
  readonly isCurrent: () => boolean;
  /**
   * Puts the new segments before the log. Must not run during a checkpoint. The next checkpoint makes the change
   * durable.
   */
  readonly prepend: (prefix: LogPrefix) => void;
}

/**
 * The segments with earlier records that a refill puts before a log, and their offsets. The files are already durable.
 */
export interface LogPrefix {
  readonly start: Offset;
  readonly end: Offset;
  readonly segments: readonly SegmentFacts[];
  /** The log's first segment, if the new segments replace it. */
  readonly replaced: Segment | undefined;
  /** The leader epochs of the whole log, including the new segments. */
  readonly epochs: readonly EpochEntry[];
}
