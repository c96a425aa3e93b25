import type { Timers } from '@moldau/base';

/** Lets one loop wait for events. A notification is not lost if the loop is busy. */
export class Notifier {
  readonly #timers: Timers;
  #isNotified = false;
  #wake: (() => void) | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  notify(): void {
    this.#isNotified = true;
    this.#wake?.();
  }

  /**
   * Waits for a notification or the timeout, lets the sockets have their turn, and returns the result of `look`.
   *
   * `look` is called by the event loop, not by a promise. So every batch that a consumer has taken has reached the loop
   * over it, and `consumer.position` is not ahead of the records that this loop has seen.
   */
  wait<T>(timeoutMs: number, look: () => T): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const wake = (): void => {
      this.#wake = undefined;
      timer?.cancel();
      this.#timers.endOfTurn(() => {
        this.#isNotified = false;
        try {
          resolve(look());
        } catch (error) {
          reject(error);
        }
      });
    };
    const timer = this.#isNotified || timeoutMs <= 0 ? undefined : this.#timers.after(timeoutMs, wake);
    if (timer === undefined) wake();
    else this.#wake = wake;
    return promise;
  }
}
