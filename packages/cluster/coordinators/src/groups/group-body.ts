import { assert, type ErrorCode } from '@moldau/base';
import { GroupRoster, type Member, metadataIn } from './group-roster.ts';
import type { GroupSettings } from './group-settings.ts';
import {
  type GroupEffect,
  type GroupNow,
  type GroupSnapshot,
  type GroupState,
  type JoinResponse,
  type MemberIdentity,
  type Rebalance,
  rejectedJoin,
  rejectedSync,
  type SyncResponse,
} from './group-types.ts';

const NEVER = Number.POSITIVE_INFINITY;

export type GroupLimits = Pick<
  GroupSettings,
  'initialRebalanceDelayMs' | 'groupSizeMax' | 'memberMetadataBytesMax' | 'groupMetadataBytesMax'
>;

/** Called when a snapshot is replicated, or was rejected before it was written. */
export type Stored = (error: ErrorCode | undefined, now: GroupNow) => void;

/**
 * The state of a group: members, deadlines, and the effects of the current event. Only the rules in `group.ts`,
 * `group-joining.ts` and `group-rebalance.ts` change it.
 */
export class GroupBody {
  readonly roster: GroupRoster = new GroupRoster();
  /** Member ids that were assigned but not used yet, with the time at which they expire. */
  readonly pending: Map<string, number> = new Map();
  /** Members of this generation that have not fetched their assignment. */
  readonly unsynced: Set<string> = new Set();
  state: GroupState = 'Empty';
  stateSinceMs = -1;
  generation = 0;
  protocolType: string | null = null;
  protocol: string | null = null;
  joinDeadlineMs: number = NEVER;
  syncDeadlineMs: number = NEVER;
  /** Nothing is due before this time. It is not exact: a heartbeat moves a deadline without updating it. */
  dueMs: number = NEVER;
  readonly #storing = new Map<number, Stored>();
  #token = 0;
  #effects: GroupEffect[] = [];

  enter(state: GroupState, now: GroupNow): void {
    this.state = state;
    this.stateSinceMs = now.ageMs;
  }

  /** Returns the current state for the log, with the given assignments. */
  snapshot(assignmentOf: (member: Member) => Uint8Array): GroupSnapshot {
    const { protocolType, generation, protocol, stateSinceMs, roster } = this;
    const members = [...roster.members()].map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      sessionTimeoutMs: member.sessionTimeoutMs,
      subscription: metadataIn(member, protocol),
      assignment: assignmentOf(member),
    }));
    const leader = members.length === 0 ? null : roster.leader;
    return { protocolType: protocolType ?? '', generation, protocol, leader, stateSinceMs, members };
  }

  persist(snapshot: GroupSnapshot, stored: Stored): void {
    const token = ++this.#token;
    this.#storing.set(token, stored);
    this.#effects.push({ kind: 'persist', token, snapshot });
  }

  persisted(token: number, error: ErrorCode | undefined, now: GroupNow): void {
    const stored = this.#storing.get(token);
    assert(stored !== undefined, 'a snapshot has one outcome', { token });
    this.#storing.delete(token);
    stored(error, now);
  }

  /** Returns why a request does not come from a member of this generation; undefined when it does. */
  memberFault(from: MemberIdentity, generation: number): ErrorCode | undefined {
    if (this.state === 'Dead') return 'COORDINATOR_NOT_AVAILABLE';
    const error = this.identityFault(from);
    if (error !== undefined) return error;
    return generation === this.generation ? undefined : 'ILLEGAL_GENERATION';
  }

  identityFault({ memberId, instanceId }: MemberIdentity): ErrorCode | undefined {
    if (instanceId === null) return this.roster.has(memberId) ? undefined : 'UNKNOWN_MEMBER_ID';
    const current = this.roster.staticMember(instanceId);
    if (current === undefined) return 'UNKNOWN_MEMBER_ID';
    return current.memberId === memberId ? undefined : 'FENCED_INSTANCE_ID';
  }

  /** Restarts the session of a member. */
  touch(member: Member, now: GroupNow): void {
    member.sessionDeadlineMs = now.ms + member.sessionTimeoutMs;
    this.due(member.sessionDeadlineMs);
  }

  remove(member: Member): void {
    this.answerJoin(member, rejectedJoin('UNKNOWN_MEMBER_ID', ''));
    this.answerSync(member, rejectedSync('UNKNOWN_MEMBER_ID'));
    this.unsynced.delete(member.memberId);
    this.roster.remove(member);
  }

  currentGeneration(memberId: string, { withMembers }: { readonly withMembers: boolean }): JoinResponse {
    return {
      error: undefined,
      generation: this.generation,
      protocolType: this.protocolType,
      protocol: this.protocol,
      leader: this.roster.leader ?? '',
      memberId,
      skipAssignment: false,
      members: withMembers ? this.roster.joined(this.protocol ?? '') : [],
    };
  }

  answerJoin(member: Member, response: JoinResponse): void {
    if (member.joinTicket !== undefined) this.joined(member.joinTicket, response);
    this.roster.setJoin(member, undefined);
  }

  answerSync(member: Member, response: SyncResponse): void {
    if (member.syncTicket !== undefined) this.synced(member.syncTicket, response);
    member.syncTicket = undefined;
  }

  joined(ticket: number, response: JoinResponse): void {
    this.#effects.push({ kind: 'joined', ticket, response });
  }

  synced(ticket: number, response: SyncResponse): void {
    this.#effects.push({ kind: 'synced', ticket, response });
  }

  rebalanced(rebalance: Rebalance): void {
    this.#effects.push({ kind: 'rebalanced', ...rebalance });
  }

  due(atMs: number): void {
    this.dueMs = Math.min(this.dueMs, atMs);
  }

  /** Recomputes the next deadline after all due work has been done. */
  findDue(): void {
    this.dueMs = Math.min(this.joinDeadlineMs, this.syncDeadlineMs);
    for (const deadlineMs of this.pending.values()) this.due(deadlineMs);
    for (const member of this.roster.members()) if (isJudged(member)) this.due(member.sessionDeadlineMs);
  }

  /** Returns the effects of the event. */
  take(): readonly GroupEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
}

/**
 * Whether the session of a member can expire. A member that waits for others cannot send heartbeats. A new one has a
 * time limit anyway, since its client may be gone.
 */
export function isJudged(member: Member): boolean {
  return member.isNew || (member.joinTicket === undefined && member.syncTicket === undefined);
}
