import { Fifo, type Timer } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { DeliveryClock } from './delivery-clock.ts';

/** A call that waits for free space in the buffer. */
export interface WaitingSend {
  readonly bytes: number;
  /** Otherwise it goes to the end of the queue when its time is over. Only a wait without a record may do that. */
  readonly timesOut: boolean;
  /** Called as soon as there is space, before any later send enters. */
  readonly enter: () => void;
  readonly fail: (error: MoldauError) => void;
}

interface Entry {
  readonly send: WaitingSend;
  /** By the delivery clock. */
  readonly sinceMs: number;
  /** Only the entries that a flush waits for have one. */
  left: PromiseWithResolvers<void> | undefined;
}

/**
 * The sends that do not fit into a producer's buffer, in order. One times out when the producer has delivered nothing for
 * the delivery timeout while it waited. So any number of sends get through a cluster that works.
 */
export class WaitingSends {
  readonly #ports: Pick<ClientPorts, 'clock' | 'timers'>;
  readonly #clock: DeliveryClock;
  readonly #timeoutMs: number;
  readonly #entries = new Fifo<Entry>();
  #deliveredMs = -Infinity;
  #timer: Timer | undefined;

  constructor(ports: Pick<ClientPorts, 'clock' | 'timers'>, clock: DeliveryClock, timeoutMs: number) {
    this.#ports = ports;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  add(send: WaitingSend): void {
    this.#entries.push({ send, sinceMs: this.#clock.nowMs(), left: undefined });
    this.#watch();
  }

  /** Must be called when a batch is acknowledged. */
  delivered(): void {
    if (!this.isEmpty) this.#deliveredMs = this.#clock.nowMs();
  }

  /** Lets the first sends enter, for as long as they fit. */
  admit(fits: (bytes: number) => boolean): void {
    for (let first = this.#entries.first; first !== undefined && fits(first.send.bytes); first = this.#entries.first) {
      this.#entries.shift();
      first.send.enter();
      first.left?.resolve();
    }
    if (this.isEmpty) this.#unwatch();
  }

  /** Resolves when the sends that wait now have entered or failed. */
  flushed(): Promise<void> {
    const last = this.#entries.at(this.#entries.length - 1);
    if (last === undefined) return Promise.resolve();
    last.left ??= Promise.withResolvers();
    return last.left.promise;
  }

  /** Fails all sends. */
  drop(error: MoldauError): void {
    this.#unwatch();
    for (const { send, left } of this.#entries.remove()) {
      send.fail(error);
      left?.resolve();
    }
  }

  /** One timer is enough: the send that waits longest expires first. */
  #watch(): void {
    const { first } = this.#entries;
    if (this.#timer !== undefined || first === undefined) return;
    const { clock, timers } = this.#ports;
    this.#timer = timers.after(Math.max(this.#clock.realMs(this.#deadlineMs(first)) - clock.nowMs(), 0), () => {
      this.#timer = undefined;
      this.#expire();
      this.#watch();
    });
  }

  #expire(): void {
    const nowMs = this.#clock.nowMs();
    const message = `the buffer had no free space within ${this.#timeoutMs} ms, because its records cannot be delivered`;
    const error = new MoldauError('TIMED_OUT', message);
    const entries = this.#entries;
    for (let first = entries.first; first !== undefined && this.#deadlineMs(first) <= nowMs; first = entries.first) {
      entries.shift();
      if (first.send.timesOut) first.send.fail(error);
      else entries.push({ send: first.send, sinceMs: nowMs, left: undefined });
      first.left?.resolve();
    }
  }

  #deadlineMs({ sinceMs }: Entry): number {
    return Math.max(sinceMs, this.#deliveredMs) + this.#timeoutMs;
  }

  #unwatch(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
