import type { StoreReader } from '../task/task.ts';
import { type Place, placeOf } from './excerpt.ts';
import type { StoreInfo } from './hosted-stores.ts';
import { checkedLimit, type Query } from './query.ts';
import { invalidQuery, QueryError } from './query-error.ts';
import { type EncodedKey, type EncodedRange, keysOf } from './query-keys.ts';
import { nameOf, type Queryable } from './queryable.ts';

/** A valid query, with the bytes of its keys. */
export interface QueryPlan extends Pick<Query, 'fromMs' | 'toMs' | 'allowStale'> {
  readonly store: string;
  readonly reader: StoreReader;
  /** Those that may have its rows, in ascending order. */
  readonly partitions: readonly number[];
  readonly key?: EncodedKey | undefined;
  readonly range?: EncodedRange | undefined;
  readonly from: Place;
  readonly limit: number;
}

/** Checks a query, and finds out where its rows are. @throws QueryError */
export function planQuery<K, V>(
  stores: ReadonlyMap<string, StoreInfo>,
  given: string | Queryable<K, V>,
  query: Query<unknown> | Query,
): QueryPlan {
  const limit = checkedLimit(query);
  const store = nameOf(given);
  const from = placeOf(query.cursor);
  const { spec, reader, partitionCount } = storeOf(stores, store, from.partition);
  const { key, range } = keysOf(reader.keyCodec, query, { isText: typeof given === 'string' });
  const only = key && spec.partitionOf?.(reader.keyCodec.partitionKey?.(key.bytes) ?? key.bytes, partitionCount);
  const partitions = only === undefined ? Array.from({ length: partitionCount }, (_, index) => index) : [only];
  const { fromMs, toMs, after } = query;
  const allowStale = after === undefined && query.allowStale;
  return { store, reader, partitions, key, range, from, limit, fromMs, toMs, allowStale };
}

/** Returns a store that can be queried, and has this partition. @throws QueryError */
export function storeOf(
  stores: ReadonlyMap<string, StoreInfo>,
  name: string,
  partition: number,
): StoreInfo & { readonly reader: StoreReader } {
  const info = stores.get(name);
  if (info?.spec.reader === undefined) {
    const names = [...stores.values()].flatMap(({ spec }) => (spec.reader === undefined ? [] : spec.name));
    throw new QueryError('NOT_FOUND', `${JSON.stringify(name)} is not among the stores to query: ${names.join(', ')}`);
  }
  if (partition < info.partitionCount) return { ...info, reader: info.spec.reader };
  throw invalidQuery(`the store ${name} has no partition ${partition}`);
}
