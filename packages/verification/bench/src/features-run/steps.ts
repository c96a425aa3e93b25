/** Repeating and waiting. Nothing here has a deadline, because the main process has one for each pass. */

import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

/** Ends this process for a failure of work in the background. The main process reports the side as failed. */
export function fail(error: unknown): never {
  process.stderr.write(`${inspect(error)}\n`);
  process.exit(1);
}

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

/** Makes `count` steps, `lanes` at a time. */
export async function inLanes(
  { count, lanes = 1 }: { readonly count: number; readonly lanes?: number },
  step: (index: number, lane: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const repeat = async (lane: number): Promise<void> => {
    while (next < count) await step(next++, lane);
  };
  await Promise.all(times(lanes, repeat));
}

export async function until(holds: () => Promise<boolean>, pollMs = 20): Promise<void> {
  while (!(await holds())) await sleep(pollMs);
}

/** Returns a function that makes something once for each size. */
export function perSize<T>(make: (size: number) => Promise<T>): (size: number) => Promise<T> {
  const made = new Map<number, Promise<T>>();
  return (size) => made.getOrInsertComputed(size, make);
}

/** Counts what has arrived, for one waiter at a time. */
export class Arrivals {
  #missing = 0;
  #onComplete: (() => void) | undefined;

  add(count = 1): void {
    this.#missing -= count;
    if (this.#missing < 0) throw new Error('more has arrived than was sent');
    if (this.#missing === 0) this.#onComplete?.();
  }

  /** Resolves when the work has ended, and exactly so many have arrived. */
  async of(count: number, work: () => Promise<unknown>): Promise<void> {
    this.#missing += count;
    const complete = new Promise<void>((resolve) => {
      this.#onComplete = resolve;
    });
    await Promise.all([complete, work()]);
  }
}
