import { type RpcChannel, type RpcCloseReason, type RpcStream, type Timer, WrappingNumbers } from '@moldau/base';
import { ApiService, type ProduceItem, type ProduceResult } from '@moldau/proto';
import { OVERDUE_LOOK_MS, patienceMs, QUIET_LOOK_MS, type Suspect } from '../cluster/lookout.ts';
import type { BoundedProduceRequest } from '../cluster/request-size.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { ProducerLimits } from './producer-options.ts';

/** Time between checks of the request timeout. */
const CHECK_MS = 500;

/** One attempt to send a batch. */
export interface ProduceAttempt {
  readonly batch: ProducerBatch;
  readonly item: Omit<ProduceItem, 'correlation'>;
  /**
   * Receives the response, or the reason why there is none. Without a response the outcome is unknown, unless the
   * reason says that nothing was sent.
   */
  readonly onEnd: (result: ProduceResult | RpcCloseReason) => void;
}

interface ProduceStreamEvents {
  readonly onReady: () => void;
  /** With each response: for how many ms the broker reads nothing, because of a quota. */
  readonly onThrottle: (leftMs: number) => void;
  readonly onClose: () => void;
}

interface Pending {
  readonly attempt: ProduceAttempt;
  readonly sentMs: number;
}

/**
 * Stream of batches to one broker, with the attempts that wait for a response. It closes once; its owner then opens
 * another.
 */
export class ProduceStream {
  readonly #ports: ClientPorts;
  readonly #requestTimeoutMs: number;
  readonly #requestBytesMax: number;
  readonly #events: ProduceStreamEvents;
  readonly #stream: RpcStream<BoundedProduceRequest>;
  readonly #pending = new Map<number, Pending>();
  readonly #correlations = new WrappingNumbers();
  #timer: Timer | undefined;
  #closed = false;
  /** End of the last throttle. The time for a response begins only then. */
  #throttledUntilMs = 0;
  readonly #address: string;
  /** Time that the last response took. */
  #responseMs = 0;
  /** Time since which batches wait for the stream to accept them. */
  #blockedSinceMs = Infinity;
  /** Time of the last batch with acks 0. */
  #unconfirmedMs = -Infinity;

  constructor(ports: ClientPorts, channel: RpcChannel, limits: ProducerLimits, events: ProduceStreamEvents) {
    this.#ports = ports;
    this.#requestTimeoutMs = limits.requestTimeoutMs;
    this.#requestBytesMax = limits.requestBytesMax;
    this.#events = events;
    this.#address = channel.address;
    this.#stream = channel.open(ApiService.produce, {
      onMessage: (response) => {
        this.#onThrottle(response.throttleTimeMs);
        for (const result of response.results) this.#onResult(result);
      },
      onReady: () => {
        this.#blockedSinceMs = Infinity;
        events.onReady();
      },
      onClose: (reason) => this.#onClose(reason),
    });
  }

  /** Whether the stream accepts batches now. If not, the caller counts as waiting until `onReady`. */
  ready(): boolean {
    const isReady = !this.#closed && this.#stream.ready();
    this.#blockedSinceMs = isReady ? Infinity : Math.min(this.#blockedSinceMs, this.#ports.clock.nowMs());
    return isReady;
  }

  /** Returns the broker if it is overdue, or gets batches with acks 0, whose loss nothing else would show. */
  suspect(nowMs: number): Suspect | undefined {
    const address = this.#address;
    if (this.#isOverdue(nowMs)) return { address, everyMs: OVERDUE_LOOK_MS };
    return nowMs - this.#unconfirmedMs < QUIET_LOOK_MS ? { address, everyMs: QUIET_LOOK_MS } : undefined;
  }

  #isOverdue(nowMs: number): boolean {
    const [oldest] = this.#pending.values();
    const sinceMs = Math.max(Math.min(oldest?.sentMs ?? Infinity, this.#blockedSinceMs), this.#throttledUntilMs);
    return nowMs - sinceMs >= patienceMs(this.#responseMs);
  }

  /** Sends the attempts in order. With acks 0 there is no response, and `onEnd` is not called. */
  send(attempts: readonly ProduceAttempt[]): void {
    const sentMs = this.#ports.clock.nowMs();
    const requestBytesMax = this.#requestBytesMax;
    let items: ProduceItem[] = [];
    let messageBytes = 0;
    for (const attempt of attempts) {
      const correlation = this.#correlations.next(this.#pending);
      if (attempt.item.acks !== 0) this.#pending.set(correlation, { attempt, sentMs });
      else this.#unconfirmedMs = sentMs;
      if (items.length > 0 && messageBytes + attempt.item.records.length > requestBytesMax) {
        this.#stream.send({ items, requestBytesMax });
        items = [];
        messageBytes = 0;
      }
      items.push({ ...attempt.item, correlation });
      messageBytes += attempt.item.records.length;
    }
    if (items.length > 0) this.#stream.send({ items, requestBytesMax });
    this.#watch();
  }

  /** Ignores future responses for these batches. */
  forget(batches: ReadonlySet<ProducerBatch>): void {
    for (const [correlation, { attempt }] of this.#pending) {
      if (batches.has(attempt.batch)) this.#pending.delete(correlation);
    }
  }

  /**
   * Forgets batches that go to a new leader. An overdue stream that has no others is closed: it may be stuck for good, and
   * the broker may lead again later.
   */
  takeBack(batches: ReadonlySet<ProducerBatch>): void {
    const wasOverdue = this.#isOverdue(this.#ports.clock.nowMs());
    this.forget(batches);
    if (wasOverdue && this.#pending.size === 0) this.close({ code: 'cancelled', message: 'another broker leads now' });
  }

  close(reason?: RpcCloseReason): void {
    if (!this.#closed) this.#stream.close(reason);
  }

  #onThrottle(leftMs: number): void {
    const nowMs = this.#ports.clock.nowMs();
    this.#throttledUntilMs = leftMs > 0 ? nowMs + leftMs : Math.min(this.#throttledUntilMs, nowMs);
    this.#events.onThrottle(leftMs);
  }

  #onResult(result: ProduceResult): void {
    const pending = this.#pending.get(result.correlation);
    if (pending === undefined) return;
    this.#pending.delete(result.correlation);
    this.#responseMs = this.#ports.clock.nowMs() - pending.sentMs;
    pending.attempt.onEnd(result);
  }

  #onClose(reason: RpcCloseReason): void {
    this.#closed = true;
    this.#timer?.cancel();
    const unanswered = [...this.#pending.values()];
    this.#pending.clear();
    this.#events.onClose();
    for (const { attempt } of unanswered) attempt.onEnd(reason);
  }

  /** One timer is enough: the attempt that was sent first is late first. */
  #watch(): void {
    if (this.#timer !== undefined || this.#closed || this.#pending.size === 0) return;
    this.#timer = this.#ports.timers.after(CHECK_MS, () => {
      // After a stall of this process, responses may be waiting in the socket. Those are read first.
      this.#ports.timers.afterPoll(() => this.#judge());
    });
  }

  #judge(): void {
    this.#timer = undefined;
    const [oldest] = this.#pending.values();
    if (this.#closed || oldest === undefined) return;
    const nowMs = this.#ports.clock.nowMs();
    if (nowMs - Math.max(oldest.sentMs, this.#throttledUntilMs) >= this.#requestTimeoutMs) {
      this.close({ code: 'deadline', message: `no response within ${this.#requestTimeoutMs} ms` });
      return;
    }
    this.#watch();
  }
}
