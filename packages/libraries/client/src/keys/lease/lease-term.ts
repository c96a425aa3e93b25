import type { AbortSignalLike, Timer } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController } from '../../core/base/waiting.ts';
import { type ClientPorts, type JobAborter, type JobSignal, newJobAborter } from '../../core/ports/ports.ts';
import type { LeaseHolder } from './lease-holder.ts';

/**
 * The time in which the function of a lease runs. It renews the lease, and aborts the function's signal when that is lost.
 * States: held -> lost, and either -> ended. A renewal whose answer comes late still counts if nobody has looked in between,
 * because its condition proves that there was no other holder.
 */
export class LeaseTerm {
  readonly #ports: ClientPorts;
  readonly #holder: LeaseHolder;
  readonly #name: string;
  readonly #aborter: JobAborter;
  readonly #asked: LinkedAbortController;
  readonly #renewing: LinkedAbortController;
  readonly #renewed: Promise<void>;
  #timer: Timer | undefined;
  #loss: MoldauError | undefined;
  #isEnded = false;

  /** @param signals `stop` asks the function to end, while the lease is still renewed. `closed` ends the renewals. */
  constructor(
    ports: ClientPorts,
    holder: LeaseHolder,
    name: string,
    signals: Readonly<Record<'stop' | 'closed', AbortSignalLike>>,
  ) {
    this.#ports = ports;
    this.#holder = holder;
    this.#name = name;
    this.#aborter = newJobAborter(ports);
    checkOnUse(this.#aborter.signal, () => this.#check());
    this.#asked = new LinkedAbortController(signals.stop);
    this.#asked.addEventListener('abort', () => this.#asked.reason && this.#aborter.abort(this.#asked.reason));
    this.#renewing = new LinkedAbortController(signals.closed);
    this.#renewed = holder.renew(this.#renewing).then(
      () => this.#lose('its record was replaced', undefined),
      (error: unknown) => this.#lose('it cannot be renewed', error),
    );
    this.#watch();
  }

  get signal(): JobSignal {
    return this.#aborter.signal;
  }

  /** Stops the renewals. Returns the error if the lease was not held up to now. */
  async end(): Promise<MoldauError | undefined> {
    this.#check();
    this.#isEnded = true;
    const ended = new MoldauError('CLOSED', `the function of the lease ${this.#name} has ended`);
    this.#stopRenewing(ended);
    this.#asked.unlink();
    // Work that the function has left running no longer has the lease.
    this.#aborter.abort(ended);
    await this.#renewed;
    return this.#loss;
  }

  #watch(): void {
    this.#check();
    if (this.#loss === undefined)
      this.#timer = this.#ports.timers.after(Math.max(this.#holder.leftMs, 0), () => this.#watch());
  }

  #check(): void {
    if (this.#holder.leftMs <= 0)
      this.#lose('an outage, a stall or a quota has delayed its renewal', this.#holder.lastFailure);
  }

  #lose(why: string, cause: unknown): void {
    if (this.#loss !== undefined || this.#isEnded) return;
    const detail = cause instanceof Error ? ` (${cause.message})` : '';
    const message = `the lease ${this.#name} is lost, because ${why}${detail}: another holder may run, so ask for it again`;
    this.#loss = new MoldauError('LEASE_LOST', message, { cause });
    this.#stopRenewing(this.#loss);
    this.#aborter.abort(this.#loss);
  }

  #stopRenewing(reason: MoldauError): void {
    this.#timer?.cancel();
    this.#renewing.abort(reason);
  }
}

/** After a freeze, or in a function that never waits, the program may look at the signal before a timer has run. */
function checkOnUse(signal: JobSignal, check: () => void): void {
  for (const name of ['aborted', 'reason', 'throwIfAborted'])
    Object.defineProperty(signal, name, {
      get(): unknown {
        check();
        return Reflect.get(Object.getPrototypeOf(signal), name, signal);
      },
    });
}
