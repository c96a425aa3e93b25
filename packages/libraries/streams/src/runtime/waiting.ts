import { type AbortSignalLike, deferred, type Timers } from '@moldau/base';

/** A signal that ends the work of its owner. */
export class Stop implements AbortSignalLike {
  aborted = false;
  readonly reason: unknown = undefined;
  readonly #listeners = new Set<() => void>();

  abort(): void {
    this.aborted = true;
    const listeners = [...this.#listeners];
    this.#listeners.clear();
    for (const listener of listeners) listener();
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.add(listener);
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.delete(listener);
  }

  /** Resolves after the delay, or when the signal aborts. */
  async sleep(timers: Timers, delayMs: number): Promise<void> {
    if (this.aborted) return;
    const { promise, resolve } = deferred<void>();
    const timer = timers.after(delayMs, resolve);
    this.addEventListener('abort', resolve);
    await promise;
    timer.cancel();
    this.removeEventListener('abort', resolve);
  }
}

/** Lets one loop wait for events. A ring is not lost if the loop is busy. */
export class Bell {
  readonly #timers: Timers;
  #hasRung = false;
  #wake: (() => void) | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  ring(): void {
    this.#hasRung = true;
    this.#wake?.();
  }

  /**
   * Waits for a ring or the timeout, lets the sockets have their turn, and returns the result of `look`.
   *
   * `look` is called by the event loop, not by a promise. So every batch that a consumer has taken has reached the loop
   * over it, and `consumer.position` is not ahead of the records that this loop has seen.
   */
  wait<T>(timeoutMs: number, look: () => T): Promise<T> {
    const { promise, resolve, reject } = deferred<T>();
    const wake = (): void => {
      this.#wake = undefined;
      timer?.cancel();
      this.#timers.endOfTurn(() => {
        this.#hasRung = false;
        try {
          resolve(look());
        } catch (error) {
          reject(error);
        }
      });
    };
    const timer = this.#hasRung || timeoutMs <= 0 ? undefined : this.#timers.after(timeoutMs, wake);
    if (timer === undefined) wake();
    else this.#wake = wake;
    return promise;
  }
}
