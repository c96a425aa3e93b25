import {
  type AbortSignalLike,
  type BackoffBounds,
  exponentialBackoffMs,
  PureAbortController,
  sleep,
  type Timers,
} from '@moldau/base';

/** Looks again and again, while the result is a text that says what is missing. Returns the last text if it must stop. */
export async function poll<T extends object | undefined>(
  timers: Timers,
  look: (signal: AbortSignalLike) => Promise<T | string>,
  options: {
    readonly looks: BackoffBounds;
    readonly timeoutMs: number | undefined;
    readonly stops: readonly AbortSignalLike[];
  },
): Promise<T | string> {
  const { looks, timeoutMs, stops } = options;
  let missing = 'there is no answer yet';
  const ending = new PureAbortController();
  const ended = Promise.withResolvers<string>();
  const end = (): void => {
    ended.resolve(missing);
    ending.abort();
  };
  const repeat = async (): Promise<T | string> => {
    for (let count = 1; !ending.aborted; count++) {
      const result = await look(ending);
      if (typeof result !== 'string') return result;
      missing = result;
      await sleep(timers, exponentialBackoffMs(looks, count), ending);
    }
    return missing;
  };
  const timer = timeoutMs === undefined ? undefined : timers.after(timeoutMs, end);
  for (const stop of stops) stop.addEventListener('abort', end);
  if (stops.some(({ aborted }) => aborted)) end();
  try {
    // A look at another instance cannot be cancelled, and may outlast the deadline.
    return await Promise.race([ended.promise, repeat()]);
  } finally {
    timer?.cancel();
    for (const stop of stops) stop.removeEventListener('abort', end);
  }
}
