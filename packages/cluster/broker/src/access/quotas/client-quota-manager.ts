import { type Clock, gauge, type MetricSample, type Timers, TokenBucket } from '@moldau/base';
import type { ClientLimit, ClientQuotaKey, QuotaClient, QuotaImage, ReachedLimit } from './client-limit.ts';
import { ClientThrottle } from './client-throttle.ts';
import { IdleTable } from './idle-table.ts';
import { LimitTable } from './limit-table.ts';
import { SAMPLE_MS, SampledRate } from './sampled-rate.ts';

// Quotas of clients (KIP-13, KIP-55, KIP-124, KIP-599). A client over its quota is not rejected but slowed down: the
// broker reads nothing more from its connection until the rate is within the limit again.
//
//   handler ──charge──> ClientThrottle ──> ClientQuotaManager ──> LimitTable: which limit, shared by which clients
//                            │                       └──> SampledRate, TokenBucket: how long until the rate fits
//                            └──> pauses the connection, and resumes it

/** Rates that a broker keeps. Above it the least recently used one is forgotten, and its clients begin a new one. */
const RATES_MAX = 10_000;
/** An unused rate is forgotten after this time, as in Kafka. */
const RATE_IDLE_MS = 3_600_000;
/** Unused rate that may accumulate: Kafka's `controller.quota.window.num` samples of a second each. */
const BURST_SECONDS = 11;
/** A client that uses too much processing time waits for at most one sample, as in Kafka (KIP-124). */
const TIME_DELAY_MS_MAX = SAMPLE_MS;
/**
 * A consumer with a quota gets at most the bytes of this time at once, or one batch. Kafka allows those of ten seconds.
 * But a response that does not fit the quota waits until older ones no longer count, so with large responses a consumer
 * would get only half of its quota.
 */
const RESPONSE_MS_MAX = 200;

/** The recent usage of the clients that share a limit. */
class QuotaUsage {
  readonly limit: Pick<ClientLimit, 'key' | 'user' | 'clientId'>;
  readonly rate = new SampledRate();
  /** For rare, uneven events (KIP-599). */
  readonly bucket = new TokenBucket(BURST_SECONDS);
  readonly throttleMs = new SampledRate();
  /** End of the longest wait, and the limit that caused it. */
  #wait = { untilMs: 0, perSecond: 0 };

  constructor(limit: ClientLimit) {
    this.limit = limit;
  }

  delayMs({ key, perSecond }: ClientLimit, nowMs: number): number {
    if (key === 'controller_mutation_rate') return this.bucket.delayMs(perSecond, nowMs);
    const delayMs = this.rate.delayMs(perSecond, nowMs);
    // A sample expires after eleven seconds, also one of a request that has cost more. The bucket keeps that debt.
    if (key === 'producer_byte_rate') return Math.max(delayMs, this.bucket.delayMs(perSecond, nowMs));
    return key === 'request_percentage' ? Math.min(delayMs, TIME_DELAY_MS_MAX) : delayMs;
  }

  throttled({ perSecond }: ClientLimit, delayMs: number, nowMs: number): void {
    this.throttleMs.add(delayMs, nowMs);
    const untilMs = nowMs + delayMs;
    if (perSecond !== this.#wait.perSecond || untilMs > this.#wait.untilMs) this.#wait = { untilMs, perSecond };
  }

  /** Returns the rest of the longest wait, unless the limit has changed since. */
  waitMs({ perSecond }: ClientLimit, nowMs: number): number {
    return perSecond === this.#wait.perSecond ? Math.max(0, this.#wait.untilMs - nowMs) : 0;
  }
}

/** Enforces the quotas of clients on this broker, for both protocols. */
export class ClientQuotaManager {
  /** Tells the timeline that a limit has made a client wait. */
  readonly reached: (limit: ReachedLimit) => void;
  readonly #ports: { readonly clock: Clock; readonly timers: Timers };
  readonly #limits: LimitTable;
  readonly #usages = new IdleTable<QuotaUsage>({ idleMs: RATE_IDLE_MS, sizeMax: RATES_MAX });
  readonly #paused = new Set<ClientThrottle>();

  /**
   * @param quotas returns the quotas in the metadata that the broker has applied
   * @param reached is called whenever a limit makes a client wait
   */
  constructor(
    ports: { readonly clock: Clock; readonly timers: Timers },
    quotas: () => QuotaImage,
    reached: (limit: ReachedLimit) => void,
  ) {
    this.reached = reached;
    this.#ports = ports;
    this.#limits = new LimitTable(quotas);
  }

  /** Whether the processing time of requests must be charged. */
  get limitsTime(): boolean {
    return this.#limits.limitsTime;
  }

