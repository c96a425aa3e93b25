/** Default of `quietAfterMs`. It outlasts the batching and the retries of producers, and delays results by as much. */
export const QUIET_AFTER_MS = 5_000;
/** A record that is further ahead of the wall clock most likely has a wrong time. */
export const FUTURE_MS_MAX = 86_400_000;

/**
 * The largest time of the records that pass one place. A time beyond the horizon counts only until the next record, so
 * that one wrong timestamp does not make the rest of its partition late.
 */
export class Progress {
  /** Without the times beyond the horizon; -1 at first. */
  timeMs = -1;
  readonly #clock: { horizonMs(): number };
  #beyondMs = -1;
  #horizonMs = -1;

  constructor(clock: { horizonMs(): number }) {
    this.#clock = clock;
  }

  get value(): number {
    return Math.max(this.timeMs, this.#beyondMs);
  }

  note(timestamp: number): void {
    if (timestamp > this.#horizonMs) this.#horizonMs = this.#clock.horizonMs();
    if (timestamp > this.#horizonMs) this.#beyondMs = timestamp;
    else {
      this.#beyondMs = -1;
      if (timestamp > this.timeMs) this.timeMs = timestamp;
    }
  }

  /** Takes a time that is known to be reached. */
  raise(timeMs: number): void {
    this.timeMs = Math.max(this.timeMs, timeMs);
  }
}

/** Tells whether a step has had no record for a while. Records only set a flag, because reading a clock costs more. */
export class Activity {
  hasRecords = false;
  readonly #quietAfterMs: number;
  #activeAtMs: number;

  constructor(nowMs: number, quietAfterMs: number) {
    this.#activeAtMs = nowMs;
    this.#quietAfterMs = quietAfterMs;
  }

  isQuiet(nowMs: number): boolean {
    if (this.hasRecords) this.#activeAtMs = nowMs;
    this.hasRecords = false;
    return nowMs - this.#activeAtMs >= this.#quietAfterMs;
  }
}
