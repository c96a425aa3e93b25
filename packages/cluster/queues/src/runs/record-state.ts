import { assert, type Offset } from '@moldau/base';
import {
  decodeRetryList,
  decodeWaitingList,
  encodeRetryList,
  encodeWaitingList,
  type StateBatch,
  type StoredState,
} from '@moldau/coordinators';
import { type WaitingRecords, waitingRecords } from './waiting-records.ts';

/** A member that can claim its records at another leader, or over another stream. */
export interface Claimant {
  /** The same on all its streams. */
  readonly id: string;
  /** Time in ms by which its locks are longer, because a job may block its event loop. */
  readonly blockedMsMax: number;
}

/** The state of a run of records. */
export interface RecordState {
  readonly kind: StoredState | 'unread' | 'acquired';
  readonly deliveryCount: number;
  /** Unix time in ms before which none of the records is delivered. */
  readonly dueMs: number;
  /** The member that has acquired the records; empty for others, and for the lock of an earlier leader. */
  readonly memberId: string;
  readonly claimant: Claimant | undefined;
  /** Monotonic time at which the lock ends; 0 without a lock. */
  readonly lockEndMs: number;
  /** Unix time at which the stored lock ends; 0: the lock is not stored. */
  readonly storedLockEndMs: number;
  /** Time that was left of the lock when it was stored. */
  readonly storedLockLeftMs: number;
  /** Number of the last change that must be stored; 0: none. */
  readonly change: number;
  /**
   * The latest due time in the records' headers, without the records that wait in a `delayed` run for their first
   * delivery. Infinite if it is unknown.
   */
  readonly passedMs: number;
  /** Number of records that wait in a `delayed` run. */
  readonly waitingCount: number;
  /** The records that wait in a `delayed` run; undefined if the run was restored and not read since. */
  readonly waiting: WaitingRecords | undefined;
  /**
   * The offsets that wait in a restored run, if it was stored with a list of them. Offsets outside of the run do not
   * count.
   */
  readonly listed: readonly Offset[] | undefined;
  /** Whether `available` records wait for earlier ones with their keys. */
  readonly isHeld: boolean;
}

/** The `dueMs` of a record that a user has asked to run now. With 0, the next leader would obey its header again. */
export const DUE_BY_REQUEST = 1;
/** The `dueMs` of a record whose latest attempt has ended without an answer, so that it may have killed its member. */
export const DUE_AFTER_CRASH = 2;

export const UNREAD: RecordState = {
  kind: 'unread',
  deliveryCount: 0,
  dueMs: 0,
  memberId: '',
  claimant: undefined,
  lockEndMs: 0,
  storedLockEndMs: 0,
  storedLockLeftMs: 0,
  change: 0,
  // Below the time 0 of a record without a delay.
  passedMs: -1,
  waitingCount: 0,
  waiting: undefined,
  listed: undefined,
  isHeld: false,
};

/** Whether nothing remains to be done for the records, so that the start offset may pass them. */
export function isDone({ kind }: RecordState): boolean {
  return kind === 'acknowledged' || kind === 'archived';
}

/** Whether the records will not be delivered again. Unlike those that are done, they may still need a dead letter. */
export function isFinished(state: RecordState): boolean {
  return isDone(state) || state.kind === 'archiving';
}

/**
 * Returns the waiting offsets of a run if they must be stored as a list, because due times do not tell them from the
 * done ones.
 */
export function listOf({ waiting, listed, passedMs, dueMs }: RecordState): readonly Offset[] | undefined {
  return waiting !== undefined && (passedMs >= dueMs || waiting.deliveryCounts !== undefined)
    ? waiting.offsets
    : listed;
}

/**
 * Whether the records are read when deliveries reach their offsets, rather than at a due time. See also
 * `unread-lists.ts`.
 */
export function isUnread({ kind, listed, dueMs }: RecordState): boolean {
  return kind === 'unread' || (listed !== undefined && dueMs === 0);
}

/** Whether the log must be read to learn which of the records wait, and until when. */
export function needsReading({ kind, waiting }: RecordState): boolean {
  return kind === 'unread' || (kind === 'delayed' && waiting === undefined);
}

/**
 * Returns the state of two neighbours as one run, which is stored again if either has changed. Records that are done are
 * joined however they ended: behind one waiting record they would otherwise use up the runs.
 */
