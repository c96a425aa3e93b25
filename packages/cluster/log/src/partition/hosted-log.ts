import type { Offset } from '@moldau/base';
import type { CompactionTarget } from '../compaction/compaction-target.ts';
import type { CompactionPlan } from '../compaction/plan.ts';
import type { LogNumber, ReplicaName } from '../journal/partition-frames.ts';
import type { Departure, Freeze } from '../move/departure.ts';
import type { RefillTarget } from '../refill/refill-types.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { OpenSegments } from '../segment/open-segments.ts';
import type { SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { LogCheck } from './log-check.ts';
import type { LogHost } from './log-host.ts';
import type { LogWrites } from './log-writer.ts';
import type { LogStatus, PartitionLog } from './partition-log.ts';

/**
 * The log of one replica, as its data directory uses it: to flush, checkpoint, compact, check, move and close it. It has
 * no member that appends or truncates. Only the broker does that, through {@link PartitionLog}.
 */
export interface HostedLog extends ObservedLog {
  /** This log with the interface for the broker. The data directory passes it to the broker in results and events. */
  readonly forBroker: PartitionLog;

  /** The number by which the journal and the checkpoint refer to the log. A move to another data directory changes it. */
  readonly number: LogNumber;

  /** Brings the files of the log up to date. */
  readonly writer: LogWrites;

  /** Whether the log has its own directory. It gets one with its first file. */
  readonly hasFiles: boolean;

  /**
   * Whether the last checkpoint left batches of this log in the shared file, which small logs use instead of segments.
   */
  readonly isSharing: boolean;

  readonly segmentCount: number;

  readonly producerCount: number;

  /** The memory that the log uses for its latest batches, including the overhead of each append. */
  readonly memoryBytes: number;
  /** The number of appends in that memory. */
  readonly memoryAppends: number;

  /** The size of the batches that no segment holds yet. */
  readonly unwrittenBytes: number;

  /** The size of the appends since the last flush began. */
  readonly pendingBytes: number;

  /** The time, by the age clock, before which {@link applyRetention} has nothing to do unless the log changes. */
  readonly retentionDueMs: number;

  /**
   * Whether segments may have work for the cleaner: records that no compaction has covered, or finished jobs. Without a
   * change of the log, it becomes true only at {@link retentionDueMs}.
   */
  readonly hasUncompactedSegments: boolean;

  /** Whether the log belongs to this data directory now. */
  isIn(host: LogHost): boolean;

  /** Adds the pending appends to the journal's next flush. */
  journalAppends(): void;

  /**
   * Writes the pending appends, and earlier ones that no segment has, directly to the last segment during the journal's
   * next flush. Must not be called during a checkpoint. Returns false when the segment cannot take them now.
   */
  writeDirectly(): boolean;

  /** Called when a flush starts. That flush covers all changes of the log so far. */
  flushStarts(): void;

  /**
   * Called when a flush has ended. Marks what it covered as durable, except what was truncated meanwhile. Returns
   * whether the log's flushed end or flushed start has advanced.
   */
  flushEnds(): boolean;

  /** Drops the oldest append from memory if the segments hold it. Returns the freed bytes. */
  dropOldest(): number;

  /**
   * Moves the log start offset past expired segments, and forgets idle producers. A tiered log keeps the segments that
   * the bucket still needs.
   */
  applyRetention(): void;

  /**
   * Returns what the next compaction would do. Returns undefined when the log does not use compaction, is damaged,
   * closed or moving to another data directory, or when a truncation or a reset has not been applied to its files yet.
   *
   * @param endMax the plan ends at or below it
   */
  planCompaction(endMax: Offset): CompactionPlan | undefined;

  /**
   * Returns the interface through which one compaction reads and changes the log.
   *
   * @param end the end of its plan, which must be from this turn of the event loop. Segments below it are closed.
   */
  openForCompaction(end: Offset): CompactionTarget;

  /**
   * Returns the interface through which one refill puts earlier records from the bucket before the log. Returns
   * undefined until a checkpoint has applied all truncations to the segments, and has removed the segments below the
   * log start.
   */
  openForRefill(): RefillTarget | undefined;

  /** Returns a new check of the log's files for damage. */
  openForCheck(): LogCheck;

  /**
   * Begins the log's move to another data directory, or ends it if `departure` is undefined. Returns the segments,
   * which no compaction changes during the move.
   */
  depart(departure: Departure | undefined): SegmentStore;

  /**
   * Begins the last phase of a move to another data directory. The next checkpoint writes all batches to the segments,
   * and nothing else writes to them until {@link thaw}. Returns false, and does nothing, during a truncation.
   */
  freeze(freeze: Freeze): boolean;

  thaw(): void;

  /**
   * Switches the log to another data directory, which must have copies of its files and journal frames. Running reads
   * finish in the old files.
   */
  relocate(host: LogHost, to: LogPlace): void;

  /**
   * Marks the log as damaged during recovery, when the data directory has lost durable data and any log may be
   * affected.
   */
  markPossiblyDamaged(): void;

  /** Gives a new copy the name of the log that it replaces, after its directory was renamed. */
  rename(name: ReplicaName, to: Omit<LogPlace, 'number'>): void;

  /** Closes the files of the segments. */
  closeFiles(): Promise<void>;

  /** Closes the log, because it is deleted or its data directory is closed. Running reads fail. */
  close(): void;
}

/** A log as the checkers of the simulation see it. They compare its files and its memory with the expected records. */
export interface ObservedLog extends LogStatus {
  /** The appends that no segment holds yet. */
  readonly unwrittenChunks: readonly Chunk[];

  /** Describes the segments, as the checkpoint file lists them. */
  segmentFacts(): readonly SegmentFacts[];
}

/** The place of a log in the data directory that it moves to. */
export interface LogPlace {
  readonly number: LogNumber;
  readonly directory: string;
  readonly openSegments: OpenSegments;
}
