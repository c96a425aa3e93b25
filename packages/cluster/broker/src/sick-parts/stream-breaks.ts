import { stallEndMs, stallWindowMs } from '@moldau/metadata';

/** A break counts as a wait of this length. If that grew with the limit, a higher one would be reached by rarer breaks. */
const BREAK_MS_MAX = 250;
/** Nor does a break count for more than this share of the limit, so that two breaks are not enough for a low one. */
const BREAK_SHARE_MAX = 1 / 8;

/**
 * Counts the recent breaks of the replication stream of one follower. The follower reconnects at once, and the few pings
 * may all get through. But where that happens all the time, clients lose their requests too.
 */
export class StreamBreaks {
  #nowMs = 0;
  #limitMs = 0;
  /** The times of the breaks within the window, oldest first. */
  #timesMs: number[] = [];

  get stalledMs(): number {
    return this.#timesMs.length * Math.min(BREAK_MS_MAX, Math.floor(this.#limitMs * BREAK_SHARE_MAX));
  }

  get isOver(): boolean {
    return this.#sinceLastMs >= stallEndMs(this.#limitMs);
  }

  add(): void {
    if (this.#sinceLastMs >= BREAK_MS_MAX) this.#timesMs.push(this.#nowMs);
  }

  tick({ elapsedMs, limitMs }: { readonly elapsedMs: number; readonly limitMs: number }): void {
    this.#nowMs += elapsedMs;
    this.#limitMs = limitMs;
    this.#timesMs = this.#timesMs.filter((ms) => ms > this.#nowMs - stallWindowMs(limitMs));
  }

  get #sinceLastMs(): number {
    return this.#nowMs - (this.#timesMs.at(-1) ?? Number.NEGATIVE_INFINITY);
  }
}
