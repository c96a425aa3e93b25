import type { Measure } from './record-runs.ts';
import { DUE_AFTER_CRASH, isUnread, type RecordState } from './record-state.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** Unix times in ms from which the records of a run may be acquired, or must be read. */
export interface ReadyTimes {
  /** The time of records that must run alone. The other two measures leave these records out. */
  readonly lastAttempt: Measure<RecordState>;
  /** The time of unread and available records. */
  readonly withoutDelayed: Measure<RecordState>;
  /** Like `withoutDelayed`, but includes the delayed runs whose records are known. */
  readonly withDelayed: Measure<RecordState>;
}

/** Returns the measures for a delivery limit. Reuse them, because `RecordRuns` caches its results by function. */
export function readyTimes(deliveriesMax: number): ReadyTimes {
  const withoutDelayed = (state: RecordState): number => {
    const isReady = isUnread(state) || (state.kind === 'available' && !mustRunAlone(state, deliveriesMax));
    return isReady && !state.isHeld ? state.dueMs : NEVER;
  };
  return {
    lastAttempt: (state) => (mustRunAlone(state, deliveriesMax) && !state.isHeld ? state.dueMs : NEVER),
    withoutDelayed,
    withDelayed: (state) => (state.waiting === undefined ? withoutDelayed(state) : state.waiting.readyMs),
  };
}

/** Whether the records were in a crash, and wait for their last delivery. The limit may have been lowered below their count. */
export function mustRunAlone({ kind, deliveryCount, dueMs }: RecordState, deliveriesMax: number): boolean {
  return kind === 'available' && dueMs === DUE_AFTER_CRASH && deliveryCount + 1 >= deliveriesMax;
}
