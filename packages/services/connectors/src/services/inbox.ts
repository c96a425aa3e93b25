/** Hands what callbacks receive to the loop of a source. The caller bounds it. */
export class Inbox<T> {
  readonly #signal: AbortSignal;
  readonly #items: T[] = [];
  #isDue = false;
  #failure: Error | undefined;
  #wake: (() => void) | undefined;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  add(item: T): void {
    this.#items.push(item);
    this.flush();
  }

  /** Gives the loop a batch, which may be empty. */
  flush(): void {
    this.#isDue = true;
    this.#wake?.();
  }

  /** Makes the loop throw, after it has got the items that wait. The first failure counts. */
  fail(error: Error): void {
    this.#failure ??= error;
    this.#wake?.();
  }

  /** Yields all items that wait, until the signal aborts. */
  async *[Symbol.asyncIterator](): AsyncGenerator<readonly T[]> {
    const wake = (): void => this.#wake?.();
    this.#signal.addEventListener('abort', wake);
    try {
      while (!this.#signal.aborted) {
        if (this.#isDue) {
          this.#isDue = false;
          yield this.#items.splice(0);
        } else if (this.#failure !== undefined) throw this.#failure;
        else {
          await new Promise<void>((resolve) => {
            // What arrives in one turn becomes one batch.
            this.#wake = () => {
              this.#wake = undefined;
              setImmediate(resolve);
            };
          });
        }
      }
    } finally {
      this.#signal.removeEventListener('abort', wake);
    }
  }
}
