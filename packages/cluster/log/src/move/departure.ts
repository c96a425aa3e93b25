import type { Offset } from '@moldau/base';
import type { PartitionFrame } from '../journal/partition-frames.ts';

/** The state that a log and its running move to another data directory both use. */
export interface Departure {
  /** Called when a checkpoint has truncated the segments of the moving log to this offset. */
  readonly truncated: (offset: Offset) => void;
  /** Set during the last phase of the move to another data directory, in which the log's files must not change. */
  freeze: Freeze | undefined;
}

/**
 * The last phase of a log's move to another data directory. The log's files do not change, and its new journal frames
 * are collected for the target directory.
 */
export interface Freeze {
  /** The log's journal frames since the last checkpoint that the target data directory does not have yet. */
  readonly frames: PartitionFrame[];
  /**
   * Whether flushes must not advance the log's flushed end. True while it is undecided in which of the two data
   * directories a crash would leave the log.
   */
  isHeld: boolean;
  readonly ended: Promise<void>;
}

/** The move of a log to another data directory has failed. The log stays where it is, and the message says why. */
export class MoveError extends Error {
  override readonly name = 'MoveError';
}
