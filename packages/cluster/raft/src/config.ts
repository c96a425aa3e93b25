import { assert, type ClusterId } from '@moldau/base';
import type { Replica } from './membership/replica.ts';

/** Configuration of one replica. All replicas of a cluster should use the same times. */
export interface RaftConfig {
  readonly clusterId: ClusterId;
  /** This replica, with the address at which the others reach it. */
  readonly self: Replica;
  /**
   * Nodes that an observer asks for the leader, besides the voters in its own log. A voter's address in the log takes
   * precedence. Directory ids are ignored and may be {@link ANY_DIRECTORY}.
   */
  readonly contacts: readonly Replica[];
  readonly limits: RaftLimits;
}

/** Times and bounds. {@link validateLimits} checks how they relate. */
export interface RaftLimits {
  /** Longest time between two messages of the leader to a follower. */
  readonly heartbeatMs: number;
  /**
   * A follower campaigns when it has not heard from a leader for a random time in [min, max). For the minimum, it
   * denies its vote to others.
   */
  readonly electionTimeoutMsMin: number;
  readonly electionTimeoutMsMax: number;
  /** A leader steps down when it has not heard from a majority for this time. At most `electionTimeoutMsMin`. */
  readonly checkQuorumMs: number;
  /** A leader forgets an observer that is silent for this time. The observer asks again when it is back. */
  readonly observerTimeoutMs: number;
  /**
   * Highest number of observers followed at once. Further ones are ignored, so that unknown nodes cannot fill the
   * leader's memory.
   */
  readonly observersMax: number;
  /** Maximum payload of one entry. */
  readonly entryBytesMax: number;
  /** Maximum payload and overhead of the entries in one message. A single larger entry is sent alone. */
  readonly appendBytesMax: number;
  /** Limits of unanswered messages and bytes per follower. */
  readonly inflightMessagesMax: number;
  readonly inflightBytesMax: number;
  /**
   * Maximum of proposed and uncommitted bytes. The leader rejects proposals above it, which bounds its memory when it
   * is cut off from its followers.
   */
  readonly uncommittedBytesMax: number;
  /** Bytes of a snapshot in one message. One such message is in flight at a time. */
  readonly snapshotChunkBytes: number;
  /** Entries kept before a snapshot, so that a follower slightly behind does not need the snapshot. */
  readonly trailingEntries: number;
  /** Maximum bytes of these entries, since even a few entries can be large. */
  readonly trailingBytes: number;
  /** An observer may become a voter when it is at most this many entries behind. */
  readonly catchUpEntriesMax: number;
}

export const RAFT_LIMITS: RaftLimits = {
  heartbeatMs: 150,
  electionTimeoutMsMin: 1000,
  electionTimeoutMsMax: 2000,
  checkQuorumMs: 1000,
  observerTimeoutMs: 10_000,
  observersMax: 64,
  entryBytesMax: 16 * 1024 * 1024,
  appendBytesMax: 1024 * 1024,
  inflightMessagesMax: 64,
  inflightBytesMax: 8 * 1024 * 1024,
  uncommittedBytesMax: 64 * 1024 * 1024,
  snapshotChunkBytes: 256 * 1024,
  trailingEntries: 10_000,
  trailingBytes: 32 * 1024 * 1024,
  catchUpEntriesMax: 1000,
};

/** @throws InvariantError when the limits contradict one another */
export function validateLimits(limits: RaftLimits): void {
  const { heartbeatMs, electionTimeoutMsMin, electionTimeoutMsMax, checkQuorumMs } = limits;
  for (const [name, value] of Object.entries(limits)) {
    assert(
      Number.isFinite(value) && value >= (name === 'trailingEntries' || name === 'catchUpEntriesMax' ? 0 : 1),
      `${name} is in range`,
      { value },
    );
  }
  assert(heartbeatMs * 2 <= electionTimeoutMsMin, 'two heartbeats fit an election timeout', {
    heartbeatMs,
    electionTimeoutMsMin,
  });
  assert(electionTimeoutMsMin < electionTimeoutMsMax, 'the election timeout has a range', {
    electionTimeoutMsMin,
    electionTimeoutMsMax,
  });
  assert(
    heartbeatMs < checkQuorumMs && checkQuorumMs <= electionTimeoutMsMin,
    'a leader steps down before it is replaced',
    {
      checkQuorumMs,
      electionTimeoutMsMin,
    },
  );
}
