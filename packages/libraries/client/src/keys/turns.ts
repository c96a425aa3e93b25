import type { Deadline } from './deadline.ts';

/** Runs the tasks of each name one after another. Updates of one client then do not conflict with each other. */
export class Turns {
  /** By name: resolves when all tasks that have been added are over. */
  readonly #last = new Map<string, Promise<unknown>>();

  /** @throws MoldauError ABORTED, TIMED_OUT; the error of the task */
  async run<T>(name: string, deadline: Deadline, task: () => Promise<T>): Promise<T> {
    const before = this.#last.get(name);
    const own = Promise.withResolvers<void>();
    // A task that gives up waiting must not let its successors pass the one that runs.
    const last = (before?.then(() => own.promise) ?? own.promise).then(() => {
      if (this.#last.get(name) === last) this.#last.delete(name);
    });
    this.#last.set(name, last);
    try {
      if (before !== undefined) await deadline.wait(before, 'the earlier updates of the key have not ended');
      return await task();
    } finally {
      own.resolve();
    }
  }
}
