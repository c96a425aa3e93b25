import {
  assert,
  type ControllerEpoch,
  type MetadataOffset,
  type NodeId,
  type Random,
  randomInteger,
} from '@moldau/base';
import { type RaftConfig, type RaftLimits, validateLimits } from './config.ts';
import { Durability } from './durability.ts';
import type { Entry } from './entry.ts';
import type { HardState, RecoveredState } from './input.ts';
import { RaftLog } from './log.ts';
import { ANY_DIRECTORY, type Replica, type ReplicaKey, replicaName } from './membership/replica.ts';
import { VoterHistory } from './membership/voter-history.ts';
import { type Message, type MessageBody, RAFT_PROTOCOL_VERSIONS } from './messages.ts';
import type { Output, RoleName } from './output.ts';
import type { Progress } from './progress/progress.ts';
import type { Votes } from './quorum/votes.ts';
import type { IncomingSnapshot } from './snapshot/incoming-snapshot.ts';
import type { SnapshotMeta } from './snapshot/snapshot-meta.ts';

/** The role of followers, observers and resigned nodes. The latter two differ only in that they do not campaign. */
export interface FollowerRole {
  readonly kind: 'follower';
  leader: Replica | undefined;
  leaderContactMs: number;
  /** Highest index up to which the log is known to agree with this leader's. */
  matchedIndex: MetadataOffset;
  /** The newest leadership confirmation round received from this leader. */
  confirmRound: number;
  /** The commit index in this leader's latest append; undefined before its first. */
  leaderCommitIndex: MetadataOffset | undefined;
  /** When to campaign, or to look for a leader if this replica may not campaign. */
  electionDeadlineMs: number;
}

export interface ElectionRole {
  readonly kind: 'prospective' | 'candidate';
  readonly votes: Votes;
  electionDeadlineMs: number;
}

export interface LeaderRole {
  readonly kind: 'leader';
  /** Index of the noop entry that starts this term. */
  readonly termStartIndex: MetadataOffset;
  /** Progress of all other voters and of observers, by {@link RaftCore.keyOf}. */
  readonly progress: Map<string, Progress>;
  heartbeatDeadlineMs: number;
  uncommittedBytes: number;
  /** The last leadership confirmation round started, and the last that a majority has answered. */
  confirmRound: number;
  confirmedRound: number;
  handover: { readonly to: string; readonly deadlineMs: number } | undefined;
}

/**
 * State of one replica that all roles share. Legal role changes and their triggers:
 *
 *   follower    -> prospective  election timeout of a voter that has not resigned
 *   follower    -> candidate    the leader transfers leadership
 *   prospective -> candidate    a majority grants the pre-vote
 *   candidate   -> leader       a majority grants the vote
 *   candidate   -> prospective  the election times out
 *   any         -> follower     a higher term, a leader of this term, a lost election
 *   leader      -> follower     a majority is silent, its removal is committed, it resigns
 */
export class RaftCore {
  readonly config: RaftConfig;
  readonly random: Random;
  readonly log: RaftLog;
  readonly voters: VoterHistory;
  readonly durability: Durability;
  readonly outputs: Output[] = [];
  role: FollowerRole | ElectionRole | LeaderRole;
  nowMs: number;
  resigned = false;
  /** See {@link Raft.setPatience}. */
  patienceMs = 0;
  /** See {@link Raft.setOverload}. */
  overloadMs = 0;
  snapshot: SnapshotMeta | undefined;
  incoming: IncomingSnapshot | undefined;
  #hardState: HardState;
  #hardStateDirty = false;
  #commitIndex: MetadataOffset;
  #deliveredIndex: MetadataOffset;
  #sends: Extract<Output, { kind: 'send' }>[] = [];

  constructor(config: RaftConfig, random: Random, recovered: RecoveredState, nowMs: number) {
    validateLimits(config.limits);
    this.config = config;
    this.random = random;
    this.nowMs = nowMs;
    const { snapshot } = recovered;
    this.#hardState = recovered.hardState;
    this.snapshot = snapshot;
    this.log = recoveredLog(recovered, config.limits);
    const coveredIndex = snapshot?.index ?? 0;
    this.voters = new VoterHistory({ index: coveredIndex, voters: snapshot?.voters ?? [] });
    for (let index = coveredIndex + 1; index <= this.log.lastIndex; index++) {
      const entry = this.log.entryAt(index);
      if (entry !== undefined) this.voters.onAppended(entry);
    }
    this.durability = new Durability(this.log.lastIndex);
    this.#commitIndex = coveredIndex;
    this.#deliveredIndex = coveredIndex;
    assert(this.log.last.term <= this.term, 'the term covers the log', {
      term: this.term,
      lastTerm: this.log.last.term,
    });
    // No leader is known yet, so the first election may start soon. Pre-votes prevent it from disturbing an existing
    // leader. A sole voter needs no random spread, because it cannot split votes.
    const spreadMs = this.voters.current.length === 1 ? 1 : config.limits.heartbeatMs * 2;
    const electionDeadlineMs = nowMs + randomInteger(random, 1, 1 + spreadMs);
    this.role = {
      kind: 'follower',
      leader: undefined,
      leaderContactMs: nowMs,
      matchedIndex: 0,
      confirmRound: 0,
      leaderCommitIndex: undefined,
      electionDeadlineMs,
    };
  }

