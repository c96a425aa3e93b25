import type { AbortSignalLike } from './abort.ts';
import type { Timers } from './ports/timers.ts';

/** Resolves after the delay, or as soon as the signal aborts. */
export function sleep(timers: Pick<Timers, 'after'>, delayMs: number, signal?: AbortSignalLike): Promise<void> {
  return new Promise((resolve) => {
    const wake = (): void => {
      timer.cancel();
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = timers.after(delayMs, wake);
    if (signal?.aborted) wake();
    else signal?.addEventListener('abort', wake);
  });
}

/**
 * Returns a promise with the same result, which rejects with the error of `aborted` as soon as the signal aborts. The
 * work behind the original promise continues.
 */
export function abortable<T>(
  promise: Promise<T>,
  signal: AbortSignalLike | undefined,
  aborted: (signal: AbortSignalLike) => Error,
): Promise<T> {
  if (signal === undefined) return promise;
  const either = Promise.withResolvers<T>();
  const onAbort = (): void => either.reject(aborted(signal));
  if (signal.aborted) onAbort();
  else signal.addEventListener('abort', onAbort, { once: true });
  afterSettled(promise, () => signal.removeEventListener('abort', onAbort), either);
  return either.promise;
}

/**
 * Returns a promise with the same result, which rejects with the error of `late` after the timeout. The work behind the
 * original promise continues.
 */
export function withTimeout<T>(
  timers: Pick<Timers, 'after'>,
  promise: Promise<T>,
  { timeoutMs, late }: { readonly timeoutMs: number; readonly late: () => Error },
): Promise<T> {
  const either = Promise.withResolvers<T>();
  const timer = timers.after(Math.max(timeoutMs, 0), () => either.reject(late()));
  afterSettled(promise, () => timer.cancel(), either);
  return either.promise;
}

/** Cleans up and passes the result on. `finally` would take two more turns of the microtask queue. */
function afterSettled<T>(promise: Promise<T>, cleanUp: () => void, { resolve, reject }: PromiseWithResolvers<T>): void {
  promise.then(
    (value) => {
      cleanUp();
      resolve(value);
    },
    (error: unknown) => {
      cleanUp();
      reject(error);
    },
  );
}
