import { type Random, randomFraction, type Timers } from '@moldau/base';

/**
 * Retry delays that double up to a maximum. Each is shortened by up to half at random, which spreads the retries of
 * many callers.
 */
export class Backoff {
  readonly #random: Random;
  readonly #msMin: number;
  readonly #msMax: number;
  #nextMs: number;

  constructor(random: Random, bounds: { readonly msMin: number; readonly msMax: number }) {
    this.#random = random;
    this.#msMin = bounds.msMin;
    this.#msMax = bounds.msMax;
    this.#nextMs = bounds.msMin;
  }

  /** Returns the next delay in milliseconds. */
  next(): number {
    const ms = this.#nextMs;
    this.#nextMs = Math.min(ms * 2, this.#msMax);
    return ms * (1 - randomFraction(this.#random) / 2);
  }

  /** Starts again at the minimum delay, after a success. */
  reset(): void {
    this.#nextMs = this.#msMin;
  }
}

export function pause(timers: Timers, ms: number): Promise<void> {
  return new Promise((resolve) => timers.after(ms, resolve));
}
