/** A short queue keeps this many cleared places, since a copy at almost every shift would double its cost. */
const CLEARED_MAX = 32;

/**
 * A queue whose first item leaves in constant time. Use it for every queue that can hold thousands of items:
 * `Array.shift` moves all items of a large array, so emptying one takes quadratic time.
 */
export class Fifo<T> implements Iterable<T> {
  /** The items before `#head` have left, and are cleared so that they can be collected. */
  #items: (T | undefined)[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  get first(): T | undefined {
    return this.#items[this.#head];
  }

  get last(): T | undefined {
    return this.#items.at(-1);
  }

  /** Returns the item with this many before it. */
  at(index: number): T | undefined {
    return this.#items[this.#head + index];
  }

  /** Returns the items from this index on. */
  slice(start: number): T[] {
    return this.#items.slice(this.#head + start) as T[];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  /** Puts an item where this many are before it. That moves only those after it. */
  insert(index: number, item: T): void {
    if (index === this.length) this.#items.push(item);
    else this.#items.splice(this.#head + index, 0, item);
  }

  /** Removes and returns the last item. */
  pop(): T | undefined {
    return this.length === 0 ? undefined : this.#items.pop();
  }

  /** Puts items before the first one. Like {@link remove}, this copies the whole queue. */
  unshift(items: readonly T[]): void {
    this.#items = [...items, ...this];
    this.#head = 0;
  }

  /** Removes and returns the first item. */
  shift(): T | undefined {
    if (this.length === 0) return undefined;
    const item = this.#items[this.#head];
    this.#items[this.#head++] = undefined;
    // Each copied item is paid for by one that has left.
    if (this.#head >= Math.max(this.length, CLEARED_MAX)) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }

  /** Removes and returns the items that match, or all. The others keep their order. */
  remove(matches: (item: T) => boolean = () => true): T[] {
    const removed: T[] = [];
    const kept: T[] = [];
    for (const item of this) (matches(item) ? removed : kept).push(item);
    this.#items = kept;
    this.#head = 0;
    return removed;
  }

  /** Iterates over a copy, so the queue may change meanwhile. */
  [Symbol.iterator](): Iterator<T> {
    return this.slice(0).values();
  }
}
