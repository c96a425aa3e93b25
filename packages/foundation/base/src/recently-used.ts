/** A map that drops its least recently used entries when they are too many or too large together. */
export class RecentlyUsed<K, V> {
  readonly #limits: { readonly entriesMax: number; readonly sizeMax?: number };
  readonly #entries = new Map<K, { readonly value: V; readonly size: number; isUsed: boolean }>();
  readonly #onEvicted: ((value: V) => void) | undefined;
  #size = 0;
  #newest: K | undefined;

  constructor(limits: { readonly entriesMax: number; readonly sizeMax?: number }, onEvicted?: (value: V) => void) {
    this.#onEvicted = onEvicted;
    this.#limits = limits;
  }

  get count(): number {
    return this.#entries.size;
  }

  get(key: K): V | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    entry.isUsed = true;
    if (key === this.#newest) return entry.value;
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    this.#newest = key;
    return entry.value;
  }

  /** The new entry stays, even if it exceeds the limit by itself. */
  set(key: K, value: V, size = 0): void {
    this.delete(key);
    const { entriesMax, sizeMax = Infinity } = this.#limits;
    for (const [oldest, evicted] of this.#entries) {
      if (this.#entries.size < entriesMax && this.#size + size <= sizeMax) break;
      this.delete(oldest);
      this.#onEvicted?.(evicted.value);
    }
    this.#entries.set(key, { value, size, isUsed: true });
    this.#size += size;
    this.#newest = key;
  }

  delete(key: K): void {
    this.#size -= this.#entries.get(key)?.size ?? 0;
    this.#entries.delete(key);
  }

  /** Evicts the entries that were neither set nor read since the last call. */
  evictUnused(): void {
    for (const [key, entry] of this.#entries) {
      if (entry.isUsed) entry.isUsed = false;
      else {
        this.delete(key);
        this.#onEvicted?.(entry.value);
      }
    }
  }

  clear(): void {
    this.#entries.clear();
    this.#size = 0;
  }
}
