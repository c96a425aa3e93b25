import type { Offset } from '@moldau/base';
import type { PartitionFrame } from '../journal/partition-frames.ts';

/** What a log shares with the move that takes it to another directory. */
export interface Departure {
  /** Called when a checkpoint has cut the segments at this offset. */
  readonly truncated: (offset: Offset) => void;
  /** Set while the files must not change. */
  freeze: Freeze | undefined;
}

export interface Freeze {
  /** The frames since the last checkpoint that the target does not have yet. */
  readonly frames: PartitionFrame[];
  /** No flush counts, because it is not decided which directory a crash would leave the log in. */
  isHeld: boolean;
  readonly ended: Promise<void>;
}

/** A move ended, and the log stays in its directory. The message says why. */
export class MoveError extends Error {
  override readonly name = 'MoveError';
}