export function joinedEqual(left: RecordState, right: RecordState): RecordState | undefined {
  const isSame =
    left.kind === right.kind &&
    left.deliveryCount === right.deliveryCount &&
    left.dueMs === right.dueMs &&
    left.isHeld === right.isHeld &&
    left.memberId === right.memberId &&
    left.storedLockEndMs === right.storedLockEndMs &&
    left.storedLockLeftMs === right.storedLockLeftMs &&
    left.lockEndMs === right.lockEndMs;
  if (!isSame && !(isDone(left) && isDone(right))) return undefined;
  const later = left.change >= right.change ? left : right;
  const passedMs = Math.max(left.passedMs, right.passedMs);
  return later.passedMs === passedMs ? later : { ...later, passedMs };
}

/** Returns the state of a run in which these records wait, and all others are done. */
export function waitingState(
  waiting: WaitingRecords,
  { passedMs, change }: Pick<RecordState, 'passedMs' | 'change'>,
): RecordState {
  const { offsets, dueMs } = waiting;
  if (offsets.length === 0) return { ...UNREAD, passedMs, change, kind: 'archived' };
  return { ...UNREAD, passedMs, change, kind: 'delayed', dueMs, waitingCount: offsets.length, waiting };
}

/**
 * Returns the state of records that end without a delivery, although the next leader's log may have them. Their due times
 * may lie ahead, so no delayed run takes them in without a list.
 */
export function droppedState(change: number): RecordState {
  return { ...UNREAD, kind: 'archived', passedMs: Number.POSITIVE_INFINITY, change };
}

/** Returns the due time that a record has again if its delivery is undone. With it, the record joins no delayed run. */
export function dueWhileAcquired({ dueMs }: Pick<RecordState, 'dueMs'>): number {
  return dueMs <= DUE_AFTER_CRASH ? dueMs : 0;
}

/** Whether a stored batch has the time of a retry. */
export function hasRetry({ deliveryCount, dueMs, retryList }: StateBatch): boolean {
  return retryList !== undefined || (deliveryCount > 0 && dueMs > DUE_AFTER_CRASH);
}

export function restoredState(batch: StateBatch): RecordState {
  const { state: kind, deliveryCount, passedMs = Number.POSITIVE_INFINITY } = batch;
  const dueMs = batch.lockEndMs === undefined ? batch.dueMs : dueWhileAcquired(batch);
  const retries = decodeRetryList(batch);
  if (retries !== undefined) {
    const { offsets, times, deliveryCounts } = retries;
    return waitingState(waitingRecords(offsets, times, times, deliveryCounts), { passedMs, change: 0 });
  }
  // The coordinator may have cut the batch.
  const waitingCount = kind === 'delayed' ? Math.min(batch.waitingCount ?? 0, batch.end - batch.first) : 0;
  const listed = batch.waitingList && decodeWaitingList(batch.waitingList, batch);
  return { ...UNREAD, kind, deliveryCount, dueMs, passedMs, waitingCount: listed?.length ?? waitingCount, listed };
}

/**
 * Returns the stored form of a state. An acquired record is stored as available, so a failover delivers it again unless
 * it is claimed.
 */
export function storedState(state: RecordState): Omit<StateBatch, 'first' | 'end'> {
  const { kind, deliveryCount, dueMs, waitingCount } = state;
  const passedMs = Number.isFinite(state.passedMs) ? state.passedMs : undefined;
  if (kind === 'acquired')
    return {
      state: 'available',
      deliveryCount: deliveryCount - 1,
      dueMs,
      passedMs,
      lockEndMs: state.storedLockEndMs || undefined,
      lockLeftMs: state.storedLockEndMs === 0 ? undefined : state.storedLockLeftMs,
    };
  assert(kind !== 'unread', 'unread records have no changes');
  if (kind !== 'delayed') return { state: kind, deliveryCount, dueMs, passedMs };
  const list = listOf(state);
  const { times = [], deliveryCounts } = state.waiting ?? {};
  const retryList = deliveryCounts && encodeRetryList({ times, deliveryCounts });
  return {
    state: kind,
    deliveryCount,
    dueMs,
    passedMs,
    waitingCount,
    waitingList: list && encodeWaitingList(list),
    retryList,
  };
}
