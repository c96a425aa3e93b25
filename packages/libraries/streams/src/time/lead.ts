/** Records that a task may be ahead of the slowest one. Several commits of a fast task fit in, so it rarely waits. */
export const LEAD_COUNT_MAX = 100_000;
/** One record stands for so many. */
const SAMPLE_COUNT = 1_000;

/**
 * Counts the records that a feeder has processed beyond the time of the slowest one, because their windows stay open.
 * A limit in event time would slow a sparse backlog down, and would not bound a dense one.
 */
export class Lead {
  #times: number[] = [];
  #count = 0;

  /** Counts a record. Returns whether {@link sample} needs its time. */
  count(): boolean {
    return ++this.#count % SAMPLE_COUNT === 0;
  }

  sample(timeMs: number): void {
    this.#times.push(timeMs);
  }

  isTooLarge(slowestMs: () => number): boolean {
    if (this.#times.length * SAMPLE_COUNT < LEAD_COUNT_MAX) return false;
    const reachedMs = slowestMs();
    this.#times = this.#times.filter((timeMs) => timeMs > reachedMs);
    return this.#times.length * SAMPLE_COUNT >= LEAD_COUNT_MAX;
  }
}
