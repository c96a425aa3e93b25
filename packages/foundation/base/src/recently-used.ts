import { LRUCache } from 'lru-cache';

interface Entry<V> {
  readonly value: V;
  isUsed: boolean;
}

/** A map that drops its least recently used entries when they are too many or too large together. */
export class RecentlyUsed<K extends string | number | object, V> {
  readonly #entries: LRUCache<K, Entry<V>>;
  readonly #onEvicted: ((value: V) => void) | undefined;

  constructor(limits: { readonly entriesMax?: number; readonly sizeMax?: number }, onEvicted?: (value: V) => void) {
    const { entriesMax = 0, sizeMax } = limits;
    this.#onEvicted = onEvicted;
    this.#entries = new LRUCache({
      // The library allocates all of `max` at once. A limit of the count alone is therefore one of entries of size 1.
      max: sizeMax === undefined ? 0 : entriesMax,
      maxSize: Math.max(1, Math.floor(sizeMax ?? entriesMax)),
      dispose: ({ value }, _, reason) => reason === 'evict' && onEvicted?.(value),
    });
  }

  get count(): number {
    return this.#entries.size;
  }

  get(key: K): V | undefined {
    const entry = this.#entries.get(key);
    if (entry !== undefined) entry.isUsed = true;
    return entry?.value;
  }

  /** The new entry stays, even if it exceeds the limit by itself. */
  set(key: K, value: V, size = 1): void {
    this.#entries.set(key, { value, isUsed: true }, { size: Math.min(Math.max(1, size), this.#entries.maxSize) });
  }

  delete(key: K): void {
    this.#entries.delete(key);
  }

  /** Evicts the entries that were neither set nor read since the last call. */
  evictUnused(): void {
    for (const [key, entry] of [...this.#entries.entries()]) {
      if (entry.isUsed) entry.isUsed = false;
      else {
        this.delete(key);
        this.#onEvicted?.(entry.value);
      }
    }
  }

  clear(): void {
    this.#entries.clear();
  }
}
