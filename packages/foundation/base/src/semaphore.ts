import { assert } from './assert.ts';
import { Fifo } from './fifo.ts';

/** Runs at most `runningMax` tasks at a time, in the order of the calls. Callers limit the number of waiting tasks. */
export class Semaphore {
  readonly #runningMax: number;
  readonly #waiting = new Fifo<() => void>();
  #running = 0;

  constructor(runningMax: number) {
    assert(runningMax > 0, 'a semaphore runs at least one task', { runningMax });
    this.#runningMax = runningMax;
  }

  async run<T>(task: () => Promise<T>): Promise<T> {
    if (this.#running < this.#runningMax) this.#running++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await task();
    } finally {
      // Pass the slot directly to the next waiting task, so that a new one cannot take it first.
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }
}
