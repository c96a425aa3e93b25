import { type Offset, present } from '@moldau/base';
import type { Run } from './record-runs.ts';
import { isDone, type RecordState, UNREAD, type WaitingRecords } from './record-state.ts';

// A `delayed` run folds records that wait for the time in their header together with the records between them that are
// done. Its rule: every record that waits has a later time than every record that is done. So the earliest time that
// waits tells the two apart, and the stored state needs only this time: the others are in the log.
//
// A record leaves the run when it is delivered, which splits the run. When the record is done, the parts are joined again
// as soon as the rule allows it. A delayed run is always replaced as a whole, because its state lists its offsets.

/** Maximum number of records that wait in one run. Each split and each join copies their times. */
const WAITING_MAX = 1024;
/**
 * Offsets that a run may span for each record that waits in it. The next leader reads all of them again, so a few delayed
 * records keep their own runs in a busy partition.
 */
const SPAN_PER_RECORD = 100;
/** That span doubles with each such number of runs in the partition, so that sparse records cannot use up the runs. */
const RUNS_PER_DOUBLING = 1000;

/** The due time of the records up to `end`, from their batch. */
export interface ReadRecords {
  readonly end: Offset;
  /** Unix time in ms at which they are due; 0: at once; `absent`: they do not exist or must not be delivered. */
  readonly due: number | 'absent';
}

/** Returns the state of records that were read, without folding them. */
export function readState(due: ReadRecords['due'], change = 0): RecordState {
  if (due === 'absent') return { ...UNREAD, kind: 'archived', change };
  return { ...UNREAD, kind: 'available', dueMs: due, passedMs: due, change };
}

/**
 * Returns the runs that replace `run`, after its records from `first` on were read.
 *
 * @param run unread, or delayed and restored
 */
export function folded(
  run: Run<RecordState>,
  first: Offset,
  records: readonly ReadRecords[],
  change: number,
): Run<RecordState>[] {
  const runs: Run<RecordState>[] = [];
  let part = { first, passedMs: UNREAD.passedMs, offsets: [] as number[], times: [] as number[] };
  let from = first;
  let found = 0;
  const endPart = (end: Offset, next: Offset): void => {
    if (end > part.first) runs.push(runOf(part.first, end, part, { passedMs: part.passedMs, change }));
    part = { first: next, passedMs: UNREAD.passedMs, offsets: [], times: [] };
  };
  for (const { end, due } of records) {
    if (due === 'absent' || due < run.state.dueMs) {
      if (due !== 'absent') part.passedMs = Math.max(part.passedMs, due);
    } else if (end - from >= WAITING_MAX) {
      endPart(from, end);
      runs.push({ first: from, end, state: readState(due, change) });
      found += end - from;
    } else {
      if (part.offsets.length + end - from > WAITING_MAX) endPart(from, from);
      for (let offset = from; offset < end; offset++) {
        part.offsets.push(offset);
        part.times.push(due);
      }
      found += end - from;
    }
    from = end;
  }
  endPart(from, from);
  const waitingCount = Math.max(0, run.state.waitingCount - found);
  // What is left to read joins nothing, or it could take back what was read.
  const left = { ...run.state, waitingCount, passedMs: Number.POSITIVE_INFINITY, change };
  const state = run.state.kind === 'unread' ? run.state : left;
  const before = run.first < first ? [{ first: run.first, end: first, state }] : [];
  return [...before, ...runs, ...(from < run.end ? [{ first: from, end: run.end, state }] : [])];
}

/** Returns the first record of a run that is due. There must be one. */
export function firstDue({ offsets, times }: WaitingRecords, wallMs: number): Offset {
  return present(offsets[times.findIndex((dueMs) => dueMs <= wallMs)], 'a record that is due');
}

