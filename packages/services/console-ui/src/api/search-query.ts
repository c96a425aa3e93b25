/** Converts a search between the page's address, the form, and the request to the server. */
import { link, type Query, queryOf } from '../state/address.ts';

/**
 * The parameters of a search for records, with their defaults. The page's address omits those that have their default.
 */
export const SEARCH_DEFAULTS = {
  filter: '',
  by: 'text',
  order: 'newest',
  partitions: '',
  offset: '',
  since: '',
  until: '',
  in: 'all',
  match_case: 'false',
  limit: '100',
  count: 'false',
  key_format: 'auto',
  value_format: 'auto',
  isolation: 'read-committed',
  columns: '',
} as const;

export type SearchQuery = { readonly [Name in keyof typeof SEARCH_DEFAULTS]: string };

const NAMES = Object.keys(SEARCH_DEFAULTS) as (keyof SearchQuery)[];

/** The most characters of each key and value that the server sends for the list of found records. */
const PREVIEW_LENGTH = 400;
/**
 * The most records per second that a live search lists, because nobody can read more. The server only counts the
 * others.
 */
const LIVE_RECORDS_PER_SECOND = 200;

export function searchOf(address: URLSearchParams): SearchQuery {
  const given = NAMES.flatMap((name) => (address.get(name) ? [[name, address.get(name)]] : []));
  return { ...SEARCH_DEFAULTS, ...Object.fromEntries(given) };
}

/** Returns the link to a search for records in a topic. With `open`, the link also opens that record in a dialog. */
export function searchLink(topic: string, search: SearchQuery = SEARCH_DEFAULTS, open?: RecordPlace): string {
  const changed = NAMES.flatMap((name) => (search[name] === SEARCH_DEFAULTS[name] ? [] : [[name, search[name]]]));
  return link`/topics/${topic}/messages` + queryOf({ ...Object.fromEntries(changed), record: open && placeText(open) });
}

/** Converts a search to the parameters of the server's route that scans a topic. The server validates them. */
export function scanParameters({ filter, by, columns, ...search }: SearchQuery): Query {
  const isLive = search.order === 'live';
  return {
    ...search,
    [by === 'pattern' || by === 'cel' ? by : 'text']: filter,
    partitions: search.partitions
      .replace(/\s*-\s*/g, '-')
      .split(/[\s,]+/)
      .filter(Boolean)
      .join(','),
    until: isLive ? undefined : search.until,
    in: search.in === 'all' ? undefined : search.in,
    limit: isLive ? LIVE_RECORDS_PER_SECOND : search.limit,
    field: fieldsIn(columns),
    max_length: PREVIEW_LENGTH,
    ...(by === 'key' && filter !== '' && wholeKey(filter)),
  };
}

/** Returns the parameters of a scan for exactly this key. RE2 takes all between \Q and \E literally. */
function wholeKey(key: string): Query {
  return { text: undefined, pattern: `^\\Q${key.replaceAll('\\E', '\\E\\\\E\\Q')}\\E$`, in: 'key', match_case: true };
}

/** Converts a search to the parameters of a read by key. Returns undefined if only a scan can do what it asks. */
export function keyParameters(search: SearchQuery): Query | undefined {
  const { by, filter: key, order, partitions, offset, since, until, key_format, value_format, columns } = search;
  if (by !== 'key' || key === '' || order === 'live' || partitions + offset + since + until !== '') return undefined;
  return { key, key_format, value_format, field: fieldsIn(columns), max_length: PREVIEW_LENGTH, json_as_text: true };
}

/** Splits a list of fields, such as `value.price,value['a,b']`, at the commas outside quotes. */
export function fieldsIn(columns: string): string[] {
  return [...new Set(columns.match(/(?:'[^']*'|"[^"]*"|[^,])+/g)?.map((field) => field.trim()))].filter(Boolean);
}

export interface RecordPlace {
  readonly partition_id: number;
  readonly offset: number;
}

export function placeText({ partition_id, offset }: RecordPlace): string {
  return `${partition_id}-${offset}`;
}

/** Parses a record's partition and offset, such as `0-42`. Returns undefined for any other text. */
export function placeOf(text: string | null): RecordPlace | undefined {
  const [, partition, offset] = /^(\d{1,9})-(\d+)$/.exec(text ?? '') ?? [];
  return Number.isSafeInteger(Number(offset)) ? { partition_id: Number(partition), offset: Number(offset) } : undefined;
}
