import type { ClusterId, ControllerEpoch, MetadataOffset } from '@moldau/base';
import type { Entry } from './entry.ts';
import type { Replica, ReplicaKey } from './membership/replica.ts';
import type { SnapshotMeta } from './snapshot/snapshot-meta.ts';

/**
 * Versions of the messages below that this program reads. It writes the lowest one, so that a quorum can be upgraded
 * node by node: a program that adds a version still writes the previous one. Messages of other versions are dropped and
 * reported.
 */
export const RAFT_PROTOCOL_VERSIONS: { readonly min: number; readonly max: number } = { min: 1, max: 1 };

/** Fields of every message. Links may lose, repeat and reorder messages; no single message has to arrive. */
export interface Envelope {
  readonly protocolVersion: number;
  readonly clusterId: ClusterId;
  /** Sender, with the address to which responses are sent. */
  readonly from: Replica;
  /** Intended replica. A node with another directory drops the message, which was meant for its previous disk. */
  readonly to: ReplicaKey;
  /** The sender's term. In a pre-vote request and its grant, the term of the possible election. */
  readonly term: ControllerEpoch;
}

/**
 * Candidate to voter. A pre-vote asks whether an election could be won, and changes nothing at the voter (thesis, 9.6).
 */
export interface VoteRequest {
  readonly kind: 'voteRequest';
  readonly preVote: boolean;
  /** The leader requested this election, so a live leader is no reason to deny the vote. */
  readonly transfer: boolean;
  readonly lastIndex: MetadataOffset;
  readonly lastTerm: ControllerEpoch;
}

export interface VoteResponse {
  readonly kind: 'voteResponse';
  readonly preVote: boolean;
  readonly granted: boolean;
}

/** Leader to follower. Without entries it is a heartbeat, whose rejection also reveals a lost message. */
export interface Append {
  readonly kind: 'append';
  /** Position of the entry just before `entries`. */
  readonly prevIndex: MetadataOffset;
  readonly prevTerm: ControllerEpoch;
  readonly entries: readonly Entry[];
  readonly commitIndex: MetadataOffset;
  /** The leader's newest leadership confirmation round, or 0 before the first. See roles/confirmation.ts. */
  readonly confirmRound: number;
}

/** The follower's log agrees with the leader's up to `matchIndex`, and is on stable storage up to there. */
export interface AppendAccepted {
  readonly kind: 'appendAccepted';
  readonly matchIndex: MetadataOffset;
  /** The newest leadership confirmation round that the follower had received. */
  readonly confirmRound: number;
}

/**
 * The follower's log has no entry (`prevIndex`, `prevTerm`). The hint is its last position that may agree, so that the
 * leader skips a whole term per round trip.
 */
export interface AppendRejected {
  readonly kind: 'appendRejected';
  readonly prevIndex: MetadataOffset;
  readonly hintIndex: MetadataOffset;
  readonly hintTerm: ControllerEpoch;
}

/** Leader to a follower whose next entry is compacted away. Without bytes it is the heartbeat during a transfer. */
export interface SnapshotChunk {
  readonly kind: 'snapshotChunk';
  readonly snapshot: SnapshotMeta;
  readonly positionBytes: number;
  readonly bytes: Uint8Array;
}

export interface SnapshotProgress {
  readonly kind: 'snapshotProgress';
  readonly snapshot: SnapshotMeta;
  /** Start of the next chunk; the size of the snapshot when it is complete. */
  readonly positionBytes: number;
  /** The follower is writing a chunk or installing the snapshot: send nothing yet. */
  readonly busy: boolean;
}

/** Leader to its chosen successor: campaign now (thesis, 3.10). */
export interface TimeoutNow {
  readonly kind: 'timeoutNow';
}

/** Replica without a leader to any node it knows. The leader then starts sending it the log. */
export interface Observe {
  readonly kind: 'observe';
}

/** Node that does not lead to an observer: the address of the leader. */
export interface LeaderHint {
  readonly kind: 'leaderHint';
  readonly leader: Replica;
}

export type MessageBody =
  | VoteRequest
  | VoteResponse
  | Append
  | AppendAccepted
  | AppendRejected
  | SnapshotChunk
  | SnapshotProgress
  | TimeoutNow
  | Observe
  | LeaderHint;

export type Message = Envelope & { readonly body: MessageBody };
