import type { Deadline } from './deadline.ts';

/** What a task leaves for those that wait behind it. */
export interface Handover<Left> {
  left?: Left | undefined;
}

/** Runs the tasks of each name one after another. Updates of one client then do not conflict with each other. */
export class Turns<Left> {
  /** By name. `over` resolves when all tasks that have been added are over. */
  readonly #lines = new Map<string, { readonly over: Promise<unknown>; readonly handover: Handover<Left> }>();

  /** @throws MoldauError ABORTED, TIMED_OUT; the error of the task */
  async run<T>(name: string, deadline: Deadline, task: (handover: Handover<Left>) => Promise<T>): Promise<T> {
    const { over: before, handover = {} } = this.#lines.get(name) ?? {};
    const own = Promise.withResolvers<void>();
    // A task that gives up waiting must not let its successors pass the one that runs.
    const over = (before?.then(() => own.promise) ?? own.promise).then(() => {
      if (this.#lines.get(name)?.over === over) this.#lines.delete(name);
    });
    this.#lines.set(name, { over, handover });
    try {
      if (before !== undefined) await deadline.wait(before, 'the earlier updates of the key have not ended');
      return await task(handover);
    } finally {
      own.resolve();
    }
  }
}
