import { present } from '@moldau/base';
import type { Codec } from '@moldau/client';
import { copyOf, identityOf, NUMBER_BYTES, narrowCodec, numberAt, pack, unstamp } from '../stores/layout.ts';
import { type CacheEntry, ObjectCache } from '../stores/object-cache.ts';
import { keyValueSpec } from '../stores/readers.ts';
import { StoreAccess } from '../stores/store-access.ts';
import { HISTORY_LAYOUT } from '../stores/table-history.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { perTask, type TaskContext } from '../task/task-context.ts';
import { heldTime } from '../topology/flow-time.ts';
import type { Graph } from '../topology/graph.ts';
import { hasOwnKeys } from '../topology/lineage.ts';
import { type Encoder, hasKeySchema, type Source } from '../topology/topic.ts';
import type { StoreSpec } from '../topology/topology.ts';
import {
  ABSENT,
  EXPIRED,
  extend,
  type Flow,
  type JoiningStream,
  labelOf,
  requireCodec,
  type TableFlow,
} from './flow.ts';
import { historyOf, PastRows } from './past-rows.ts';
import { placedLike } from './placement.ts';
import { withRecentRows } from './recent-rows.ts';
import { keepKeyed, readTopic } from './topics.ts';

/** Memory of a held update without its value, roughly. */
const HELD_BYTES = 200;

export const NAME_THE_STORE = "give one of them a 'store'";

/** A table of which each instance has all partitions. */
export interface GlobalTable<K, V> {
  readonly graph: Graph;
  readonly store: string;
  readonly lookup: (task: TaskContext) => (key: K) => V | null;
}

/** Replaces the value of a key in a table, and passes the update on. */
type SetRow<V> = (value: V | null, timestamp: number) => void;

/** Adds a step that keeps a table in a store. `update` decides what a record does to the row of its key. */
export function storedTable<K, In, V>(
  flow: Flow<K, In>,
  { kind, store, value, layout }: { kind: string; store: string; value: Codec<V>; layout?: string | undefined },
  update: (row: CacheEntry<V>, set: SetRow<V>, key: K, input: In, timestamp: number) => void,
): TableFlow<K, V> {
  flow.graph.claim('store', store, NAME_THE_STORE);
  const codecs = { key: requireCodec(flow.key, 'key', store), value };
  const cacheOf = perTask((task) => new ObjectCache(new StoreAccess(task, store), codecs));
  let isOldNeeded = false;
  const { partitionKey = (bytes) => bytes }: Encoder<K> = codecs.key;
  const stores: StoreSpec[] = [{ ...keyValueSpec(store, codecs, { layout }), ...placedLike(flow, partitionKey) }];
  const streams: JoiningStream[] = [];
  const keepsKeys = hasOwnKeys(flow.graph.steps, flow.outlet.step);
  const pastOf = perTask((task) =>
    streams.length > 0 ? new PastRows(task, { store, ...codecs, streams, time: flow.time, keepsKeys }) : undefined,
  );
  const table = extend<K, In, K, V | null>(flow, { kind, stores }, (next, task) => {
    const [cache, past] = [cacheOf(task), pastOf(task)];
    return (key, input, timestamp) => {
      const row = cache.entry(key);
      const old = isOldNeeded ? cache.copy(row) : null;
      const set: SetRow<V> = (result, resultTimestamp) => {
        past?.note(key, row, result, resultTimestamp);
        cache.set(row, result, resultTimestamp);
        next(key, result, resultTimestamp, old);
      };
      update(row, set, key, input, timestamp);
    };
  });
  const stored: TableFlow<K, V> = {
    ...table,
    ...codecs,
    anchor: store,
    lookup(task) {
      const [cache, past] = [cacheOf(task), pastOf(task)];
      return (key, atMs) =>
        past === undefined || atMs === undefined ? cache.entry(key) : past.at(key, cache.entry(key), atMs);
    },
    needHistory(stream) {
      if (streams.push(stream) > 1) return;
      flow.graph.claim('store', historyOf(store), NAME_THE_STORE);
      stores.push({ name: historyOf(store), layout: HISTORY_LAYOUT, isOrdered: true });
    },
    needOld() {
      isOldNeeded = true;
    },
  };
  return withRecentRows(stored, codecs);
}

/** Keeps the last value of each key. */
export function latestValues<K, V>(flow: Flow<K, V | null>, kind: string, store: string): TableFlow<K, V> {
  const value = requireCodec(narrowCodec<V | null, V>(flow.value), 'value', store);
  return storedTable(flow, { kind, store, value }, (_row, set, _key, input, timestamp) => set(input, timestamp));
}

