import { type Offset, present } from '@moldau/base';
import { DELIVERY_COUNT_MAX, type StoredRecords } from '@moldau/coordinators';
import { withRecord } from '../delays/delayed-runs.ts';
import type { RecordRuns, Run } from '../runs/record-runs.ts';
import { type Claimant, DUE_AFTER_CRASH, dueWhileAcquired, type RecordState } from '../runs/record-state.ts';
import { unfinishedIn } from '../runs/unfinished-records.ts';

// The locks of one share partition. Pure. The lock of a claimant outlives its stream and its leader:
//
//   the stream breaks   the lock stays for CLAIM_MS, or to its end if the member had fallen silent before
//   the leader changes  the lock is stored, and the next leader keeps it without a member until it is claimed or ends

/** Time in which a member that is not blocked finds the leader, and claims its records. */
export const CLAIM_MS = 2_000;
/** Age from which a lock is stored, and the interval of these writes. Short jobs cost no write. */
export const LOCK_STORED_AFTER_MS = 500;
/**
 * Age of a lock from which its member counts as silent. Workers renew within 12 s, and the keepalive ends a connection
 * after 20 s of silence at the earliest.
 */
const SILENT_MS = 15_000;
/** Interval at which the rest of an unclaimed lock is stored. So each leader that outlasts its wait for claims shortens it. */
const COUNTDOWN_MS = CLAIM_MS / 2;

/** The holder of an earlier leader's lock. No member can have this id. */
export const UNCLAIMED = '';

/** The two clocks: locks use the monotonic one, due times the wall clock. */
export interface ShareNow {
  readonly ms: number;
  readonly wallMs: number;
}

/** Records `[first, end)` that a member has acquired. */
export interface AcquiredRecords {
  readonly first: Offset;
  readonly end: Offset;
  /** Number of deliveries, including this one. */
  readonly deliveryCount: number;
}

export type LockHolder = Pick<RecordState, 'memberId' | 'claimant'>;

/** A member's statement that it still has a delivery of an earlier leader or stream. */
export interface Claim extends LockHolder {
  readonly claimant: Claimant;
  readonly offset: Offset;
  readonly deliveryCount: number;
}

/** `ended`: that delivery has an outcome already. */
export type ClaimOutcome = 'granted' | 'ended' | 'refused';

interface Owner {
  readonly rules: () => { readonly lockMs: number; readonly locksMax: number };
  /** Returns the number of a new change that must be stored. */
  readonly change: () => number;
  readonly onLocks: (memberId: string, count: number) => void;
}

export class RecordLocks {
  readonly #runs: RecordRuns<RecordState>;
  readonly #owner: Owner;
  #count = 0;

  constructor(runs: RecordRuns<RecordState>, owner: Owner) {
    this.#runs = runs;
    this.#owner = owner;
  }

  /** Number of acquired records. */
  get count(): number {
    return this.#count;
  }

