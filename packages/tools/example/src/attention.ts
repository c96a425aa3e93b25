import { EventEmitter, once } from 'node:events';

/**
 * Whether somebody looks at the example. Its parts poll and send heartbeats even without records, which costs more than
 * the cluster itself. So they run only for some time after each look. The start counts as one.
 */
export class Attention implements Disposable {
  readonly #changes = new EventEmitter();
  readonly #timer: NodeJS.Timeout;
  #isWatched = true;

  /** @param spanMs how long a look lasts */
  constructor(spanMs: number) {
    this.#timer = setTimeout(() => this.#become(false), spanMs);
  }

  get isWatched(): boolean {
    return this.#isWatched;
  }

  look(): void {
    this.#timer.refresh();
    this.#become(true);
  }

  /** Resolves in this state, or when the signal aborts. */
  async until(state: 'watched' | 'unwatched', signal: AbortSignal): Promise<void> {
    try {
      while (this.#isWatched !== (state === 'watched')) await once(this.#changes, 'change', { signal });
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
  }

  #become(isWatched: boolean): void {
    this.#isWatched = isWatched;
    this.#changes.emit('change');
  }
}
