import type { Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';

/** Another copy of a log, which has its earlier records. */
export interface RefillSource {
  /**
   * Returns a part that begins below the log's `start`, and has the batches up to `end`; undefined if none is wanted. It must
   * come from one state of the copy, taken after this call: the log keeps its tombstones from now on, and no longer.
   */
  open(log: { readonly start: Offset; readonly end: Offset }): Promise<RefillPart | undefined>;
  /** Returns the offset below which records are deleted by now; undefined if the part is no longer wanted. */
  deletedBelow(): Offset | undefined;
  bytesPerSecondMax(): number;
}

export interface RefillPart {
  readonly start: Offset;
  readonly bytes: number;
  /** The latest epochs of the copy. Earlier ones are taken from the batches. */
  readonly epochs: readonly EpochEntry[];
  /** In order. The first and the last may have batches outside of the part. */
  readonly pieces: readonly RefillPiece[];
}

interface RefillPiece {
  /** The time of the write, for records whose own time is missing or later. */
  readonly writtenMs: number;
  read(): Promise<Uint8Array>;
}

/** `busy`: the log is being compacted, moved or cut, or has changed meanwhile. A later attempt may succeed. */
export type RefillOutcome =
  | { readonly kind: 'refilled'; readonly bytes: number }
  | { readonly kind: 'busy' }
  | { readonly kind: 'stopped'; readonly reason: 'space' | 'mismatch' | 'segment'; readonly message: string };

/** The access of one refill to a log. */
export interface RefillTarget {
  readonly segments: SegmentStore;
  readonly writtenEnd: Offset;
  /** False after a truncation, a reset, a deletion, a new start, the discovery of damage or the beginning of a move. */
  readonly isCurrent: () => boolean;
  /** Must not run during a checkpoint. The next one makes it durable. */
  readonly prepend: (prefix: LogPrefix) => void;
}

/** The new beginning of a log. Its files are durable. */
export interface LogPrefix {
  readonly start: Offset;
  readonly end: Offset;
  readonly segments: readonly SegmentFacts[];
  /** The first segment, if these take its place. */
  readonly replaced: Segment | undefined;
  /** Of the whole log. */
  readonly epochs: readonly EpochEntry[];
}
