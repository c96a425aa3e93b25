import type { Clock } from '@moldau/base';

/**
 * The clock of delivery timeouts. It stands still while a broker throttles the producer: a full buffer may take far
 * longer than the timeout to pass a quota, although nothing has failed.
 */
export class DeliveryClock {
  readonly #clock: Clock;
  /** End of the throttle of each broker that has one, in real time. */
  readonly #untilMs = new Map<string, number>();
  /** End of the longest one. */
  #stoppedUntilMs = 0;
  /** All time in which this clock stands still, past and announced. */
  #stoppedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  nowMs(): number {
    return Math.max(this.#clock.nowMs(), this.#stoppedUntilMs) - this.#stoppedMs;
  }

  /** Returns the real time at which this clock shows `timeMs`, unless a throttle changes. */
  realMs(timeMs: number): number {
    return timeMs + this.#stoppedMs;
  }

  /** Replaces what this broker has announced before. 0 ends its throttle. */
  throttled(address: string, leftMs: number): void {
    if (leftMs === 0 && !this.#untilMs.delete(address)) return;
    const nowMs = this.#clock.nowMs();
    if (leftMs > 0) this.#untilMs.set(address, nowMs + leftMs);
    const untilMs = Math.max(nowMs, ...this.#untilMs.values());
    this.#stoppedMs += untilMs - Math.max(nowMs, this.#stoppedUntilMs);
    this.#stoppedUntilMs = untilMs;
  }
}
