interface Schedule {
  dueMs: number;
  readonly intervalMs: number;
  readonly run: (nowMs: number) => void;
}

/** Punctuations by one clock. Intervals that have passed without a call are skipped, as in Kafka Streams. */
export class Schedules {
  readonly #schedules = new Set<Schedule>();
  #dueMsMin = Number.POSITIVE_INFINITY;

  /** Returns a function that cancels the schedule. */
  add(schedule: Schedule): () => void {
    this.#schedules.add(schedule);
    this.#dueMsMin = Math.min(this.#dueMsMin, schedule.dueMs);
    return () => void this.#schedules.delete(schedule);
  }

  runDue(nowMs: number): void {
    if (nowMs < this.#dueMsMin) return;
    const due = [...this.#schedules].filter(({ dueMs }) => dueMs <= nowMs).sort((a, b) => a.dueMs - b.dueMs);
    for (const schedule of due) {
      schedule.dueMs = nowMs - ((nowMs - schedule.dueMs) % schedule.intervalMs) + schedule.intervalMs;
      if (this.#schedules.has(schedule)) schedule.run(nowMs);
    }
    this.#dueMsMin = Number.POSITIVE_INFINITY;
    for (const { dueMs } of this.#schedules) this.#dueMsMin = Math.min(this.#dueMsMin, dueMs);
  }
}
