/** Decides which neighbours become one run, and bounds the lists that the stored state needs for that. */
import { WAITING_MAX } from '@moldau/coordinators';
import type { RecordRuns, Run } from '../runs/record-runs.ts';
import { DUE_AFTER_CRASH, isDone, joinedEqual, listOf, type RecordState, waitingState } from '../runs/record-state.ts';
import { concatenated } from '../runs/waiting-records.ts';
import { eachOf } from './delayed-runs.ts';

/**
 * Maximum number of offsets that a run spans for each record that waits in it. The next leader reads the whole span
 * again, so the few delayed records of a busy partition are not joined.
 */
const SPAN_PER_RECORD = 100;
/**
 * Number of runs in a partition after which that span doubles, each time. Otherwise sparse records could use up the
 * runs.
 */
const RUNS_PER_DOUBLING = 1000;
/** Number of runs from which runs are joined even if the result needs a stored list. A few runs cost less than lists. */
const RUNS_WITH_LISTS_MIN = 100;
/** Maximum number of records in a run with retries. Each change stores the whole run again, with an entry for each. */
const RETRIES_MAX = 128;
/** Maximum size of all lists. The stored state must fit into one append of 12 MiB. */
const LIST_BYTES_MAX = 7_500_000;
/** Size of all lists from which they take no more retries. The remaining room is for cancellations. */
const RETRY_LIST_BYTES_MAX = 6_000_000;
/** Generous sizes of a range in a waiting list, and of an entry in a retry list. */
const RANGE_BYTES = 4;
const RETRY_BYTES = 8;

/** The partition whose runs are joined. */
export interface JoinedPartition {
  readonly runs: RecordRuns<RecordState>;
  /** The number of the first change that is not stored. */
  readonly unstoredChange: number;
}

/** Returns the state of two neighbours as one run; undefined if they stay apart. */
export function joinedRuns(
  left: Run<RecordState>,
  right: Run<RecordState>,
  of: JoinedPartition,
): RecordState | undefined {
  const length = right.end - left.first;
  const hasDelayed = left.state.kind === 'delayed' || right.state.kind === 'delayed';
  const joined = hasDelayed ? joinedDelayed(left.state, right.state, length, of) : joinedEqual(left.state, right.state);
  if (joined !== undefined || !(isRetry(left) || isRetry(right))) return joined;
  if (!mayList(of, RETRY_LIST_BYTES_MAX)) return undefined;
  return joinedDelayed(foldedRetry(left, of), foldedRetry(right, of), length, of);
}

/** Whether the partition has so many runs that a further list is worth its size, and has room for it. */
export function mayList({ runs }: JoinedPartition, bytesMax: number = LIST_BYTES_MAX): boolean {
  return runs.count >= RUNS_WITH_LISTS_MIN && hasRoomInLists(runs, bytesMax);
}

export function hasRoomInLists(runs: RecordRuns<RecordState>, bytesMax: number = LIST_BYTES_MAX): boolean {
  return runs.sum(listBytes) < bytesMax;
}

/** Whether the records wait for the time of a retry. Those that are woken, made due or were in a crash have no such time. */
function isRetry({ first, end, state }: Run<RecordState>): boolean {
  return (
    state.kind === 'available' && state.deliveryCount > 0 && state.dueMs > DUE_AFTER_CRASH && end - first <= RETRIES_MAX
  );
}

function foldedRetry(run: Run<RecordState>, { unstoredChange }: JoinedPartition): RecordState {
  if (!isRetry(run)) return run.state;
  // Retries that were stored one by one are stored again, so that the stored state shrinks too.
  return waitingState(eachOf(run), {
    passedMs: run.state.passedMs,
    change: Math.max(run.state.change, unstoredChange),
  });
}

/** Joins two neighbours of which at least one is delayed. @param length of the joined run */
function joinedDelayed(
  left: RecordState,
  right: RecordState,
  length: number,
  of: JoinedPartition,
): RecordState | undefined {
  const [delayed, other] = left.kind === 'delayed' ? [left, right] : [right, left];
  const isOfSameKind = other.kind === 'delayed' && (left.waiting === undefined) === (right.waiting === undefined);
  if (!isOfSameKind && !isDone(other)) return undefined;
  if (left.listed !== undefined || right.listed !== undefined) return undefined;
  const isRestored = delayed.waiting === undefined;
  // A restored run is read from its start, which must not move back to records whose keys were read.
  if (isRestored && isDone(left)) return undefined;
  const waitingCount = left.waitingCount + right.waitingCount;
  const dueMs = isOfSameKind ? Math.min(left.dueMs, right.dueMs) : delayed.dueMs;
  const passedMs = Math.max(left.passedMs, right.passedMs);
  const lengthMax = waitingCount * SPAN_PER_RECORD * 2 ** (of.runs.count / RUNS_PER_DOUBLING);
  const hasRetries = (left.waiting?.deliveryCounts ?? right.waiting?.deliveryCounts) !== undefined;
  if (waitingCount > (hasRetries ? RETRIES_MAX : WAITING_MAX) || length > lengthMax) return undefined;
  if (hasRetries && !hasRoomInLists(of.runs)) return undefined;
  if (!hasRetries && passedMs >= dueMs && (isRestored || !mayList(of))) return undefined;
  const waiting =
    left.waiting === undefined || right.waiting === undefined
      ? delayed.waiting
      : concatenated(left.waiting, right.waiting);
  // Restored runs that join are stored again, so that the stored state shrinks too.
  const change = Math.max(left.change, right.change, isRestored ? of.unstoredChange : 0);
  return { ...delayed, dueMs, passedMs, waitingCount, waiting, change };
}

function listBytes(state: RecordState): number {
  const list = listOf(state);
  if (list === undefined) return 0;
  const gaps = (list.at(-1) ?? 0) - (list[0] ?? 0) + 1 - list.length;
  return RANGE_BYTES * Math.min(list.length, gaps + 1) + RETRY_BYTES * (state.waiting?.deliveryCounts?.length ?? 0);
}
