import type { Clock, Timer, Timers } from '@moldau/base';

/** Periodic tasks that run until {@link stop}. */
export class Recurring {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #open = new Set<Timer>();
  #isStopped = false;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /** @param run `stalledMs` is how late the call is */
  every(ms: number, run: (stalledMs: number) => void): void {
    const dueMs = this.#clock.nowMs() + ms;
    const timer = this.#timers.after(ms, () => {
      this.#open.delete(timer);
      // Read the sockets first, so that messages that arrived during a stall are processed before the task.
      this.#timers.afterPoll(() => {
        if (this.#isStopped) return;
        run(this.#clock.nowMs() - dueMs);
        this.every(ms, run);
      });
    });
    this.#open.add(timer);
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#open) timer.cancel();
  }
}
