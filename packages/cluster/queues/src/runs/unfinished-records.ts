import type { Offset } from '@moldau/base';
import type { Run } from './record-runs.ts';
import { isDone, type RecordState } from './record-state.ts';
import { countBelow, HELD } from './waiting-records.ts';

/** Records `[first, end)` that a share group still needs. */
export interface UnfinishedRecords {
  readonly first: Offset;
  readonly end: Offset;
  /**
   * `dead`: they wait for their dead letters. `unread`: the log tells which exist and when they are due, and those with
   * a time before `dueMs` are done.
   */
  readonly kind: 'waiting' | 'running' | 'dead' | 'unread';
  /** Unix time in ms before which they are not delivered. */
  readonly dueMs: number;
  readonly deliveryCount: number;
  /** Whether they are known to wait for an earlier record with their key. */
  readonly isHeld: boolean;
}

const KINDS = { available: 'waiting', acquired: 'running', archiving: 'dead' } as const;

/** Returns the unfinished records of a run from an offset on, in order. */
export function* unfinishedIn({ first, end, state }: Run<RecordState>, from: Offset): Iterable<UnfinishedRecords> {
  if (isDone(state)) return;
  const { kind, dueMs, deliveryCount, isHeld, waiting, listed } = state;
  const start = Math.max(first, from);
  const offsets = waiting?.offsets ?? listed;
  if (offsets === undefined) {
    const isKnown = kind === 'available' || kind === 'acquired' || kind === 'archiving';
    yield { first: start, end, kind: isKnown ? KINDS[kind] : 'unread', dueMs, deliveryCount, isHeld };
    return;
  }
  for (let index = countBelow(offsets, start); (offsets[index] ?? end) < end; index++) {
    const offset = offsets[index] ?? end;
    yield {
      first: offset,
      end: offset + 1,
      kind: waiting === undefined ? 'unread' : 'waiting',
      dueMs: waiting?.times[index] ?? dueMs,
      deliveryCount: waiting?.deliveryCounts?.[index] ?? deliveryCount,
      isHeld: waiting?.readyTimes[index] === HELD,
    };
  }
}
