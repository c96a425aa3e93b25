/**
 * The instance that has a partition answers with the stored bytes that a query needs, and the instance that was asked
 * decodes them. The result has the types of the codecs wherever the partition is.
 */
import type { CommittedStore } from '../state/task-state.ts';
import type { ByteEntry } from '../task/byte-store.ts';
import type { KeyQuery, StoreReader } from '../task/task.ts';
import type { Position } from './hosted-stores.ts';
import { QueryError } from './query-error.ts';
import { type EncodedRange, isWithin } from './query-keys.ts';

/** A scan ends its page after this many bytes, and a query by key is rejected above them. */
export const EXCERPT_BYTES_MAX: number = 16 * 1024 * 1024;
/** A query by key runs in one turn, and looks into every span of time that has windows. This takes under a second. */
const TOUCHED_COUNT_MAX = 10_000;

/** Entries of one partition. */
export interface Excerpt {
  readonly entries: readonly ByteEntry[];
  /** The key at which a scan continues. */
  readonly next?: Uint8Array | undefined;
  readonly isStale: boolean;
  /** The entries have the effects of the input up to these. Missing from a standby, and from an instance of 0.3.0. */
  readonly positions?: readonly Position[] | undefined;
}

/** Where a scan continues. */
export interface Place {
  readonly partition: number;
  readonly key: Uint8Array;
}

interface ExcerptJson {
  readonly entries: readonly (readonly [key: string, value: string])[];
  readonly next?: string | undefined;
  readonly isStale: boolean;
  readonly positions?: readonly (readonly [topic: string, partition: number, offset: string])[] | undefined;
}

/** Returns the entries that the reader touches for a query by key. @throws QueryError */
export function entriesOfKey(
  store: CommittedStore,
  reader: StoreReader,
  query: KeyQuery,
  countMax: number,
): ByteEntry[] {
  const entries: ByteEntry[] = [];
  const reject = (): never => {
    throw new Error('a query cannot write');
  };
  const get = (key: Uint8Array) => {
    const value = store.get(key);
    if (value !== undefined) entries.push([key, value]);
    return value;
  };
  const range: CommittedStore['range'] = (keys, count) => {
    const found = store.range(keys, count);
    entries.push(...found);
    if (entries.length > TOUCHED_COUNT_MAX) {
      throw new QueryError('INVALID_QUERY', 'the query passes too many windows of other keys: narrow its time');
    }
    return found;
  };
  reader.read({ get, range, put: reject, delete: reject }, query, countMax);
  if (bytesOf(entries) <= EXCERPT_BYTES_MAX) return entries;
  throw tooLarge();
}

export function tooLarge(): QueryError {
  return new QueryError('INVALID_QUERY', `the result has more than ${EXCERPT_BYTES_MAX} bytes: lower the limit`);
}

/** Returns one page of a range. @param found the entries from its start on */
export async function pageOf(
  found: Iterable<ByteEntry> | AsyncIterable<ByteEntry>,
  range: EncodedRange,
  countMax: number,
): Promise<Pick<Excerpt, 'entries' | 'next'>> {
  const entries: ByteEntry[] = [];
  let bytes = 0;
  for await (const entry of found) {
    if (!isWithin(entry[0], range)) break;
    bytes += bytesOf([entry]);
    if (entries.length === countMax || (entries.length > 0 && bytes > EXCERPT_BYTES_MAX)) {
      return { entries, next: entry[0] };
    }
    entries.push(entry);
  }
  return { entries };
}

/** Returns the number of bytes in keys and values. */
export function bytesOf(entries: readonly ByteEntry[]): number {
  return entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
}

/** Returns the JSON that instances exchange. */
export function encodeExcerpt({ entries, next, isStale, positions }: Excerpt): string {
  return JSON.stringify({
    entries: entries.map(([key, value]) => [toText(key), toText(value)]),
    next: next && toText(next),
    isStale,
    positions: positions?.map(({ topic, partition, offset }) => [topic, partition, `${offset}`]),
  } satisfies ExcerptJson);
}

/** The inverse of `encodeExcerpt`. Throws for other text. */
export function decodeExcerpt(json: string): Excerpt {
  const { entries, next, isStale, positions }: ExcerptJson = JSON.parse(json);
  return {
    entries: entries.map(([key, value]) => [fromText(key), fromText(value)]),
    next: next === undefined ? undefined : fromText(next),
    isStale,
    positions: positions?.map(([topic, partition, offset]) => ({ topic, partition, offset: BigInt(offset) })),
  };
}

/** Returns where a scan continues, as text that needs no escapes in a URL. */
export function cursorOf({ partition, key }: Place): string {
  return `${partition}.${toText(key)}`;
}

/** The inverse of `cursorOf`. @throws QueryError */
export function placeOf(cursor = '0.'): Place {
  const [, partition, key = ''] = /^(\d{1,9})\.([\w-]*)$/.exec(cursor) ?? [];
  if (partition === undefined || key.length % 4 === 1) {
    throw new QueryError('INVALID_QUERY', 'the cursor is not that of a result');
  }
  return { partition: Number(partition), key: fromText(key) };
}

/** Base64 for URLs, without padding. */
export function toText(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64url');
}

export function fromText(text: string): Uint8Array {
  return new Uint8Array(Buffer.from(text, 'base64url'));
}
