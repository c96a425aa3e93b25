import { type Offset, present } from '@moldau/base';
import { WAITING_MAX } from '@moldau/coordinators';
import type { Run } from '../runs/record-runs.ts';
import { type RecordState, UNREAD, waitingState } from '../runs/record-state.ts';
import {
  countBelow,
  HELD,
  hasOffset,
  sliceOf,
  type WaitingRecords,
  waitingRecords,
  withHeld,
} from '../runs/waiting-records.ts';

// A `delayed` run holds records that wait for the time in their header together with the records between them that are
// done. Its rule: every record that waits has a later time than every record that is done. So the earliest time that
// waits tells the two apart, and the stored state needs only this time: the others are in the log.
//
// A record leaves the run when it is delivered, which splits the run. When the record is done, the parts are joined again
// as soon as the rule allows it. A delayed run is always replaced as a whole, because its state lists its offsets.
//
// Records that wait behind their key, and cancelled ones, can break the rule for a long time. A partition with many runs
// therefore joins runs against the rule, and stores such a run with the list of its waiting records. It also
// takes retries into delayed runs. `run-joins.ts` decides both.

/** Consecutive records of a batch with the same due time. They begin where the previous entry ends. */
export interface ReadRecords {
  readonly end: Offset;
  /** Unix time in ms at which they are due; 0: at once; `absent`: they do not exist or must not be delivered. */
  readonly due: number | 'absent';
}

/** Returns the state of records that were just read and get a run of their own. */
export function readState(due: ReadRecords['due'], change = 0): RecordState {
  if (due === 'absent') return { ...UNREAD, kind: 'archived', change };
  return { ...UNREAD, kind: 'available', dueMs: due, passedMs: due, change };
}

/**
 * Whether reading `[first, end)` would leave parts of a restored run on both sides, without telling how many records wait
 * in each. That happens if the run has joined a neighbour during the read. It is read from its start later.
 */
export function splitsUncounted(run: Run<RecordState>, first: Offset, end: Offset): boolean {
  return run.state.kind === 'delayed' && run.state.listed === undefined && run.first < first && end < run.end;
}

/**
 * Returns the runs that replace `run`, after its records from `first` on were read.
 *
 * @param run unread, or delayed and restored
 * @param absent the state of records that the log lacks, if they need runs of their own
 */
