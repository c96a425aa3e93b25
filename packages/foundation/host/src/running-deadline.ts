import type { Timer } from '@moldau/base';

/** A stall of any length counts as one of these steps. */
const STEPS = 50;
/** Stalls lengthen a deadline to at most this many times its duration. */
const STRETCH_MAX = 6;

/** Calls `expire` when this process has been able to run for the duration. For work that waits for this process itself. */
export function runningDeadline(durationMs: number, expire: () => void): Timer {
  const latestMs = performance.now() + STRETCH_MAX * durationMs;
  let left = STEPS;
  const timer = setInterval(
    () => {
      if (--left > 0 && performance.now() < latestMs) return;
      clearInterval(timer);
      expire();
    },
    Math.ceil(durationMs / STEPS),
  );
  return { cancel: () => clearInterval(timer) };
}
