// An instance of 0.3.0 rejects a parameter that it does not know, and ignores such a header. So between instances, the
// start of a range is a cursor and its end is a header. Only a key that has no text needs a newer instance.
import type { IncomingHttpHeaders } from 'node:http';
import { parseIsoTime } from '@moldau/base';
import { cursorOf, fromText, toText } from '../queries/excerpt.ts';
import type { StoreInfo } from '../queries/hosted-stores.ts';
import type { Query, SentRecord } from '../queries/query.ts';
import { invalidQuery } from '../queries/query-error.ts';
import { planQuery } from '../queries/query-plan.ts';
import type { PartitionQuery } from '../queries/store-queries.ts';

const END_HEADER = 'moldau-range-end';
const KEY_BYTES = 'keyBytes';

/** Reads a query from the parameters of a URL. @throws QueryError */
export function queryOf(parameters: Iterable<[string, string]>): Query {
  const all = Object.fromEntries(parameters);
  const { key, prefix, start, end, from, to, limit, cursor, after, stale = 'false', ...others } = all;
  const [other] = Object.keys(others);
  // A misspelt key must not turn into a scan.
  if (other !== undefined)
    throw invalidQuery(
      `${JSON.stringify(other)} is not key, prefix, start, end, from, to, limit, cursor, after or stale`,
    );
  if (stale !== 'true' && stale !== 'false') throw invalidQuery('stale must be true or false');
  return {
    key,
    prefix,
    start,
    end,
    fromMs: timeOf(from),
    toMs: timeOf(to),
    limit: limit === undefined ? undefined : Number(limit),
    cursor,
    after: after === undefined ? undefined : sentOf(after),
    allowStale: stale === 'true',
  };
}

/** Returns the request with which an instance asks another one. */
export function requestOf({ partition, key, range, fromMs, toMs, limit, allowStale }: PartitionQuery): {
  readonly parameters: URLSearchParams;
  readonly headers: Readonly<Record<string, string>>;
} {
  const all = Object.entries({
    key: key?.text,
    [KEY_BYTES]: key !== undefined && key.text === undefined ? toText(key.bytes) : undefined,
    cursor: range && cursorOf({ partition, key: range.start }),
    from: fromMs,
    to: toMs,
    limit,
    stale: allowStale,
  });
  return {
    parameters: new URLSearchParams(
      all.flatMap(([name, value]): [string, string][] => (value === undefined ? [] : [[name, `${value}`]])),
    ),
    headers: range?.end === undefined ? {} : { [END_HEADER]: toText(range.end) },
  };
}

/** The inverse of `requestOf`. @throws QueryError */
export function partitionQueryOf(
  stores: ReadonlyMap<string, StoreInfo>,
  request: { store: string; partition: number; parameters: URLSearchParams; headers: IncomingHttpHeaders },
): PartitionQuery {
  const { store, partition, parameters, headers } = request;
  const query = queryOf([...parameters].filter(([name]) => name !== KEY_BYTES));
  const { key, range, from, limit, fromMs, toMs, allowStale } = planQuery(stores, store, query);
  if (range !== undefined || query.after !== undefined)
    throw invalidQuery('prefix, start, end and after are for a whole store, and not for one of its partitions');
  const [bytes, end] = [parameters.get(KEY_BYTES), headers[END_HEADER]];
  return {
    store,
    partition,
    key: bytes === null ? key : { bytes: fromText(bytes) },
    range: { start: from.key, end: typeof end === 'string' ? fromText(end) : undefined },
    limit,
    fromMs,
    toMs,
    allowStale,
  };
}

function sentOf(text: string): SentRecord {
  const [, topic, partition, offset] = /^(?:([\w.-]+):)?(\d{1,9}):(\d{1,19})$/.exec(text) ?? [];
  if (offset === undefined) throw invalidQuery('after must be PARTITION:OFFSET or TOPIC:PARTITION:OFFSET');
  return { topic, partition: Number(partition), offset: BigInt(offset) };
}

function timeOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const ms = /^\d+$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs;
  if (ms === undefined) throw invalidQuery(`${JSON.stringify(text)} is neither Unix time in ms nor ISO 8601`);
  return ms;
}
