/** The state of a search for records, and how each event of the server changes it. All its lists are bounded. */
import type {
  DecodedRecord,
  FilterError,
  KeyHistory,
  ScanEnd,
  ScanEvent,
  ScanProgress,
  ScanStart,
} from '@moldau/gateway';

export const ROWS_MAX = 1_000;
/** The most records that a live search lists. Its list is drawn again several times a second. */
export const LIVE_ROWS_MAX = 500;
const ERRORS_MAX = 20;
/** The recent period over which the rate of a search is measured. */
const RATE_MS = 3_000;

const COUNTS = [
  'scanned_records',
  'scanned_bytes',
  'matched_records',
  'dropped_records',
  'filter_errors',
  'elapsed_ms',
] as const;
type Counts = Pick<ScanProgress, (typeof COUNTS)[number]>;

export interface SearchState {
  readonly isLive: boolean;
  /** Whether the records come from the index of the keys. The cursor is a version then. */
  readonly isIndexed: boolean;
  /**
   * The phase of the search. `halted`: the user has stopped it. `broken`: the request has failed. The others are the
   * server's reasons for ending it.
   */
  readonly phase: 'running' | 'halted' | 'broken' | ScanEnd['reason'];
  readonly error: unknown;
  readonly start: ScanStart | undefined;
  readonly cursor: string | undefined;
  readonly shareDone: number;
  /** The counts of all requests of the search. `earlier` has those before the current request. */
  readonly counts: Counts;
  readonly earlier: Counts;
  /** The records found, in the order of the search. A live search has the newest first. */
  readonly rows: readonly DecodedRecord[];
  /** The number of records that were removed from the list to make room for later ones. */
  readonly removed: number;
  /** The records that have arrived since a live search was paused; undefined if it is not paused. */
  readonly held: readonly DecodedRecord[] | undefined;
  /** The number of records that arrived, but were never listed. */
  readonly unseen: number;
  readonly errors: readonly FilterError[];
  readonly notices: readonly string[];
  readonly recent: readonly Counts[];
}

function countsOf(count: (name: keyof Counts) => number): Counts {
  return Object.fromEntries(COUNTS.map((name) => [name, count(name)])) as Counts;
}

export function firstState(isLive: boolean): SearchState {
  const counts = countsOf(() => 0);
  const lists = { rows: [], removed: 0, held: undefined, unseen: 0, errors: [], notices: [], recent: [] };
  return {
    isLive,
    isIndexed: false,
    phase: 'running',
    error: undefined,
    start: undefined,
    cursor: undefined,
    shareDone: 0,
    counts,
    earlier: counts,
    ...lists,
  };
}

export function continueSearch(state: SearchState): SearchState {
  return { ...state, phase: 'running', error: undefined, earlier: state.counts };
}

export function afterEvent(before: SearchState, { event, data }: ScanEvent): SearchState {
  const counts = countsOf((name) => before.earlier[name] + data[name]);
  const recent = [...before.recent.filter(({ elapsed_ms }) => elapsed_ms >= counts.elapsed_ms - RATE_MS), counts];
  const state = { ...before, counts, recent, cursor: data.cursor, shareDone: data.share_done ?? 0 };
  switch (event) {
    case 'start':
      return { ...state, start: state.start ?? data, notices: [...new Set([...state.notices, ...data.notices])] };
    case 'progress':
      return state;
    case 'records':
      return withRecords({ ...state, errors: [...state.errors, ...data.errors].slice(0, ERRORS_MAX) }, data.records);
    case 'end':
      return { ...state, phase: data.reason, error: data.reason === 'failed' ? new Error(data.message) : undefined };
  }
}

/** Adds a page of a key. The index reads only forwards, so only a history that fits one page can begin with its newest record. */
export function afterKeyPage(
  before: SearchState,
  { records, has_more }: KeyHistory,
  isNewestFirst: boolean,
): SearchState {
  const isWhole = before.cursor === undefined && !has_more;
  const state: SearchState = {
    ...before,
    isIndexed: true,
    phase: has_more ? 'records' : 'done',
    cursor: records.at(-1)?.version ?? before.cursor,
    counts: { ...before.counts, matched_records: before.counts.matched_records + records.length },
    notices: isNewestFirst && !isWhole ? ['This history is long, so it is listed oldest first.'] : [],
  };
  return withRecords(state, isNewestFirst && isWhole ? records.toReversed() : records);
}

function withRecords(state: SearchState, records: readonly DecodedRecord[]): SearchState {
  if (!state.isLive) {
    // Do not list these records if an earlier request of the search has counted some without sending them, because the
    // list would then have a gap.
    if (state.earlier.dropped_records > 0) return { ...state, unseen: state.unseen + records.length };
    const rows = [...state.rows, ...records];
    return { ...state, rows: rows.slice(-ROWS_MAX), removed: state.removed + Math.max(rows.length - ROWS_MAX, 0) };
  }
  const newest = [...records.toReversed(), ...(state.held ?? state.rows)];
  const kept = newest.slice(0, LIVE_ROWS_MAX);
  if (state.held === undefined) return { ...state, rows: kept };
  return { ...state, held: kept, unseen: state.unseen + newest.length - kept.length };
}

/** Pauses the list of a live search, or resumes it with the records that came meanwhile. */
export function setSearchPaused(state: SearchState, isPaused: boolean): SearchState {
  if (isPaused) return { ...state, held: state.held ?? [] };
  return { ...state, held: undefined, rows: [...(state.held ?? []), ...state.rows].slice(0, LIVE_ROWS_MAX) };
}

/** Returns the recent rate of the search, in records per second. */
export function rateOf({ recent }: SearchState): number {
  const [first, last] = [recent[0], recent.at(-1)];
  if (first === undefined || last === undefined) return 0;
  return ((last.scanned_records - first.scanned_records) * 1000) / Math.max(last.elapsed_ms - first.elapsed_ms, 1000);
}
