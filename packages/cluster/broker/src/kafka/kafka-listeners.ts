import {
  type ByteListener,
  type ByteStream,
  type ByteStreamEvents,
  ConnectionCount,
  type Ports,
  parseAddress,
} from '@moldau/base';
import type { KafkaListenerConfig } from '../config.ts';
import { ConnectionRate } from './connection-rate.ts';
import { HostRates } from './host-rates.ts';
import { KafkaConnection, type KafkaConnectionContext } from './kafka-connection.ts';

/** Interval at which the time limits of connections are checked, in ms. Connections are closed at most this late. */
const CHECK_MS = 2000;
/**
 * Refused connections are logged once per interval, in ms. This prevents a flood of connections from flooding the log.
 */
const REJECTIONS_TOLD_MS = 10_000;
/** Maximum wait of a new connection, in ms. Above it the connection is refused: clients give up at about that time. */
const THROTTLE_MS_MAX = 10_000;

export interface KafkaListenersContext
  extends Omit<KafkaConnectionContext, 'listener' | 'sasl' | 'loggedIn' | 'closed' | 'unfinished'> {
  /** Current limit of new connections per second. */
  readonly connectionRateMax: () => number;
}

/** Name and address of an open listener. */
interface OpenListener {
  readonly name: string;
  /** `host:port` that clients connect to. */
  readonly address: string;
}

