import type { FaultSpec, Scenario } from './scenario.ts';

/** Yields each fault of a run with the pause before it. Ask for the next one when the last is over. */
export function* schedule(
  { opening, faults, cycles, durationMs, everyMs, quietMs }: Scenario,
  nowMs: () => number,
): Generator<{ readonly fault: FaultSpec; readonly afterMs: number }> {
  let begunMs = nowMs();
  const endMs = begunMs + durationMs;
  for (let index = 0; index < opening.length + cycles * faults.length || nowMs() < endMs; index++) {
    const fault = opening[index] ?? faults[(index - opening.length) % faults.length];
    if (fault === undefined) return;
    const afterMs = Math.max(quietMs, begunMs + everyMs - nowMs());
    begunMs = nowMs() + afterMs;
    yield { fault, afterMs };
  }
}
