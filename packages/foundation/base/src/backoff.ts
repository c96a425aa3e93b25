import { type Random, randomFraction } from './ports/random.ts';

/** The first and the longest delay of an exponential back-off. */
export interface BackoffBounds {
  readonly msMin: number;
  readonly msMax: number;
}

/** The most doublings, enough to reach every maximum. Without a bound, a first delay of 0 would end as 0 times Infinity. */
const DOUBLINGS = 40;

/** Returns the delay after this number of failures in a row (from 1). It doubles with each, up to the maximum. */
export function exponentialBackoffMs({ msMin, msMax }: BackoffBounds, failures: number): number {
  return Math.min(msMin * 2 ** Math.min(failures - 1, DOUBLINGS), msMax);
}

/** Multiplies a delay by a random factor between `from` and `to`, so that many callers do not retry at one moment. */
export function withJitter(
  random: Random,
  delayMs: number,
  { from, to }: { readonly from: number; readonly to: number },
): number {
  return delayMs * (from + (to - from) * randomFraction(random));
}

/** An exponential back-off that counts the failures itself. Each delay is shortened by up to half at random. */
export class Backoff {
  readonly #random: Random;
  readonly #bounds: BackoffBounds;
  #failures = 0;

  constructor(random: Random, bounds: BackoffBounds) {
    this.#random = random;
    this.#bounds = bounds;
  }

  /** Counts a failure, and returns the delay in ms. */
  next(): number {
    return withJitter(this.#random, exponentialBackoffMs(this.#bounds, ++this.#failures), { from: 1, to: 0.5 });
  }

  /** Starts again at the first delay, after a success. */
  reset(): void {
    this.#failures = 0;
  }
}
