import type { Timers } from '@moldau/base';

/** Work for the end of the current turn. {@link Turn} sets `queued`, which makes repeated requests free. */
export interface TurnTask {
  queued: boolean;
  runTurn(): void;
}

/**
 * Collects work for the end of a turn of the event loop, so that many small events cause one message. Partitions settle
 * first (high watermark, acknowledgements); then the streams send the results.
 */
export class Turn {
  readonly #timers: Timers;
  readonly #fail: (reason: unknown) => void;
  #settling: TurnTask[] = [];
  #sending: TurnTask[] = [];
  #scheduled = false;

  /**
   * @param fail called when a task throws. This is a bug, and the process must stop, because the turn is only half
   * done.
   */
  constructor(timers: Timers, fail: (reason: unknown) => void) {
    this.#timers = timers;
    this.#fail = fail;
  }

  settle(task: TurnTask): void {
    if (task.queued) return;
    task.queued = true;
    this.#settling.push(task);
    this.#schedule();
  }

  send(task: TurnTask): void {
    if (task.queued) return;
    task.queued = true;
    this.#sending.push(task);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#timers.endOfTurn(() => this.#run());
  }

  #run(): void {
    try {
      const settling = this.#settling;
      this.#settling = [];
      for (const task of settling) {
        task.queued = false;
        task.runTurn();
      }
      const sending = this.#sending;
      this.#sending = [];
      for (const task of sending) {
        task.queued = false;
        task.runTurn();
      }
    } catch (error) {
      this.#fail(error);
    }
    // Only work that this turn has left needs another one. Most of what settling adds was sent above.
    this.#scheduled = false;
    if (this.#settling.length + this.#sending.length > 0) this.#schedule();
  }
}