/** Returns the runs that replace a delayed run, when its due records of `[first, end)` become available. */
export function woken(
  run: Run<RecordState>,
  of: { readonly first: Offset; readonly end: Offset; readonly wallMs: number; readonly recordsMax: number },
  change: number,
): { readonly runs: readonly Run<RecordState>[]; readonly count: number } {
  const { offsets, times } = present(run.state.waiting, 'the records that wait');
  const runs: Run<RecordState>[] = [];
  let [first, firstIndex, count] = [run.first, 0, 0];
  const endPart = (end: Offset, endIndex: number): void => {
    if (first === end) return;
    const waiting = { offsets: offsets.slice(firstIndex, endIndex), times: times.slice(firstIndex, endIndex) };
    runs.push(runOf(first, end, waiting, { passedMs: run.state.passedMs, change }));
  };
  for (let index = 0; index < offsets.length && count < of.recordsMax; index++) {
    const offset = offsets[index] ?? of.end;
    const passedMs = times[index] ?? 0;
    if (offset >= of.end) break;
    if (offset < of.first || passedMs > of.wallMs) continue;
    endPart(offset, index);
    runs.push({ first: offset, end: offset + 1, state: { ...UNREAD, kind: 'available', passedMs, change } });
    [first, firstIndex] = [offset + 1, index + 1];
    count++;
  }
  if (count > 0) endPart(run.end, offsets.length);
  return { runs, count };
}

/**
 * Returns the part of a delayed run from the offset on, and the number of records that waited below it. The number is an
 * estimate if the run was restored and not read since.
 */
export function fromOffset(
  { first, end, state }: Run<RecordState>,
  offset: Offset,
  change: number,
): { readonly rest: readonly Run<RecordState>[]; readonly count: number } {
  if (offset >= end) return { rest: [], count: state.waitingCount };
  if (state.waiting === undefined) {
    const count = Math.ceil((state.waitingCount * (offset - first)) / (end - first));
    const rest = { first: offset, end, state: { ...state, waitingCount: state.waitingCount - count, change } };
    return { rest: [rest], count };
  }
  const offsets = state.waiting.offsets.filter((each) => each >= offset);
  const count = state.waitingCount - offsets.length;
  const waiting = { offsets, times: state.waiting.times.slice(count) };
  return { rest: [runOf(offset, end, waiting, { passedMs: state.passedMs, change })], count };
}

/**
 * Returns the state of two neighbours as one run, of which at least one is delayed.
 *
 * @param size `length` of the joined run, and the number of `runs` in the partition
 */
export function joinedDelayed(
  left: RecordState,
  right: RecordState,
  size: { readonly length: number; readonly runs: number },
): RecordState | undefined {
  const [delayed, other] = left.kind === 'delayed' ? [left, right] : [right, left];
  const isOfSameKind = other.kind === 'delayed' && (left.waiting === undefined) === (right.waiting === undefined);
  if (!isOfSameKind && !isDone(other)) return undefined;
  // A restored run is read from its start, which must not move back.
  if (isDone(left) && right.waiting === undefined) return undefined;
  const waitingCount = left.waitingCount + right.waitingCount;
  const dueMs = isOfSameKind ? Math.min(left.dueMs, right.dueMs) : delayed.dueMs;
  const passedMs = Math.max(left.passedMs, right.passedMs);
  const lengthMax = waitingCount * SPAN_PER_RECORD * 2 ** (size.runs / RUNS_PER_DOUBLING);
  if (passedMs >= dueMs || waitingCount > WAITING_MAX || size.length > lengthMax) return undefined;
  const waiting =
    left.waiting === undefined || right.waiting === undefined
      ? delayed.waiting
      : {
          offsets: left.waiting.offsets.concat(right.waiting.offsets),
          times: left.waiting.times.concat(right.waiting.times),
        };
  return { ...delayed, dueMs, passedMs, waitingCount, waiting, change: Math.max(left.change, right.change) };
}

/** Returns a run in which these records wait, and all others are done. */
function runOf(
  first: Offset,
  end: Offset,
  { offsets, times }: WaitingRecords,
  of: Pick<RecordState, 'passedMs' | 'change'>,
): Run<RecordState> {
  if (offsets.length === 0) return { first, end, state: { ...UNREAD, ...of, kind: 'archived' } };
  let dueMs = Number.POSITIVE_INFINITY;
  for (const each of times) if (each < dueMs) dueMs = each;
  const waiting = { offsets, times };
  return { first, end, state: { ...UNREAD, ...of, kind: 'delayed', dueMs, waitingCount: offsets.length, waiting } };
}
