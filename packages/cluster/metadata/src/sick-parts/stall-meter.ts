/**
 * Measures for how long something has made no progress while work waited for it: a disk, a peer, the metadata. It sums
 * the long waits of the recent past, so a part that stutters adds up like one that hangs.
 *
 * Its time passes only in ticks. A stall of the measuring process is one tick, and so counts against nobody else.
 */

/** Where no limit for demotions applies, a disk is reported as a problem after a stall of this length. */
export const REPORTED_STALL_MS = 2_000;
/** A disk hangs when it has not answered for this long. It may then be given up, which no short pause must allow. */
export const DISK_HANG_MS = 10_000;
/** A wait counts, with its whole length, once it has lasted this share of the limit. */
const LONG_WAIT_SHARE = 1 / 4;
/** Waits are remembered for this many times the limit. */
const WINDOW_FACTOR = 2.5;
/** A stall is over when no wait has been long for this share of the limit. */
const OVER_SHARE = 1 / 2;
/** Waits that are too sparse for that window reach the limit too, if they fill this share of a longer one. */
const CHRONIC = { windowFactor: 10, share: 0.15 } as const;

/** Returns the length from which a wait counts as a stall. */
export function longWaitMs(limitMs: number): number {
  return limitMs * LONG_WAIT_SHARE;
}

/** Returns for how long a stall is remembered. */
export function stallWindowMs(limitMs: number): number {
  return limitMs * WINDOW_FACTOR;
}

/** Returns for how long a part must work until its stall is over. */
export function stallEndMs(limitMs: number): number {
  return limitMs * OVER_SHARE;
}

export class StallMeter {
  #nowMs = 0;
  #waitedMs = 0;
  #stalledMs = 0;
  #overMs = 0;
  /** The long waits within the longer window, oldest first. */
  #stalls: { readonly startMs: number; readonly endMs: number }[] = [];

  /**
   * The sum of the long waits within the window. At least the limit during a wait that keeps coming back, and at least 1
   * for a while after repeated waits.
   */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** Whether the part has worked for a while, although {@link stalledMs} may still remember its waits. */
  get isOver(): boolean {
    return this.#nowMs >= this.#overMs;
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
    if (isLong) this.#overMs = this.#nowMs + stallEndMs(limitMs);
    if (!isLong && this.#stalls.length === 0) return;
    const keptMs = limitMs * CHRONIC.windowFactor;
    const startMs = this.#nowMs - this.#waitedMs;
    this.#stalls = this.#stalls.filter(({ endMs }) => endMs > this.#nowMs - keptMs && !(isLong && endMs > startMs));
    if (isLong) this.#stalls.push({ startMs, endMs: this.#nowMs });
    const recentMs = this.#sumMs({ windowMs: stallWindowMs(limitMs), eachMsMax: Number.POSITIVE_INFINITY });
    const pauseMs = startMs - (this.#stalls.at(-2)?.endMs ?? Number.NEGATIVE_INFINITY);
    const isRepeated = isLong && pauseMs < stallWindowMs(limitMs);
    const isChronic = isRepeated && this.#sumMs({ windowMs: keptMs, eachMsMax: limitMs }) >= keptMs * CHRONIC.share;
    this.#stalledMs = Math.max(recentMs, isChronic ? limitMs : Number(this.#mayReturn(limitMs)));
  }

  /**
   * Whether repeated waits may soon go on. If all parts share the fault, one meter notices that first and reaches the limit.
   * The others must then still show a trace of it.
   */
  #mayReturn(limitMs: number): boolean {
    const [earlier, last] = [this.#stalls.at(-2), this.#stalls.at(-1)];
    return earlier !== undefined && last !== undefined && this.#nowMs - last.endMs < stallWindowMs(limitMs) + limitMs;
  }

  #sumMs({ windowMs, eachMsMax }: Readonly<Record<'windowMs' | 'eachMsMax', number>>): number {
    const lengthsMs = this.#stalls.map(({ startMs, endMs }) => endMs - Math.max(startMs, this.#nowMs - windowMs));
    return lengthsMs.reduce((sum, ms) => sum + Math.min(Math.max(0, ms), eachMsMax), 0);
  }
}
