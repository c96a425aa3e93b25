import type { Timer, Timers } from '@moldau/base';
import { NodeTimers } from '@moldau/host';
import type { Lifetime } from '../lifetime.ts';
import type { AdjustableClock } from './adjustable-clock.ts';

interface Pending {
  readonly dueMs: number;
  readonly run: () => void;
  timer: Timer;
}

/** The timers of one life of a node. When the clock advances, the timers that it passes fire in order. */
export class AdjustableTimers implements Timers {
  readonly #clock: AdjustableClock;
  readonly #life: Lifetime;
  readonly #timers: NodeTimers;
  readonly #pending = new Set<Pending>();

  constructor(clock: AdjustableClock, life: Lifetime) {
    this.#clock = clock;
    this.#life = life;
    this.#timers = new NodeTimers(clock);
    const forget = clock.onTurned(() => this.#onAdvanced());
    life.atEnd(async () => {
      forget();
      for (const { timer } of this.#pending) timer.cancel();
      this.#pending.clear();
    });
  }

  after(delayMs: number, run: () => void): Timer {
    if (this.#life.isOver) return { cancel: () => undefined };
    const dueMs = this.#clock.nowMs() + delayMs;
    const pending: Pending = { dueMs, run, timer: this.#timers.after(delayMs, () => this.#fire(pending)) };
    this.#pending.add(pending);
    return {
      cancel: () => {
        pending.timer.cancel();
        this.#pending.delete(pending);
      },
    };
  }

  endOfTurn(run: () => void): void {
    this.#timers.endOfTurn(() => this.#whileAlive(run));
  }

  afterPoll(run: () => void): void {
    this.#timers.afterPoll(() => this.#whileAlive(run));
  }

  #fire(pending: Pending): void {
    this.#pending.delete(pending);
    this.#whileAlive(pending.run);
  }

  #whileAlive(run: () => void): void {
    if (!this.#life.isOver) run();
  }

  #onAdvanced(): void {
    const nowMs = this.#clock.nowMs();
    // Node runs timers that are due at the same time in the order in which they were set.
    for (const pending of [...this.#pending].sort((left, right) => left.dueMs - right.dueMs)) {
      pending.timer.cancel();
      pending.timer = this.#timers.after(Math.max(0, pending.dueMs - nowMs), () => this.#fire(pending));
    }
  }
}
