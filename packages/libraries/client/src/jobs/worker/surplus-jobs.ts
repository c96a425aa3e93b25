import { RecentlyUsed, type Timer, type Timers } from '@moldau/base';
import type { HeldRecord } from './held-records.ts';

/** A job is handed back after one or two such times. Behind short jobs it starts before, and costs no write. */
const WAIT_MS = 150;
/** Far more than the jobs that brokers push beyond a worker's room. */
const REMEMBERED_MAX = 1_000;

/**
 * Hands back the jobs that wait in a full worker, so that they do not wait for a long job while another worker has room.
 * They arrive when several brokers push for the same idle handler. A job that comes back stays: no other worker has
 * wanted it, and the jobs of a distant broker would lose every such race.
 */
export class SurplusJobs {
  readonly #timers: Timers;
  readonly #waiting: HeldRecord[];
  readonly #handBack: (held: HeldRecord) => void;
  readonly #handedBack = new RecentlyUsed<string, true>({ entriesMax: REMEMBERED_MAX });
  #timer: Timer | undefined;

  /** @param waiting the worker's own list, from which the jobs are removed */
  constructor(timers: Timers, waiting: HeldRecord[], handBack: (held: HeldRecord) => void) {
    this.#timers = timers;
    this.#waiting = waiting;
    this.#handBack = handBack;
  }

  /** Must be called whenever the worker is full. */
  watch(): void {
    if (this.#timer !== undefined || this.#waiting.length === 0) return;
    const surplus = this.#waiting.filter(
      (held) => held.mayHandBack && !held.isRateLimited && this.#handedBack.get(nameOf(held)) === undefined,
    );
    if (surplus.length === 0) return;
    this.#timer = this.#timers.after(WAIT_MS, () => {
      for (const held of surplus) {
        const index = this.#waiting.indexOf(held);
        if (index < 0) continue;
        this.#waiting.splice(index, 1);
        this.#handedBack.set(nameOf(held), true);
        this.#handBack(held);
      }
      this.#timer = undefined;
      this.watch();
    });
  }

  close(): void {
    this.#timer?.cancel();
  }
}

function nameOf({ from, offset, deliveryCount }: HeldRecord): string {
  return `${from.partition} ${offset} ${deliveryCount}`;
}
