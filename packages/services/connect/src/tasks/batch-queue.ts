/** Passes items from one reader to one writer, which takes all that have gathered. The reader waits while it is full. */
export class BatchQueue<T> {
  readonly #bytesMax: number;
  #items: T[] = [];
  #bytes = 0;
  #isClosed = false;
  #wakeReader: () => void = () => undefined;
  #wakeWriter: () => void = () => undefined;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isEmpty(): boolean {
    return this.#items.length === 0;
  }

  get isFull(): boolean {
    return this.#bytes >= this.#bytesMax;
  }

  /** Adds an item. A closed queue drops it. */
  push(item: T, bytes: number): void {
    if (this.#isClosed) return;
    this.#items.push(item);
    this.#bytes += bytes;
    this.#wakeWriter();
  }

  /** Resolves when the queue is not full, or closed. */
  async room(): Promise<void> {
    if (this.isFull && !this.#isClosed) await new Promise<void>((resolve) => (this.#wakeReader = resolve));
  }

  /** Resolves when there are items, when the queue is closed, or after `timeoutMs`. */
  async items(timeoutMs?: number): Promise<void> {
    if (!this.isEmpty || this.#isClosed) return;
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => this.#wakeWriter(), Math.max(timeoutMs, 0));
    await new Promise<void>((resolve) => (this.#wakeWriter = resolve));
    clearTimeout(timer);
  }

  take(): T[] {
    const items = this.#items;
    this.#items = [];
    this.#bytes = 0;
    this.#wakeReader();
    return items;
  }

  /** Removes items. Their bytes count until the next {@link take}. */
  drop(isUnwanted: (item: T) => boolean): void {
    this.#items = this.#items.filter((item) => !isUnwanted(item));
  }

  close(): void {
    this.#isClosed = true;
    this.#wakeReader();
    this.#wakeWriter();
  }
}
