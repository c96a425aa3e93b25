import { createHistogram } from 'node:perf_hooks';

/** The histogram counts whole steps. Shorter times count as one step. */
const STEP_MS = 0.01;
const STEPS_MAX = 600_000 / STEP_MS;

/** Distribution of latencies, accurate to 1 %. Its size does not depend on their number. */
export class LatencyHistogram {
  readonly #steps = createHistogram({ lowest: 1, highest: STEPS_MAX, figures: 2 });

  get count(): number {
    return this.#steps.count;
  }

  add(ms: number): void {
    this.#steps.record(Math.min(Math.max(Math.round(ms / STEP_MS), 1), STEPS_MAX));
  }

  addAll(other: LatencyHistogram): void {
    this.#steps.add(other.#steps);
  }

  /** Returns the latency that this share of all values does not exceed; undefined if there are no values. */
  percentile(share: number): number | undefined {
    return this.count === 0 ? undefined : this.#steps.percentile(100 * share) * STEP_MS;
  }
}
