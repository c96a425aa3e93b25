/** Cancels all waiting jobs of a range, one run at a time. A backlog that was never read is one run, and stays unread. */
import type { Offset } from '@moldau/base';
import { fromOffset } from '../delays/delayed-runs.ts';
import type { Run } from '../runs/record-runs.ts';
import { droppedState, isFinished, needsReading, type RecordState } from '../runs/record-state.ts';
import { unfinishedIn } from '../runs/unfinished-records.ts';

/** The records `[first, end)`. */
export type PurgedRange = Readonly<Record<'first' | 'end', Offset>>;

/** The result of one step of a purge. */
export interface PurgeStep {
  /** Where the next step begins. */
  readonly next: Offset;
  /** The records that must be read before it, because only the log tells which of them wait. */
  readonly unread?: PurgedRange;
  /** What replaces the run. */
  readonly runs: readonly Run<RecordState>[];
  readonly cancelled: readonly PurgedRange[];
}

/** Returns the step for the run at which the range begins. */
export function purgeStep(run: Run<RecordState>, range: PurgedRange, change: number): PurgeStep {
  const { first, state } = run;
  const next = Math.min(run.end, range.end);
  if (isFinished(state) || state.kind === 'acquired') return { next, runs: [], cancelled: [] };
  const isDelayed = state.kind === 'delayed';
  if (isDelayed && needsReading(state)) return { next: range.first, unread: run, runs: [], cancelled: [] };
  const cancelled: { first: Offset; end: Offset }[] = [];
  for (const each of unfinishedIn({ ...run, end: next }, first)) {
    const last = cancelled.at(-1);
    if (last?.end === each.first) last.end = each.end;
    else cancelled.push({ first: each.first, end: each.end });
  }
  const rest = isDelayed ? fromOffset(run, next, change).rest : [];
  return { next, runs: [{ first, end: next, state: droppedState(change) }, ...rest], cancelled };
}
