import type { AbortSignalLike } from '@moldau/base';
import { CloseLimit, type CloseOptions, RunningHandlers } from '../base/closing.ts';
import { MoldauError } from '../base/errors.ts';
import { LinkedAbortController } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';

/** Lets the close of a consumer end its `run` as the signal of that run would, within a limit. */
export class RunEnding {
  readonly handlers: RunningHandlers;
  /** Aborts when the run must take no more records. */
  readonly signal: LinkedAbortController;
  readonly #limit: CloseLimit;
  readonly #ended = Promise.withResolvers<void>();

  constructor(ports: ClientPorts, group: string | undefined, signal: AbortSignalLike | undefined) {
    this.handlers = new RunningHandlers(ports, 'run');
    this.signal = new LinkedAbortController(signal);
    this.#limit = new CloseLimit(ports.timers, (timeoutMs) => {
      const reason =
        'a handler, its transaction or the body of a loop has not ended, so its records are read again: raise timeoutMs of close, or call return() of an iterator that is no longer read';
      ports.logger.warn('consumer.close_timed_out', { group, timeoutMs, running: this.handlers.count, reason });
      this.end();
    });
  }

  /** Whether the run is part of the work of another handler, which a closing client lets finish. It asks that of a lease to end. */
  get isNested(): boolean {
    const { startedBy, ports } = this.handlers;
    return startedBy.some(({ of, state }) => of.ports === ports && of.kind !== 'lease' && state !== 'ended');
  }

  stop({ drain = true, timeoutMs }: CloseOptions): void {
    this.signal.abort(new MoldauError('CLOSED', 'the consumer is closed'));
    this.handlers.noteClose();
    if (drain) this.#limit.set(timeoutMs);
    else this.end();
  }

  /** Resolves when the close may go on. It does not wait for handlers that have called it. */
  async stopped(): Promise<void> {
    await Promise.race([this.#ended.promise, this.handlers.onlyClosing]);
    this.end();
  }

  /** There is nothing more to wait for. */
  end(): void {
    this.#limit.end();
    this.signal.unlink();
    this.#ended.resolve();
  }
}
