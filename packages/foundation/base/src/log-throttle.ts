import { present } from './assert.ts';
import type { Timer, Timers } from './ports/timers.ts';

/** Time between two lines of one kind. A fault that strikes each record must not fill the disk. */
const INTERVAL_MS = 10_000;

/** The events of one kind since its last line. */
interface Unlogged {
  readonly timer: Timer;
  count: number;
  log: (count: number) => void;
}

/** Logs the first event of a kind at once, and then one line in each interval: the latest event, with the number of all. */
export class LogThrottle {
  readonly #timers: Pick<Timers, 'after'>;
  readonly #kinds = new Map<string, Unlogged>();
  #isClosed = false;

  constructor(timers: Pick<Timers, 'after'>) {
    this.#timers = timers;
  }

  /**
   * @param kind one of a bounded set
   * @param log writes the line, which stands for this number of events
   */
  note(kind: string, log: (count: number) => void, count = 1): void {
    const unlogged = this.#kinds.get(kind);
    if (unlogged !== undefined) {
      unlogged.count += count;
      unlogged.log = log;
      return;
    }
    log(count);
    if (this.#isClosed) return;
    this.#kinds.set(kind, { timer: this.#timers.after(INTERVAL_MS, () => this.#endInterval(kind)), count: 0, log });
  }

  /** Logs the rest, and ends the timers, which would keep the process alive. Later events are logged at once. */
  close(): void {
    this.#isClosed = true;
    for (const kind of this.#kinds.keys()) this.#endInterval(kind);
  }

  #endInterval(kind: string): void {
    const { timer, count, log } = present(this.#kinds.get(kind), 'the interval');
    timer.cancel();
    this.#kinds.delete(kind);
    if (count > 0) this.note(kind, log, count);
  }
}
