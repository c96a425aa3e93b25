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

const FORGIVEN_AFTER_MS = 600_000;

/** The time for which a node stays out after a lapse. It doubles with each lapse, and starts again after a calm time. */
export class DoublingDelay {
  readonly #bounds: BackoffBounds;
  readonly #forgivenAfterMs: number;
  #lapses = 0;

  constructor(bounds: BackoffBounds, forgivenAfterMs: number = FORGIVEN_AFTER_MS) {
    this.#bounds = bounds;
    this.#forgivenAfterMs = forgivenAfterMs;
  }

  /** The delay after the last lapse; 0 before the first. */
  get ms(): number {
    return this.#lapses === 0 ? 0 : exponentialBackoffMs(this.#bounds, this.#lapses);
  }

  /** Whether all lapses are forgotten after this time without one. */
  forgives(calmMs: number): boolean {
    return calmMs >= this.#forgivenAfterMs;
  }

  /** Counts a lapse that follows this time without one, and returns its delay. */
  raise(calmMs: number): number {
    this.#lapses = this.forgives(calmMs) ? 1 : this.#lapses + 1;
    return this.ms;
  }

  /** Forgets the lapses above this number. */
  excuse(lapsesMax: number): void {
    this.#lapses = Math.min(this.#lapses, lapsesMax);
  }
}
