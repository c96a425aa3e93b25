import type { ErrorCode } from '@moldau/base';
import { secondsText } from '@moldau/metadata';
import { GroupBody, type GroupLimits, isJudged } from './group-body.ts';
import { GroupJoining } from './group-joining.ts';
import { GroupRebalance } from './group-rebalance.ts';
import type { Member } from './group-roster.ts';
import {
  ENDED_TEXT,
  type GroupEffect,
  type GroupNow,
  type GroupSnapshot,
  type GroupState,
  type JoinRequest,
  type LeavingMember,
  type MemberIdentity,
  rejectedJoin,
  rejectedSync,
  type SyncRequest,
} from './group-types.ts';
import { subscribedTopics } from './member-bytes.ts';

/** Heap that a member takes with usual ids, beside its metadata. */
const MEMBER_BYTES = 1000;

// One group of the classic protocol. Pure: it takes events and times and returns effects.
//
//              join                     all have joined, or timeout
//   Empty ──────────────> PreparingRebalance ──────────────> CompletingRebalance
//     ^                     ^   │ no members left                 │ the leader's assignment is replicated
//     │                     │   v                                 v
//     └─────────────────────┼─ Empty                            Stable
//                           └──────── join, leave, expiry ────────┘        Dead: deleted, or no longer coordinated here
//
// A generation gets its number when its members are known. An assignment is sent to the members only after it is
// replicated. So after a failover, two members cannot own the same partition in one generation: the replay contains
// every assignment that was ever sent. `group-joining.ts` handles joins, `group-rebalance.ts` the start of a
// generation.

/** The sender of a request, and the generation that it believes to be in. */
export interface MemberInGeneration extends MemberIdentity {
  readonly generation: number;
}

export class Group {
  readonly #body = new GroupBody();
  readonly #rebalance: GroupRebalance;
  readonly #joining: GroupJoining;

  constructor(limits: GroupLimits) {
    this.#rebalance = new GroupRebalance(this.#body, limits);
    this.#joining = new GroupJoining(this.#body, limits, this.#rebalance);
  }

  /** Restores a group from the log. Its members get a full session to send a heartbeat. */
  static restore(limits: GroupLimits, snapshot: GroupSnapshot, now: GroupNow): Group {
    const group = new Group(limits);
    const body = group.#body;
    body.generation = snapshot.generation;
    body.protocolType = snapshot.protocolType === '' ? null : snapshot.protocolType;
    body.stateSinceMs = snapshot.stateSinceMs;
    if (snapshot.members.length === 0) return group;
    body.protocol = snapshot.protocol;
    body.state = 'Stable';
    for (const each of snapshot.members) body.touch(body.roster.restore(each, snapshot.protocol ?? ''), now);
    body.roster.restoreLeader(snapshot.leader);
    return group;
  }

  get state(): GroupState {
    return this.#body.state;
  }

  /** Age-clock time at which the state was entered; -1 if unknown. */
  get stateSinceMs(): number {
    return this.#body.stateSinceMs;
  }

  get generation(): number {
    return this.#body.generation;
  }

  /** Null if no member has ever joined. */
  get protocolType(): string | null {
    return this.#body.protocolType;
  }

  get protocol(): string | null {
    return this.#body.protocol;
  }

  get members(): Iterable<Readonly<Member>> {
    return this.#body.roster.members();
  }

  get size(): number {
    return this.#body.roster.size;
  }

  /** An estimate of the memory of its members. Their assignments are those of the group's snapshot. */
  get bytes(): number {
    const { roster, pending } = this.#body;
    return (roster.size + pending.size) * MEMBER_BYTES + roster.metadataBytes;
  }

  hasStaticMember(instanceId: string): boolean {
    return this.#body.roster.staticMember(instanceId) !== undefined;
  }

  /** Whether the group has no members, no assigned member ids and no record in the log. */
  get isBlank(): boolean {
    const { state, generation, pending } = this.#body;
    return state === 'Empty' && generation === 0 && pending.size === 0;
  }

  /** The earliest time at which {@link tick} has work. */
  get dueMs(): number {
    return this.#body.dueMs;
  }

