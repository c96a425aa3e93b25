import { assert, boundedDelayMs, type Clock, type Timer, type Timers } from '@moldau/base';

/**
 * Timers on Node's event loop. Each pass of the loop runs timers, then sockets and files (poll), then immediates
 * (check).
 *
 * Node counts timers in whole milliseconds of a time cached at the start of the pass, so a timer may fire up to a
 * millisecond early. It is then set again, and so is a timer that is too long for Node.
 */
export class NodeTimers implements Timers {
  readonly #clock: Clock;
  #turn: (() => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  after(delayMs: number, run: () => void): Timer {
    assert(delayMs >= 0, 'a delay must not be negative', { delayMs });
    const dueMs = this.#clock.nowMs() + delayMs;
    const fire = (): void => {
      const leftMs = dueMs - this.#clock.nowMs();
      if (leftMs <= 0) run();
      else handle = setTimeout(fire, boundedDelayMs(leftMs));
    };
    let handle = setTimeout(fire, boundedDelayMs(delayMs));
    return { cancel: () => clearTimeout(handle) };
  }

  endOfTurn(run: () => void): void {
    this.#turn.push(run);
    if (this.#turn.length > 1) return;
    setImmediate(() => {
      const ending = this.#turn;
      this.#turn = [];
      for (const each of ending) each();
    });
  }

  /**
   * The first immediate ends the current pass, whose poll may have checked the sockets before the call. A complete poll
   * lies between it and the second immediate.
   */
  afterPoll(run: () => void): void {
    setImmediate(() => setImmediate(run));
  }
}
