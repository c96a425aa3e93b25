import { invalid } from '../options.ts';
import { pause } from '../pause.ts';
import type { ClusterClock } from '../types.ts';
import type { AdjustableClock } from './adjustable-clock.ts';

/**
 * Time between the steps of an advance. Brokers check deadlines every 100 ms, and after a long silence no deadline
 * expires at the first check.
 */
const CHECK_INTERVAL_MS = 50;
const CHECK_COUNT = 6;
/** Longest advance: 100 years. */
const ADVANCE_MS_MAX = 100 * 365 * 86_400_000;

/** Advances the clock, and waits until the nodes have noticed. */
export class TestClock implements ClusterClock {
  readonly #clock: AdjustableClock;
  readonly #settled: () => Promise<void>;

  /** @param settled resolves when the nodes have contact with each other again */
  constructor(clock: AdjustableClock, settled: () => Promise<void>) {
    this.#clock = clock;
    this.#settled = settled;
  }

  now(): number {
    return this.#clock.wallMs();
  }

  async advance(ms: number): Promise<void> {
    if (!Number.isSafeInteger(ms) || ms < 0 || ms > ADVANCE_MS_MAX)
      throw invalid(`advance needs a whole number of ms from 0 to ${ADVANCE_MS_MAX}, not ${String(ms)}`);
    this.#clock.turn(ms);
    for (let look = 0; look < CHECK_COUNT; look++) {
      await pause();
      this.#clock.hasten(CHECK_INTERVAL_MS);
    }
    await this.#settled();
    // Retention waits for that contact, and goes on at the next check.
    this.#clock.hasten(2 * CHECK_INTERVAL_MS);
    await pause();
  }
}
