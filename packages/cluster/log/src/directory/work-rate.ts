import { type Clock, type Timer, type Timers, yieldToIo } from '@moldau/base';

/** Background work returns to the event loop after this many bytes. They take up to 2 ms with small records. */
const SLICE_BYTES = 64 * 1024;
/** Shortest pause of rate-limited work. Shorter ones are added up, since timers are not exact. */
const PAUSE_MS_MIN = 10;
/** Longest pause of rate-limited work, and so the longest time until a changed rate applies. */
const PAUSE_MS_MAX = 1000;

/** Limits background work to a number of bytes per second, and lets the event loop do other work in between. */
export class WorkRate {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #bytesPerSecondMax: () => number;
  #sliceBytes = 0;
  /** The bytes by which the work was ahead of its rate limit at the time `#countedMs`. */
  #aheadBytes = 0;
  #countedMs: number;
  #timer: Timer | undefined;
  #wake: (isHurried: boolean) => void = () => undefined;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }, bytesPerSecondMax: () => number) {
    this.#clock = clock;
    this.#timers = timers;
    this.#bytesPerSecondMax = bytesPerSecondMax;
    this.#countedMs = clock.nowMs();
  }

  /** Counts these bytes, and resolves when the work may continue. */
  async throttle(bytes: number): Promise<void> {
    this.#sliceBytes += bytes;
    if (this.#sliceBytes < SLICE_BYTES) return;
    this.#aheadBytes += this.#sliceBytes;
    this.#sliceBytes = 0;
    await yieldToIo(this.#timers);
    for (let isHurried = false; !isHurried; ) {
      const aheadMs = this.#aheadMs();
      if (aheadMs < PAUSE_MS_MIN) return;
      isHurried = await this.#pause(Math.min(aheadMs, PAUSE_MS_MAX));
    }
  }

  /** Ends the current pause, because the work is cancelled. */
  endPause(): void {
    this.#timer?.cancel();
    this.#wake(true);
  }

  #aheadMs(): number {
    const rate = this.#bytesPerSecondMax();
    const nowMs = this.#clock.nowMs();
    this.#aheadBytes = Math.max(0, this.#aheadBytes - ((nowMs - this.#countedMs) / 1000) * rate);
    this.#countedMs = nowMs;
    return (this.#aheadBytes / rate) * 1000;
  }

  #pause(ms: number): Promise<boolean> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.#timer = this.#timers.after(ms, () => resolve(false));
    });
  }
}
