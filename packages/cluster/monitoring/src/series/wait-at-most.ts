import { PureAbortController, sleep, type Timers } from '@moldau/base';

/** Resolves when the work is done or the time is over. It does not cancel the work. */
export async function waitAtMost(timers: Timers, waitMs: number, work: Promise<unknown>): Promise<void> {
  const done = new PureAbortController();
  await Promise.race([work.finally(() => done.abort()), sleep(timers, waitMs, done)]);
}
