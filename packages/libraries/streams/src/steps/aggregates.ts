import { bytesEqual, encodeChecked, MalformedBytesError } from '@moldau/base';
import type { Codec } from '@moldau/client';
import { NO_BYTES, NUMBER_BYTES, numberAt, pack } from '../stores/layout.ts';
import { encoderOf } from '../task/failure.ts';
import { extend, type Flow, isPresent, requireCodec, type TableFlow } from './flow.ts';
import { storedTable } from './tables.ts';
import { byKey, keepValued } from './topics.ts';

/** How values become an aggregate. Its functions are guarded; null is no aggregate. */
export interface Aggregation<K, V, A> {
  readonly kind: 'count' | 'reduce' | 'aggregate';
  readonly store: string;
  readonly value: Codec<A>;
  readonly add: (aggregate: A | null, value: V, key: K) => A | null;
  /** Combines two sessions. */
  readonly merge: ((aggregate: A | null, other: A, key: K) => A | null) | undefined;
}

/** What an update of a table does to a group. */
interface Change<V> {
  readonly removed: V | null;
  readonly added: V | null;
}

/** Returns the layout of an aggregation's store: the state of a count is of no use to a sum. */
export function layoutOf(base: string, { kind }: { readonly kind: string }): string {
  return kind === 'count' ? `${base}:count` : base;
}

export function aggregateStream<K, V, A>(flow: Flow<K | null, V>, aggregation: Aggregation<K, V, A>): TableFlow<K, A> {
  const { store, add } = aggregation;
  const step = { ...aggregation, layout: layoutOf('key-value', aggregation) };
  return storedTable(byKey(keepValued<K | null, V>(flow, store), store), step, (row, set, key, value, timestamp) =>
    set(add(row.value, value, key), row.value === null ? timestamp : Math.max(timestamp, row.timestamp)),
  );
}

/** Aggregates the rows of a table by another key. A row that changes is subtracted from its old group first. */
export function aggregateTable<K, V, G, A>(
  table: TableFlow<K, V>,
  grouping: { readonly select: (value: V, key: K) => G | null; readonly key: Codec<G> },
  aggregation: Aggregation<G, V, A> & { readonly subtract: (aggregate: A, value: V, key: G) => A | null },
): TableFlow<G, A> {
  const { store, add, subtract } = aggregation;
  const encodeGroup = encoderOf(store, grouping.key);
  table.needOld();
  const changes = extend<K, V | null, G, Change<V>>(table, { kind: 'groupBy' }, (next) => {
    return (key, added, timestamp, removed = null) => {
      const to = added === null ? null : grouping.select(added, key);
      const from = removed === null ? null : grouping.select(removed, key);
      if (isPresent(from) && isPresent(to) && (from === to || bytesEqual(encodeGroup(from), encodeGroup(to)))) {
        return next(to, { removed, added }, timestamp);
      }
      if (isPresent(from)) next(from, { removed, added: null }, timestamp);
      if (isPresent(to)) next(to, { removed: null, added }, timestamp);
    };
  });
  const value = changeCodec(requireCodec(table.value, 'value', store));
  const grouped: Flow<G, Change<V>> = byKey({ ...changes, key: grouping.key, value, placement: undefined }, store);
  const step = { ...aggregation, layout: layoutOf('key-value', aggregation) };
  return storedTable(grouped, step, (row, set, key, { removed, added }, timestamp) => {
    const rest = removed === null || row.value === null ? row.value : subtract(row.value, removed, key);
    const result = added === null ? rest : add(rest, added, key);
    set(result, row.value === null ? timestamp : Math.max(timestamp, row.timestamp));
  });
}

/** Layout: for the removed and the added value, its length + 1 in 8 bytes (0 if there is none); then their bytes. */
function changeCodec<V>(codec: Codec<V | null>): Codec<Change<V>> {
  const encode = (value: V | null): Uint8Array | undefined =>
    value === null ? undefined : encodeChecked(codec, value);
  return {
    encode(change) {
      const [removed, added] = [encode(change.removed), encode(change.added)];
      return pack((removed?.length ?? -1) + 1, (added?.length ?? -1) + 1, removed ?? NO_BYTES, added ?? NO_BYTES);
    },
    decode(bytes) {
      const [removedSize, addedSize] = [numberAt(bytes, 0), numberAt(bytes, NUMBER_BYTES)];
      const middle = 2 * NUMBER_BYTES + Math.max(removedSize - 1, 0);
      if (middle + Math.max(addedSize - 1, 0) !== bytes.length) throw new MalformedBytesError('not a change of a row');
      return {
        removed: removedSize === 0 ? null : codec.decode(bytes.subarray(2 * NUMBER_BYTES, middle)),
        added: addedSize === 0 ? null : codec.decode(bytes.subarray(middle)),
      };
    },
  };
}
