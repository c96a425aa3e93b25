import type { TableFlow } from '../steps/flow.ts';
import type { StoreDefinition } from '../steps/processor.ts';
import type { GlobalTable } from '../steps/tables.ts';
import type { StateEntry } from '../task/task.ts';
import type { Windowed } from '../windows/windowed.ts';
import { invalidQuery } from './query-error.ts';

/** A store with its types: the result of `keyValueStore`, a table that has a store, or a global table. */
export type Queryable<K, V> = StoreDefinition<K, V> | GlobalTable<K, V> | { readonly flow: TableFlow<K, V> };

/** The key by which such a store is asked. A store of windows is asked without the window. */
export type QueryKey<K> = K extends Windowed<infer Inner> ? Inner : K;

/** An entry of such a store. */
export type EntryOf<K, V> = StateEntry<QueryKey<K>, V> &
  (K extends Windowed<unknown> ? { readonly window: Omit<K, 'key'> } : unknown);

/** Returns the name of a store. @throws QueryError */
export function nameOf<K, V>(store: string | Queryable<K, V>): string {
  if (typeof store === 'string') return store;
  if (typeof store !== 'object' || store === null || !('flow' in store || 'spec' in store || 'store' in store))
    throw invalidQuery('a query needs a table, the result of keyValueStore(), or the name of a store');
  if ('store' in store) return store.store;
  const spec = 'spec' in store ? store.spec : store.flow.outlet.step.stores?.[0];
  if (spec?.reader === undefined) throw invalidQuery('this table has no store to query: call materialize() on it');
  if (spec.reader.keyCodec.partitionKey !== undefined && spec.reader.keyIn === undefined)
    throw invalidQuery(`the keys of ${spec.name} include their windows: query it by its name`);
  return spec.name;
}
