import {
  type RpcChannel,
  type RpcCloseReason,
  type RpcStream,
  type Timer,
  unconnected,
  WrappingNumbers,
} from '@moldau/base';
import { ApiService, type ProduceItem, type ProduceResult } from '@moldau/proto';
import { AdvertisedAddressError } from '../base/errors.ts';
import { OVERDUE_LOOK_MS, patienceMs, QUIET_LOOK_MS, type Suspect } from '../cluster/lookout.ts';
import type { BoundedProduceRequest } from '../cluster/request-size.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { ProducerLimits } from './producer-options.ts';

/** Time between checks of the request timeout. */
const CHECK_MS = 500;
/** Number of messages that wait for the connection. Further records gather in larger batches meanwhile. */
const HELD_MAX = 5;
/**
 * After each message over a quota, all streams of the client pause until the quota has paid for it. So the messages of a
 * throttled stream are small, or one batch, and the renewal of a lease on another stream waits only briefly.
 */
const THROTTLED_MESSAGE_BYTES_MAX = 64 * 1024;
/** Time after a throttle for which a stream counts as throttled: that over which a broker measures the rate. */
const QUOTA_WINDOW_MS = 11_000;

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

/** A producer that sends on a stream. */
export interface StreamUser {
  readonly limits: Pick<ProducerLimits, 'acks' | 'requestTimeoutMs' | 'requestBytesMax'>;
  readonly onReady: () => void;
  /** With each response: for how many ms the broker reads nothing, because of a quota. */
  readonly onThrottle: (address: string, leftMs: number) => void;
  readonly onClose: (address: string, reason: RpcCloseReason) => void;
}

interface Pending {
  readonly attempt: ProduceAttempt;
  readonly sentMs: number;
  readonly timeoutMs: number;
}

/**
 * Stream of batches to one broker, with the attempts that wait for a response. It closes once; its users then join
 * another.
 */
export class ProduceStream {
  readonly #ports: ClientPorts;
  /** The user that has sent last comes last, so that all get their turn on a full stream. */
  readonly #users = new Set<StreamUser>();
  readonly #onClosing: () => void;
  readonly #stream: RpcStream<BoundedProduceRequest>;
  readonly #pending = new Map<number, Pending>();
  readonly #correlations = new WrappingNumbers();
  #timer: Timer | undefined;
  /** End of the last throttle. The time for a response begins only then. */
  #throttledUntilMs = 0;
  readonly #address: string;
  /** Time that the last response took. */
  #responseMs = 0;
  /** Time since which batches wait for the stream to accept them. */
  #blockedSinceMs = Infinity;
  /** Time of the last batch with acks 0. */
  #unconfirmedMs = -Infinity;
  /** The messages that wait for the connection; undefined when it is there. */
  #held: BoundedProduceRequest[] | undefined = [];
  #isClosing = false;
  readonly #closed = Promise.withResolvers<void>();
  #unusedSinceMs = Infinity;
  /** Whether an attempt was given up, and the broker has been silent since. */
  #isInDoubt = false;

