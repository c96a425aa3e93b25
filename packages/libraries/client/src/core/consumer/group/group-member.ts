import { assert, type ErrorCode, exponentialBackoffMs } from '@moldau/base';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { isCoordinatorUnavailable } from '../../cluster/coordinator/group-errors.ts';
import type { Member } from './member-protocol.ts';

// State machine of one group member. Pure: responses and times go in, effects come out.
//
//   out      -> joining   start
//   joining  -> syncing   the new generation begins
//   syncing  -> changing  partitions are assigned
//   changing -> stable    the change is done
//   changing -> joining   the change is done, and the member gave up partitions or a rebalance has begun
//   stable   -> joining   rebalance, cooperative: the member keeps its partitions
//   stable   -> changing  rebalance, eager: the member gives up all partitions, then joins
//   joining, syncing -> waiting -> joining   the coordinator did not answer or is not ready: retry after a while
//   any      -> changing  no longer a member of the generation: all partitions are lost, then it joins again
//   any      -> changing  the application stalled: all partitions are lost, then the member is out
//   any      -> changing  close: the member gives up all partitions, then it has left
//   any      -> failed    an error that this member cannot resolve
//
// If there are no partitions to assign, give up or lose, the member passes through `changing` at once. Otherwise a change
// takes time, because the application finishes its current records and offsets are committed. Events during a change are
// remembered and handled after it.

export type MemberState = 'out' | 'joining' | 'syncing' | 'changing' | 'stable' | 'waiting' | 'left' | 'failed';

/** Action that the owner of the member must carry out. Several are carried out in order. */
export type MemberEffect =
  | { readonly kind: 'join'; readonly attempt: number }
  /** The request contains the assignments of all members if this member is the leader. */
  | { readonly kind: 'sync'; readonly attempt: number }
  | { readonly kind: 'heartbeat' }
  /** Heartbeat of a group whose coordinator assigns the partitions. A full one contains them and the subscription. */
  | { readonly kind: 'beat'; readonly attempt: number; readonly isFull: boolean }
  | { readonly kind: 'leave'; readonly memberId: string }
  | MemberChange
  /** The member has failed permanently and has lost its partitions. */
  | { readonly kind: 'fail'; readonly code: ErrorCode };

/**
 * Change of the member's partitions. Call {@link GroupMember.changed} when it is done. A later change replaces one that
 * is not done.
 */
export interface MemberChange {
  readonly kind: 'change';
  /**
   * Whether the member loses all partitions, including those of an unfinished change. Other members may have them
   * already, so nothing is committed.
   */
  readonly losesAll: boolean;
  readonly revoke: readonly PartitionName[];
  readonly assign: readonly PartitionName[];
}

export interface MemberSettings {
  readonly instanceId: string;
  /** Whether a static member leaves when it is closed. */
  readonly leavesOnClose?: boolean;
  readonly heartbeatIntervalMs: number;
  /** Whether all offered assignors are cooperative. */
  readonly isCooperative: boolean;
}

/** Fields of a join response that the member needs. */
export interface Joined {
  readonly error: ErrorCode | undefined;
  readonly memberId: string;
  readonly generation: number;
  readonly protocol: string;
  readonly leader: string;
}

type NextStep = 'join' | 'stable' | 'out' | 'left';

/** Time between failed attempts. It doubles each time, up to the maximum. */
const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1_000;
const NOTHING: readonly PartitionName[] = [];

export class GroupMember implements Member {
  readonly #settings: MemberSettings;
  #isCooperative: boolean;
  #state: MemberState = 'out';
  #memberId = '';
  #generation = -1;
  #protocol: string | undefined;
  #isLeader = false;
  #owned: readonly PartitionName[] = NOTHING;
  /** Number of the current attempt. Responses to earlier joins and syncs are ignored. */
  #attempt = 0;
  #failures = 0;
  #retryAtMs = Infinity;
  #heartbeatAtMs = Infinity;
  #isBeating = false;
  /** During a change: the partitions and the next step after it. */
  #after: { readonly next: NextStep; readonly owned: readonly PartitionName[] } = { next: 'out', owned: NOTHING };
  /** Notes an event that came during a change of partitions, to handle it after the change. */
  #mustRejoin = false;
  #mustLose = false;
  #mustClose = false;

  constructor(settings: MemberSettings) {
    this.#settings = settings;
    this.#isCooperative = settings.isCooperative;
  }

  get state(): MemberState {
    return this.#state;
  }

  /** The id of this member; empty until the coordinator has assigned one. */
  get memberId(): string {
    return this.#memberId;
  }

  /** -1 if the member belongs to no generation. */
  get generation(): number {
    return this.#generation;
  }

  /** Whether the generation is known and no rebalance is in progress. */
  get isSettled(): boolean {
    return this.#state === 'stable' || this.#state === 'changing';
  }

  /** Assignor of the current generation. */
  get protocol(): string | undefined {
    return this.#protocol;
  }

  /** Whether this member is the leader, which assigns partitions and watches the topics for the group. */
  get isLeader(): boolean {
    return this.#isLeader;
  }

