/** State of the link between two nodes, or between a node and clients. */
export interface LinkState {
  /** Data is held back and neither side notices, as when TCP retransmits. */
  readonly isCut: boolean;
  /** Additional delay in each direction, in ms. */
  readonly delayMs: number;
}

export const FREE: LinkState = { isCut: false, delayMs: 0 };

/** A link whose state can change while connections use it. */
export class Link {
  readonly #watchers = new Set<() => void>();
  #state = FREE;

  get state(): LinkState {
    return this.#state;
  }

  set(state: LinkState): void {
    this.#state = state;
    for (const watcher of this.#watchers) watcher();
  }

  /** Calls the watcher after each change. Returns the function that removes it. */
  watch(watcher: () => void): () => void {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }
}
