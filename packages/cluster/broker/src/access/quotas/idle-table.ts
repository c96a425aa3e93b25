/** Values by key. A value is forgotten when it was not used for `idleMs`, or when `sizeMax` others were used since. */
export class IdleTable<T> {
  readonly #bounds: { readonly idleMs: number; readonly sizeMax: number };
  /** Least recently used first. */
  readonly #entries = new Map<string, { readonly value: T; usedMs: number }>();

  constructor(bounds: { readonly idleMs: number; readonly sizeMax: number }) {
    this.#bounds = bounds;
  }

  /** Returns the value of the key, which `create` makes if there is none. */
  use(key: string, nowMs: number, create: () => T): T {
    const known = this.#entries.get(key);
    if (known !== undefined) {
      known.usedMs = nowMs;
      this.#entries.delete(key);
      this.#entries.set(key, known);
      return known.value;
    }
    const value = create();
    this.#entries.set(key, { value, usedMs: nowMs });
    this.#forget(nowMs);
    return value;
  }

  /** Returns the value of the key, if it is still there. This does not count as a use. */
  peek(key: string): T | undefined {
    return this.#entries.get(key)?.value;
  }

  *values(nowMs: number): Iterable<T> {
    this.#forget(nowMs);
    for (const { value } of this.#entries.values()) yield value;
  }

  #forget(nowMs: number): void {
    for (const [key, { usedMs }] of this.#entries) {
      if (this.#entries.size <= this.#bounds.sizeMax && nowMs - usedMs < this.#bounds.idleMs) return;
      this.#entries.delete(key);
    }
  }
}
