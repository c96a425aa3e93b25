import type {
  ClusterId,
  ControllerEpoch,
  DirectoryId,
  MetadataOffset,
  MetricsSource,
  NodeId,
  RpcHandler,
} from '@moldau/base';
import type { ClusterProblem, FeatureRange } from '@moldau/proto';
import type { Entry, FollowerStatus, Raft, Replica, ReplicaKey, RoleName } from '@moldau/raft';

/** One node's view of the quorum. */
export interface QuorumState {
  readonly role: RoleName;
  /** -1 if none is known. */
  readonly leaderId: NodeId;
  readonly leaderAddress?: string;
  readonly term: ControllerEpoch;
  readonly commitIndex: MetadataOffset;
  readonly voters: readonly Replica[];
  readonly logEnd: MetadataOffset;
  /** The other voters and the observers as the leader sees them; empty on other nodes. */
  readonly followers: readonly FollowerStatus[];
}

/** Features that a voter supports; undefined when it did not answer. */
export interface VoterFeatures {
  readonly nodeId: NodeId;
  readonly features: readonly FeatureRange[] | undefined;
}

/** A voter as the leader finds it now. */
export interface VoterState {
  readonly nodeId: NodeId;
  /** The zone of the node, if it names one. */
  readonly rack?: string | undefined;
  /** Wall-clock time at which its run began; undefined when it did not answer. */
  readonly startedMs: number | undefined;
  /** Whether it has answered, and had the leader's whole log within the last election timeout. */
  readonly isCaughtUp: boolean;
}

/** The replicated log below the controller. Metadata goes in as bytes, and comes out committed on every node. */
export interface QuorumNode {
  readonly state: QuorumState;
  /** Undefined until this node has founded or joined a quorum. */
  readonly clusterId: ClusterId | undefined;
  readonly directoryId: DirectoryId;
  /** Problems of the other nodes: they belong to another cluster, or use another protocol version. */
  readonly complaint: string | undefined;
  /** What is wrong with the disk of this node. */
  readonly problems: readonly ClusterProblem[];
  /** The Raft state machine, read-only. Undefined until it runs. */
  readonly machine: Pick<Raft, 'status' | 'entryAt' | 'termAt' | 'followers' | 'isOverdue'> | undefined;
  /** Whether this node has everything that its leader has committed. */
  readonly isCaughtUp: boolean;
  /** Handlers served on the controller's listener. */
  readonly handlers: readonly RpcHandler[];
  readonly metrics: MetricsSource;
  /** Founds or joins the quorum when the directory is new, which waits for other nodes. Then takes part in it. */
  start(options: {
    readonly address: string;
    readonly voters: readonly { readonly nodeId: NodeId; readonly address: string }[];
  }): Promise<void>;
  /**
   * Leader only. Appends one entry with these bytes. Its index is known at once, so the next entry may be proposed
   * before this one is committed. `committed` rejects with REQUEST_TIMED_OUT when leadership is lost, because the
   * outcome is then unknown.
   *
   * @throws RequestError when this node does not lead, or too many bytes are uncommitted
   */
  propose(payload: Uint8Array): { readonly index: MetadataOffset; readonly committed: Promise<void> };
  /**
   * Resolves when a majority has confirmed, since this call, that it follows this node, which proves that no other
   * leader had been elected. One round trip serves all callers that wait meanwhile. Rejects with NOT_CONTROLLER when
   * this node does not lead.
   */
  confirmLeadership(): Promise<void>;
  /** Asks every voter for its features, including this node. */
  voterFeatures(): Promise<readonly VoterFeatures[]>;
  /** Leader only. Asks every voter whether it runs, including this node. */
  voterStates(): Promise<readonly VoterState[]>;
  addVoter(voter: Replica): Promise<void>;
  removeVoter(voter: ReplicaKey): Promise<void>;
  /**
   * @param to the successor; by default the voter with the longest log
   * @param options with `orStepDown`, a failed transfer ends the leadership too, and still rejects
   */
  transferLeadership(to?: NodeId, options?: { readonly orStepDown: boolean }): Promise<void>;
  /** Transfers leadership if this node leads, then closes. */
  close(): Promise<void>;
}

/** Why a node became the leader of the quorum. */
export interface ElectionCause {
  readonly text: string;
  /** The last leader that it knew. */
  readonly predecessorId?: NodeId;
}

export type LeadershipChange =
  | { readonly leader: true; readonly term: ControllerEpoch; readonly cause: ElectionCause }
  /** `commitIndex` is the last that it knew as the leader. With a slow disk it has not applied all those entries. */
  | { readonly leader: false; readonly term: ControllerEpoch; readonly commitIndex: MetadataOffset };

/** The state machine above the log. All calls are synchronous. An exception stops the process. */
export interface QuorumListener {
  /** How long one decision or snapshot of the present state may block the leader. Followers wait that much longer. */
  readonly stallMsMax: number;
  /** How much longer than usual this node waits for others, because it is overloaded. */
  readonly patienceMs: number;
  /**
   * Receives each committed entry once per run, in order, after the snapshot. Entries of other kinds than `data` only
   * advance the offset.
   */
  onCommitted(entries: readonly Entry[]): void;
  /** Replaces all state, at start if there is a snapshot, and later when one was installed. */
  onSnapshot(bytes: Uint8Array): void;
  /** Returns the state after the last entry passed to {@link onCommitted}. The bytes must not change afterwards. */
  takeSnapshot(): { readonly bytes: Uint8Array; readonly index: MetadataOffset };
  /**
   * `leader` is true only when every entry committed before this term is applied here, and false at once on stepping
   * down.
   */
  onLeadership(change: LeadershipChange): void;
}