  lock({ memberId, claimant }: LockHolder, { first, end, deliveryCount }: AcquiredRecords, now: ShareNow): void {
    const lockEndMs = now.ms + this.#lockMs(claimant);
    this.#runs.update(first, end, (state) => {
      const dueMs = dueWhileAcquired(state);
      return { ...state, kind: 'acquired', deliveryCount, dueMs, memberId, claimant, lockEndMs };
    });
    this.#count += end - first;
    this.#owner.onLocks(memberId, end - first);
  }

  /**
   * Takes over the locks that have not ended. The runs must have just been restored from this state.
   *
   * @param ledSinceMs monotonic time at which this leadership began
   */
  inherit({ batches }: StoredRecords, now: ShareNow, ledSinceMs: number): void {
    for (const { first: from, end, deliveryCount: before, lockEndMs: storedLockEndMs, lockLeftMs } of batches) {
      const first = Math.max(from, this.#runs.startOffset);
      if (storedLockEndMs === undefined || first >= end) continue;
      const leftByWallMs = Math.ceil(storedLockEndMs - now.wallMs);
      const storedLockLeftMs = lockLeftMs ?? leftByWallMs;
      // Time counts only if both clocks show it: wall clocks differ, and the lock may be younger than this leadership.
      const passedMs = Math.max(0, Math.min(storedLockLeftMs - leftByWallMs, now.ms - ledSinceMs));
      const lockEndMs = now.ms + storedLockLeftMs - passedMs;
      if (lockEndMs <= now.ms) {
        // Unless its end is stored, the next leader takes the lock over again.
        const change = this.#owner.change();
        this.#runs.update(first, end, (state) => ({ ...state, change }));
        continue;
      }
      const deliveryCount = Math.min(before + 1, DELIVERY_COUNT_MAX);
      this.lock({ memberId: UNCLAIMED, claimant: undefined }, { first, end, deliveryCount }, now);
      this.#runs.update(first, end, (state) => ({ ...state, lockEndMs, storedLockEndMs, storedLockLeftMs }));
    }
  }

  /** Notes that records of the member are no longer acquired. */
  unlocked(memberId: string, count: number): void {
    this.#count -= count;
    this.#owner.onLocks(memberId, -count);
  }

  renew(first: Offset, end: Offset, now: ShareNow): void {
    this.#runs.update(first, end, (state) => ({ ...state, lockEndMs: now.ms + this.#lockMs(state.claimant) }));
  }

  /** Prolongs all locks, because their members could not reach the leader for this time. */
  extend(ms: number): void {
    for (const { first, end } of this.#all())
      this.#runs.update(first, end, (state) => ({ ...state, lockEndMs: state.lockEndMs + ms }));
  }

  of(memberId: string): Run<RecordState>[] {
    return this.#all().filter(({ state }) => state.memberId === memberId);
  }

  expired(now: ShareNow): Run<RecordState>[] {
    return [...this.#runs.atMost(unlockedMs, now.ms)];
  }

  /** Locks a record for the member that claims it, unless another one has got it since. The record must have been read. */
  claim(claim: Claim, now: ShareNow): ClaimOutcome {
    const { offset, deliveryCount, claimant } = claim;
    if (offset < this.#runs.startOffset) return 'ended';
    const run = present(this.#runs.at(offset), 'the run of a claimed record');
    const [record] = unfinishedIn(run, offset);
    if (record?.first !== offset || record.kind === 'dead') return 'ended';
    if (record.kind === 'running') {
      // The earlier leader may have begun further attempts after it stored the lock.
      const isOwn =
        run.state.memberId === UNCLAIMED
          ? record.deliveryCount <= deliveryCount
          : run.state.claimant?.id === claimant.id && record.deliveryCount === deliveryCount;
      if (!isOwn) return 'refused';
      this.unlocked(run.state.memberId, 1);
    } else {
      const hasExpired = record.dueMs === DUE_AFTER_CRASH && record.deliveryCount === deliveryCount;
      if (record.deliveryCount >= deliveryCount && !hasExpired) return 'ended';
      // This leader may have used up the limit of locks, and so may its predecessor.
      if (record.isHeld || this.#count >= 2 * this.#owner.rules().locksMax) return 'refused';
      const dueMs = dueWhileAcquired(record);
      this.#runs.set(withRecord(run, offset, { kind: 'available', dueMs, change: this.#owner.change() }));
    }
    this.lock(claim, { first: offset, end: offset + 1, deliveryCount }, now);
    return 'granted';
  }

  /** Shortens the locks of a member whose stream has broken. A silent one may be computing, and keeps them. */
  disconnected(memberId: string, now: ShareNow): void {
    const own = this.of(memberId);
    if (own.every(({ state }) => this.#ageMs(state, now) < SILENT_MS)) this.#awaitClaims(own, now);
  }

  /** Shortens the locks of the claimant's earlier streams. It will not claim the records that have never reached it. */
  reconnected(memberId: string, { id }: Claimant, now: ShareNow): void {
    const earlier = this.#all().filter(({ state }) => state.claimant?.id === id && state.memberId !== memberId);
    this.#awaitClaims(earlier, now);
  }

  /** Makes changes of the claimable locks whose stored end or rest is outdated. Returns whether there are any. */
  store(now: ShareNow, ageMsMin: number): boolean {
    const outdated = this.#all().filter(({ state }) => {
      const passedMs = state.storedLockLeftMs - (state.lockEndMs - now.ms);
      if (state.memberId === UNCLAIMED) return passedMs >= COUNTDOWN_MS;
      if (state.claimant === undefined || this.#ageMs(state, now) < ageMsMin) return false;
      return passedMs >= SILENT_MS || Math.abs(endWallMs(state, now) - state.storedLockEndMs) >= LOCK_STORED_AFTER_MS;
    });
    for (const { first, end } of outdated) this.storeNow(first, end, now);
    return outdated.length > 0;
  }

  /** Makes a change of the locks of these records, which must be acquired. */
  storeNow(first: Offset, end: Offset, now: ShareNow): void {
    const change = this.#owner.change();
    this.#runs.update(first, end, (state) => ({
      ...state,
      storedLockEndMs: endWallMs(state, now),
      storedLockLeftMs: Math.max(0, Math.ceil(state.lockEndMs - now.ms)),
      change,
    }));
  }

  #awaitClaims(runs: readonly Run<RecordState>[], now: ShareNow): void {
    const untilMs = now.ms + CLAIM_MS;
    for (const { first, end } of runs)
      this.#runs.update(first, end, (state) => ({ ...state, lockEndMs: Math.min(state.lockEndMs, untilMs) }));
  }

  #all(): Run<RecordState>[] {
    return this.#count === 0 ? [] : [...this.#runs.atMost(unlockedMs, Number.MAX_VALUE)];
  }

  #lockMs(claimant: Claimant | undefined): number {
    return this.#owner.rules().lockMs + (claimant?.blockedMsMax ?? 0);
  }

  /** Returns the time since the lock began or was renewed. */
  #ageMs({ claimant, lockEndMs }: RecordState, now: ShareNow): number {
    return now.ms - lockEndMs + this.#lockMs(claimant);
  }
}

function endWallMs({ lockEndMs }: RecordState, now: ShareNow): number {
  return Math.ceil(now.wallMs + lockEndMs - now.ms);
}

function unlockedMs({ kind, lockEndMs }: RecordState): number {
  return kind === 'acquired' ? lockEndMs : Number.POSITIVE_INFINITY;
}
