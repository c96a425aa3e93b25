import { type Clock, type Offset, RecentlyUsed } from '@moldau/base';
import type { SharePush } from '@moldau/proto';
import type { GroupConfigs } from './group-configs.ts';

/** Time for which the group's delivery limit is cached. */
const KEPT_MS = 30_000;
/** Maximum number of failed jobs that are remembered. The last attempt of a forgotten one runs alone. */
const FAILURES_MAX = 10_000;

type Push = Pick<SharePush, 'acquired' | 'deliveryLimit'>;

interface Delivery {
  readonly offset: Offset;
  readonly deliveryCount: number;
}

/**
 * Tells which deliveries must run alone: last attempts after a crash. Kafka's protocol sends neither the limit of the
 * group nor how an attempt has ended. There the worker knows only of its own failed attempts that they were no crash.
 */
export class DeliveryLimit {
  readonly #clock: Clock;
  readonly #configs: GroupConfigs;
  /** The number of the delivery that has failed here, by partition and offset. */
  readonly #failures = new RecentlyUsed<string, number>({ entriesMax: FAILURES_MAX });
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

  /** Notes an attempt that has ended with an error. */
  failed(partition: number, { offset, deliveryCount }: Delivery): void {
    this.#failures.set(`${partition} ${offset}`, deliveryCount);
  }

  /** @param limit the result of {@link of} */
  runsAlone(push: Push, limit: number, partition: number, { offset, deliveryCount }: Delivery): boolean {
    if (!isLastAttempt(deliveryCount, limit)) return false;
    return push.deliveryLimit > 0 || this.#failures.get(`${partition} ${offset}`) !== deliveryCount - 1;
  }

  #current() {
    return this.#read !== undefined && this.#clock.nowMs() < this.#read.untilMs ? this.#read : undefined;
  }
}

/**
 * Whether this delivery is the last one allowed. A first delivery never counts: with a limit of 1, all jobs would run
 * alone.
 */
function isLastAttempt(deliveryCount: number, limit: number): boolean {
  return deliveryCount > 1 && deliveryCount >= limit;
}
