import type { Offset } from '@moldau/base';
import type { PartitionFrame } from '../journal/partition-frames.ts';

/** The state that a log and its running move to another data directory both use. */
export interface Departure {
  /** Called when a checkpoint has truncated the segments to this offset. */
  readonly truncated: (offset: Offset) => void;
  /** The last phase of the move, in which the files of the log must not change; undefined outside of it. */
  freeze: Freeze | undefined;
}

/** The last phase of a move. The log's files do not change, and its new frames are collected for the target directory. */
export interface Freeze {
  /** The frames since the last checkpoint that the target directory does not have yet. */
  readonly frames: PartitionFrame[];
  /**
   * Whether flushes are held back, so that none advances the log's flushed end. They are while it is undecided in which
   * data directory a crash would leave the log.
   */
  isHeld: boolean;
  readonly ended: Promise<void>;
}

/** The error of a move that has failed. The log stays in its data directory, and the message says why. */
export class MoveError extends Error {
  override readonly name = 'MoveError';
}
