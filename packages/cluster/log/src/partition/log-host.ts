import type { Checksum, ErrorCode, Logger } from '@moldau/base';
import type { AgeClock } from '../age-clock.ts';
import type { LinkedWrite } from '../journal/frame-log.ts';
import type { JournalFrame, PartitionFrame } from '../journal/partition-frames.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { HostedLog } from './hosted-log.ts';

export type AppendFrame = Extract<PartitionFrame, { readonly kind: 'append' }>;

export interface Rejection {
  readonly kind: 'rejected';
  readonly code: ErrorCode;
  readonly message: string;
}

/** The data directory as its logs see it. */
export interface LogHost {
  /** Clock for everything that expires. */
  readonly ageClock: AgeClock;
  readonly checksum: Checksum;
  readonly logger: Logger;
  readonly producerExpiryMs: number;
  /** Memory up to which a log may keep its batches in the shared file; 0 while the feature level forbids it. */
  readonly sharedLogBytesMax: number;
  /** The disk has too little free space. Appends are rejected until it has more. */
  readonly isFull: boolean;
  /** The running reads of files. The old files of a log that has moved stay until these have ended. */
  readonly reads: Set<Promise<unknown>>;
  /** Returns why appends are rejected now: {@link ended}, or the disk is full or too slow. */
  rejection(): Rejection | undefined;
  /** Returns why logs can no longer change: the directory is closing, or its disk has failed. */
  ended(): Rejection | undefined;
  /** Adds a frame for a change of the log to the journal's next flush, after all earlier appends. */
  journal(log: HostedLog, frame: Exclude<PartitionFrame, AppendFrame>): void;
  /** Adds a frame for an already reported change to the journal's next flush, with the write that belongs to it. */
  put(frame: JournalFrame, linked?: LinkedWrite): void;
  /** Registers appended batches for the next flush and counts them towards the memory of the tails. */
  appended(log: HostedLog, frame: AppendFrame): void;
  /** Reports that a direct or background write has put these chunks of the tail into their segment. */
  written(chunks: readonly Chunk[], savedBytes: number): void;
  /** Requests a flush without an append, since a caller may wait for a new start offset or for the end of a move. */
  flushSoon(log: HostedLog): void;
  /**
   * Counts the batches that recovery or a move has put into a tail towards the memory of the tails. `isWritten` means
   * that a file has them already, so that no checkpoint has to write them.
   */
  replayed(log: HostedLog, bytes: number, isWritten: boolean): void;
  /** Requests a checkpoint, because the batches of the log have been in the shared file for too long. */
  sharedTooLong(log: HostedLog): void;
  /** Reports that retention may have work for the log earlier than it is scheduled. */
  expiryChanged(log: HostedLog): void;
  /** Reports any change of the log, its config or its files. Checkpoints, retention and metrics look at no other logs. */
  changed(log: HostedLog): void;
  /** Reports that the tail has dropped batches of this size. */
  released(bytes: number): void;
  /** Resolves when all frames added so far are durable. */
  durable(): Promise<void>;
  /** Reports that a read found damaged bytes. */
  foundDamage(log: HostedLog): void;
  /** Reports a failure of the disk. The directory stays offline. */
  fail(error: unknown): void;
}
