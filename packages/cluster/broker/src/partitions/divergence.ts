import { type LeaderEpoch, MalformedBytesError, type Offset } from '@moldau/base';

// Finds where two logs of a partition diverge (KIP-101, KIP-279). All records of an epoch come from one leader, so two
// logs with the same epoch agree on it up to the shorter one. The follower sends its last epoch and its log end offset.
// The leader answers with the end offset of the largest epoch that it has up to that one. The follower truncates and
// asks again. Each round removes at least one record. It may also reveal an epoch that the leader never had, so the
// rounds continue until the logs agree.

/** The leader epochs of one log. */
export interface EpochHistory {
  /** -1 when the log has no epoch. */
  readonly latest: LeaderEpoch;
  /**
   * Returns the largest epoch at or below `epoch` and its end offset. If all known epochs are newer, returns `epoch`
   * itself with the start of the first known one. Returns undefined if `epoch` is newer than all known ones.
   */
  endOffsetFor(epoch: LeaderEpoch): { readonly epoch: LeaderEpoch; readonly endOffset: Offset } | undefined;
}

/** A follower's description of its log. */
export interface FollowerLog {
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly lastEpoch: LeaderEpoch;
}

export type Comparison =
  | { readonly kind: 'agrees' }
  | { readonly kind: 'diverges'; readonly epoch: LeaderEpoch; readonly endOffset: Offset }
  /** The follower's log has nothing in common with the leader's, so it must start over at the leader's log start. */
  | { readonly kind: 'startOver' };

/** Returns the leader's response to a subscription. */
export function compareLogs(
  leader: {
    /** Base offset of the batch that contains the log start offset. */
    readonly firstBatch: Offset;
    readonly startOffset: Offset;
    readonly endOffset: Offset;
    readonly epochs: EpochHistory;
  },
  follower: FollowerLog,
): Comparison {
  if (follower.endOffset < leader.firstBatch || follower.startOffset > leader.endOffset) return { kind: 'startOver' };
  // An empty log that begins within the leader's first batch could not append that batch.
  const isEmpty = follower.startOffset === follower.endOffset;
  if (isEmpty && follower.endOffset > leader.firstBatch && follower.endOffset <= leader.startOffset)
    return { kind: 'startOver' };
  if (follower.lastEpoch < 0) {
    if (follower.endOffset <= leader.endOffset) return { kind: 'agrees' };
    return { kind: 'diverges', epoch: -1, endOffset: leader.endOffset };
  }
  const own = leader.epochs.endOffsetFor(follower.lastEpoch) ?? {
    epoch: leader.epochs.latest,
    endOffset: leader.endOffset,
  };
  if (own.epoch === follower.lastEpoch && own.endOffset >= follower.endOffset) return { kind: 'agrees' };
  if (own.endOffset < follower.startOffset) return { kind: 'startOver' };
  return { kind: 'diverges', epoch: own.epoch, endOffset: own.endOffset };
}

/**
 * Whether the leader has deleted the place at which the logs may diverge. Truncated to the leader's start, the follower
 * would keep the producers and transactions of batches that only it had. That cannot happen to a replica that may be
 * elected: it has all committed records, and only those are deleted.
 */
export function isBeyondComparison(
  leaderEpochs: readonly { readonly epoch: LeaderEpoch; readonly startOffset: Offset }[],
  { lastEpoch }: FollowerLog,
): boolean {
  const [first] = leaderEpochs;
  return first !== undefined && first.startOffset > 0 && lastEpoch >= 0 && lastEpoch < first.epoch;
}

/** Returns the offset to which the follower truncates after a diverging answer. */
export function truncationOffset(
  own: EpochHistory,
  diverging: { readonly epoch: LeaderEpoch; readonly endOffset: Offset },
): Offset {
  return Math.min(own.endOffsetFor(diverging.epoch)?.endOffset ?? diverging.endOffset, diverging.endOffset);
}

/**
 * Checks the position at which a leader tells its follower to start over. The journal would store any values, and this
 * broker could never read the journal again if they were invalid. So impossible values are rejected first.
 *
 * @throws MalformedBytesError
 */
export function checkStartOver(
  at: {
    readonly offset: Offset;
    readonly epochs: readonly { readonly epoch: LeaderEpoch; readonly startOffset: Offset }[];
  },
  leaderEpoch: LeaderEpoch,
): void {
  if (at.offset < 0) throw new MalformedBytesError(`a log cannot start at ${at.offset}`);
  let last = { epoch: -1, startOffset: -1 };
  for (const entry of at.epochs) {
    if (entry.epoch <= last.epoch || entry.startOffset <= last.startOffset) {
      const found = `epoch ${entry.epoch} from ${entry.startOffset}`;
      throw new MalformedBytesError(`${found} cannot follow epoch ${last.epoch} from ${last.startOffset}`);
    }
    last = entry;
  }
  if (last.epoch <= leaderEpoch && last.startOffset <= at.offset) return;
  throw new MalformedBytesError(`epoch ${last.epoch} from ${last.startOffset} is ahead of the log`);
}
