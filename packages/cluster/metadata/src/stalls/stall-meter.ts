/**
 * Measures for how long something has made no progress while work waited for it: a disk, a peer, the metadata. It sums
 * the long waits of the recent past, so a part that stutters adds up like one that hangs.
 *
 * Its time passes only in ticks. A stall of the measuring process is one tick, and so counts against nobody else.
 */

/** Where no limit for demotions applies, a disk is reported as a problem after a stall of this length. */
export const REPORTED_STALL_MS = 2_000;
/** A wait counts, with its whole length, once it has lasted this share of the limit. */
const LONG_WAIT_SHARE = 1 / 4;
/** Waits are remembered for this many times the limit. */
const WINDOW_FACTOR = 2.5;

/** Returns the length from which a wait counts as a stall. */
export function longWaitMs(limitMs: number): number {
  return limitMs * LONG_WAIT_SHARE;
}

/** Returns for how long a stall is remembered. */
export function stallWindowMs(limitMs: number): number {
  return limitMs * WINDOW_FACTOR;
}

export class StallMeter {
  #nowMs = 0;
  #waitedMs = 0;
  #stalledMs = 0;
  /** The long waits within the window, oldest first. */
  #stalls: { readonly startMs: number; readonly endMs: number }[] = [];

  /** The sum of the long waits within the window. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** The time since the last progress; 0 if nothing waits. */
  get waitedMs(): number {
    return this.#waitedMs;
  }

  progressed(): void {
    this.#waitedMs = 0;
  }

  /** @param tick.elapsedMs the planned time since the last tick, without any delay */
  tick(isWaiting: boolean, { elapsedMs, limitMs }: { readonly elapsedMs: number; readonly limitMs: number }): void {
    this.#nowMs += elapsedMs;
    this.#waitedMs = isWaiting ? this.#waitedMs + elapsedMs : 0;
    const isLong = isWaiting && this.#waitedMs >= longWaitMs(limitMs);
    if (!isLong && this.#stalls.length === 0) return;
    const fromMs = this.#nowMs - stallWindowMs(limitMs);
    const startMs = this.#nowMs - this.#waitedMs;
    this.#stalls = this.#stalls.filter(({ endMs }) => endMs > fromMs && !(isLong && endMs > startMs));
    if (isLong) this.#stalls.push({ startMs, endMs: this.#nowMs });
    this.#stalledMs = this.#stalls.reduce((sum, each) => sum + each.endMs - Math.max(each.startMs, fromMs), 0);
  }
}
