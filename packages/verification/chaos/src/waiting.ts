import { setTimeout as delay } from 'node:timers/promises';
import { MoldauError } from '@moldau/client';

/** The cluster did not recover in time. */
export class StuckError extends Error {
  override readonly name = 'StuckError';
}

const POLL_MS = 20;
/** Nothing takes this long unless it is broken. */
const PATIENCE_MS = 60_000;

/** @throws StuckError after a minute, or MoldauError ABORTED */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what: () => string,
  signal?: AbortSignal,
  pollMs: number = POLL_MS,
): Promise<void> {
  const deadlineMs = performance.now() + PATIENCE_MS;
  while (!(await condition())) {
    if (performance.now() > deadlineMs)
      throw new StuckError(`timed out after ${PATIENCE_MS / 1000} s waiting for ${what()}`);
    await pause(pollMs, signal);
  }
}

/** @throws MoldauError ABORTED */
export async function pause(ms: number, signal?: AbortSignal): Promise<void> {
  try {
    await delay(ms, undefined, { ...(signal && { signal }) });
  } catch (error) {
    if (signal?.aborted !== true) throw error;
    throw new MoldauError('ABORTED', 'the run was interrupted');
  }
}
