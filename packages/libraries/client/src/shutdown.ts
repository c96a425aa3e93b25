import {
  type Closable,
  CloseLimit,
  type CloseOptions,
  callingHandlers,
  HANDLERS_TIMEOUT_MS,
} from './core/base/closing.ts';
import type { ConsumerUse } from './core/consumer/consumer-ties.ts';
import type { ClientPorts } from './core/ports/ports.ts';

/**
 * Closes what takes records, before the client closes what sends them. Stages:
 *
 *     open -> handlers -> loops -> readers -> closed
 *
 *     handlers   Workers, runs and libraries take nothing new, and finish their work. They can still read and send.
 *                So do the loops of group members, unless a library may need one for its last commit.
 *     loops      The other loops do the same, in the time that is left. They may have filled a table that handlers read.
 *     readers    The other consumers commit and leave. Their listeners can still send.
 *     closed     Nothing new is accepted. The client flushes and disconnects.
 */
export class Shutdown {
  readonly workers: Set<Closable<CloseOptions> & { readonly closed: Promise<void> }> = new Set();
  /** The busy consumers, each with a function that tells what reads it. */
  readonly consumers: Map<Closable<CloseOptions>, () => ConsumerUse> = new Map();
  readonly libraries: Set<() => Promise<void>> = new Set();
  readonly #ports: ClientPorts;
  readonly #libraryLimit: CloseLimit;
  readonly #librariesLate = Promise.withResolvers<void>();
  #stage: 'open' | 'handlers' | 'loops' | 'readers' | 'closed' = 'open';
  #options: CloseOptions = {};
  #deadlineMs = Infinity;
  #closing: Promise<void> | undefined;

  constructor(ports: ClientPorts) {
    this.#ports = ports;
    this.#libraryLimit = new CloseLimit(ports.timers, (timeoutMs) => {
      const reason =
        'the function of a lease, a stream application or another library has not stopped: raise timeoutMs of close';
      ports.logger.warn('client.close_timed_out', { timeoutMs, reason });
      this.#librariesLate.resolve();
    });
  }

  get stage(): 'open' | 'handlers' | 'loops' | 'readers' | 'closed' {
    return this.#stage;
  }

  /** Can be called repeatedly. Only the first `closeRest` is called, in the last stage. */
  close(options: CloseOptions, closeRest: (options: { readonly drain: boolean }) => Promise<void>): Promise<void> {
    if (this.#stage === 'open' || options.timeoutMs !== undefined)
      this.#deadlineMs = this.#ports.clock.nowMs() + (options.timeoutMs ?? HANDLERS_TIMEOUT_MS);
    if (this.#stage === 'open') this.#stage = 'handlers';
    if (this.#options.drain !== false) this.#options = options;
    // Each call reaches the workers and runs, because it may come from one of their handlers, or shorten their time.
    const ending = this.#endHandlers(options);
    this.#closing ??= this.#close(ending, closeRest);
    // A run does not wait for a handler that has called this. A worker and a lease do, so they let it go.
    const caller = callingHandlers(this.#ports).findLast(({ of }) => of.ports === this.#ports && of.kind !== 'run');
    return caller?.of.awaitable(this.#closing) ?? this.#closing;
  }

  #endHandlers(options: CloseOptions): Promise<unknown>[] {
    if (options.drain === false) this.#librariesLate.resolve();
    else if (this.libraries.size > 0) this.#libraryLimit.set(options.timeoutMs);
    // `close` of a worker may resolve early for its own handler. A worker logs its failure itself.
    const workers = [...this.workers].map((worker) => Promise.allSettled([worker.close(options), worker.closed]));
    return [...workers, ...this.#closeDue(options)];
  }

  #closeDue(options: CloseOptions): Promise<void>[] {
    return [...this.consumers].filter(([, use]) => this.#isDue(use())).map(([consumer]) => consumer.close(options));
  }

  #isDue(use: ConsumerUse): boolean {
    if (use === 'none') return false;
    if (this.#stage !== 'handlers' || !this.#drains) return true;
    return use === 'group-loop' ? this.libraries.size === 0 : use !== 'loop';
  }

  get #timeLeft(): CloseOptions {
    return { ...this.#options, timeoutMs: Math.max(Math.floor(this.#deadlineMs - this.#ports.clock.nowMs()), 0) };
  }

  get #drains(): boolean {
    return this.#options.drain !== false;
  }

  async #close(
    ending: Promise<unknown>[],
    closeRest: (options: { readonly drain: boolean }) => Promise<void>,
  ): Promise<void> {
    if (this.#drains && this.libraries.size > 0) ending.push(this.#stopLibraries());
    if (this.#drains && ending.length > 0) await Promise.all(ending);
    this.#libraryLimit.end();
    this.#stage = 'loops';
    const loops = this.#closeDue(this.#timeLeft);
    if (this.#drains && loops.length > 0) await Promise.all(loops);
    this.#stage = 'readers';
    const leaving = [...this.consumers].map(([consumer, use]) =>
      // A run or loop that is still part of a handler has had its time.
      consumer.close(use() === 'none' ? { ...this.#options, timeoutMs: 0 } : this.#timeLeft),
    );
    if (this.#drains && leaving.length > 0) await Promise.all(leaving);
    this.#stage = 'closed';
    await Promise.all([...ending, ...loops, ...leaving, closeRest({ drain: this.#drains })]);
  }

  async #stopLibraries(): Promise<void> {
    const failed = (err: unknown): void => this.#ports.logger.error('client.close_failed', { err });
    const stopped = [...this.libraries].map((stop) => Promise.resolve().then(stop).catch(failed));
    await Promise.race([Promise.all(stopped), this.#librariesLate.promise]);
    this.#libraryLimit.end();
  }
}
