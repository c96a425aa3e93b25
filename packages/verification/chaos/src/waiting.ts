import { setTimeout as delay } from 'node:timers/promises';
import { MoldauError } from '@moldau/client';

/** The cluster did not recover in time. */
export class StuckError extends Error {
  override readonly name = 'StuckError';
}

const POLL_MS = 20;
/** Nothing takes this long unless it is broken. */
export const PATIENCE_MS = 60_000;

/** @throws StuckError after `patienceMs`, or MoldauError ABORTED */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what: () => string,
  signal?: AbortSignal,
  { pollMs = POLL_MS, patienceMs = PATIENCE_MS }: { readonly pollMs?: number; readonly patienceMs?: number } = {},
): Promise<void> {
  const deadlineMs = performance.now() + patienceMs;
  while (!(await condition())) {
    if (performance.now() > deadlineMs)
      throw new StuckError(`timed out after ${patienceMs / 1000} s waiting for ${what()}`);
    await pause(pollMs, signal);
  }
}

/** @throws MoldauError ABORTED */
export async function pause(ms: number, signal?: AbortSignal): Promise<void> {
  try {
    await delay(ms, undefined, { ...(signal && { signal }) });
  } catch (error) {
    if (signal?.aborted !== true) throw error;
    throw interruption();
  }
}

export function interruption(): MoldauError {
  return new MoldauError('ABORTED', 'the run was interrupted');
}

/**
 * Does the work again and again with a pause, until the signal aborts or the returned function is called. That waits
 * for the current round. Any failure of the work is a bug, and ends the process.
 */
export function repeat(work: () => Promise<unknown>, pauseMs: number, signal: AbortSignal): () => Promise<void> {
  const stopped = new AbortController();
  const ended = AbortSignal.any([signal, stopped.signal]);
  const running = (async () => {
    try {
      for (; ; await pause(pauseMs, ended)) await work();
    } catch (error) {
      if (!(ended.aborted && error instanceof MoldauError && error.code === 'ABORTED')) throw error;
    }
  })();
  return async () => {
    stopped.abort();
    await running;
  };
}