  /** @param onClosing called once, as soon as no further user may join */
  constructor(ports: ClientPorts, channel: RpcChannel, onClosing: () => void) {
    this.#ports = ports;
    this.#onClosing = onClosing;
    this.#address = channel.address;
    this.#stream = channel.open(ApiService.produce, {
      onMessage: (response) => {
        this.#isInDoubt = false;
        this.#onThrottle(response.throttleTimeMs);
        for (const result of response.results) this.#onResult(result);
      },
      onReady: () => this.#onReady(),
      onClose: (reason) => this.#onClose(this.#explained(reason)),
    });
    if (this.#stream.whenConnected === undefined) this.#held = undefined;
    else this.#stream.whenConnected(() => this.#onConnected());
  }

  /** If not, no attempt has left, and one that is forgotten never will. */
  get isConnected(): boolean {
    return this.#held === undefined;
  }

  get userCount(): number {
    return this.#users.size;
  }

  get isClosing(): boolean {
    return this.#isClosing;
  }

  /** Resolves when the stream has closed; undefined unless it has taken batches with acks 0, which may wait in it until then. */
  get drained(): Promise<void> | undefined {
    return this.#unconfirmedMs > -Infinity ? this.#closed.promise : undefined;
  }

  /** Time at which the last user has left; Infinity while it has users. */
  get unusedSinceMs(): number {
    return this.#unusedSinceMs;
  }

  join(user: StreamUser): void {
    this.#users.add(user);
    this.#unusedSinceMs = Infinity;
    user.onThrottle(this.#address, Math.max(this.#throttledUntilMs - this.#ports.clock.nowMs(), 0));
  }

  /** Removes a user that waits for no response. A stream that may be stuck is not left to the next one. */
  leave(user: StreamUser): void {
    this.#users.delete(user);
    if (this.#users.size > 0) return;
    this.#unusedSinceMs = this.#ports.clock.nowMs();
    this.#blockedSinceMs = Infinity;
    if (this.#isInDoubt && this.#unusedSinceMs >= this.#throttledUntilMs)
      this.close({ code: 'cancelled', message: 'its batches were given up' });
  }

  /** Whether the stream accepts batches now. If not, the caller counts as waiting until `onReady`. */
  ready({ limits }: StreamUser): boolean {
    // A batch with acks 0 counts as delivered when it is accepted.
    const hasRoom = this.#held === undefined ? this.#stream.ready() : limits.acks !== 0 && this.#held.length < HELD_MAX;
    const isReady = !this.#isClosing && hasRoom;
    this.#blockedSinceMs = isReady ? Infinity : Math.min(this.#blockedSinceMs, this.#ports.clock.nowMs());
    return isReady;
  }

  /** Returns the broker if it is overdue, or gets batches with acks 0, whose loss nothing else would show. */
  suspect(nowMs: number): Suspect | undefined {
    const address = this.#address;
    if (this.isOverdue(nowMs)) return { address, everyMs: OVERDUE_LOOK_MS };
    return nowMs - this.#unconfirmedMs < QUIET_LOOK_MS ? { address, everyMs: QUIET_LOOK_MS } : undefined;
  }

  isOverdue(nowMs: number): boolean {
    const [oldest] = this.#pending.values();
    const sinceMs = Math.max(Math.min(oldest?.sentMs ?? Infinity, this.#blockedSinceMs), this.#throttledUntilMs);
    return nowMs - sinceMs >= patienceMs(this.#responseMs);
  }

  /** Sends the attempts in order. With acks 0 there is no response, and `onEnd` is not called. */
  send(user: StreamUser, attempts: readonly ProduceAttempt[]): void {
    const sentMs = this.#ports.clock.nowMs();
    const { requestBytesMax, requestTimeoutMs: timeoutMs } = user.limits;
    if (this.#users.size > 1 && this.#users.delete(user)) this.#users.add(user);
    const items = attempts.map((attempt) => {
      const correlation = this.#correlations.next(this.#pending);
      if (attempt.item.acks !== 0) this.#pending.set(correlation, { attempt, sentMs, timeoutMs });
      else this.#unconfirmedMs = sentMs;
      return { ...attempt.item, correlation };
    });
    if (this.#held === undefined) this.#write({ items, requestBytesMax });
    else this.#held.push({ items, requestBytesMax });
    this.#watch();
  }

  #write({ items: all, requestBytesMax }: BoundedProduceRequest): void {
    const isThrottled =
      this.#throttledUntilMs > 0 && this.#ports.clock.nowMs() < this.#throttledUntilMs + QUOTA_WINDOW_MS;
    const bytesMax = isThrottled ? Math.min(requestBytesMax, THROTTLED_MESSAGE_BYTES_MAX) : requestBytesMax;
    let items: ProduceItem[] = [];
    let messageBytes = 0;
    for (const item of all) {
      if (items.length > 0 && messageBytes + item.records.length > bytesMax) {
        this.#stream.send({ items, requestBytesMax });
        items = [];
        messageBytes = 0;
      }
      items.push(item);
      messageBytes += item.records.length;
    }
    if (items.length > 0) this.#stream.send({ items, requestBytesMax });
  }

  #onConnected(): void {
    if (this.#isClosing) return;
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const { items, requestBytesMax } of held)
      this.#write({ items: items.filter(({ correlation }) => this.#pending.has(correlation)), requestBytesMax });
    this.#onReady();
  }

  #onReady(): void {
    this.#blockedSinceMs = Infinity;
    for (const user of this.#users) user.onReady();
  }

  /** Ignores future responses for these batches. */
  forget(batches: ReadonlySet<ProducerBatch>): void {
    for (const [correlation, { attempt }] of this.#pending) {
      if (!batches.has(attempt.batch)) continue;
      this.#pending.delete(correlation);
      this.#isInDoubt = this.isConnected;
    }
  }

  /**
   * Forgets batches that go to a new leader. An overdue stream that has no others is closed: it may be stuck for good, and
   * the broker may lead again later.
   */
  takeBack(batches: ReadonlySet<ProducerBatch>): void {
    const wasOverdue = this.isOverdue(this.#ports.clock.nowMs());
    this.forget(batches);
    if (wasOverdue && this.#pending.size === 0) this.close({ code: 'cancelled', message: 'another broker leads now' });
  }

  close(reason?: RpcCloseReason): void {
    if (this.#isClosing) return;
    this.#beginClosing();
    this.#stream.close(reason);
  }

  #beginClosing(): void {
    this.#isClosing = true;
    this.#timer?.cancel();
    this.#onClosing();
  }

  #onThrottle(leftMs: number): void {
    const nowMs = this.#ports.clock.nowMs();
    this.#throttledUntilMs = leftMs > 0 ? nowMs + leftMs : Math.min(this.#throttledUntilMs, nowMs);
    for (const user of this.#users) user.onThrottle(this.#address, leftMs);
  }

  #onResult(result: ProduceResult): void {
    const pending = this.#pending.get(result.correlation);
    if (pending === undefined) return;
    this.#pending.delete(result.correlation);
    this.#responseMs = this.#ports.clock.nowMs() - pending.sentMs;
    pending.attempt.onEnd(result);
  }

  #explained(reason: RpcCloseReason): RpcCloseReason {
    if (reason instanceof AdvertisedAddressError) return reason;
    const address = this.#address;
    if (!this.isConnected) return unconnected(reason, address);
    return reason.message.includes(address) ? reason : { ...reason, message: `${reason.message} (at ${address})` };
  }

  #onClose(reason: RpcCloseReason): void {
    if (!this.#isClosing) this.#beginClosing();
    this.#closed.resolve();
    const unanswered = [...this.#pending.values()];
    this.#pending.clear();
    for (const user of this.#users) user.onClose(this.#address, reason);
    this.#users.clear();
    // The `onDelivery` of one batch may close the producer of another.
    for (const { attempt } of unanswered) if (attempt.batch.inFlight) attempt.onEnd(reason);
  }

  #watch(): void {
    if (this.#timer !== undefined || this.#isClosing || this.#pending.size === 0) return;
    this.#timer = this.#ports.timers.after(CHECK_MS, () => {
      // After a stall of this process, responses may be waiting in the socket. Those are read first.
      this.#ports.timers.afterPoll(() => this.#judge());
    });
  }

  #judge(): void {
    this.#timer = undefined;
    const nowMs = this.#ports.clock.nowMs();
    for (const { sentMs, timeoutMs } of this.#pending.values()) {
      if (nowMs - Math.max(sentMs, this.#throttledUntilMs) < timeoutMs) continue;
      this.close({ code: 'deadline', message: `no response from ${this.#address} within ${Math.ceil(timeoutMs)} ms` });
      return;
    }
    this.#watch();
  }
}
