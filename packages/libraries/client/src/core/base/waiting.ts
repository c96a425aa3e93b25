/** The waits of `@moldau/base`, with the errors of the client. */

import {
  type AbortSignalLike,
  abortable as abortableWith,
  exponentialBackoffMs,
  PureAbortController,
  type Random,
  sleep,
  type Timers,
  withJitter,
  withTimeout,
} from '@moldau/base';
import { MoldauError } from './errors.ts';

/** Returns the error for an aborted signal: the reason of a {@link LinkedAbortController}, otherwise ABORTED. */
function abortError(signal: AbortSignalLike): MoldauError {
  if (signal instanceof LinkedAbortController && signal.reason !== undefined) return signal.reason;
  return new MoldauError('ABORTED', 'the signal of the caller aborted', { cause: signal.reason });
}

/** An abort controller that also aborts when one of its parents does. Waiting calls reject with its reason. */
export class LinkedAbortController extends PureAbortController<MoldauError> {
  readonly #unlink: (() => void)[] = [];

  constructor(...parents: readonly (AbortSignalLike | undefined)[]) {
    super();
    for (const parent of parents) {
      if (parent === undefined) continue;
      const onAbort = (): void => this.abort(abortError(parent));
      if (parent.aborted) onAbort();
      else parent.addEventListener('abort', onAbort, { once: true });
      this.#unlink.push(() => parent.removeEventListener('abort', onAbort));
    }
  }

  override abort(reason: MoldauError): void {
    this.unlink();
    super.abort(reason);
  }

  /** Removes the listeners from the parents, which may exist longer. */
  unlink(): void {
    for (const unlink of this.#unlink.splice(0)) unlink();
  }
}

/** @throws MoldauError ABORTED, or the reason of the {@link LinkedAbortController} */
export function throwIfAborted(signal: AbortSignalLike | undefined): void {
  if (signal?.aborted) throw abortError(signal);
}

/** Returns a promise with the same result, which rejects with ABORTED as soon as the signal aborts. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignalLike | undefined): Promise<T> {
  return abortableWith(promise, signal, abortError);
}

/** Like {@link abortable}, and rejects with the error of `late` after the timeout. */
export function within<T>(
  timers: Timers,
  promise: Promise<T>,
  limits: {
    readonly timeoutMs: number;
    readonly signal: AbortSignalLike | undefined;
    readonly late: () => MoldauError;
  },
): Promise<T> {
  return withTimeout(timers, abortable(promise, limits.signal), limits);
}

/** Waits for work that the caller can do without. Returns whether it has ended in time. */
export async function endsWithin(timers: Timers, work: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  const late = new MoldauError('TIMED_OUT', `not ended within ${Math.ceil(timeoutMs)} ms`);
  try {
    await withTimeout(timers, work, { timeoutMs, late: () => late });
    return true;
  } catch (error) {
    if (error !== late) throw error;
    return false;
  }
}

/** Resolves after the delay. Rejects with ABORTED as soon as the signal aborts. */
export function delay(timers: Timers, delayMs: number, signal?: AbortSignalLike): Promise<void> {
  return abortable(sleep(timers, delayMs, signal), signal);
}

/** First backoff. It is short, because a new leader is elected within some hundred ms. */
const BACKOFF_MS_MIN = 20;
/** Longest backoff. A longer one would only prolong the interruption of a failover. */
const BACKOFF_MS_MAX = 500;

/** Returns the time before the next attempt, in ms, after this number of failed attempts (from 1). */
export function backoffMs(random: Random, failedAttempts: number): number {
  const delayMs = exponentialBackoffMs({ msMin: BACKOFF_MS_MIN, msMax: BACKOFF_MS_MAX }, failedAttempts);
  return withJitter(random, delayMs, { from: 0.75, to: 1.25 });
}

/**
 * Shortens a backoff to 2, 4, 8 ms and so on, if the previous transaction is still being ended. That is no fault: a
 * transaction that follows another at once usually meets it, and it passes within a few ms.
 */
export function backoffAfter(code: string | undefined, usual: { waitMs: number; attempts: number }): number {
  return code === 'CONCURRENT_TRANSACTIONS' ? Math.min(usual.waitMs, 2 ** usual.attempts) : usual.waitMs;
}
