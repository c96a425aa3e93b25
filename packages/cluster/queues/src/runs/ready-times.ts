import type { Measure } from './record-runs.ts';
import { isUnread, type RecordState } from './record-state.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** Unix times in ms from which the records of a run may be acquired, or must be read. */
export interface ReadyTimes {
  /** The time of records that have one attempt left. The other two measures leave these records out. */
  readonly lastAttempt: Measure<RecordState>;
  /** The time of unread and available records. */
  readonly withoutDelayed: Measure<RecordState>;
  /** Like `withoutDelayed`, but includes the delayed runs whose records are known. */
  readonly withDelayed: Measure<RecordState>;
}

/** Returns the measures for a delivery limit. Reuse them, because `RecordRuns` caches its results by function. */
export function readyTimes(deliveriesMax: number): ReadyTimes {
  const withoutDelayed = (state: RecordState): number => {
    const isReady = isUnread(state) || (state.kind === 'available' && !hasOneAttemptLeft(state, deliveriesMax));
    return isReady && !state.isHeld ? state.dueMs : NEVER;
  };
  return {
    lastAttempt: (state) => (hasOneAttemptLeft(state, deliveriesMax) && !state.isHeld ? state.dueMs : NEVER),
    withoutDelayed,
    withDelayed: (state) => (state.waiting === undefined ? withoutDelayed(state) : state.waiting.readyMs),
  };
}

/** Whether the records wait for a delivery after which they are given up. The limit may have been lowered below their count. */
export function hasOneAttemptLeft({ kind, deliveryCount }: RecordState, deliveriesMax: number): boolean {
  return kind === 'available' && deliveryCount > 0 && deliveryCount + 1 >= deliveriesMax;
}
