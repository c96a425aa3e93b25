import type { ControllerEpoch, MetadataOffset } from '@moldau/base';
import type { Entry } from './entry.ts';
import type { HardState } from './input.ts';
import type { Replica, ReplicaKey } from './membership/replica.ts';
import type { Message } from './messages.ts';
import type { SnapshotMeta } from './snapshot/snapshot-meta.ts';

/**
 * Work for the shell. Only two rules of order apply:
 *
 * 1. Perform and answer the storage outputs (`persist`, `trimLog`, `writeSnapshot`, `installSnapshot`) in the order in
 *   which they were returned. Several `persist`s may share one sync; the id of the last one then answers all.
 * 2. Deliver `committed` to the state machine in order, and before loading the snapshot of a later `installSnapshot`.
 *
 * Messages may be sent at once: the state machine itself withholds every message that claims something not yet
 * persisted.
 */
export type Output =
  | Persist
  | { readonly kind: 'send'; readonly address: string; readonly message: Message }
  /**
   * Entries that are committed, and persisted here. Each is delivered once per run, in order, starting after the
   * snapshot.
   */
  | { readonly kind: 'committed'; readonly entries: readonly Entry[] }
  /** Role, term or known leader changed. */
  | {
      readonly kind: 'leadership';
      readonly role: RoleName;
      readonly term: ControllerEpoch;
      readonly leader: Replica | undefined;
    }
  /**
   * Answer to a proposal or voter change: the position of its entry. The entry is lost if `committed` delivers another
   * term at that index.
   */
  | { readonly kind: 'proposed'; readonly index: MetadataOffset; readonly term: ControllerEpoch }
  | { readonly kind: 'refused'; readonly reason: Rejection; readonly message: string }
  /** Answer to `confirmLeadership`. Rounds count up from 1 in each term. */
  | { readonly kind: 'confirming'; readonly round: number }
  /** A round is confirmed: no other leader had been elected when it, or any round before it, was requested. */
  | { readonly kind: 'confirmed'; readonly round: number }
  /** Entries before `startIndex` may be deleted from disk; `startIndex` itself is still needed. */
  | { readonly kind: 'trimLog'; readonly startIndex: MetadataOffset }
  /** Read at most `bytesMax` of this snapshot's file for `to`, then answer with `snapshotRead`. */
  | {
      readonly kind: 'readSnapshot';
      readonly to: ReplicaKey;
      readonly snapshot: SnapshotMeta;
      readonly positionBytes: number;
      readonly bytesMax: number;
    }
  /** Write into the file that receives this snapshot (a new file at position 0), then answer with `snapshotWritten`. */
  | {
      readonly kind: 'writeSnapshot';
      readonly snapshot: SnapshotMeta;
      readonly positionBytes: number;
      readonly bytes: Uint8Array;
    }
  /**
   * All bytes are written. Verify the checksum, make the file the current snapshot durably, delete the log (its entries
   * are covered or diverged), and load the snapshot. Answer with `snapshotInstalled` or `snapshotDamaged`.
   */
  | { readonly kind: 'installSnapshot'; readonly snapshot: SnapshotMeta }
  /** An invalid message was dropped. Worth a warning; no other action follows. */
  | { readonly kind: 'messageRejected'; readonly reason: MessageRejection; readonly from: Replica };

/**
 * Write in this order: hard state, truncation, new entries. Then sync, then answer `persisted`. A crash may leave any
 * prefix of it. A newer term without its entries is harmless; entries of a term that the replica does not know are not.
 */
export interface Persist {
  readonly kind: 'persist';
  /** Increases by one with each `persist`. */
  readonly persistId: number;
  /** Delete the entries from this index on before appending. */
  readonly truncateFrom: MetadataOffset | undefined;
  readonly append: readonly Entry[];
  readonly hardState: HardState | undefined;
}

/**
 * `observer`: a follower outside the newest voter set in its log. `prospective`: asks for pre-votes. `resigned`: a
 * follower that no longer campaigns.
 */
export type RoleName = 'observer' | 'follower' | 'prospective' | 'candidate' | 'leader' | 'resigned';

export type Rejection =
  /** Another node leads, or none. */
  | 'not-leader'
  /** A leadership transfer is in progress. */
  | 'transferring'
  /** The payload is longer than `entryBytesMax`. */
  | 'too-large'
  /** Too many bytes are waiting to be committed. */
  | 'overloaded'
  /** This leader has not yet committed an entry of its own term. */
  | 'not-ready'
  /** Another voter change is not committed yet. */
  | 'change-pending'
  /** The replica does not follow this leader, or is too far behind to become a voter. */
  | 'not-caught-up'
  /** A voter with this node id but another directory must be removed first, or the request would change nothing. */
  | 'duplicate-voter'
  | 'too-many-voters'
  /** The replica advertises another address. */
  | 'wrong-address'
  | 'voter-not-found'
  /** The only voter cannot be removed. */
  | 'last-voter';

/** `impossible`: no correct replica sends such a message. */
export type MessageRejection = 'wrong-cluster' | 'wrong-version' | 'wrong-directory' | 'impossible';