  get owned(): readonly PartitionName[] {
    return this.#owned;
  }

  /**
   * Makes the member eager: it now also offers an assignor that treats all partitions as free. Allowed only while it
   * has no partitions.
   */
  giveUpAlways(): void {
    assert(this.#owned.length === 0, 'a member that has not joined has no partitions', { owned: this.#owned.length });
    this.#isCooperative = false;
  }

  /** Time at which {@link tick} must be called. */
  get dueMs(): number {
    if (this.#state === 'waiting') return this.#retryAtMs;
    return this.#beats && !this.#isBeating ? this.#heartbeatAtMs : Infinity;
  }

  start(nowMs: number): readonly MemberEffect[] {
    return this.#state === 'out' ? this.#join(nowMs) : [];
  }

  joined(attempt: number, response: Joined, nowMs: number): readonly MemberEffect[] {
    if (this.#state !== 'joining' || attempt !== this.#attempt) return [];
    const { error } = response;
    switch (error) {
      case undefined:
        this.#failures = 0;
        this.#memberId = response.memberId;
        this.#generation = response.generation;
        this.#protocol = response.protocol;
        this.#isLeader = response.leader === response.memberId;
        this.#state = 'syncing';
        this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
        return [{ kind: 'sync', attempt: ++this.#attempt }];
      case 'MEMBER_ID_REQUIRED':
        this.#memberId = response.memberId;
        return this.#join(nowMs);
      default:
        return this.#refused(error, nowMs);
    }
  }

  /** Whether the response to this sync is still awaited. */
  awaitsSync(attempt: number): boolean {
    return this.#state === 'syncing' && attempt === this.#attempt;
  }

  /** @param assigned partitions of this member if there is no error */
  synced(
    attempt: number,
    error: ErrorCode | undefined,
    assigned: readonly PartitionName[],
    nowMs: number,
  ): readonly MemberEffect[] {
    if (!this.awaitsSync(attempt)) return [];
    if (error !== undefined) return this.#refused(error, nowMs);
    const revoke = without(this.#owned, assigned);
    const assign = without(assigned, this.#owned);
    // After giving up partitions, the member joins again at once. Only then are they assigned to another member.
    const next = revoke.length > 0 ? 'join' : 'stable';
    return this.#change({ losesAll: false, revoke, assign }, { next, owned: assigned }, nowMs);
  }

  /** Handles an error of this member in a generation, from the response to a heartbeat or a commit. */
  heard(error: ErrorCode | undefined, generation: number, nowMs: number): readonly MemberEffect[] {
    if (!this.#beats || error === undefined || generation !== this.#generation) return [];
    switch (error) {
      case 'REBALANCE_IN_PROGRESS':
        return this.rejoin(nowMs);
      case 'UNKNOWN_MEMBER_ID':
      case 'ILLEGAL_GENERATION':
        return this.#lose(error, nowMs);
      default:
        return this.#fail(error);
    }
  }

  /** Handles a heartbeat without a response. */
  heartbeatLost(nowMs: number): void {
    this.#isBeating = false;
    // The session timeout goes on, so the next heartbeat is sent soon. It finds the coordinator again.
    this.#heartbeatAtMs = Math.min(this.#heartbeatAtMs, nowMs + RETRY_MS_MAX);
  }

  /** @param generation generation in which the heartbeat was sent. Errors of an earlier generation are ignored. */
  heartbeaten(error: ErrorCode | undefined, generation: number, nowMs: number): readonly MemberEffect[] {
    if (error !== undefined && isCoordinatorUnavailable(error)) {
      this.heartbeatLost(nowMs);
      return [];
    }
    this.#isBeating = false;
    return this.heard(error, generation, nowMs);
  }

  /** Handles a join or sync without a response. The next attempt finds the coordinator again. */
  unanswered(attempt: number, nowMs: number): readonly MemberEffect[] {
    if (attempt !== this.#attempt || (this.#state !== 'joining' && this.#state !== 'syncing')) return [];
    return this.#retry(nowMs);
  }

  /** Must be called when the last change is done. */
  changed(nowMs: number): readonly MemberEffect[] {
    if (this.#state !== 'changing') return [];
    const { next, owned } = this.#after;
    this.#owned = owned;
    // After a stall the member has left already, and `#leave` sends nothing.
    if (next === 'left' || next === 'out') return this.#leave(next);
    if (this.#mustClose) return this.#giveUp('left', nowMs);
    this.#state = 'stable';
    if (this.#mustLose) return this.#loseNow(nowMs);
    return next === 'join' || this.#mustRejoin ? this.rejoin(nowMs) : [];
  }

  /** Starts a rebalance, because topics have changed or the coordinator requests it. */
  rejoin(nowMs: number): readonly MemberEffect[] {
    if (this.#state === 'changing') this.#mustRejoin = true;
    if (this.#state !== 'stable') return [];
    if (this.#isCooperative || this.#owned.length === 0) return this.#join(nowMs);
    return this.#giveUp('join', nowMs);
  }

  /**
   * Leaves the group because the application has not requested records for too long. Other members get the partitions
   * until it does.
   */
  stall(nowMs: number): readonly MemberEffect[] {
    switch (this.#state) {
      case 'out':
      case 'left':
      case 'failed':
        return [];
      case 'changing':
        // The current change may be waiting for the application.
        return this.#continueWithoutPartitions(this.#mustClose || this.#after.next === 'left' ? 'left' : 'out', nowMs);
      default:
        return this.#continueWithoutPartitions('out', nowMs);
    }
  }

  /** Gives up all partitions, then leaves the group. Must be called once. */
  close(nowMs: number): readonly MemberEffect[] {
    switch (this.#state) {
      case 'left':
      case 'failed':
        return [];
      case 'changing':
        this.#mustClose = true;
        return [];
      default:
        return this.#giveUp('left', nowMs);
    }
  }

  tick(nowMs: number): readonly MemberEffect[] {
    if (nowMs < this.dueMs) return [];
    if (this.#state === 'waiting') return this.#join(nowMs);
    this.#isBeating = true;
    this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
    return [{ kind: 'heartbeat' }];
  }

  /**
   * Whether the member must send heartbeats, because it belongs to a generation. During a join the coordinator expects
   * none.
   */
  get #beats(): boolean {
    if (this.#generation < 0) return false;
    return this.#state === 'syncing' || this.#state === 'changing' || this.#state === 'stable';
  }

  #join(nowMs: number): readonly MemberEffect[] {
    this.#state = 'joining';
    this.#mustRejoin = false;
    this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
    return [{ kind: 'join', attempt: ++this.#attempt }];
  }

  /** Handles an error response to a join or sync. */
  #refused(error: ErrorCode, nowMs: number): readonly MemberEffect[] {
    if (error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION') return this.#lose(error, nowMs);
    return error === 'REBALANCE_IN_PROGRESS' || isCoordinatorUnavailable(error)
      ? this.#retry(nowMs)
      : this.#fail(error);
  }

  #retry(nowMs: number): readonly MemberEffect[] {
    this.#state = 'waiting';
    this.#retryAtMs = nowMs + exponentialBackoffMs({ msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX }, ++this.#failures);
    return [];
  }

  /** The member was removed from the group, or has an old generation. Other members may have its partitions. */
  #lose(error: 'UNKNOWN_MEMBER_ID' | 'ILLEGAL_GENERATION', nowMs: number): readonly MemberEffect[] {
    if (error === 'UNKNOWN_MEMBER_ID') this.#memberId = '';
    this.#generation = -1;
    if (this.#state !== 'changing') return this.#loseNow(nowMs);
    this.#mustLose = true;
    return [];
  }

  #loseNow(nowMs: number): readonly MemberEffect[] {
    this.#mustLose = false;
    if (this.#owned.length === 0) return this.#retry(nowMs);
    return this.#change({ losesAll: true, revoke: NOTHING, assign: NOTHING }, { next: 'join', owned: NOTHING }, nowMs);
  }

  #giveUp(next: NextStep, nowMs: number): readonly MemberEffect[] {
    return this.#change({ losesAll: false, revoke: this.#owned, assign: NOTHING }, { next, owned: NOTHING }, nowMs);
  }

  #continueWithoutPartitions(next: 'out' | 'left', nowMs: number): readonly MemberEffect[] {
    const left = this.#leave(next);
    const change = { losesAll: true, revoke: NOTHING, assign: NOTHING };
    return [...left, ...this.#change(change, { next, owned: NOTHING }, nowMs)];
  }

  #change(
    change: Omit<MemberChange, 'kind'>,
    after: { readonly next: NextStep; readonly owned: readonly PartitionName[] },
    nowMs: number,
  ): readonly MemberEffect[] {
    this.#state = 'changing';
    this.#attempt++;
    this.#after = after;
    this.#mustLose = false;
    const { losesAll, revoke, assign } = change;
    return losesAll || revoke.length + assign.length > 0 ? [{ kind: 'change', ...change }] : this.changed(nowMs);
  }

  /**
   * Leaves the group. A static member sends no request: if it restarts within its session timeout, it keeps its
   * partitions.
   */
  #leave(state: 'left' | 'out'): readonly MemberEffect[] {
    const memberId = this.#memberId;
    this.#state = state;
    this.#attempt++;
    this.#isLeader = false;
    this.#generation = -1;
    this.#memberId = '';
    const { instanceId, leavesOnClose } = this.#settings;
    return memberId !== '' && (instanceId === '' || (leavesOnClose && state === 'left'))
      ? [{ kind: 'leave', memberId }]
      : [];
  }

  #fail(code: ErrorCode): readonly MemberEffect[] {
    this.#state = 'failed';
    this.#attempt++;
    this.#generation = -1;
    return [{ kind: 'fail', code }];
  }
}

function without(partitions: readonly PartitionName[], others: readonly PartitionName[]): readonly PartitionName[] {
  const keys = new Set(others.map(partitionKey));
  return partitions.filter((each) => !keys.has(partitionKey(each)));
}
