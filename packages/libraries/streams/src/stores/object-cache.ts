// A key that is updated many times between two commits is read and decoded once, and written once. Each new value is
// still encoded at once: a value that its codec rejects must fail its own record, and an aggregator may change its
// object in place, so only bytes can bring the previous value back. Counts need neither.
import { type Codec, int64 } from '@moldau/client';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { copyOf, identityOf, NUMBER_BYTES, numberAt, pack, type Stamped } from './layout.ts';
import type { StoreAccess } from './store-access.ts';

/** Memory of an entry without its key and value, roughly. */
const ENTRY_BYTES = 200;

export const COUNT_CODEC: Codec<bigint> = int64();

/** The state of a key. A missing value is null. */
export interface CacheEntry<V> extends Stamped<V | null> {
  readonly storeKey: Uint8Array;
  value: V | null;
  timestamp: number;
  /** Missing if there is no value, or it is a count. */
  encoded: Uint8Array | undefined;
  isDirty: boolean;
  /** `undoCount` of the task when `value` was known to match `encoded`. */
  undoCount: number;
}

/** Decoded values in front of a store with stamped values. */
export class ObjectCache<K, V> {
  readonly #store: StoreAccess;
  readonly #encodeKey: (key: K) => Uint8Array;
  readonly #encode: (value: V) => Uint8Array;
  readonly #decode: (bytes: Uint8Array) => V;
  readonly #isCount: boolean;
  readonly #storeKey: (key: Uint8Array, windowStartMs: number) => Uint8Array;
  readonly #windows = new Map<number, Map<unknown, CacheEntry<V>>>();
  #dirty: CacheEntry<V>[] = [];

  constructor(
    store: StoreAccess,
    codecs: { readonly key: Codec<K>; readonly value: Codec<V> },
    storeKey: (key: Uint8Array, windowStartMs: number) => Uint8Array = (key) => key,
  ) {
    this.#store = store;
    this.#encodeKey = encoderOf(store.name, codecs.key);
    this.#encode = encoderOf(store.name, codecs.value);
    this.#decode = decoderOf(store.name, codecs.value, 'state');
    this.#isCount = Object.is(codecs.value, COUNT_CODEC);
    this.#storeKey = storeKey;
    store.task.onFlush.write.push(() => this.#write());
    store.task.onEvict.push(() => this.#windows.clear());
  }

  entry(key: K, windowStartMs = 0): CacheEntry<V> {
    const identity = identityOf(key, this.#encodeKey);
    const entry = this.#windows.get(windowStartMs)?.get(identity) ?? this.#load(key, identity, windowStartMs);
    const { undoCount } = this.#store.task;
    if (entry.undoCount !== undoCount) {
      entry.value = this.copy(entry);
      entry.undoCount = undoCount;
    }
    return entry;
  }

  /** Returns the value as an object that nobody else has. */
  copy({ value, encoded }: CacheEntry<V>): V | null {
    return typeof value === 'object' && encoded !== undefined ? this.#decode(copyOf(encoded)) : value;
  }

  set(entry: CacheEntry<V>, value: V | null, timestamp: number): void {
    const { task } = this.#store;
    const { value: oldValue, timestamp: oldTimestamp, encoded: oldEncoded } = entry;
    entry.encoded = value === null || this.#isCount ? undefined : copyIfShared(value, this.#encode(value));
    entry.value = value instanceof Uint8Array && entry.encoded ? this.#decode(copyOf(entry.encoded)) : value;
    entry.timestamp = timestamp;
    task.cacheBytes += 2 * ((entry.encoded?.length ?? 0) - (oldEncoded?.length ?? 0));
    task.onUndo(() => {
      entry.value = oldValue;
      entry.timestamp = oldTimestamp;
      entry.encoded = oldEncoded;
    });
    if (entry.isDirty) return;
    entry.isDirty = true;
    this.#dirty.push(entry);
    task.dirtyCount++;
  }

  #load(key: K, identity: unknown, windowStartMs: number): CacheEntry<V> {
    const { task } = this.#store;
    const storeKey = this.#storeKey(copyIfShared(key, this.#encodeKey(key)), windowStartMs);
    const stored = this.#store.get(storeKey);
    const encoded = stored && copyOf(stored, NUMBER_BYTES);
    const entry = {
      storeKey,
      value: encoded === undefined ? null : this.#decode(copyOf(encoded)),
      timestamp: stored === undefined ? -1 : numberAt(stored, 0),
      encoded,
      isDirty: false,
      undoCount: task.undoCount,
    };
    this.#windows.set(windowStartMs, (this.#windows.get(windowStartMs) ?? new Map()).set(identity, entry));
    task.cacheBytes += ENTRY_BYTES + 2 * (storeKey.length + (encoded?.length ?? 0));
    return entry;
  }

  #write(): void {
    for (const entry of this.#dirty) {
      const { storeKey, value, timestamp, encoded } = entry;
      this.#store.write(storeKey, value === null ? undefined : pack(timestamp, encoded ?? this.#encode(value)));
      entry.isDirty = false;
    }
    this.#dirty = [];
  }
}

/** Copies bytes that `bytes()` has passed on: they may be a view of a whole fetch, or be changed by an aggregator. */
function copyIfShared(value: unknown, encoded: Uint8Array): Uint8Array {
  return value === encoded ? copyOf(encoded) : encoded;
}
