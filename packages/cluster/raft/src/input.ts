import type { ControllerEpoch, NodeId } from '@moldau/base';
import type { Entry } from './entry.ts';
import type { Replica, ReplicaKey } from './membership/replica.ts';
import type { Message } from './messages.ts';
import type { SnapshotMeta } from './snapshot/snapshot-meta.ts';

/**
 * All inputs of a replica. A proposal only appends to the log; every other input, and `flush`, also sends and persists
 * the collected work. A shell can therefore propose often in one turn and flush once at its end.
 */
export type Input =
  /** Time has passed. Needed at {@link Raft.nextDeadlineMs}. */
  | { readonly kind: 'tick' }
  /**
   * This process did not run for `durationMs`. It could not hear its peers meanwhile, so that time does not count as
   * their silence.
   */
  | { readonly kind: 'stalled'; readonly durationMs: number }
  | { readonly kind: 'message'; readonly message: Message }
  /**
   * The process of this node has ended (its port refuses connections), so the election need not wait for the timeout.
   */
  | { readonly kind: 'peerGone'; readonly nodeId: NodeId }
  /** Leader only. Answered by `proposed` or `refused`. */
  | { readonly kind: 'propose'; readonly payload: Uint8Array }
  | { readonly kind: 'flush' }
  /**
   * Asks a majority whether this node still leads; one round serves all waiting callers. Leader only. Answered by
   * `confirming` or `refused`, then by `confirmed` unless leadership is lost.
   */
  | { readonly kind: 'confirmLeadership' }
  /** Adds a voter, or changes the address of an existing one. Leader only. Answered by `proposed` or `refused`. */
  | { readonly kind: 'addVoter'; readonly voter: Replica }
  | { readonly kind: 'removeVoter'; readonly voter: ReplicaKey }
  /**
   * Transfers leadership to the named voter, or to the one with the longest log. Rejected when this node does not lead.
   */
  | { readonly kind: 'transferLeadership'; readonly to?: NodeId }
  /**
   * Sent before a clean stop: transfers leadership if this node leads, and prevents it from campaigning until it
   * restarts.
   */
  | { readonly kind: 'resign' }
  /** A leader becomes a follower, and campaigns only after the others have had their turn. Other roles ignore this. */
  | { readonly kind: 'stepDown' }
  /** The `persist` with this id and all earlier ones are on stable storage. */
  | { readonly kind: 'persisted'; readonly persistId: number }
  /**
   * The state machine has durably written a snapshot of its state at `snapshot.index`. See {@link Raft.snapshotPoint}.
   */
  | { readonly kind: 'snapshotTaken'; readonly snapshot: SnapshotMeta }
  /** Answer to `readSnapshot`. `bytes` is undefined when that snapshot no longer exists. */
  | {
      readonly kind: 'snapshotRead';
      readonly to: ReplicaKey;
      readonly snapshot: SnapshotMeta;
      readonly positionBytes: number;
      readonly bytes: Uint8Array | undefined;
    }
  /** Answer to `writeSnapshot`. */
  | { readonly kind: 'snapshotWritten'; readonly snapshot: SnapshotMeta; readonly endBytes: number }
  /** Answer to `installSnapshot`: the snapshot is durable and the state machine has loaded it. */
  | { readonly kind: 'snapshotInstalled'; readonly snapshot: SnapshotMeta }
  /** Answer to `installSnapshot`: the received bytes do not match the checksum, and the transfer starts over. */
  | { readonly kind: 'snapshotDamaged'; readonly snapshot: SnapshotMeta };

/** State that a replica recovers from its disk at start. */
export interface RecoveredState {
  readonly hardState: HardState;
  readonly snapshot: SnapshotMeta | undefined;
  /**
   * Contiguous, beginning at index 1 unless there is a snapshot. May overlap the snapshot. After a crash during an
   * installation, all entries may lie before it.
   */
  readonly entries: readonly Entry[];
}

/** State that a replica must never lose, besides its log. */
export interface HardState {
  readonly term: ControllerEpoch;
  /** The replica that got this replica's vote in `term`. */
  readonly votedFor: ReplicaKey | undefined;
}

/** State of a replica that has never run. */
export const HARD_STATE_INITIAL: HardState = { term: 0, votedFor: undefined };
