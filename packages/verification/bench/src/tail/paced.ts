import { setTimeout as delay } from 'node:timers/promises';

export interface Pace {
  readonly perSecond: number;
  readonly seconds: number;
  readonly signal: AbortSignal;
}

/**
 * Starts the work at a fixed rate, and returns the latency of each call in ms, from the time at which it was due. No
 * call waits for an earlier one, so a stall shows in every call that it delays. @throws the first failure
 */
export async function pacedLatencies(
  { perSecond, seconds, signal }: Pace,
  work: (index: number) => Promise<unknown> | undefined,
): Promise<Float64Array> {
  const latenciesMs = new Float64Array(perSecond * seconds);
  const failed = new AbortController();
  const running = new Set<Promise<void>>();
  const startMs = performance.now();
  for (const index of latenciesMs.keys()) {
    const dueMs = startMs + (1000 * index) / perSecond;
    while (performance.now() < dueMs) await delay(Math.max(1, dueMs - performance.now()));
    signal.throwIfAborted();
    failed.signal.throwIfAborted();
    const call: Promise<void> = Promise.resolve(work(index)).then(
      () => {
        latenciesMs[index] = performance.now() - dueMs;
        running.delete(call);
      },
      (error: unknown) => failed.abort(error),
    );
    running.add(call);
  }
  await Promise.all(running);
  failed.signal.throwIfAborted();
  return latenciesMs;
}
