/**
 * Measures for how long something has made no progress while work waited for it: a disk, a peer, the metadata. It sums
 * the long waits of the recent past, so a part that stutters adds up like one that hangs. It also keeps a burden, by
 * which parts are compared.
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
/** A broken connection counts as a wait of this length. If that grew with the limit, rarer breaks would reach a higher one. */
const BREAK_MS_MAX = 400;
/**
 * The square of a wait fades from the burden within about `windowFactor` limits. A wait that has ended counts up to
 * `shareMax` of the limit, so that a past outage does not hide the next. A burden below `shareMin` of it is not reported.
 */
const BURDEN = { windowFactor: 5, shareMax: 1 / 3, shareMin: 1 / 32 } as const;

export interface StallReading {
  /** The sum of the long waits within the window. At least the limit during a wait that keeps coming back. */
  readonly stalledMs: number;
  /** Whether the part has worked for a while, although `stalledMs` may still remember its waits. */
  readonly isOver: boolean;
  /**
   * The root of the summed squares of all waits, also short ones, over a longer time. So one long wait weighs more than
   * many short ones, and a part that hangs comes to stand out among any others.
   */
  readonly burdenMs: number;
}

interface StallTick {
  /** The planned time since the last tick, without any delay. */
  readonly elapsedMs: number;
  readonly limitMs: number;
  /** The part of each wait that is no burden. Default: its first tick, of which it may have lasted only a moment. */
  readonly freeMs?: number;
}

export function worseReading(left: StallReading, right: StallReading): StallReading {
  return {
    stalledMs: Math.max(left.stalledMs, right.stalledMs),
    isOver: left.isOver && right.isOver,
    burdenMs: Math.max(left.burdenMs, right.burdenMs),
  };
}

/** Returns whole numbers for a heartbeat. A slight burden becomes 0, so a healthy broker reports nothing. */
export function reportedReading({ stalledMs, isOver, burdenMs }: StallReading, limitMs: number): StallReading {
  const isSlight = burdenMs < limitMs * BURDEN.shareMin;
  return { stalledMs: Math.round(stalledMs), isOver, burdenMs: isSlight ? 0 : Math.round(burdenMs) };
}

/** Returns the length from which a wait counts as a stall. */
export function longWaitMs(limitMs: number): number {
  return limitMs * LONG_WAIT_SHARE;
}

/** Returns for how long a stall is remembered. */
export function stallWindowMs(limitMs: number): number {
  return limitMs * WINDOW_FACTOR;
}

export class StallMeter implements StallReading {
  #nowMs = 0;
  #waitedMs = 0;
  #stalledMs = 0;
  #overMs = 0;
  #hasBroken = false;
  /** The long waits and breaks within the longer window, oldest first. */
  #stalls: { readonly startMs: number; readonly endMs: number }[] = [];
  /** The time since the part last answered, and how much of it counted for the burden at the last tick. */
  #silentMs = 0;
  #currentMs = 0;
  #pastSquares = 0;

  get stalledMs(): number {
    return this.#stalledMs;
  }

  get isOver(): boolean {
    return this.#nowMs >= this.#overMs;
  }

  get burdenMs(): number {
    return Math.sqrt(this.#pastSquares + this.#currentMs ** 2);
  }

  /** The time since the last progress; 0 if nothing waits. */
  get waitedMs(): number {
    return this.#waitedMs;
  }

  progressed(): void {
    this.#waitedMs = 0;
    this.answered();
  }

  /** One step of the awaited work has ended. The stall goes on, but burdens compare single steps, as idle parts have them too. */
  answered(): void {
    this.#silentMs = 0;
  }

  /** A connection has broken. It may be back at once, but where that keeps happening, clients lose their requests. */
  broke(): void {
    this.#hasBroken = true;
  }

  tick(isWaiting: boolean, { elapsedMs, limitMs, freeMs = elapsedMs }: StallTick): void {
    this.#nowMs += elapsedMs;
    this.#pastSquares *= Math.exp(-elapsedMs / (limitMs * BURDEN.windowFactor));
    if (!isWaiting || this.#silentMs === 0)
      this.#pastSquares += Math.min(this.#currentMs, limitMs * BURDEN.shareMax) ** 2;
    this.#silentMs = isWaiting ? this.#silentMs + elapsedMs : 0;
    this.#currentMs = Math.max(0, this.#silentMs - freeMs);
    this.#waitedMs = isWaiting ? this.#waitedMs + elapsedMs : 0;
    const isLong = isWaiting && this.#waitedMs >= longWaitMs(limitMs);
    if (isLong || this.#hasBroken) this.#overMs = this.#nowMs + limitMs * OVER_SHARE;
    if (!isLong && this.#hasBroken) this.#addBreak(limitMs);
    this.#hasBroken = false;
    if (!isLong && this.#stalls.length === 0) return;
    const keptMs = limitMs * CHRONIC.windowFactor;
    const startMs = this.#nowMs - this.#waitedMs;
    this.#stalls = this.#stalls.filter(({ endMs }) => endMs > this.#nowMs - keptMs && !(isLong && endMs > startMs));
    if (isLong) this.#stalls.push({ startMs, endMs: this.#nowMs });
    const recentMs = this.#sumMs({ windowMs: stallWindowMs(limitMs), eachMsMax: Number.POSITIVE_INFINITY });
    const pauseMs = startMs - (this.#stalls.at(-2)?.endMs ?? Number.NEGATIVE_INFINITY);
    const isRepeated = isLong && pauseMs < stallWindowMs(limitMs);
    const isChronic = isRepeated && this.#sumMs({ windowMs: keptMs, eachMsMax: limitMs }) >= keptMs * CHRONIC.share;
    this.#stalledMs = Math.max(recentMs, isChronic ? limitMs : 0);
  }

  /** Breaks in quick succession overlap, so a burst counts for little more than its own length. */
  #addBreak(limitMs: number): void {
    const lengthMs = Math.min(BREAK_MS_MAX, longWaitMs(limitMs));
    const startMs = Math.max(this.#nowMs - lengthMs, this.#stalls.at(-1)?.endMs ?? Number.NEGATIVE_INFINITY);
    this.#stalls.push({ startMs, endMs: this.#nowMs });
    this.#pastSquares += (this.#nowMs - startMs) ** 2;
  }

  #sumMs({ windowMs, eachMsMax }: Readonly<Record<'windowMs' | 'eachMsMax', number>>): number {
    const lengthsMs = this.#stalls.map(({ startMs, endMs }) => endMs - Math.max(startMs, this.#nowMs - windowMs));
    return lengthsMs.reduce((sum, ms) => sum + Math.min(Math.max(0, ms), eachMsMax), 0);
  }
}
