import type { Offset } from '@moldau/base';
import { WAITING_MAX } from '@moldau/coordinators';
import type { RecordRuns, Run } from './record-runs.ts';
import { isDone, isUnread, type RecordState, UNREAD } from './record-state.ts';
import { countBelow } from './waiting-records.ts';

// A job that is cancelled where no worker has read yet splits the unread records, which costs two runs. Where that happens
// often, a block of offsets becomes one run that lists those which are not done. It has the form of a restored `delayed`
// run with the time 0, and is read in its turn like other unread records.

/** Number of runs from which a block gets a list, which takes more memory than a few runs. */
const BLOCK_RUNS_MIN = 8;
/** Number of runs in the partition from which each block with a cancelled record gets a list. */
const SCARCE_RUNS_MIN = 5000;

interface Cancellation {
  readonly offset: Offset;
  readonly change: number;
  /** The offset below which runs are left alone, because what was read about them must not be forgotten. */
  readonly keptEnd: Offset;
  /** Whether a block that has no list may get one. */
  readonly mayBeginList: boolean;
}

/** Joins a cancelled record and the unread ones around it into one run, if that is worth a list. */
export function listUnread(runs: RecordRuns<RecordState>, of: Cancellation): void {
  const { offset, change } = of;
  const blockStart = offset - (offset % WAITING_MAX);
  let first = Math.max(blockStart, of.keptEnd);
  let end = Math.min(blockStart + WAITING_MAX, runs.endOffset);
  const inBlock = [...runs.within(first, end)];
  for (const run of inBlock) {
    if (fitsList(run, { first, end })) continue;
    if (run.first <= offset) first = run.end;
    else end = Math.min(end, run.first);
  }
  if (offset < first) return;
  const joined = inBlock.filter((run) => run.end > first && run.first < end);
  const mayBegin = of.mayBeginList && (inBlock.length >= BLOCK_RUNS_MIN || runs.count >= SCARCE_RUNS_MIN);
  if (!joined.some(({ state }) => isUnread(state) && (mayBegin || state.listed !== undefined))) return;
  const parts = joined.map((run) => openOffsets(run.state, Math.max(run.first, first), Math.min(run.end, end)));
  const listed = parts.reduce((all, part) => all.concat(part), []);
  const done: RecordState = { ...UNREAD, kind: 'archived', passedMs: Number.POSITIVE_INFINITY, change };
  const state: RecordState =
    listed.length === 0 ? done : { ...done, kind: 'delayed', listed, waitingCount: listed.length };
  runs.set([{ first, end, state }]);
}

/**
 * Whether a list can replace the run without losing anything that the log does not have. A delayed run is replaced only
 * as a whole.
 */
function fitsList({ first, end, state }: Run<RecordState>, within: Omit<Run<RecordState>, 'state'>): boolean {
  if (state.waiting?.deliveryCounts !== undefined) return false;
  if (state.kind === 'delayed')
    return (state.waiting ?? state.listed) !== undefined && first >= within.first && end <= within.end;
  if (state.kind === 'available')
    return state.deliveryCount === 0 && (state.dueMs === 0 || state.dueMs === state.passedMs);
  return state.kind === 'unread' || isDone(state);
}

function openOffsets(state: RecordState, first: Offset, end: Offset): readonly Offset[] {
  if (isDone(state)) return [];
  const offsets = state.waiting?.offsets ?? state.listed;
  if (offsets === undefined) return Array.from({ length: end - first }, (_, index) => first + index);
  return offsets.slice(countBelow(offsets, first), countBelow(offsets, end));
}
