import type { ErrorCode } from '@moldau/base';
import { secondsText } from '@moldau/metadata';
import { nextGeneration } from './generation.ts';
import type { GroupBody, GroupLimits } from './group-body.ts';
import type { Member } from './group-roster.ts';
import {
  type GroupNow,
  membersText,
  NO_BYTES,
  rejectedSync,
  type SyncRequest,
  type SyncResponse,
} from './group-types.ts';
import { emptyAssignment } from './member-bytes.ts';

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Leads a group from one generation to the next: waits for the members, begins the generation, and stores and
 * distributes its assignment.
 */
export class GroupRebalance {
  readonly #body: GroupBody;
  readonly #limits: GroupLimits;
  /** Remaining time by which the first rebalance of a group may be extended to wait for more members. */
  #initialLeftMs: number | undefined;
  #hasNewcomer = false;
  /** The generation whose assignment is being written. */
  #storingGeneration: number | undefined;

  constructor(body: GroupBody, limits: GroupLimits) {
    this.#body = body;
    this.#limits = limits;
  }

  /** Called when a new member has joined. */
  memberAdded(): void {
    const { state, generation } = this.#body;
    if (state === 'PreparingRebalance' && generation === 0) this.#hasNewcomer = true;
  }

  /** Starts a rebalance because members have joined, left or changed. All members must join again. */
  prepare(now: GroupNow, cause: string): void {
    const body = this.#body;
    if (body.state === 'PreparingRebalance' || body.state === 'Dead') return;
    if (body.state === 'CompletingRebalance') this.#dropAssignment('REBALANCE_IN_PROGRESS', now);
    body.syncDeadlineMs = NEVER;
    const timeoutMs = this.#timeoutMs();
    if (body.state === 'Empty') {
      const delayMs = this.#limits.initialRebalanceDelayMs;
      this.#initialLeftMs = Math.max(0, timeoutMs - delayMs);
      this.#hasNewcomer = false;
      this.#awaitJoins(now.ms + delayMs);
    } else {
      this.#initialLeftMs = undefined;
      this.#awaitJoins(now.ms + timeoutMs);
    }
    body.enter('PreparingRebalance', now);
    body.rebalanced({ summary: 'a rebalance began', cause });
  }

