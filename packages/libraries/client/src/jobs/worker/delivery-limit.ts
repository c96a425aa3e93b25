import type { Clock } from '@moldau/base';
import type { SharePush } from '@moldau/proto';
import type { GroupConfigs } from './group-configs.ts';

/** Time for which the group's delivery limit is cached. */
const KEPT_MS = 30_000;

type Push = Pick<SharePush, 'acquired' | 'deliveryLimit'>;

/** Tells which deliveries are last attempts. Kafka's protocol and older brokers do not send the limit of the group. */
export class DeliveryLimit {
  readonly #clock: Clock;
  readonly #configs: GroupConfigs;
  #read: { readonly limit: Promise<number>; readonly untilMs: number; known?: number } | undefined;

  constructor(clock: Clock, configs: GroupConfigs) {
    this.#clock = clock;
    this.#configs = configs;
  }

  /** Whether the push may have a last attempt, as far as that is known at once. */
  mayBeReached({ acquired, deliveryLimit }: Push): boolean {
    const limit = deliveryLimit || (this.#current()?.known ?? 0);
    return acquired.some(({ deliveryCount }) => isLastAttempt(deliveryCount, limit));
  }

  /** Returns the limit that applies to the push. */
  async of({ deliveryLimit }: Push): Promise<number> {
    if (deliveryLimit > 0) return deliveryLimit;
    const read = this.#current() ?? { limit: this.#configs.deliveryLimit(), untilMs: this.#clock.nowMs() + KEPT_MS };
    this.#read = read;
    read.known = await read.limit;
    return read.known;
  }

  #current() {
    return this.#read !== undefined && this.#clock.nowMs() < this.#read.untilMs ? this.#read : undefined;
  }
}

/**
 * Whether this delivery is the last one allowed. A first delivery never counts: with a limit of 1, all jobs would run
 * alone.
 */
export function isLastAttempt(deliveryCount: number, limit: number): boolean {
  return deliveryCount > 1 && deliveryCount >= limit;
}
