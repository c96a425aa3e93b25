import type { StateEntry } from '../task/task.ts';
import { invalidQuery } from './query-error.ts';

const LIMIT_DEFAULT = 100;
const LIMIT_MAX = 1_000;
const TIMEOUT_MS_MAX = 600_000;

/** A record that was sent: the result of `send`. */
export interface SentRecord {
  /** Without it, a query waits for this offset in each source of the store that has come so far. */
  readonly topic?: string | undefined;
  readonly partition: number;
  readonly offset: bigint;
}

/**
 * What to read from a store. Without `key`, `prefix`, `start` and `end`, the query lists the store. If the store is
 * given by its name, keys are text: a string key is itself, any other key is JSON.
 */
export interface Query<K = string> {
  readonly key?: K | undefined;
  /** Only the keys that begin with this text. */
  readonly prefix?: (K extends string | Uint8Array ? string : never) | undefined;
  /** Only the keys `[start, end)`, in the order of their bytes. Either may be missing. */
  readonly start?: K | undefined;
  readonly end?: K | undefined;
  /** For window and session stores: only windows that overlap this time, as Unix time in ms. */
  readonly fromMs?: number | undefined;
  readonly toMs?: number | undefined;
  /** Number of entries; 1 to 1,000, default 100. */
  readonly limit?: number | undefined;
  /** Continues the same query after the result that had this cursor. */
  readonly cursor?: string | undefined;
  /** Whether a standby may answer, which can be behind. Default false. It has no effect with `after`. */
  readonly allowStale?: boolean | undefined;
  /** Waits until the store shows the effects of this record. */
  readonly after?: SentRecord | undefined;
  /** Longest wait for `after`, in ms, up to 600,000; default 5,000. The query then fails with `UNAVAILABLE`. */
  readonly timeoutMs?: number | undefined;
}

/** Committed entries of a store. */
export interface QueryResult<Entry = StateEntry> {
  readonly entries: readonly Entry[];
  /** Whether the query has stopped at a limit. Without `key` it then has a cursor, even if this page is short or empty. */
  readonly hasMore: boolean;
  readonly cursor?: string | undefined;
  /** Whether a standby has answered, or the store still lacks input that was there when this instance started. */
  readonly isStale: boolean;
}

/** Checks all but the keys, and returns the limit. @throws QueryError */
export function checkedLimit(query: Query<unknown> | Query): number {
  const { key, prefix, start, end, fromMs, toMs, cursor, after, limit = LIMIT_DEFAULT, timeoutMs = 1 } = query;
  if (!(Number.isInteger(limit) && limit >= 1 && limit <= LIMIT_MAX)) {
    throw invalidQuery(`limit must be a whole number from 1 to ${LIMIT_MAX}`);
  }
  if (![fromMs, toMs].every((ms) => ms === undefined || (Number.isSafeInteger(ms) && ms >= 0))) {
    throw invalidQuery('a time must be Unix time in whole ms, and not before 1970');
  }
  if ([key, prefix, start === undefined ? end : start].filter((each) => each !== undefined).length > 1) {
    throw invalidQuery('a query has only one of key, prefix, and start with end');
  }
  if (key !== undefined && cursor !== undefined) throw invalidQuery('a cursor continues a scan, which has no key');
  if (!(Number.isInteger(timeoutMs) && timeoutMs >= 1 && timeoutMs <= TIMEOUT_MS_MAX)) {
    throw invalidQuery(`timeoutMs must be a whole number from 1 to ${TIMEOUT_MS_MAX}`);
  }
  if (after !== undefined) checkSent(after);
  return limit;
}

function checkSent(sent: SentRecord): void {
  if (!(Number.isSafeInteger(sent?.partition) && sent.partition >= 0 && typeof sent.offset === 'bigint')) {
    throw invalidQuery('after must be the awaited result of send, with its partition and its offset');
  }
  if (sent.offset < 0n) throw invalidQuery('the offset of the record in after is unknown, as with acks 0');
}
