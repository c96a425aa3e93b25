/**
 * Slows the downloads for consumers down while they would delay producers.
 *
 * A consumer of history takes all that it gets, and each byte is received, decrypted and sent on the event loop that
 * also acknowledges records. A timer shows the harm: it fires late if the loop is busy or waits for a core. So while
 * the broker appends records, the rate of downloads falls by a factor for each late tick, and rises by a step for each
 * punctual one, as in TCP's congestion control. Only the starts are paced. Downloads still overlap, which hides the
 * latency of the object store.
 */
import type { Ports, Timer } from '@moldau/base';

const TICK_MS = 5;
/** A tick is late if it is delayed by more than this. Up to it, producers wait about as long as beside a reader of the disk. */
const LATE_MS = 5;
/** The lowest rate, 16 MB/s. Consumers also get as many bytes as producers append, so they always catch up. */
const BYTES_PER_MS_MIN = 16_000;
/** The highest rate, 1 GB/s, is more than one event loop can serve. */
const BYTES_PER_MS_MAX = 1_000_000;
/** With these two, the rate settles near 400 MB/s if one tick in a hundred is late. */
const STEP_BYTES_PER_MS = 1_000;
const LATE_FACTOR = 0.75;
/** Downloads have no limit when the broker has appended nothing for this long. */
const QUIET_MS = 100;
/** Credit that is saved up while no download waits: one extent. Downloads within it start at once. */
const BURST_BYTES = 4 * 1024 * 1024;

/** The bytes that a broker has appended since its start, as a leader and as a follower. */
export interface AppendCounters {
  readonly leaderBytesIn: number;
  readonly replicationBytesIn: number;
}

export class DownloadPace {
  /** Total time in which a download has waited. */
  waitedMs = 0;
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #counters: AppendCounters;
  /** The cache limits their number. */
  readonly #waiting: { readonly bytes: number; readonly start: () => void }[] = [];
  #seen: AppendCounters & { readonly atMs: number };
  #appendedMs = Number.NEGATIVE_INFINITY;
  #bytesPerMs = BYTES_PER_MS_MIN;
  /** Negative after a start. The next download waits until that is paid back. */
  #creditBytes = BURST_BYTES;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, counters: AppendCounters) {
    this.#ports = ports;
    this.#counters = counters;
    this.#seen = { leaderBytesIn: 0, replicationBytesIn: 0, atMs: ports.clock.nowMs() };
  }

  get hasWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Resolves when a download of this size may start. Callers are served in order. */
  take(bytes: number): Promise<void> {
    return new Promise((start) => {
      this.#addCredit();
      this.#waiting.push({ bytes, start });
      this.#admit();
    });
  }

  /** Cancels the timer. Waiting downloads never start. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #addCredit(): void {
    const { leaderBytesIn, replicationBytesIn } = this.#counters;
    const atMs = this.#ports.clock.nowMs();
    const elapsedMs = atMs - this.#seen.atMs;
    const ledBytes = leaderBytesIn - this.#seen.leaderBytesIn;
    if (ledBytes > 0 || replicationBytesIn > this.#seen.replicationBytesIn) this.#appendedMs = atMs;
    if (this.hasWaiting) this.waitedMs += elapsedMs;
    // The credit of a long tick is kept whole. Otherwise an overloaded broker would fall below the lowest rate.
    const creditMax = this.hasWaiting ? Infinity : Math.max(BURST_BYTES, this.#creditBytes);
    this.#creditBytes = Math.min(creditMax, this.#creditBytes + ledBytes + elapsedMs * this.#bytesPerMs);
    this.#seen = { leaderBytesIn, replicationBytesIn, atMs };
  }

  #admit(): void {
    const nowMs = this.#seen.atMs;
    const isQuiet = nowMs - this.#appendedMs >= QUIET_MS;
    if (isQuiet) this.#creditBytes = BURST_BYTES;
    while (this.#creditBytes >= 0) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      if (!isQuiet) this.#creditBytes -= next.bytes;
      next.start();
    }
    if (!this.#isClosed) this.#timer ??= this.#ports.timers.after(TICK_MS, () => this.#tick(nowMs + TICK_MS));
  }

  #tick(dueMs: number): void {
    this.#timer = undefined;
    this.#addCredit();
    const isLate = this.#seen.atMs - dueMs > LATE_MS;
    const rate = isLate ? this.#bytesPerMs * LATE_FACTOR : this.#bytesPerMs + STEP_BYTES_PER_MS;
    this.#bytesPerMs = Math.max(BYTES_PER_MS_MIN, Math.min(rate, BYTES_PER_MS_MAX));
    this.#admit();
  }
}
