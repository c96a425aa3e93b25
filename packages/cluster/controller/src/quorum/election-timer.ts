import type { Clock, Timer, Timers } from '@moldau/base';

/** Longest ordinary delay of a timer. A longer one comes from the event loop or the machine of this process. */
const LAG_MS_TOLERATED = 50;

/**
 * Steps the state machine at its deadline. At a deadline a silent leader or follower is declared dead, so first
 * everything that has arrived is delivered (a full pass over the sockets). If the timer itself was late, the state
 * machine learns for how long this process was stalled.
 */
export class ElectionTimer {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #onDue: (lagMs: number) => void;
  #timer: Timer | undefined;
  #firesAtMs = Number.POSITIVE_INFINITY;
  #closed = false;

  constructor(clock: Clock, timers: Timers, onDue: (lagMs: number) => void) {
    this.#clock = clock;
    this.#timers = timers;
    this.#onDue = onDue;
  }

  /**
   * Arms the timer. Most messages move the deadline back. One timer that fires too early is cheaper than a new timer
   * per message.
   */
  arm(deadlineMs: number): void {
    if (this.#closed || deadlineMs >= this.#firesAtMs) return;
    this.#timer?.cancel();
    this.#firesAtMs = deadlineMs;
    this.#timer = this.#timers.after(Math.max(0, deadlineMs - this.#clock.nowMs()), () => this.#fire());
  }

  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
  }

  #fire(): void {
    const lagMs = this.#clock.nowMs() - this.#firesAtMs;
    this.#firesAtMs = Number.POSITIVE_INFINITY;
    this.#timers.afterPoll(() => {
      if (!this.#closed) this.#onDue(lagMs > LAG_MS_TOLERATED ? lagMs : 0);
    });
  }
}
