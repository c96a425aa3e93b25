import type { LeaderEpoch, Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { LogNumber, ReplicaName } from '../journal/partition-frames.ts';
import type { AbortedTransaction } from '../segment/aborted-transactions.ts';
import type { SegmentJob, SegmentStore } from '../segment/segment-store.ts';
import type { Rejection } from './log-host.ts';
import type { SharedPart } from './sharing.ts';
import type { ReplicaState, StateFiles } from './state-files.ts';

export type AppendResult =
  | { readonly kind: 'appended'; readonly baseOffset: Offset; readonly endOffset: Offset }
  /**
   * The batch was appended before, with these offsets; -1 as base offset if it is forgotten. It may be acknowledged when
   * the high watermark has passed them.
   */
  | { readonly kind: 'duplicate'; readonly baseOffset: Offset; readonly endOffset: Offset }
  | Rejection;

export interface ReadResult {
  /** Whole batches in order. These are views of the log's memory, so the reader must not change them. */
  readonly parts: readonly Uint8Array[];
  readonly bytes: number;
  /** Offset of the next read; `from` when nothing was read. */
  readonly nextOffset: Offset;
  /** Aborted transactions that may have records in the parts. It is set only for a read that requests them. */
  readonly aborted?: readonly AbortedTransaction[];
  /**
   * Returns the memory of the parts for reuse. A reader calls it at most once, when it no longer uses the parts. A
   * reader that keeps them does not call it; the garbage collector then frees the memory.
   */
  readonly release: () => void;
}

/**
 * The limits for retention and compaction of a tiered log. They protect what the bucket still needs from the local
 * copy. They are not stored, so both are 0 after a restart.
 */
export interface LogBounds {
  /** Retention deletes nothing from this offset on. */
  readonly evictableEnd: Offset;
  /** Compaction leaves tombstones and markers untouched from this offset on. */
  readonly cleanableEnd: Offset;
}

/** The state of a log after its recovery or creation. */
export interface LogBeginnings {
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  readonly damagedAt: Offset | undefined;
  /**
   * The records before the damage are valid, because the damage was found at `damagedAt`. False when it was only
   * concluded from a loss elsewhere.
   */
  readonly isIntactBefore: boolean;
  readonly epochs: readonly EpochEntry[];
  readonly producers: Uint8Array | undefined;
  /** Size of the batches that were read because no state file covers them. */
  readonly bytesSinceState: number;
  /** The next checkpoint must visit the files of the log, even if it has no batches for them. */
  readonly areFilesBehind: boolean;
  /** Compaction has removed the superseded records below this offset. */
  readonly compactedEnd: Offset;
  /** Aborted transactions that the files of the segments do not contain, in the order of their markers. */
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
  readonly job: SegmentJob;
  readonly states: readonly ReplicaState[];
  /** The producer state of the last reset before the capture. */
  readonly resetState: ReplicaState | undefined;
  /** The log leaves the shared file with this checkpoint. */
  readonly wasSharing: boolean;
}

export interface LogEpochs {
  readonly latest: LeaderEpoch;
  readonly entries: readonly EpochEntry[];
  /**
   * Returns the largest epoch at or below the given one, and its end offset here; undefined when the logs have no epoch
   * to compare.
   */
  endOffsetFor(epoch: LeaderEpoch): { epoch: LeaderEpoch; endOffset: Offset } | undefined;
}

/** The changes in the shared file and the journal that the segments of a log do not hold. */
export interface LogReplay {
  readonly operations: readonly RedoOperation[];
  readonly startOffset: Offset;
  readonly end: Offset;
  /** The part of these appends that stays in the shared file, if any. */
  readonly shared: SharedPart | undefined;
}

/** One change from the journal that recovery applies again. */
export type RedoOperation =
  | { readonly kind: 'append'; readonly baseOffset: Offset; readonly endOffset: Offset; readonly batches: Uint8Array }
  | { readonly kind: 'epoch'; readonly epoch: number; readonly startOffset: Offset };
