import { type Clock, INT32_MAX, type Timer, type Timers } from '@moldau/base';
import type { ClientQuotaKey, QuotaClient } from './client-limit.ts';
import type { ClientQuotaManager } from './client-quota-manager.ts';

/** Longest time of one timer, in ms. A longer pause sets another one: the timers of Node end after 24 days. */
const TIMER_MS_MAX = 3_600_000;

/** The quota that a connection waits for. */
interface Cause {
  readonly key: ClientQuotaKey;
  readonly client: QuotaClient;
}

/**
 * The throttle of one connection. Its client may use several quotas; the longest wait counts.
 *
 *     open ──over quota──> paused ──time is up, or the quotas have changed──> open
 *       any ──connection lost──> closed
 */
export class ClientThrottle {
  readonly #ports: { readonly clock: Clock; readonly timers: Timers };
  readonly #quotas: ClientQuotaManager;
  readonly #paused: Set<ClientThrottle>;
  readonly #steer: (isPaused: boolean) => void;
  #untilMs = 0;
  #isClosed = false;
  #timer: Timer | undefined;
  /** Undefined: the connection waits for the rate of new connections. */
  #cause: Cause | undefined;
  /** Limit of the cause when the pause began. */
  #perSecond: number | undefined;

  constructor(
    ports: { readonly clock: Clock; readonly timers: Timers },
    quotas: ClientQuotaManager,
    paused: Set<ClientThrottle>,
    steer: (isPaused: boolean) => void,
  ) {
    this.#ports = ports;
    this.#quotas = quotas;
    this.#paused = paused;
    this.#steer = steer;
  }

  get isPaused(): boolean {
    return this.#timer !== undefined;
  }

  /** Time for which the client should send nothing, in whole ms: `throttle_time_ms` of responses. */
  get leftMs(): number {
    if (!this.isPaused) return 0;
    return Math.min(INT32_MAX, Math.max(1, Math.ceil(this.#untilMs - this.#ports.clock.nowMs())));
  }

  /** Counts what the client has used, and pauses the connection if that is too much. */
  charge(key: ClientQuotaKey, client: QuotaClient, amount: number): void {
    this.#pause(this.#quotas.charge(key, client, amount), { key, client });
  }

  /** Does the work of a request, and counts its time if any client has a quota for it (KIP-124). */
  timed<T>(client: QuotaClient, work: () => T): T {
    if (!this.#quotas.limitsTime) return work();
    const { clock } = this.#ports;
    const startMs = clock.nowMs();
    const result = work();
    this.charge('request_percentage', client, ((clock.nowMs() - startMs) / 1000) * 100);
    return result;
  }

  /**
   * Whether a response with this many bytes is within the client's quota. If not, the connection is paused, and the
   * client must ask again. A response always fits if the client has received nothing lately. Otherwise a batch that is
   * larger than the quota allows within ten seconds would never arrive.
   */
  fits(client: QuotaClient, bytes: number): boolean {
    const key = 'consumer_byte_rate';
    const isFirst = !this.#quotas.hasUsed(key, client);
    const delayMs = this.#quotas.charge(key, client, bytes);
    this.#pause(delayMs, { key, client });
    if (delayMs === 0 || isFirst) return true;
    this.#quotas.refund(key, client, bytes);
    return false;
  }

  /**
   * Whether the client may create or delete this many partitions (KIP-599). A strict quota rejects while it is
   * exceeded. Otherwise the change is allowed and the client waits after it, because it does not know the error code.
   */
  allowsMutations(client: QuotaClient, partitions: number, { isStrict }: { readonly isStrict: boolean }): boolean {
    const cause = { key: 'controller_mutation_rate', client } as const;
    const delayMs = isStrict ? this.#quotas.delayMs(cause.key, client) : 0;
    if (delayMs > 0) {
      this.#pause(delayMs, cause);
      return false;
    }
    const overMs = this.#quotas.charge(cause.key, client, partitions);
    if (!isStrict) this.#pause(overMs, cause);
    return true;
  }

  /** Pauses a new connection while others of the client wait. Otherwise the client could avoid the wait. */
  inherit(key: ClientQuotaKey, client: QuotaClient): void {
    this.#pause(this.#quotas.waitMs(key, client), { key, client });
  }

  /** Pauses a connection that was opened too early. */
  wait(delayMs: number): void {
    this.#pause(delayMs, undefined);
  }

  /** Applies changed quotas to the current pause. It stays as it is if the limit is the same. */
  reapplyQuotas(): void {
    if (this.#cause === undefined) return;
    const { key, client } = this.#cause;
    const perSecond = this.#quotas.limit(key, client);
    if (perSecond === this.#perSecond) return;
    this.#perSecond = perSecond;
    this.#untilMs = this.#ports.clock.nowMs() + this.#quotas.delayMs(key, client);
    this.#await();
  }

  /** Called when the connection is lost. Requests that are still processed have no effect on it. */
  close(): void {
    this.#isClosed = true;
    this.#end();
  }

  #pause(delayMs: number, cause: Cause | undefined): void {
    if (delayMs === 0 || this.#isClosed) return;
    if (cause !== undefined) this.#quotas.throttled(cause.key, cause.client, delayMs);
    const untilMs = this.#ports.clock.nowMs() + delayMs;
    if (this.isPaused && untilMs <= this.#untilMs) return;
    const wasPaused = this.isPaused;
    this.#untilMs = untilMs;
    this.#cause = cause;
    this.#perSecond = cause && this.#quotas.limit(cause.key, cause.client);
    this.#await();
    if (!wasPaused) this.#steer(true);
  }

  /** Sets the timer for the end of the pause, or ends it. */
  #await(): void {
    this.#timer?.cancel();
    const leftMs = this.#untilMs - this.#ports.clock.nowMs();
    if (leftMs > 0) {
      this.#paused.add(this);
      this.#timer = this.#ports.timers.after(Math.min(leftMs, TIMER_MS_MAX), () => this.#await());
      return;
    }
    this.#end();
    this.#steer(false);
  }

  #end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#paused.delete(this);
  }
}
