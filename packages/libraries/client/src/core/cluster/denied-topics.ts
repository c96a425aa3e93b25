import type { Clock } from '@moldau/base';

/** Time for which a denial is remembered, and so the longest time until a new right takes effect. */
const DENIAL_MS = 300_000;

/**
 * The internal topics that the client may not describe. It can do without them, and each denied request is an event in
 * the cluster's audit log.
 */
export class DeniedTopics {
  readonly #clock: Clock;
  /** At most one entry for each kind of coordinator. */
  readonly #untilMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(topic: string): void {
    this.#untilMs.set(topic, this.#clock.nowMs() + DENIAL_MS);
  }

  has(topic: string): boolean {
    return this.#clock.nowMs() < (this.#untilMs.get(topic) ?? -Infinity);
  }
}
