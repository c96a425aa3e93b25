/**
 * A set that fills and empties all the time, such as the work of one turn. V8 rebuilds the table of a plain `Set` each
 * time that it becomes empty. If the set has lived for long, each new table stays until a full garbage collection. So
 * this set drops its table with its last item.
 */
export class TransientSet<T> implements Iterable<T> {
  #items: Set<T> | undefined;

  get size(): number {
    return this.#items?.size ?? 0;
  }

  add(item: T): void {
    this.#items ??= new Set();
    this.#items.add(item);
  }

  delete(item: T): void {
    if (this.#items?.size === 1 && this.#items.has(item)) this.clear();
    else this.#items?.delete(item);
  }

  clear(): void {
    this.#items = undefined;
  }

  /** Iterates in the order of addition. An item that is added meanwhile may be left out. */
  [Symbol.iterator](): Iterator<T> {
    return (this.#items ?? NO_ITEMS).values();
  }
}

const NO_ITEMS: ReadonlySet<never> = new Set();