  get term(): ControllerEpoch {
    return this.#hardState.term;
  }

  get votedFor(): ReplicaKey | undefined {
    return this.#hardState.votedFor;
  }

  get commitIndex(): MetadataOffset {
    return this.#commitIndex;
  }

  get isVoter(): boolean {
    return this.voterKeys.includes(this.keyOf(this.config.self));
  }

  /**
   * Whether this replica may campaign. This includes a replica that the newest voter set removes, until it knows that
   * set to be committed: when its log is the longest, no other replica can win and complete the removal (thesis,
   * 4.2.2).
   */
  get mayCampaign(): boolean {
    if (this.resigned || this.incoming?.state === 'installing') return false;
    if (this.isVoter) return true;
    const before = this.voters.currentIndex > this.commitIndex ? this.voters.previous : undefined;
    return before?.some((voter) => this.isSelf(voter)) ?? false;
  }

  get voterKeys(): string[] {
    return this.voters.current.map((voter) => this.keyOf(voter));
  }

  get roleName(): RoleName {
    if (this.role.kind !== 'follower') return this.role.kind;
    if (this.resigned) return 'resigned';
    return this.isVoter ? 'follower' : 'observer';
  }

  get leader(): Replica | undefined {
    if (this.role.kind === 'leader') return this.config.self;
    return this.role.kind === 'follower' ? this.role.leader : undefined;
  }

  /** Returns the identity of a replica. All comparisons of replicas use it. */
  keyOf(replica: ReplicaKey): string {
    return replicaName(replica);
  }

  isSelf(replica: ReplicaKey): boolean {
    return this.keyOf(replica) === this.keyOf(this.config.self);
  }

  /** Whether a message to this replica is meant for the directory that this process uses. */
  isAddressedToSelf(to: ReplicaKey): boolean {
    if (to.directoryId === ANY_DIRECTORY) return to.nodeId === this.config.self.nodeId;
    return this.isSelf(to);
  }

  voterWithId(nodeId: NodeId): Replica | undefined {
    return this.voters.current.find((voter) => voter.nodeId === nodeId);
  }

  randomElectionDeadlineMs(): number {
    const { electionTimeoutMsMin, electionTimeoutMsMax } = this.config.limits;
    return this.nowMs + randomInteger(this.random, electionTimeoutMsMin, electionTimeoutMsMax);
  }

  /** @param term differs from the current term only in pre-votes */
  send(to: Replica, body: MessageBody, term: ControllerEpoch = this.term): void {
    assert(!this.isSelf(to), 'a replica does not send to itself');
    const { clusterId, self } = this.config;
    const { nodeId, directoryId } = to;
    const message: Message = {
      protocolVersion: RAFT_PROTOCOL_VERSIONS.min,
      clusterId,
      from: self,
      to: { nodeId, directoryId },
      term,
      body,
    };
    this.#sends.push({ kind: 'send', address: to.address, message });
  }

  setHardState(hardState: HardState): void {
    assert(hardState.term >= this.term, 'the term never decreases', { from: this.term, to: hardState.term });
    const { votedFor } = this.#hardState;
    assert(
      hardState.term > this.term ||
        votedFor === undefined ||
        (hardState.votedFor !== undefined && this.keyOf(hardState.votedFor) === this.keyOf(votedFor)),
      'a replica votes once per term',
      { term: this.term },
    );
    this.#hardState = hardState;
    this.#hardStateDirty = true;
  }

  /** Becomes a follower in `term` without a known leader. Discards what was known about an earlier leader. */
  becomeFollower(term: ControllerEpoch, campaignDelayMs = 0): void {
    if (term > this.term) this.setHardState({ term, votedFor: undefined });
    const electionDeadlineMs = this.randomElectionDeadlineMs() + campaignDelayMs;
    this.role = {
      kind: 'follower',
      leader: undefined,
      leaderContactMs: this.nowMs,
      matchedIndex: 0,
      confirmRound: 0,
      leaderCommitIndex: undefined,
      electionDeadlineMs,
    };
  }

