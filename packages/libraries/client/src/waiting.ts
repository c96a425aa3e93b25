import { type AbortSignalLike, deferred, type Random, randomFraction, type Timers } from '@moldau/base';
import { MoldauError } from './errors.ts';

export { type Deferred, deferred } from '@moldau/base';

/** Returns the error for an aborted signal. An {@link Ending} has its own. */
function aborted(signal: AbortSignalLike): MoldauError {
  if (signal instanceof Ending && signal.reason !== undefined) return signal.reason;
  return new MoldauError('ABORTED', 'the signal of the caller aborted', { cause: signal.reason });
}

/** Signal of this package, with the error that waiting calls receive. It also aborts when one of its parents does. */
export class Ending implements AbortSignalLike {
  readonly #listeners = new Set<() => void>();
  readonly #unlink: (() => void)[] = [];
  #reason: MoldauError | undefined;

  constructor(...parents: readonly (AbortSignalLike | undefined)[]) {
    for (const parent of parents) {
      if (parent === undefined) continue;
      const onAbort = (): void => this.end(aborted(parent));
      if (parent.aborted) onAbort();
      else parent.addEventListener('abort', onAbort, { once: true });
      this.#unlink.push(() => parent.removeEventListener('abort', onAbort));
    }
  }

  get aborted(): boolean {
    return this.#reason !== undefined;
  }

  get reason(): MoldauError | undefined {
    return this.#reason;
  }

  /** Aborts the signal. Later calls do not change the reason. */
  end(reason: MoldauError): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.unlink();
    const listeners = [...this.#listeners];
    this.#listeners.clear();
    for (const listener of listeners) listener();
  }

  /** Removes the listeners from the parents, which may exist longer. */
  unlink(): void {
    for (const unlink of this.#unlink.splice(0)) unlink();
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.add(listener);
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.delete(listener);
  }
}

/** @throws MoldauError ABORTED, or the reason of the {@link Ending} */
export function throwIfAborted(signal: AbortSignalLike | undefined): void {
  if (signal?.aborted) throw aborted(signal);
}

/**
 * Returns a promise with the same result. It rejects with ABORTED as soon as the signal aborts; the work behind the
 * original promise continues.
 */
export function abortable<T>(promise: Promise<T>, signal: AbortSignalLike | undefined): Promise<T> {
  if (signal === undefined) return promise;
  const { promise: either, resolve, reject } = deferred<T>();
  const onAbort = (): void => reject(aborted(signal));
  if (signal.aborted) onAbort();
  else signal.addEventListener('abort', onAbort, { once: true });
  const done = (): void => signal.removeEventListener('abort', onAbort);
  promise.then(
    (value) => {
      done();
      resolve(value);
    },
    (error: unknown) => {
      done();
      reject(error);
    },
  );
  return either;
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
  const { promise: either, resolve, reject } = deferred<T>();
  const timer = timers.after(Math.max(limits.timeoutMs, 0), () => reject(limits.late()));
  abortable(promise, limits.signal).then(
    (value) => {
      timer.cancel();
      resolve(value);
    },
    (error: unknown) => {
      timer.cancel();
      reject(error);
    },
  );
  return either;
}

/** Resolves after the delay. Rejects with ABORTED as soon as the signal aborts. */
export function delay(timers: Timers, delayMs: number, signal?: AbortSignalLike): Promise<void> {
  const { promise, resolve } = deferred<void>();
  const timer = timers.after(delayMs, () => resolve(undefined));
  if (signal === undefined) return promise;
  const waiting = abortable(promise, signal);
  waiting.catch(() => timer.cancel());
  return waiting;
}

/** First retries are quick, because a new leader is elected within some hundred ms. */
const BACKOFF_MS_FIRST = 20;
/** A longer backoff would only prolong the interruption of a failover. */
const BACKOFF_MS_MAX = 500;
/** Random share of the backoff. Without it, all clients of a failed broker would reconnect at the same moment. */
const BACKOFF_JITTER = 0.25;

/** Returns the time before the next attempt, in ms, after this number of failed attempts (from 1). */
export function backoffMs(random: Random, failedAttempts: number): number {
  const doubled = BACKOFF_MS_FIRST * 2 ** Math.min(failedAttempts - 1, 16);
  return Math.min(doubled, BACKOFF_MS_MAX) * (1 - BACKOFF_JITTER + 2 * BACKOFF_JITTER * randomFraction(random));
}
