/** A binary heap, whose least item is first. */
export class Heap<T> {
  readonly #compare: (left: T, right: T) => number;
  #items: T[] = [];

  constructor(compare: (left: T, right: T) => number) {
    this.#compare = compare;
  }

  get first(): T | undefined {
    return this.#items[0];
  }

  /** In no order. */
  get items(): readonly T[] {
    return this.#items;
  }

  push(item: T): void {
    const items = this.#items;
    let at = items.length;
    while (at > 0) {
      const parentAt = (at - 1) >> 1;
      const parent = items[parentAt];
      if (parent === undefined || this.#compare(parent, item) <= 0) break;
      items[at] = parent;
      at = parentAt;
    }
    items[at] = item;
  }

  /** Removes the first item. */
  shift(): void {
    const items = this.#items;
    const item = items.pop();
    if (item === undefined || items.length === 0) return;
    let at = 0;
    for (let left = items[1]; left !== undefined; left = items[2 * at + 1]) {
      const right = items[2 * at + 2];
      const child = right !== undefined && this.#compare(right, left) < 0 ? right : left;
      if (this.#compare(item, child) <= 0) break;
      items[at] = child;
      at = 2 * at + (child === left ? 1 : 2);
    }
    items[at] = item;
  }

  /** Removes all items, and returns them in order. */
  drain(): T[] {
    const sorted = this.#items.sort(this.#compare);
    this.#items = [];
    return sorted;
  }
}
