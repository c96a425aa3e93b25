/** Default of `quietAfterMs`. It outlasts the batching and the retries of producers, and delays results by as much. */
export const QUIET_AFTER_MS = 5_000;
/** It outlasts the retries of a producer, and small differences between clocks. Final results wait as long. */
export const GRACE_MS_DEFAULT = 60_000;
/** The clocks of two producers may differ by so much, so a row that is no further ahead may have come first. */
export const SKEW_MS_MAX = 1_000;
/** A record that is further ahead of the wall clock most likely has a wrong time. */
export const FUTURE_MS_MAX = 86_400_000;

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