export function folded(
  run: Run<RecordState>,
  first: Offset,
  records: readonly ReadRecords[],
  { change, absent }: { readonly change: number; readonly absent: RecordState | undefined },
): Run<RecordState>[] {
  const runs: Run<RecordState>[] = [];
  let part = { first, passedMs: UNREAD.passedMs, offsets: [] as number[], times: [] as number[] };
  let from = first;
  let found = 0;
  const endPart = (end: Offset, next: Offset): void => {
    if (end > part.first)
      runs.push(runOf(part.first, end, waitingRecords(part.offsets, part.times), { passedMs: part.passedMs, change }));
    part = { first: next, passedMs: UNREAD.passedMs, offsets: [], times: [] };
  };
  const { listed } = run.state;
  for (const { end, due } of listed === undefined ? records : splitAt(listed, first, records)) {
    if (due === 'absent' && absent !== undefined) {
      endPart(from, end);
      runs.push({ first: from, end, state: absent });
    } else if (due === 'absent' || (listed === undefined ? due < run.state.dueMs : !hasOffset(listed, from))) {
      part.passedMs = Math.max(part.passedMs, due === 'absent' ? latestAbsentMs(run.state) : due);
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
  const left = (begin: Offset, end: Offset): Run<RecordState>[] => {
    if (begin >= end) return [];
    if (run.state.kind === 'unread') return [{ first: begin, end, state: run.state }];
    const own = listed?.slice(countBelow(listed, begin), countBelow(listed, end));
    const waitingCount = own?.length ?? Math.max(0, run.state.waitingCount - found);
    // The unread rest must not join its neighbours, or what was just read about them would be lost.
    return [
      {
        first: begin,
        end,
        state: { ...run.state, listed: own, waitingCount, passedMs: Number.POSITIVE_INFINITY, change },
      },
    ];
  };
  return [...left(run.first, first), ...runs, ...left(from, run.end)];
}

/**
 * Returns the latest due time that a record of this run may have if the log lacks it. Each replica compacts by itself, so
 * the next leader may still have a record that is done, and must not take it for one that waits.
 */
function latestAbsentMs({ passedMs, dueMs, listed }: RecordState): number {
  return listed === undefined ? Math.min(passedMs, dueMs - 1) : passedMs;
}

/** Splits the records from `first` on, so that each of the offsets gets an entry of its own. */
function* splitAt(offsets: readonly Offset[], first: Offset, records: readonly ReadRecords[]): Iterable<ReadRecords> {
  let [from, at] = [first, countBelow(offsets, first)];
  for (const { end, due } of records) {
    while (from < end) {
      const next = offsets[at] ?? end;
      if (next === from) at++;
      from = next === from ? from + 1 : Math.min(next, end);
      yield { end: from, due };
    }
  }
}

/** Returns the first record of a run, from an offset on, that is due and not held. */
export function firstDue(
  { offsets, readyTimes }: WaitingRecords,
  { wallMs, from }: Record<'wallMs' | 'from', number>,
): Offset | undefined {
  return offsets.find((offset, index) => offset >= from && (readyTimes[index] ?? HELD) <= wallMs);
}

/**
 * Marks records of a run as held behind their keys, or as free. It handles at least one of `offsets`, from the index
 * `at` on. Returns how many it has handled, and the runs that change.
 */
export function withHeldRecords(
  run: Run<RecordState>,
  offsets: readonly Offset[],
  { at, isHeld, change }: { readonly at: number; readonly isHeld: boolean; readonly change: number },
): { readonly runs: readonly Run<RecordState>[]; readonly count: number } {
  const { state } = run;
  const first = present(offsets[at], 'a record to hold or free');
  if (state.waiting !== undefined) {
    const changed = offsets.slice(at, countBelow(offsets, run.end));
    return {
      runs: [{ ...run, state: { ...state, waiting: withHeld(state.waiting, changed, isHeld) } }],
      count: changed.length,
    };
  }
  if (state.kind !== 'available' || state.isHeld === isHeld) return { runs: [], count: 1 };
  if (!isHeld || !isAsRead(state)) return { runs: [{ first, end: first + 1, state: { ...state, isHeld } }], count: 1 };
  const held = offsets.slice(at, countBelow(offsets, Math.min(run.end, first + WAITING_MAX)));
  const end = present(held.at(-1), 'a held record') + 1;
  const waiting = withHeld(eachOf({ first, end, state }), held, true);
  return { runs: [runOf(first, end, waiting, { passedMs: UNREAD.passedMs, change })], count: held.length };
}

/** Returns the runs that change when one waiting record of a run gets other fields. The run must have been read. */
export function withRecord(
  { first, end, state }: Run<RecordState>,
  offset: Offset,
  fields: Pick<RecordState, 'kind' | 'dueMs' | 'change'>,
): Run<RecordState>[] {
  const own = { first: offset, end: offset + 1 };
  const { waiting, passedMs } = state;
  if (waiting === undefined) return [{ ...own, state: { ...state, ...fields, isHeld: false } }];
  const index = countBelow(waiting.offsets, offset);
  const rest = { passedMs, change: fields.change };
  return [
    runOf(first, offset, sliceOf(waiting, 0, index), rest),
    {
      ...own,
      state: { ...UNREAD, ...pastOf(state, index), ...fields },
    },
    runOf(offset + 1, end, sliceOf(waiting, index + 1), rest),
  ].filter((run) => run.first < run.end);
}

/** Returns the runs that replace a delayed run, when its due records of `[first, end)` become available. */
export function woken(
  run: Run<RecordState>,
  of: { readonly first: Offset; readonly end: Offset; readonly wallMs: number; readonly recordsMax: number },
  change: number,
): { readonly runs: readonly Run<RecordState>[]; readonly count: number } {
  const all = present(run.state.waiting, 'the records that wait');
  const { offsets, readyTimes } = all;
  const runs: Run<RecordState>[] = [];
  let [first, firstIndex, count] = [run.first, 0, 0];
  const endPart = (end: Offset, endIndex: number): void => {
    if (first === end) return;
    const waiting = sliceOf(all, firstIndex, endIndex);
    runs.push(runOf(first, end, waiting, { passedMs: run.state.passedMs, change }));
  };
  for (let index = 0; index < offsets.length && count < of.recordsMax; index++) {
    const offset = offsets[index] ?? of.end;
    if (offset >= of.end) break;
    if (offset < of.first || (readyTimes[index] ?? 0) > of.wallMs) continue;
    endPart(offset, index);
    runs.push({
      first: offset,
      end: offset + 1,
      state: { ...UNREAD, kind: 'available', ...pastOf(run.state, index), change },
    });
    [first, firstIndex] = [offset + 1, index + 1];
    count++;
  }
  if (count > 0) endPart(run.end, offsets.length);
  return { runs, count };
}

/**
 * Returns the part of a delayed run from the offset on, and the number of records that waited below it. The number is an
 * estimate if the run was restored without a list, and not read since.
 */
export function fromOffset(
  { first, end, state }: Run<RecordState>,
  offset: Offset,
  change: number,
): { readonly rest: readonly Run<RecordState>[]; readonly count: number } {
  if (offset >= end) return { rest: [], count: state.waitingCount };
  if (state.waiting === undefined) {
    const count =
      state.listed === undefined
        ? Math.ceil((state.waitingCount * (offset - first)) / (end - first))
        : countBelow(state.listed, offset) - countBelow(state.listed, first);
    const rest = { first: offset, end, state: { ...state, waitingCount: state.waitingCount - count, change } };
    return { rest: [rest], count };
  }
  const count = countBelow(state.waiting.offsets, offset);
  const waiting = sliceOf(state.waiting, count);
  return { rest: [runOf(offset, end, waiting, { passedMs: state.passedMs, change })], count };
}

/**
 * Returns the block of a long available run around the offset as a delayed run, in which a cancelled record costs no runs.
 * Any other run is returned as it is.
 */
export function delayedBlock(run: Run<RecordState>, offset: Offset): Run<RecordState> {
  const { state } = run;
  if (state.kind !== 'available' || state.isHeld || !isAsRead(state)) return run;
  const blockStart = offset - (offset % WAITING_MAX);
  const [first, end] = [Math.max(run.first, blockStart), Math.min(run.end, blockStart + WAITING_MAX)];
  return runOf(first, end, eachOf({ first, end, state }), { passedMs: UNREAD.passedMs, change: state.change });
}

/** Returns the state after each of its waiting retries was made earlier by `byMs`; undefined if it has none. */
export function withEarlierRetries(
  state: RecordState,
  { byMs, wallMs, change }: Readonly<Record<'byMs' | 'wallMs' | 'change', number>>,
): RecordState | undefined {
  const { kind, deliveryCount, dueMs, passedMs, waiting } = state;
  const earlier = (timeMs: number, deliveries = 0): number =>
    deliveries > 0 && timeMs > wallMs ? Math.max(timeMs - byMs, wallMs) : timeMs;
  if (waiting?.deliveryCounts === undefined) {
    const movedMs = earlier(dueMs, deliveryCount);
    return kind === 'available' && movedMs < dueMs ? { ...state, dueMs: movedMs, change } : undefined;
  }
  const { offsets, readyTimes, deliveryCounts } = waiting;
  const times = waiting.times.map((timeMs, index) => earlier(timeMs, deliveryCounts[index]));
  const held = readyTimes === waiting.times ? undefined : times.map((ms, at) => (readyTimes[at] === HELD ? HELD : ms));
  return waitingState(waitingRecords(offsets, times, held, deliveryCounts), { passedMs, change });
}

/** Returns the records of a short available run one by one. */
export function eachOf({ first, end, state }: Run<RecordState>): WaitingRecords {
  const offsets = Array.from({ length: end - first }, (_, index) => first + index);
  const all = (value: number): number[] => offsets.map(() => value);
  return waitingRecords(offsets, all(state.dueMs), state.isHeld ? all(HELD) : undefined, all(state.deliveryCount));
}

/** Whether the log tells all about these available records: they have no attempts, and the time of their headers. */
function isAsRead({ deliveryCount, dueMs, passedMs }: RecordState): boolean {
  return deliveryCount === 0 && dueMs === passedMs;
}

/** Returns what the record with this index takes along when it leaves its delayed run. */
function pastOf({ waiting, passedMs }: RecordState, index: number): Pick<RecordState, 'deliveryCount' | 'passedMs'> {
  const deliveryCount = waiting?.deliveryCounts?.[index] ?? 0;
  // Of the time in a retry's header, the run keeps only an upper bound.
  if (deliveryCount > 0) return { deliveryCount, passedMs };
  return { deliveryCount, passedMs: present(waiting?.times[index], 'the time of a waiting record') };
}

/** Returns a run in which these records wait, and all others are done. */
function runOf(
  first: Offset,
  end: Offset,
  waiting: WaitingRecords,
  of: Pick<RecordState, 'passedMs' | 'change'>,
): Run<RecordState> {
  return { first, end, state: waitingState(waiting, of) };
}
