import { parseIsoTime } from '@moldau/base';
import type { StateEntry } from '../task/task.ts';
import { QueryError } from './query-error.ts';

const LIMIT_DEFAULT = 100;
const LIMIT_MAX = 1_000;

/** What to read from a store. */
export interface Query {
  /** A string key is itself, any other key is JSON. Without a key, the query scans the store. */
  readonly key?: string | undefined;
  /** For window and session stores: only windows that overlap this time, as Unix time in ms. */
  readonly fromMs?: number | undefined;
  readonly toMs?: number | undefined;
  /** Number of entries; 1 to 1,000, default 100. */
  readonly limit?: number | undefined;
  /** Continues a scan after the result that had this cursor. */
  readonly cursor?: string | undefined;
  /** Whether a standby may answer, which can be behind. Default false. */
  readonly allowStale?: boolean | undefined;
}

/** Committed entries of a store. */
export interface QueryResult {
  readonly entries: readonly StateEntry[];
  /** Whether the query has stopped at a limit. A scan then has a cursor, even if this page is short or empty. */
  readonly hasMore: boolean;
  readonly cursor?: string | undefined;
  /** Whether a standby has answered. */
  readonly isStale: boolean;
}

/** Returns the limit of a valid query. @throws QueryError */
export function checkedLimit({ key, fromMs, toMs, cursor, limit = LIMIT_DEFAULT }: Query): number {
  if (!(Number.isInteger(limit) && limit >= 1 && limit <= LIMIT_MAX)) {
    throw invalid(`limit must be a whole number from 1 to ${LIMIT_MAX}`);
  }
  if (![fromMs, toMs].every((ms) => ms === undefined || (Number.isSafeInteger(ms) && ms >= 0))) {
    throw invalid('a time must be Unix time in whole ms, and not before 1970');
  }
  if (key !== undefined && typeof key !== 'string') throw invalid('key must be text: write other keys as JSON');
  if (key !== undefined && cursor !== undefined) throw invalid('a cursor continues a scan, which has no key');
  return limit;
}

/** Reads a query from the parameters of a URL. @throws QueryError */
export function queryOf(parameters: URLSearchParams): Query {
  const { key, from, to, limit, cursor, stale = 'false', ...others } = Object.fromEntries(parameters);
  const [other] = Object.keys(others);
  // A misspelt key must not turn into a scan.
  if (other !== undefined) throw invalid(`${JSON.stringify(other)} is not key, from, to, limit, cursor or stale`);
  if (stale !== 'true' && stale !== 'false') throw invalid('stale must be true or false');
  const count = limit === undefined ? undefined : Number(limit);
  return { key, fromMs: timeOf(from), toMs: timeOf(to), limit: count, cursor, allowStale: stale === 'true' };
}

/** The inverse of `queryOf`. */
export function parametersOf({ key, fromMs, toMs, limit, cursor, allowStale }: Query): URLSearchParams {
  const all = Object.entries({ key, from: fromMs, to: toMs, limit, cursor, stale: allowStale });
  return new URLSearchParams(
    all.flatMap(([name, value]): [string, string][] => (value === undefined ? [] : [[name, `${value}`]])),
  );
}

function timeOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const ms = /^\d+$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs;
  if (ms === undefined) throw invalid(`${JSON.stringify(text)} is neither Unix time in ms nor ISO 8601`);
  return ms;
}

function invalid(message: string): QueryError {
  return new QueryError('INVALID_QUERY', message);
}