  append(entry: Entry): void {
    this.log.append(entry);
    this.voters.onAppended(entry);
  }

  truncateFrom(index: MetadataOffset): void {
    assert(index > this.#commitIndex, 'committed entries are never truncated', {
      index,
      commitIndex: this.#commitIndex,
    });
    assert(this.role.kind !== 'leader', 'a leader never truncates its log', { index });
    this.log.truncateFrom(index);
    this.voters.onTruncated(index);
    this.durability.truncated(index);
  }

  /** Raises the commit index. `index` must be in the log; later entries are committed when they arrive. */
  commitTo(index: MetadataOffset): void {
    assert(index <= this.log.lastIndex, 'committed entries are in the log', { index, last: this.log.lastIndex });
    this.#commitIndex = Math.max(this.#commitIndex, index);
  }

  /** Replaces the log after the snapshot was installed durably. */
  replaceLog(snapshot: SnapshotMeta): void {
    assert(this.role.kind !== 'leader', 'a leader never loads a snapshot', { index: snapshot.index });
    assert(snapshot.index > this.#commitIndex, 'a snapshot moves forward', {
      index: snapshot.index,
      commitIndex: this.#commitIndex,
    });
    this.snapshot = snapshot;
    this.log.reset(snapshot);
    this.voters.reset(snapshot);
    this.durability.replaced(snapshot.index);
    this.#commitIndex = snapshot.index;
    this.#deliveredIndex = snapshot.index;
  }

  /**
   * Moves the collected work into the outputs: storage first, then messages that may be sent, then entries to apply.
   */
  flush(): void {
    this.#persist();
    const sends = this.#sends.splice(0);
    this.outputs.push(...this.durability.admit(sends));
    this.#deliver();
  }

  /** Releases the messages that waited for this write. Messages of an earlier term are dropped. */
  persisted(persistId: number): void {
    const free = this.durability.completed(persistId);
    this.#sends.push(...free.filter(({ message }) => message.term >= this.term));
  }

  #persist(): void {
    const { truncateFrom, append } = this.log.takeUnpersisted();
    if (truncateFrom === undefined && append.length === 0 && !this.#hardStateDirty) return;
    const hardState = this.#hardStateDirty ? this.#hardState : undefined;
    const persistId = this.durability.begin({ lastIndex: this.log.lastIndex, withHardState: this.#hardStateDirty });
    this.#hardStateDirty = false;
    this.outputs.push({ kind: 'persist', persistId, truncateFrom, append, hardState });
  }

  /**
   * Delivers only entries that are persisted here: after a crash the state machine must not be ahead of its own log.
   */
  #deliver(): void {
    const end = Math.min(this.#commitIndex, this.durability.persistedIndex) + 1;
    if (end <= this.#deliveredIndex + 1) return;
    const entries = this.log.slice(this.#deliveredIndex + 1, end, Number.MAX_SAFE_INTEGER);
    this.#deliveredIndex = end - 1;
    this.outputs.push({ kind: 'committed', entries });
  }
}

/** Combines the log and the snapshot found in storage. */
function recoveredLog({ snapshot, entries }: RecoveredState, limits: RaftLimits): RaftLog {
  const first = entries[0];
  if (snapshot === undefined) return new RaftLog({ index: 0, term: 0 }, entries);
  const base = { index: snapshot.index, term: snapshot.term };
  if (first === undefined) return new RaftLog(base, []);
  assert(first.index <= snapshot.index + 1, 'the log begins no later than the snapshot ends', { first: first.index });
  if (first.index === snapshot.index + 1) return new RaftLog(base, entries);
  // The process ended between the installation of the snapshot and the reset of the log. The snapshot covers the log,
  // or the log diverged from it.
  const covered = entries[snapshot.index - first.index];
  if (covered === undefined || covered.term !== snapshot.term) return new RaftLog(base, []);
  // Storage deletes whole files, so it may hold more entries than are kept in memory.
  const log = new RaftLog({ index: first.index, term: first.term }, entries.slice(1));
  const { trailingEntries: entriesMax, trailingBytes: bytesMax } = limits;
  const baseIndex = log.baseFor(snapshot.index, { entriesMax, bytesMax });
  if (baseIndex > log.base.index) log.compactTo(baseIndex);
  return log;
}