  /** Removes members that have not left by themselves. That is worth an event also while a rebalance runs. */
  expel(members: readonly Member[], now: GroupNow, failure: string): void {
    if (members.length === 0) return;
    const cause = `${membersText(members.map(({ memberId }) => memberId))} ${failure}`;
    if (this.#body.state === 'PreparingRebalance')
      this.#body.rebalanced({ summary: 'the rebalance lost a member', cause });
    for (const member of members) this.#body.remove(member);
    this.prepare(now, cause);
  }

  completeIfAllJoined(now: GroupNow): void {
    const { state, pending, roster } = this.#body;
    if (state !== 'PreparingRebalance' || this.#initialLeftMs !== undefined) return;
    if (pending.size === 0 && roster.joining === roster.size) this.#complete(now);
  }

  /** Handles expired deadlines, except those of members' sessions. */
  tick(now: GroupNow): void {
    if (this.#body.syncDeadlineMs <= now.ms) this.#expelUnsynced(now);
    this.completeIfAllJoined(now);
    if (this.#body.joinDeadlineMs <= now.ms) this.#joinTimeIsUp(now);
  }

  /** Stores the assignment of the leader. All members get it when it is replicated. */
  storeAssignment(sync: SyncRequest, leader: Member, now: GroupNow): void {
    const body = this.#body;
    const { generation } = body;
    // The leader sent the request again before the first one was answered. A generation must never have two
    // assignments.
    if (this.#storingGeneration === generation) return;
    const assignments = new Map<string, Uint8Array>();
    let bytes = 0;
    for (const { memberId } of body.roster.members()) {
      const given = sync.assignments.get(memberId) ?? NO_BYTES;
      const assignment = given.length > 0 ? given : emptyAssignment(body.protocolType);
      assignments.set(memberId, assignment);
      bytes += assignment.length;
    }
    if (bytes > this.#limits.groupMetadataBytesMax) {
      body.answerSync(leader, rejectedSync('INVALID_REQUEST'));
      return;
    }
    this.#storingGeneration = generation;
    const snapshot = body.snapshot(({ memberId }) => assignments.get(memberId) ?? NO_BYTES);
    body.persist({ ...snapshot, stateSinceMs: now.ageMs }, (error, then) => {
      if (this.#storingGeneration === generation) this.#storingGeneration = undefined;
      if (body.state === 'CompletingRebalance' && body.generation === generation) {
        this.#assignmentStored(assignments, error, then);
      }
    });
  }

  assignmentOf({ assignment }: Member): SyncResponse {
    const { protocolType, protocol } = this.#body;
    return { error: undefined, protocolType, protocol, assignment };
  }

  #assignmentStored(assignments: ReadonlyMap<string, Uint8Array>, error: ErrorCode | undefined, now: GroupNow): void {
    const body = this.#body;
    if (error !== undefined) {
      this.#dropAssignment(error, now);
      this.prepare(now, `the assignment could not be stored (${error})`);
      this.completeIfAllJoined(now);
      return;
    }
    body.enter('Stable', now);
    for (const member of body.roster.members()) {
      member.assignment = assignments.get(member.memberId) ?? NO_BYTES;
      body.answerSync(member, this.assignmentOf(member));
      // The sessions of waiting members could not expire, so they start again now.
      body.touch(member, now);
    }
  }

  #awaitJoins(deadlineMs: number): void {
    this.#body.joinDeadlineMs = deadlineMs;
    this.#body.due(deadlineMs);
  }

  #joinTimeIsUp(now: GroupNow): void {
    const { roster } = this.#body;
    const leftMs = this.#initialLeftMs ?? 0;
    if (this.#hasNewcomer && leftMs > 0) {
      // A member joined during the delay, so more may follow. The total delay is limited by the rebalance timeout.
      this.#hasNewcomer = false;
      const delayMs = Math.min(this.#limits.initialRebalanceDelayMs, leftMs);
      this.#initialLeftMs = leftMs - delayMs;
      this.#awaitJoins(now.ms + delayMs);
      return;
    }
    // A static member that is restarting keeps its place until its session ends.
    const late = [...roster.members()].filter(
      ({ joinTicket, instanceId }) => joinTicket === undefined && instanceId === null,
    );
    this.expel(late, now, `did not join again within the rebalance timeout of ${secondsText(this.#timeoutMs())}`);
    this.#complete(now);
  }

  #complete(now: GroupNow): void {
    const body = this.#body;
    const { roster } = body;
    this.#initialLeftMs = undefined;
    if (roster.size > 0 && !roster.electJoined()) {
      // Only static members are left, and none has joined. Their sessions decide.
      this.#awaitJoins(now.ms + this.#timeoutMs());
      return;
    }
    body.joinDeadlineMs = NEVER;
    body.generation = nextGeneration(body.generation);
    body.unsynced.clear();
    if (roster.size === 0) {
      body.protocol = null;
      body.enter('Empty', now);
      body.persist(
        body.snapshot(() => NO_BYTES),
        () => undefined,
      );
      return;
    }
    body.protocol = roster.selectProtocol();
    body.enter('CompletingRebalance', now);
    for (const member of roster.members()) {
      const withMembers = member.memberId === roster.leader;
      body.answerJoin(member, body.currentGeneration(member.memberId, { withMembers }));
      member.isNew = false;
      body.touch(member, now);
      body.unsynced.add(member.memberId);
    }
    body.syncDeadlineMs = now.ms + this.#timeoutMs();
    body.due(body.syncDeadlineMs);
  }

  #dropAssignment(error: ErrorCode, now: GroupNow): void {
    const body = this.#body;
    for (const member of body.roster.members()) {
      member.assignment = NO_BYTES;
      if (member.syncTicket !== undefined) body.touch(member, now);
      body.answerSync(member, rejectedSync(error));
    }
  }

  /**
   * Removes members that have not fetched their assignment within the rebalance timeout, since their partitions are not
   * consumed.
   */
  #expelUnsynced(now: GroupNow): void {
    const body = this.#body;
    body.syncDeadlineMs = NEVER;
    if (body.state !== 'CompletingRebalance' && body.state !== 'Stable') return;
    const late = [...body.roster.members()].filter(({ memberId }) => body.unsynced.has(memberId));
    this.expel(late, now, `fetched no assignment within the rebalance timeout of ${secondsText(this.#timeoutMs())}`);
  }

  #timeoutMs(): number {
    let longestMs = 0;
    for (const { rebalanceTimeoutMs } of this.#body.roster.members())
      longestMs = Math.max(longestMs, rebalanceTimeoutMs);
    return longestMs;
  }
}
