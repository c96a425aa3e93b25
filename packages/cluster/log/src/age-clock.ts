import type { Clock } from '@moldau/base';
import type { AgeNow } from './record-age.ts';

/**
 * The clock by which the ages of segments, producers and stray replicas are measured. It follows the wall clock as far
 * as that can be trusted.
 *
 * A wall clock may start wrong and be corrected in one step, or it may be set wrong later. The broker cannot tell the
 * two apart, and data deleted for its age is lost. So this clock never advances faster than the monotonic clock, and it
 * follows the wall clock back. As a result nothing is deleted too early. After a step back, times in the future count
 * as the current time.
 *
 * After a restart the clock continues from the last known time. The broker also cannot tell whether the machine was off
 * or its clock is wrong, so the time in between does not count.
 */
export class AgeClock {
  readonly #clock: Clock;
  #ageMs: number;
  #monotonicMs: number;

  /** Creates a clock that trusts the wall clock until {@link continueFrom} is called. */
  constructor(clock: Clock) {
    this.#clock = clock;
    this.#monotonicMs = clock.nowMs();
    this.#ageMs = clock.wallMs();
  }

  /** Returns whole Unix milliseconds, never later than the wall clock. */
  nowMs(): number {
    // Read the monotonic clock first: a pause between the two reads would otherwise look like a step back.
    const monotonicMs = this.#clock.nowMs();
    const wallMs = this.#clock.wallMs();
    this.#ageMs = Math.min(wallMs, this.#ageMs + monotonicMs - this.#monotonicMs);
    this.#monotonicMs = monotonicMs;
    return Math.floor(this.#ageMs);
  }

  now(): AgeNow {
    return { nowMs: this.nowMs(), wallMs: Math.floor(this.#clock.wallMs()) };
  }

  /**
   * Sets the age clock back to the last time that was known before the broker started, if the clock is ahead of it. A
   * new data directory has stored no such time, so its broker passes the time that the cluster knows. Appends after
   * that time are treated as if the wall clock had been set back.
   */
  continueFrom(lastKnownMs: number): void {
    this.#ageMs = Math.min(this.nowMs(), lastKnownMs);
  }
}

/** Whether an event is less than `ms` ago. One in the future is not: the clock has gone back, so its age is unknown. */
export function isWithin(eventMs: number | undefined, nowMs: number, ms: number): boolean {
  return eventMs !== undefined && eventMs <= nowMs && nowMs - eventMs < ms;
}
