import { type ErrorCode, exponentialBackoffMs } from '@moldau/base';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { isCoordinatorUnavailable } from '../../cluster/coordinator/group-errors.ts';
import type { MemberChange, MemberEffect, MemberState } from './group-member.ts';
import type { Member } from './member-protocol.ts';

// State machine of a member whose coordinator assigns the partitions (KIP-848). Pure: responses and times go in, effects
// come out.
//
//   out      -> joining   start
//   joining  -> stable    the coordinator answers, with or without partitions
//   stable   -> changing  the assignment has changed
//   changing -> stable    the change is done, and is reported in a heartbeat
//   any      -> changing  no longer a member: all partitions are lost, then it joins again
//   any      -> changing  the application stalled: all partitions are lost, then the member is out
//   any      -> changing  close: the member gives up all partitions, then it has left
//   any      -> failed    an error that this member cannot resolve

/** The response to a heartbeat. */
export interface HeartbeatResponse {
  readonly error: ErrorCode | undefined;
  readonly epoch: number;
  readonly intervalMs: number;
  /** undefined if it is unchanged. */
  readonly assigned: readonly PartitionName[] | undefined;
  /** Whether the topics of some assigned partitions are not known yet. The next heartbeat requests all of them again. */
  readonly isPartial: boolean;
}

type NextStep = 'stable' | 'join' | 'out' | 'left';

/** Time between failed heartbeats. It doubles each time, up to the maximum. */
const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1_000;
const NOTHING: readonly PartitionName[] = [];

export class ConsumerMember implements Member {
  #memberId: string;
  #state: MemberState = 'out';
  #epoch = -1;
  #owned: readonly PartitionName[] = NOTHING;
  /** Newest assignment that is not applied yet. */
  #target: readonly PartitionName[] | undefined;
  #after: { readonly next: NextStep; readonly owned: readonly PartitionName[] } = { next: 'out', owned: NOTHING };
  /** Number of the current heartbeat. Responses to earlier ones are ignored. */
  #attempt = 0;
  #isBeating = false;
  #beatAtMs = Infinity;
  #failures = 0;
  /** Whether the next heartbeat contains the subscription and the partitions of this member. */
  #mustReport = true;
  /** Notes an event that came during a change of partitions, to handle it after the change. */
  #mustLose = false;
  #mustClose = false;

  /** @param memberId generated for this member */
  constructor(memberId: string) {
    this.#memberId = memberId;
  }

  get memberId(): string {
    return this.#memberId;
  }

  get state(): MemberState {
    return this.#state;
  }

  /** The member epoch; -1 if the member is not in the group. */
  get generation(): number {
    return this.#epoch;
  }

  get owned(): readonly PartitionName[] {
    return this.#owned;
  }

  /** Whether the coordinator has no newer epoch of this member. During a heartbeat it may have one. */
  get isSettled(): boolean {
    return this.#epoch >= 0 && !this.#isBeating;
  }

  get dueMs(): number {
    const isIn = this.#state === 'joining' || this.#epoch >= 0;
    return isIn && !this.#isBeating ? this.#beatAtMs : Infinity;
  }

  start(nowMs: number): readonly MemberEffect[] {
    return this.#state === 'out' ? this.#join(nowMs) : [];
  }