/** Adds a table without a store, whose rows are computed from those of another. `change` returns null to hide one. */
export function tableView<K, V, R>(
  table: TableFlow<K, V>,
  kind: 'filter' | 'mapValues',
  change: (value: V, key: K) => R | null,
): TableFlow<K, R> {
  const apply = (key: K, value: V | null = null): R | null => (value === null ? null : (change(value, key) ?? null));
  let isOldNeeded = false;
  const needOld = (): void => {
    isOldNeeded = true;
    table.needOld();
  };
  // A filter sends no tombstone for a row that it has never passed on.
  if (kind === 'filter') needOld();
  const view = extend<K, V | null, K, R | null>(table, { kind }, (next) => (key, value, timestamp, old) => {
    const result = apply(key, value);
    const oldResult = isOldNeeded ? apply(key, old) : null;
    if (kind !== 'filter' || result !== null || oldResult !== null) next(key, result, timestamp, oldResult);
  });
  return {
    ...view,
    key: table.key,
    closeDelayMs: table.closeDelayMs,
    needOld,
    needHistory: (stream) => table.needHistory?.(stream),
    lookup(task, stream) {
      const read = table.lookup(task, stream);
      return (key, atMs) => {
        const row = read(key, atMs);
        if (row === EXPIRED) return EXPIRED;
        const result = apply(key, row.value);
        return result === null ? ABSENT : { value: result, timestamp: row.timestamp };
      };
    },
  };
}

/** Holds the updates of a table back until the next flush, and passes on the last one of each key. */
export function latestUpdates<K, V>(table: Flow<K, V | null>): Flow<K, V | null> {
  const step = labelOf(table, 'latest');
  const encodeKey = encoderOf(step, requireCodec(table.key, 'key', step));
  const codec = requireCodec(table.value, 'value', step);
  const encode = encoderOf(step, codec);
  const decode = decoderOf(step, codec, 'deserialization');
  const heldOf = perTask(() => new Map<unknown, () => void>());
  const latest = extend<K, V | null, K, V | null>(table, { kind: 'latest' }, (next, task) => {
    const held = heldOf(task);
    let heldBytes = 0;
    task.onFlush.emit.push(() => {
      for (const emit of held.values()) task.attempt(undefined, emit);
      held.clear();
      task.cacheBytes -= heldBytes;
      heldBytes = 0;
    });
    return (key, value, timestamp) => {
      const identity = identityOf(key, encodeKey);
      const previous = held.get(identity);
      // An object is held as bytes, because a record that fails later may change it in place.
      const encoded = typeof value === 'object' && value !== null ? copyOf(encode(value)) : undefined;
      held.set(identity, () => next(key, encoded === undefined ? value : decode(encoded), timestamp));
      task.onUndo(() => void (previous === undefined ? held.delete(identity) : held.set(identity, previous)));
      if (previous !== undefined) return;
      const bytes = HELD_BYTES + 2 * (encoded?.length ?? 0);
      heldBytes += bytes;
      task.cacheBytes += bytes;
      task.dirtyCount++;
    };
  });
  const time = heldTime(table.time, (task) => (heldOf(task).size > 0 ? -1 : Number.POSITIVE_INFINITY));
  return { ...latest, key: table.key, value: table.value, time };
}

/** Adds a global table. It has no cache, because other tasks read it than the one that writes it. */
export function globalTable<K, V>(graph: Graph, from: Source<K, V>, store: string): GlobalTable<K, V> {
  const rows = keepKeyed(readTopic(graph, from, { kind: 'globalTable', isGlobal: true }), store);
  graph.claim('store', store, NAME_THE_STORE);
  const encodeKey = encoderOf(store, from.key);
  const encode = encoderOf(store, from.value);
  const decode = decoderOf(store, from.value, 'state');
  const stores: StoreSpec[] = [
    { ...keyValueSpec(store, from), ...placedLike({ ...rows, placement: undefined }, (key) => key) },
  ];
  const origins = hasKeySchema(from) ? `${store}-origins` : undefined;
  if (origins !== undefined) {
    graph.claim('store', origins, NAME_THE_STORE);
    stores.push({ name: origins, layout: 'origins', isOrdered: false });
  }
  extend(rows, { kind: 'materialize', stores }, (_next, task) => {
    const access = new StoreAccess(task, store);
    const counts = origins === undefined ? undefined : newestOfPartitions(new StoreAccess(task, origins));
    return (key, value, time) => {
      const [keyBytes, row] = [copyOf(encodeKey(key)), value === null ? undefined : pack(time, encode(value))];
      if (counts?.(keyBytes, time) !== false) access.write(keyBytes, row);
    };
  });
  return {
    graph,
    store,
    lookup(task) {
      const access = new StoreAccess(task, store);
      return (key) => {
        const stored = access.get(encodeKey(key));
        return stored === undefined ? null : unstamp(stored, decode).value;
      };
    },
  };
}

/**
 * Returns whether a record replaces the row of its key. A new version of their schema leaves keys in two partitions,
 * which a load reads in any order. So it notes the partition and the time of each key, also of a deleted one.
 */
function newestOfPartitions(origins: StoreAccess): (key: Uint8Array, timeMs: number) => boolean {
  const { task } = origins;
  return (key, timeMs) => {
    if (task.host.isLoading?.() !== true) return true;
    const { partition } = present(task.input, 'a record');
    const last = origins.get(key);
    if (last !== undefined && numberAt(last, 0) !== partition && numberAt(last, NUMBER_BYTES) > timeMs) return false;
    origins.write(key, pack(partition, timeMs));
    return true;
  };
}