/** The listeners that Kafka clients connect to, and their connections. */
export class KafkaListeners {
  readonly #ports: Pick<Ports, 'byteStreams' | 'timers' | 'clock'>;
  readonly #context: Omit<KafkaConnectionContext, 'listener' | 'sasl'>;
  readonly #connections = new Set<KafkaConnection>();
  readonly #counts: ConnectionCount;
  /** Connections to SASL listeners that have not logged in, with the counts of their listener. */
  readonly #pending = new Map<KafkaConnection, ConnectionCount>();
  readonly #rate = new ConnectionRate();
  readonly #hostRates = new HostRates();
  readonly #connectionRateMax: () => number;
  readonly #byteListeners: ByteListener[] = [];
  readonly #listeners: OpenListener[] = [];
  #unfinishedBytes = 0;
  #rejections = 0;
  #rejectionsToldMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(ports: Pick<Ports, 'byteStreams' | 'timers' | 'clock'>, context: KafkaListenersContext) {
    this.#ports = ports;
    this.#connectionRateMax = context.connectionRateMax;
    this.#counts = new ConnectionCount(context.limits);
    this.#context = {
      ...context,
      loggedIn: (connection) => this.#endPending(connection),
      closed: (connection) => this.#closed(connection),
      unfinished: (bytes) => this.#countUnfinishedBytes(bytes),
    };
    this.#checkLater();
  }

  /** Open listeners, in the order of the configuration. */
  get listeners(): readonly OpenListener[] {
    return this.#listeners;
  }

  /** @throws ListenError */
  async open({ name, listenAddress, advertisedAddress, sasl }: KafkaListenerConfig): Promise<void> {
    const context = { ...this.#context, listener: name, sasl };
    const { pendingMax, pendingPerAddressMax } = context.authentication.settings;
    const pending =
      sasl && new ConnectionCount({ connectionsMax: pendingMax, connectionsPerAddressMax: pendingPerAddressMax });
    const listener = await this.#ports.byteStreams.listen({
      address: listenAddress,
      listener: name,
      open: (stream) => this.#accept(stream, context, pending),
    });
    this.#byteListeners.push(listener);
    this.#listeners.push({ name, address: advertisedAddress ?? listener.address });
  }

  async close(options: { readonly graceMs: number }): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#byteListeners.map((listener) => listener.close(options)));
  }

  #accept(stream: ByteStream, context: KafkaConnectionContext, pending: ConnectionCount | undefined): ByteStreamEvents {
    const { counters } = context;
    const host = hostOf(stream.peer);
    if (this.#counts.isFull(host)) return this.#reject(stream, 'too many connections');
    if (pending?.isFull(host)) {
      return this.#reject(stream, 'too many connections have not logged in');
    }
    const nowMs = this.#ports.clock.nowMs();
    const rates = this.#ratesOf(host, nowMs);
    const waits = rates.map(({ name: key, rate, perSecond }) => {
      const ms = rate.take(nowMs, perSecond);
      if (ms > 0) this.#context.quotas.reached({ key, perSecond, ...(rate !== this.#rate && { host }) });
      return ms;
    });
    const waitMs = Math.max(...waits);
    if (waitMs > THROTTLE_MS_MAX) {
      for (const { rate, perSecond } of rates) rate.giveBack(perSecond);
      const limits = rates.map(({ name }) => name).join(', ');
      return this.#reject(stream, `connections arrive too fast (${limits})`);
    }
    const connection = new KafkaConnection(context, stream);
    this.#connections.add(connection);
    this.#counts.enter(host);
    if (pending !== undefined) {
      this.#pending.set(connection, pending);
      pending.enter(host);
    }
    counters.connections++;
    counters.connectionsAccepted++;
    if (waitMs > 0) {
      counters.connectionsThrottled++;
      connection.delay(waitMs);
    }
    return connection;
  }

  /** Returns the limits that a new connection from this host counts for. */
  #ratesOf(
    host: string,
    nowMs: number,
  ): readonly { readonly name: string; readonly rate: ConnectionRate; readonly perSecond: number }[] {
    const ofAll = { name: 'max.connection.creation.rate', rate: this.#rate, perSecond: this.#connectionRateMax() };
    const perSecond = this.#context.quotas.connectionRateMax(host);
    if (perSecond === undefined) return [ofAll];
    return [ofAll, { name: 'connection_creation_rate', rate: this.#hostRates.of(host, nowMs), perSecond }];
  }

  #reject(stream: ByteStream, reason: string): ByteStreamEvents {
    this.#context.counters.connectionsRefused++;
    this.#refused(stream.peer, reason);
    stream.destroy();
    return IGNORED_EVENTS;
  }

  #refused(peer: string, reason: string): void {
    this.#rejections++;
    const nowMs = this.#ports.clock.nowMs();
    if (nowMs - this.#rejectionsToldMs < REJECTIONS_TOLD_MS) return;
    const fields = { peer, reason, connections: this.#connections.size, refused: this.#rejections };
    this.#context.logger.warn('Kafka connections are refused', fields);
    this.#rejectionsToldMs = nowMs;
    this.#rejections = 0;
  }

  #closed(connection: KafkaConnection): void {
    if (!this.#connections.delete(connection)) return;
    this.#context.counters.connections--;
    this.#counts.leave(hostOf(connection.peer));
    this.#endPending(connection);
  }

  #endPending(connection: KafkaConnection): void {
    this.#pending.get(connection)?.leave(hostOf(connection.peer));
    this.#pending.delete(connection);
  }

  /**
   * Limits the memory of incomplete requests over all connections. Complete requests are limited by the bytes in
   * flight.
   */
  #countUnfinishedBytes(bytes: number): void {
    this.#unfinishedBytes += bytes;
    if (this.#unfinishedBytes <= this.#context.limits.unfinishedBytesMax) return;
    let largest: KafkaConnection | undefined;
    for (const connection of this.#connections) {
      if (connection.unfinishedBytes > (largest?.unfinishedBytes ?? 0)) largest = connection;
    }
    largest?.cut('incomplete requests hold too much memory, and this connection holds the most');
  }

  #checkLater(): void {
    this.#ports.timers.after(CHECK_MS, () => {
      // After a stall of this process, first read what arrived in the meantime.
      this.#ports.timers.afterPoll(() => {
        if (this.#isClosed) return;
        const nowMs = this.#ports.clock.nowMs();
        for (const connection of this.#connections) connection.check(nowMs);
        this.#checkLater();
      });
    });
  }
}

const IGNORED_EVENTS: ByteStreamEvents = {
  onBytes: () => undefined,
  onReady: () => undefined,
  onClose: () => undefined,
};

function hostOf(peer: string): string {
  return parseAddress(peer).host;
}