  answered(attempt: number, response: HeartbeatResponse, nowMs: number): readonly MemberEffect[] {
    if (attempt !== this.#attempt) return [];
    const { error, epoch, intervalMs, assigned, isPartial } = response;
    // The name of a static member is free when the session of its earlier life has ended.
    if (error !== undefined && (isCoordinatorUnavailable(error) || error === 'UNRELEASED_INSTANCE_ID'))
      return this.unanswered(attempt, nowMs);
    this.#isBeating = false;
    if (error !== undefined) return this.heard(error, this.#epoch, nowMs);
    this.#failures = 0;
    // The coordinator may have assigned partitions in a lost response to the join. It keeps them until it gets a report.
    const hasJoinedEmpty = this.#epoch < 0 && assigned?.length === 0;
    this.#epoch = epoch;
    this.#mustReport ||= isPartial || hasJoinedEmpty;
    this.#beatAtMs = nowMs + (isPartial ? RETRY_MS_MAX : this.#mustReport ? 0 : intervalMs);
    this.#target = assigned ?? this.#target;
    return this.#state === 'changing' ? [] : this.#reconcile(nowMs);
  }

  /** Handles a heartbeat without a response. The next one finds the coordinator again. */
  unanswered(attempt: number, nowMs: number): readonly MemberEffect[] {
    if (attempt !== this.#attempt) return [];
    this.#isBeating = false;
    this.#mustReport = true;
    this.#beatAtMs = nowMs + exponentialBackoffMs({ msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX }, ++this.#failures);
    return [];
  }

  /** Handles an error of this member in an epoch, from the response to a heartbeat or a commit. */
  heard(error: ErrorCode | undefined, epoch: number, nowMs: number): readonly MemberEffect[] {
    if (error === undefined || epoch !== this.#epoch || !this.#isJoined) return [];
    switch (error) {
      case 'UNKNOWN_MEMBER_ID':
      case 'FENCED_MEMBER_EPOCH':
      case 'ILLEGAL_GENERATION':
        this.#epoch = -1;
        this.#attempt++;
        this.#isBeating = false;
        this.#mustLose = true;
        return this.#state === 'changing' ? [] : this.#lose(nowMs);
      default:
        this.#state = 'failed';
        this.#attempt++;
        this.#epoch = -1;
        return [{ kind: 'fail', code: error }];
    }
  }

  /** Must be called when the last change is done. */
  changed(nowMs: number): readonly MemberEffect[] {
    if (this.#state !== 'changing') return [];
    const { next, owned } = this.#after;
    this.#owned = owned;
    if (next === 'left' || next === 'out') return this.#leave(next);
    if (this.#mustClose) return this.#giveUp();
    if (this.#mustLose) return this.#lose(nowMs);
    if (next === 'join') return this.#join(nowMs);
    this.#state = 'stable';
    return [...this.report(nowMs), ...this.#reconcile(nowMs)];
  }

  /** Sends the topics and partitions of this member. Others get the partitions that it has given up. */
  report(nowMs: number): readonly MemberEffect[] {
    this.#mustReport = true;
    this.#beatAtMs = nowMs;
    return this.tick(nowMs);
  }

  stall(nowMs: number): readonly MemberEffect[] {
    if (!this.#isJoined) return [];
    const next = this.#mustClose || (this.#state === 'changing' && this.#after.next === 'left') ? 'left' : 'out';
    const left = this.#leave(next);
    return [
      ...left,
      ...this.#change({ losesAll: true, revoke: NOTHING, assign: NOTHING }, { next, owned: NOTHING }, nowMs),
    ];
  }

  /** Stalls under its old id, and has this one from then on. */
  replace(memberId: string, nowMs: number): readonly MemberEffect[] {
    const effects = this.stall(nowMs);
    this.#memberId = memberId;
    return effects;
  }

  close(): readonly MemberEffect[] {
    if (this.#state === 'left' || this.#state === 'failed') return [];
    this.#mustClose = true;
    return this.#state === 'changing' ? [] : this.#giveUp();
  }

  tick(nowMs: number): readonly MemberEffect[] {
    return nowMs < this.dueMs ? [] : this.#beat();
  }

  get #isJoined(): boolean {
    return this.#state === 'joining' || this.#state === 'changing' || this.#state === 'stable';
  }

  #join(nowMs: number): readonly MemberEffect[] {
    this.#state = 'joining';
    this.#target = undefined;
    this.#mustReport = true;
    this.#beatAtMs = nowMs;
    return this.#beat();
  }

  #beat(): readonly MemberEffect[] {
    const isFull = this.#mustReport;
    this.#isBeating = true;
    this.#mustReport = false;
    return [{ kind: 'beat', attempt: ++this.#attempt, isFull }];
  }

  /** Applies the newest assignment. */
  #reconcile(nowMs: number): readonly MemberEffect[] {
    const assigned = this.#target ?? this.#owned;
    this.#target = undefined;
    this.#state = 'stable';
    const revoke = without(this.#owned, assigned);
    const assign = without(assigned, this.#owned);
    if (revoke.length + assign.length === 0) return [];
    return this.#change({ losesAll: false, revoke, assign }, { next: 'stable', owned: assigned }, nowMs);
  }

  /** Other members may have the partitions of this one. */
  #lose(nowMs: number): readonly MemberEffect[] {
    this.#mustLose = false;
    if (this.#owned.length === 0) return this.#join(nowMs);
    const change = { losesAll: true, revoke: NOTHING, assign: NOTHING };
    return this.#change(change, { next: 'join', owned: NOTHING }, nowMs);
  }

  #giveUp(): readonly MemberEffect[] {
    if (this.#owned.length === 0) return this.#leave('left');
    this.#state = 'changing';
    this.#mustClose = false;
    this.#after = { next: 'left', owned: NOTHING };
    return [{ kind: 'change', losesAll: false, revoke: this.#owned, assign: NOTHING }];
  }

  #change(
    change: Omit<MemberChange, 'kind'>,
    after: { readonly next: NextStep; readonly owned: readonly PartitionName[] },
    nowMs: number,
  ): readonly MemberEffect[] {
    this.#state = 'changing';
    this.#after = after;
    const { losesAll, revoke, assign } = change;
    return losesAll || revoke.length + assign.length > 0 ? [{ kind: 'change', ...change }] : this.changed(nowMs);
  }

  #leave(state: 'left' | 'out'): readonly MemberEffect[] {
    const wasIn = this.#epoch >= 0 || this.#state === 'joining';
    this.#state = state;
    this.#attempt++;
    this.#isBeating = false;
    this.#epoch = -1;
    return wasIn ? [{ kind: 'leave', memberId: this.memberId }] : [];
  }
}

function without(partitions: readonly PartitionName[], others: readonly PartitionName[]): readonly PartitionName[] {
  const keys = new Set(others.map(partitionKey));
  return partitions.filter((each) => !keys.has(partitionKey(each)));
}
