/** Runs asynchronous work one after the other for each key. Callers limit the amount of waiting work. */
export class WorkQueues<K> {
  readonly #last = new Map<K, Promise<void>>();

  /** Whether work of this key runs or waits. */
  isBusy(key: K): boolean {
    return this.#last.has(key);
  }

  /** Runs `work` after all earlier work of the key. If it rejects, later work still runs. */
  run<T>(key: K, work: () => T | Promise<T>): Promise<T> {
    const result = (this.#last.get(key) ?? Promise.resolve()).then(work);
    const ended = (): void => {
      if (this.#last.get(key) === done) this.#last.delete(key);
    };
    const done = result.then(ended, ended);
    this.#last.set(key, done);
    return result;
  }
}