  /** Opens the throttle of a connection. `steer` is called when it must pause and when it may continue. */
  open(steer: (isPaused: boolean) => void): ClientThrottle {
    return new ClientThrottle(this.#ports, this, this.#paused, steer);
  }

  /** Called after a change of quotas: clients that wait now continue as soon as the new quotas allow it. */
  changed(): void {
    for (const throttle of [...this.#paused]) throttle.reapplyQuotas();
  }

  /** Returns the limit of new connections per second from this host, or `undefined` if it has none. */
  connectionRateMax(host: string): number | undefined {
    return this.#limits.ofHost(host);
  }

  /** Returns the limit of a client per second, or `undefined` if it has none. */
  limit(key: ClientQuotaKey, client: QuotaClient): number | undefined {
    return this.#limits.ofClient(key, client)?.perSecond;
  }

  /** Returns the maximum size of a response to this consumer. One batch may be larger. */
  responseBytesMax(client: QuotaClient): number {
    const perSecond = this.limit('consumer_byte_rate', client);
    if (perSecond === undefined) return Number.POSITIVE_INFINITY;
    return Math.max(1, Math.floor((perSecond * RESPONSE_MS_MAX) / 1000));
  }

  /** Returns the rest of the longest wait of the clients that share this limit, in ms. */
  waitMs(key: ClientQuotaKey, client: QuotaClient): number {
    const limit = this.#limits.ofClient(key, client);
    return limit === undefined ? 0 : this.#usage(limit).waitMs(limit, this.#ports.clock.nowMs());
  }

  /** Returns the time after which the client's rate is within its limit, in ms. */
  delayMs(key: ClientQuotaKey, client: QuotaClient): number {
    const limit = this.#limits.ofClient(key, client);
    return limit === undefined ? 0 : this.#usage(limit).delayMs(limit, this.#ports.clock.nowMs());
  }

  /** Counts what a client has used. Returns how long it must wait, in ms. */
  charge(key: ClientQuotaKey, client: QuotaClient, amount: number): number {
    const limit = this.#limits.ofClient(key, client);
    if (limit === undefined) return 0;
    const usage = this.#usage(limit);
    const nowMs = this.#ports.clock.nowMs();
    usage.rate.add(amount, nowMs);
    if (key === 'controller_mutation_rate' || key === 'producer_byte_rate')
      usage.bucket.take(amount, limit.perSecond, nowMs);
    return usage.delayMs(limit, nowMs);
  }

  /** Takes back what was charged for a response that is not sent after all. */
  refund(key: ClientQuotaKey, client: QuotaClient, amount: number): void {
    const limit = this.#limits.ofClient(key, client);
    if (limit !== undefined) this.#usage(limit).rate.add(-amount, this.#ports.clock.nowMs());
  }

  /** Whether the client has used something of this quota lately. */
  hasUsed(key: ClientQuotaKey, client: QuotaClient): boolean {
    const limit = this.#limits.ofClient(key, client);
    return limit !== undefined && this.#usage(limit).rate.sum(this.#ports.clock.nowMs()) > 0;
  }

  /** Records that a connection of the client begins to wait. */
  throttled(key: ClientQuotaKey, client: QuotaClient, delayMs: number): void {
    const limit = this.#limits.ofClient(key, client);
    if (limit === undefined) return;
    this.#usage(limit).throttled(limit, delayMs, this.#ports.clock.nowMs());
    this.reached(limit);
  }

  /** Records that a request of the client was rejected because of a limit. */
  refused(key: ClientQuotaKey, client: QuotaClient): void {
    const limit = this.#limits.ofClient(key, client);
    if (limit !== undefined) this.reached(limit);
  }

  /** Rates and waits under the names of Kafka's metrics, for clients that have a quota. */
  *samples(): Iterable<MetricSample> {
    const nowMs = this.#ports.clock.nowMs();
    for (const { limit, rate, throttleMs } of this.#usages.values(nowMs)) {
      const { type, rateName, help } = METRICS[limit.key];
      const labels = { user: limit.user, client_id: limit.clientId };
      yield gauge(`kafka_server_${type}_${rateName}`, help, rate.perSecond(nowMs), labels);
      const average = 'Average throttle time in ms, of the requests that were throttled lately';
      yield gauge(`kafka_server_${type}_throttle_time`, average, throttleMs.average(nowMs), labels);
    }
  }

  #usage(limit: ClientLimit): QuotaUsage {
    const { key, user, clientId } = limit;
    // Both names may contain spaces.
    const name = `${key} ${user.length} ${user} ${clientId}`;
    return this.#usages.use(name, this.#ports.clock.nowMs(), () => new QuotaUsage(limit));
  }
}

const METRICS: Readonly<
  Record<ClientQuotaKey, { readonly type: string; readonly rateName: string; readonly help: string }>
> = {
  producer_byte_rate: { type: 'produce', rateName: 'byte_rate', help: 'Bytes per second from producers with a quota' },
  consumer_byte_rate: { type: 'fetch', rateName: 'byte_rate', help: 'Bytes per second to consumers with a quota' },
  request_percentage: {
    type: 'request',
    rateName: 'request_time',
    help: 'Processing time of clients with a quota, in percent of one thread',
  },
  controller_mutation_rate: {
    type: 'controllermutation',
    rateName: 'mutation_rate',
    help: 'Partitions per second that clients with a quota create and delete',
  },
};
