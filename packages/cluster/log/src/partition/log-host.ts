import type { Checksum, ErrorCode, Logger } from '@moldau/base';
import type { AgeClock } from '../age-clock.ts';
import type { LinkedWrite } from '../journal/frame-log.ts';
import type { JournalFrame, PartitionFrame } from '../journal/partition-frames.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { HostedLog } from './hosted-log.ts';
import type { SharedReads } from './shared-reads.ts';

export type AppendFrame = Extract<PartitionFrame, { readonly kind: 'append' }>;

export interface Rejection {
  readonly kind: 'rejected';
  readonly code: ErrorCode;
  readonly message: string;
}

/** When segments bypass the page cache, and for how long they may be recycled. */
export interface DirectIoRules {
  readonly blockBytes: number;
  /** A log is busy if it gets this many bytes between two checkpoints. */
  readonly busyBytesMin: number;
  /** Time after which a log no longer counts as busy, or as read. */
  readonly quietMs: number;
  /** Time after which a checkpoint removes the deleted records that a recycled file still has. */
  readonly recycleMs: number;
}

/** The data directory as its logs see it. */
export interface LogHost {
  readonly path: string;
  /** Clock for everything that expires. */
  readonly ageClock: AgeClock;
  readonly checksum: Checksum;
  readonly logger: Logger;
  readonly producerExpiryMs: number;
  /**
   * The most memory that a small log may use for batches that it keeps in the directory's shared file instead of
   * segments.
   */
  readonly sharedLogBytesMax: number;
  /** Whether `metadata.version` allows a loss offset in a lineage. */
  readonly storesLossOffset: boolean;
  /** Undefined if the directory does not use direct I/O. */
  readonly directIo: DirectIoRules | undefined;
  /** Whether the disk has room for recycled segments. */
  readonly mayRecycle: boolean;
  /** Whether the disk has too little free space. Appends are rejected until it has more. */
  readonly isFull: boolean;
  /**
   * The running reads of log files. After a log has moved to another data directory, its old files stay until these
   * end.
   */
  readonly reads: Set<Promise<unknown>>;
  readonly sharedReads: SharedReads;
  /** Returns why appends are rejected now: {@link ended}, or the disk is full or too slow. */
  rejection(): Rejection | undefined;
  /** Returns why logs can no longer change: the directory is closing, or its disk has failed. */
  ended(): Rejection | undefined;
  /** Adds a frame for a change of the log to the journal's next flush, after all earlier appends. */
  journal(log: HostedLog, frame: Exclude<PartitionFrame, AppendFrame>): void;
  /**
   * Adds a frame to the journal's next flush, with the segment write that it describes, if any. Unlike {@link journal},
   * it does not report a change of the log.
   */
  put(frame: JournalFrame, linked?: LinkedWrite): void;
  /** Registers appended batches for the next flush, and counts them towards the memory limit for recent batches. */
  appended(log: HostedLog, frame: AppendFrame): void;
  /**
   * Reports that these appends were written to their segment between two checkpoints.
   *
   * @param savedBytes how many of their bytes bypassed the journal
   */
  written(chunks: readonly Chunk[], savedBytes: number): void;
  /**
   * Requests a flush although nothing was appended. Callers may be waiting for a new start offset to become durable, or
   * for flushes that a move to another data directory has held back.
   */
  flushSoon(log: HostedLog): void;
  /**
   * Counts batches that a log has in memory after recovery, or after a move to this data directory, towards the memory
   * limit. `isWritten` means that a file has them already, so that no checkpoint has to write them.
   */
  replayed(log: HostedLog, bytes: number, isWritten: boolean): void;
  /**
   * Requests a checkpoint that writes a small log's batches to a segment. They have been in the shared file for too
   * long.
   */
  sharedTooLong(log: HostedLog): void;
  /** Makes sure that a checkpoint starts within its usual time, also without appends. */
  checkpointLater(): void;
  /** Reports that retention may have work for the log earlier than it is scheduled. */
  expiryChanged(log: HostedLog): void;
  /**
   * Reports any change of the log, its config or its files. Checkpoints, retention and metrics rely on this to skip
   * idle logs.
   */
  changed(log: HostedLog): void;
  /** Reports that a log has dropped batches from memory, and so freed this many bytes. */
  released(bytes: number): void;
  /** Resolves when all frames added to the journal so far are durable. */
  durable(): Promise<void>;
  /** Reports that a read found damaged bytes. */
  foundDamage(log: HostedLog): void;
  /** Reports a failure of the disk. The directory stays offline. */
  fail(error: unknown): void;
}