  /** Topics that the group's consumers read; undefined if they are unknown. */
  subscribedTopics(): ReadonlySet<string> | undefined {
    return subscribedTopics(this.#body);
  }

  /** The current state, as it would be written to the log. */
  snapshot(): GroupSnapshot {
    return this.#body.snapshot(({ assignment }) => assignment);
  }

  /** Answered by a `joined` effect, now or later. */
  join(request: JoinRequest, now: GroupNow): readonly GroupEffect[] {
    this.#joining.join(request, now);
    this.#rebalance.completeIfAllJoined(now);
    return this.#body.take();
  }

  /** Answered by a `synced` effect, now or later. */
  sync(sync: SyncRequest, now: GroupNow): readonly GroupEffect[] {
    const body = this.#body;
    const error = this.#syncFault(sync);
    const member = body.roster.get(sync.memberId);
    if (error !== undefined || member === undefined) {
      body.synced(sync.ticket, rejectedSync(error ?? 'UNKNOWN_MEMBER_ID'));
      return body.take();
    }
    body.unsynced.delete(member.memberId);
    if (body.state === 'Stable') {
      body.touch(member, now);
      body.synced(sync.ticket, this.#rebalance.assignmentOf(member));
      return body.take();
    }
    body.answerSync(member, rejectedSync('REBALANCE_IN_PROGRESS'));
    member.syncTicket = sync.ticket;
    if (body.roster.leader === member.memberId) this.#rebalance.storeAssignment(sync, member, now);
    return body.take();
  }

  /** Returns the error for the member, or undefined if there is none. */
  heartbeat(from: MemberInGeneration, now: GroupNow): ErrorCode | undefined {
    const body = this.#body;
    const error = body.memberFault(from, from.generation);
    if (error !== undefined) return error;
    const member = body.roster.get(from.memberId);
    if (member !== undefined) body.touch(member, now);
    return body.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : undefined;
  }

  /** Returns why offsets cannot be committed now, or undefined if they can. Also restarts the session of the member. */
  checkCommit(from: MemberInGeneration, now: GroupNow): ErrorCode | undefined {
    const body = this.#body;
    if (body.state === 'Empty' && from.generation < 0) return undefined;
    // While the group has members, only they may commit its offsets.
    if (from.generation < 0 && from.memberId === '' && from.instanceId === null) return 'UNKNOWN_MEMBER_ID';
    const error = body.memberFault(from, from.generation);
    if (error !== undefined) return error;
    // The member is in the new generation but has no assignment yet, so the offsets belong to the previous generation.
    if (body.state === 'CompletingRebalance') return 'REBALANCE_IN_PROGRESS';
    const member = body.roster.get(from.memberId);
    if (member !== undefined) body.touch(member, now);
    return undefined;
  }

  /**
   * Removes members. Returns the outcomes in their order. An empty member id stands for the static member with the
   * given instance id.
   */
  leave(
    leaving: readonly LeavingMember[],
    now: GroupNow,
  ): { readonly outcomes: readonly (ErrorCode | undefined)[]; readonly effects: readonly GroupEffect[] } {
    const outcomes = leaving.map((each) => this.#leave(each, now));
    this.#rebalance.completeIfAllJoined(now);
    return { outcomes, effects: this.#body.take() };
  }

  /** Lets all members join again, because the group has just become a classic one. */
  rebalance(now: GroupNow): readonly GroupEffect[] {
    if (this.size > 0) this.#rebalance.prepare(now, 'only members with the classic protocol are left');
    return this.#body.take();
  }

  /** Reports the outcome of a snapshot: it is replicated, or was rejected before it was written. */
  persisted(token: number, error: ErrorCode | undefined, now: GroupNow): readonly GroupEffect[] {
    this.#body.persisted(token, error, now);
    return this.#body.take();
  }

  /**
   * Handles expired deadlines. @param stalledMs time in which no requests were read; it does not count for the members
   */
  tick(now: GroupNow, stalledMs: number): readonly GroupEffect[] {
    const body = this.#body;
    if (now.ms < body.dueMs) return [];
    const judgedMs = now.ms - stalledMs;
    for (const [memberId, deadlineMs] of body.pending) if (deadlineMs <= judgedMs) body.pending.delete(memberId);
    for (const member of [...body.roster.members()]) {
      if (!isJudged(member) || member.sessionDeadlineMs > judgedMs) continue;
      const silence = `sent no heartbeat for ${secondsText(member.sessionTimeoutMs)}`;
      this.#rebalance.expel([member], now, member.isNew ? 'waited too long for its first generation' : silence);
    }
    this.#rebalance.tick(now);
    body.findDue();
    return body.take();
  }

  /** Ends the group because it is deleted or no longer coordinated here. All waiting requests get the error. */
  end(error: ErrorCode): readonly GroupEffect[] {
    const body = this.#body;
    for (const member of body.roster.members()) {
      body.answerJoin(member, rejectedJoin(error, member.memberId));
      body.answerSync(member, rejectedSync(error));
    }
    body.state = 'Dead';
    body.dueMs = Number.POSITIVE_INFINITY;
    return body.take();
  }

  #syncFault(sync: SyncRequest): ErrorCode | undefined {
    const body = this.#body;
    const error = body.memberFault(sync, sync.generation);
    if (error !== undefined) return error;
    if (sync.protocolType !== null && sync.protocolType !== body.protocolType) return 'INCONSISTENT_GROUP_PROTOCOL';
    if (sync.protocol !== null && sync.protocol !== body.protocol) return 'INCONSISTENT_GROUP_PROTOCOL';
    return body.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : undefined;
  }

  #leave(leaving: LeavingMember, now: GroupNow): ErrorCode | undefined {
    const body = this.#body;
    if (body.state === 'Dead') return 'COORDINATOR_NOT_AVAILABLE';
    const { memberId, instanceId } = leaving;
    if (body.pending.delete(memberId)) return undefined;
    const error = memberId === '' ? undefined : body.identityFault(leaving);
    if (error !== undefined) return error;
    const byName = instanceId === null ? undefined : body.roster.staticMember(instanceId);
    const member = memberId === '' ? byName : body.roster.get(memberId);
    if (member === undefined) return 'UNKNOWN_MEMBER_ID';
    if (leaving.hasEnded) {
      this.#rebalance.expel([member], now, ENDED_TEXT);
      return undefined;
    }
    body.remove(member);
    this.#rebalance.prepare(
      now,
      `member ${member.memberId} ${memberId === '' ? 'was removed by its instance id' : 'left'}`,
    );
    return undefined;
  }
}
