/**
 * Rethrows outside the promise, so that the process's handler of uncaught errors stops the process: its state is
 * unknown.
 */
export function stopForBug(bug: unknown): void {
  setImmediate(() => {
    throw bug;
  });
}
