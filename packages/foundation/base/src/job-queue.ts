import { assert } from './assert.ts';

/** Runs at most `runningMax` jobs at a time, in the order of the calls. Callers limit the number of waiting jobs. */
export class JobQueue {
  readonly #runningMax: number;
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  constructor(runningMax: number) {
    assert(runningMax > 0, 'a queue runs at least one job', { runningMax });
    this.#runningMax = runningMax;
  }

  async run<T>(job: () => Promise<T>): Promise<T> {
    if (this.#running < this.#runningMax) this.#running++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await job();
    } finally {
      // Pass the slot directly to the next waiting job, so that a new one cannot take it first.
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }
}
