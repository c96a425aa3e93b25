/**
 * A simulated process. States: stopped -> running (start) -> stopped (kill); running <-> paused (pause, resume).
 *
 * Each start begins a new {@link Life}, and every port of the process belongs to one life. When a life ends, its timers
 * and completions are dropped, so no continuation of its code runs again. Calls that the ended code still makes, in the
 * rest of the turn in which it stopped itself, have no effect.
 *
 * While a process is paused the world goes on, and due work of the process is held. On resume, held timers run before
 * held messages, as in Node's loop after a stall. This order makes a process suspect healthy peers, so it has to be
 * tested.
 */
import { assert, type Timer } from '@moldau/base';
import type { Phase, Scheduler } from './scheduler.ts';

/** Like the keepalive of real connections: 10 s of silence, and 20 s to wait for a response. */
export const SILENCE_MS_MAX = 30_000;

interface Held {
  readonly phase: Phase;
  readonly run: () => void;
}

export interface SimProcessOptions {
  readonly name: string;
  /** Rate of the monotonic clock: 1 is exact, 1.0001 gains 100 µs per second. Default 1. */
  readonly clockRate?: number;
  /** What the monotonic clock shows at virtual time 0, in ms. Default 0. */
  readonly clockStartMs?: number;
  /** Offset of the wall clock in ms. Default 0. */
  readonly wallOffsetMs?: number;
  /** Handles errors that the process's code throws from an event. Without it, such an error fails the run. */
  readonly onError?: (error: unknown) => void;
}

export class SimProcess {
  readonly name: string;
  readonly clockRate: number;
  clockStartMs: number;
  /** Offset of the wall clock in ms. May change at any time, which makes the clock jump. */
  wallOffsetMs: number;
  /** Counts how often the process's code ran. While it is unchanged, so is the process's visible state. */
  activity = 0;
  readonly #scheduler: Scheduler;
  readonly #onError: ((error: unknown) => void) | undefined;
  #life: Life | undefined;
  #held: Held[] = [];
  #paused = false;
  readonly #silenceListeners = new Set<() => void>();
  #silenceTimer: Timer | undefined;

  constructor(scheduler: Scheduler, options: SimProcessOptions) {
    this.#scheduler = scheduler;
    this.name = options.name;
    this.clockRate = options.clockRate ?? 1;
    this.clockStartMs = options.clockStartMs ?? 0;
    this.wallOffsetMs = options.wallOffsetMs ?? 0;
    this.#onError = options.onError;
    assert(this.clockRate > 0, 'a clock rate must be above 0', { clockRate: this.clockRate });
  }

  get running(): boolean {
    return this.#life !== undefined;
  }

  get paused(): boolean {
    return this.#paused;
  }

  start(): Life {
    assert(this.#life === undefined, 'a process must be stopped before it is started', { name: this.name });
    this.#life = new Life(this, this.#scheduler);
    return this.#life;
  }

  /** kill -9. The machine keeps running: unsynced writes survive, and the system closes the process's sockets. */
  kill(): void {
    const life = this.#life;
    this.#life = undefined;
    this.#held = [];
    this.#paused = false;
    this.#silenceTimer?.cancel();
    this.activity++;
    life?.end();
  }

  pause(): void {
    if (this.#paused || this.#life === undefined) return;
    this.#paused = true;
    if (this.#silenceListeners.size === 0) return;
    const tell = (): void => {
      for (const listener of [...this.#silenceListeners]) listener();
    };
    this.#silenceTimer = this.#scheduler.after(SILENCE_MS_MAX, tell, { ordered: true });
  }

  /** Calls the listener when a pause has lasted for {@link SILENCE_MS_MAX}. Returns a function that removes it. */
  onSilence(listener: () => void): () => void {
    this.#silenceListeners.add(listener);
    return () => void this.#silenceListeners.delete(listener);
  }

  resume(): void {
    this.#silenceTimer?.cancel();
    const held = this.#held;
    this.#held = [];
    this.#paused = false;
    for (const { phase, run } of held) this.#scheduler.after(0, run, { phase, ordered: true });
  }

  /** Blocks the event loop for this time, as a long garbage collection, a busy core or a suspended machine does. */
  stall(durationMs: number): void {
    const life = this.#life;
    if (life === undefined || this.#paused) return;
    this.pause();
    this.#scheduler.after(durationMs, () => {
      if (this.#life === life) this.resume();
    });
  }

  /** Runs all code of the process except promise continuations. */
  enter(run: () => void): void {
    this.activity++;
    if (this.#onError === undefined) {
      run();
      return;
    }
    try {
      run();
    } catch (error) {
      this.#onError(error);
    }
  }

  /** Keeps work that became due during a pause. Used by {@link Life}. */
  hold(phase: Phase, run: () => void): void {
    assert(this.#paused, 'a process must be paused to hold work back', { name: this.name });
    this.#held.push({ phase, run });
  }
}

/** One run of a process, from start to kill. */
export class Life {
  readonly process: SimProcess;
  readonly scheduler: Scheduler;
  readonly #endings = new Set<() => void>();
  #alive = true;

  constructor(process: SimProcess, scheduler: Scheduler) {
    this.process = process;
    this.scheduler = scheduler;
  }

  get alive(): boolean {
    return this.#alive;
  }

  /** Schedules code inside the process. It does not run after the process's end or while it is paused. */
  after(delayMs: number, phase: Phase, run: () => void, options: { readonly ordered?: boolean } = {}): Timer {
    let pending = this.#alive && delayMs !== Number.POSITIVE_INFINITY;
    if (!pending) return { cancel: () => undefined };
    const fire = (): void => {
      if (!pending || !this.#alive) return;
      if (this.process.paused) {
        this.process.hold(phase, fire);
        return;
      }
      pending = false;
      this.process.enter(run);
    };
    const entry = this.scheduler.after(delayMs, fire, { phase, ordered: options.ordered === true });
    return {
      cancel: () => {
        pending = false;
        entry.cancel();
      },
    };
  }

  /**
   * Registers cleanup that the system does when the process ends, such as freeing locks. Returns the function that
   * removes it.
   */
  onEnd(run: () => void): () => void {
    assert(this.#alive, 'a process must be running to register cleanup', { name: this.process.name });
    this.#endings.add(run);
    return () => this.#endings.delete(run);
  }

  /** Used by {@link SimProcess.kill}. */
  end(): void {
    assert(this.#alive, 'a life must end only once', { name: this.process.name });
    this.#alive = false;
    for (const run of this.#endings) run();
    this.#endings.clear();
  }
}
