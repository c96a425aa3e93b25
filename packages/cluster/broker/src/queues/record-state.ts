import { assert } from '@moldau/base';
import type { StateBatch, StoredState } from '@moldau/coordinators';

/** The state of a run of records. */
export interface RecordState {
  readonly kind: StoredState | 'unread' | 'acquired';
  readonly deliveryCount: number;
  /** Unix time in ms before which none of the records is delivered. */
  readonly dueMs: number;
  /** The member that has acquired the records; empty for others. */
  readonly memberId: string;
  /** Monotonic time at which the lock ends; 0 without a lock. */
  readonly lockEndMs: number;
  /** Number of the last change that must be stored; 0: none. */
  readonly change: number;
  /** No record has a later time in its header, except those that wait in a `delayed` run. Infinite if it is unknown. */
  readonly passedMs: number;
  /** Number of records that wait in a `delayed` run. */
  readonly waitingCount: number;
  /** These records. Undefined in a `delayed` run that was restored and not read since. */
  readonly waiting: WaitingRecords | undefined;
}

/** Offsets in order, and the time at which each is due. Two arrays of numbers take 16 bytes a record. */
export interface WaitingRecords {
  readonly offsets: readonly number[];
  readonly times: readonly number[];
}

export const UNREAD: RecordState = {
  kind: 'unread',
  deliveryCount: 0,
  dueMs: 0,
  memberId: '',
  lockEndMs: 0,
  change: 0,
  // Below the time 0 of a record without a delay.
  passedMs: -1,
  waitingCount: 0,
  waiting: undefined,
};

export function isDone({ kind }: RecordState): boolean {
  return kind === 'acknowledged' || kind === 'archived';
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
    left.memberId === right.memberId &&
    left.lockEndMs === right.lockEndMs;
  if (!isSame && !(isDone(left) && isDone(right))) return undefined;
  const later = left.change >= right.change ? left : right;
  const passedMs = Math.max(left.passedMs, right.passedMs);
  return later.passedMs === passedMs ? later : { ...later, passedMs };
}

export function restoredState(batch: StateBatch): RecordState {
  const { state: kind, deliveryCount, dueMs, passedMs = Number.POSITIVE_INFINITY } = batch;
  // The coordinator may have cut the batch.
  const waitingCount = kind === 'delayed' ? Math.min(batch.waitingCount ?? 0, batch.end - batch.first) : 0;
  return { ...UNREAD, kind, deliveryCount, dueMs, passedMs, waitingCount };
}

/**
 * An acquired record is stored as it was before: after a failover it is delivered again.
 *
 * @param foldsDelays whether the stored format has the fields of delayed runs
 */
export function storedState(state: RecordState, foldsDelays: boolean): Omit<StateBatch, 'first' | 'end'> {
  const { kind, deliveryCount, dueMs, waitingCount } = state;
  const passedMs = foldsDelays && Number.isFinite(state.passedMs) ? state.passedMs : undefined;
  if (kind === 'acquired') return { state: 'available', deliveryCount: deliveryCount - 1, dueMs: 0, passedMs };
  assert(kind !== 'unread', 'unread records have no changes');
  return { state: kind, deliveryCount, dueMs, passedMs, waitingCount: kind === 'delayed' ? waitingCount : undefined };
}
