import type { Clock } from '@moldau/base';
import { systemClock } from '@moldau/host';

/** The clock of all nodes of a cluster. It runs like the machine's clock, and tests can advance it. */
export class AdjustableClock implements Clock {
  readonly #onTurned = new Set<() => void>();
  #turnedMs = 0;
  #hastenedMs = 0;

  nowMs(): number {
    return systemClock.nowMs() + this.#turnedMs + this.#hastenedMs;
  }

  wallMs(): number {
    return systemClock.wallMs() + this.#turnedMs;
  }

  /** @param ms a whole number, as wall clocks count */
  turn(ms: number): void {
    this.#turnedMs += ms;
    for (const turned of this.#onTurned) turned();
  }

  /** Advances only the monotonic clock: timers fire sooner, and the date stays correct. */
  hasten(ms: number): void {
    this.#hastenedMs += ms;
    for (const turned of this.#onTurned) turned();
  }

  /** Registers a callback for each change of the clock. Returns a function that removes it. */
  onTurned(turned: () => void): () => void {
    this.#onTurned.add(turned);
    return () => this.#onTurned.delete(turned);
  }
}
