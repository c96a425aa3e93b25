import type { LeaderEpoch, Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { LogNumber, ReplicaName } from '../journal/partition-frames.ts';
import type { Lineage } from '../lineage.ts';
import type { AbortedTransaction } from '../segment/aborted-transactions.ts';
import type { SegmentStore, SegmentTask } from '../segment/segment-store.ts';
import type { Rejection } from './log-host.ts';
import type { SharedPart } from './sharing.ts';
import type { ReplicaState, StateFiles } from './state-files.ts';

export type AppendResult =
  | { readonly kind: 'appended'; readonly baseOffset: Offset; readonly endOffset: Offset }
  /**
   * The batch was appended before, at these offsets. `baseOffset` is -1 if the log no longer knows it. The batch may be
   * acknowledged when the high watermark has reached `endOffset`.
   */
  | { readonly kind: 'duplicate'; readonly baseOffset: Offset; readonly endOffset: Offset }
  | Rejection;

export interface ReadResult {
  /** Whole batches in order. These are views of the log's memory, so the reader must not change them. */
  readonly parts: readonly Uint8Array[];
  readonly bytes: number;
  /** The offset at which the next read should start. It is the requested offset when nothing was read. */
  readonly nextOffset: Offset;
  /** The aborted transactions that may have records in `parts`. Set only for a read with `withAborted`. */
  readonly aborted?: readonly AbortedTransaction[];
  /**
   * Gives the memory of `parts` back for reuse. A reader calls this at most once, when it no longer uses the batches. A
   * reader that keeps them does not call it; the garbage collector then frees the memory.
   */
  readonly release: () => void;
}

/**
 * The offsets that limit retention and compaction in a tiered log, so that neither removes records that the bucket
 * still needs. The offsets are not stored, so both are 0 after a restart.
 */
export interface LogBounds {
  /** Retention deletes nothing from this offset on. */
  readonly evictableEnd: Offset;
  /** Compaction leaves tombstones and transaction markers unchanged from this offset on. */
  readonly cleanableEnd: Offset;
}

/** The state of a log after its recovery or creation. */
export interface LogBeginnings {
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  readonly damagedAt: Offset | undefined;
  /**
   * Whether the records before `damagedAt` are valid. True if the damage was found at that offset; false if it was only
   * inferred from a loss elsewhere.
   */
  readonly isIntactBefore: boolean;
  readonly epochs: readonly EpochEntry[];
  readonly producers: Uint8Array | undefined;
  /** Size of the batches that recovery had to read because they follow the newest saved producer state. */
  readonly bytesSinceState: number;
  /** Whether the next checkpoint must update the log's files even if it has no batches to write. */
  readonly areFilesBehind: boolean;
  /** Compaction has removed the superseded records below this offset. */
  readonly compactedEnd: Offset;
  readonly lineage: Lineage;
  /** The aborted transactions that no `.aborted` file lists yet, in the order of their markers. */
  readonly aborted: readonly AbortedTransaction[];
  /** The offset below which the `.aborted` files have the markers of all aborted transactions. */
  readonly abortedEnd: Offset;
}

export interface LogParts {
  readonly number: LogNumber;
  readonly name: ReplicaName;
  readonly directory: string;
  readonly segments: SegmentStore;
  readonly stateFiles: StateFiles;
}

/** A snapshot of a log that a checkpoint takes in one step and writes later. */
export interface LogCapture {
  readonly isReset: boolean;
  readonly task: SegmentTask;
  readonly states: readonly ReplicaState[];
  /** The producer state that the log got when it was last reset (emptied), if that happened before this snapshot. */
  readonly resetState: ReplicaState | undefined;
  /** Whether the log had batches in the shared file of small logs. This checkpoint moves them to its segments. */
  readonly wasSharing: boolean;
}

export interface LogEpochs {
  readonly latest: LeaderEpoch;
  readonly entries: readonly EpochEntry[];
  /**
   * Returns the highest leader epoch of this log at or below the given one, and the offset at which it ends. Returns
   * undefined when the log has no epochs, or when the given one is newer than all of them.
   */
  endOffsetFor(epoch: LeaderEpoch): { epoch: LeaderEpoch; endOffset: Offset } | undefined;
}

/**
 * The changes of a log that recovery found in the journal or in the shared file of small logs, but not in its segments.
 */
export interface LogReplay {
  readonly operations: readonly RedoOperation[];
  readonly startOffset: Offset;
  readonly end: Offset;
  /** The part of the log that stays in the shared file of small logs after recovery, if any. */
  readonly shared: SharedPart | undefined;
}

/** One change from the journal that recovery applies again. */
export type RedoOperation =
  | { readonly kind: 'append'; readonly baseOffset: Offset; readonly endOffset: Offset; readonly batches: Uint8Array }
  | { readonly kind: 'epoch'; readonly epoch: number; readonly startOffset: Offset };
