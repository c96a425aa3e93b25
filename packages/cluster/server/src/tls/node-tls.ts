import type { MetricSample, MetricsSource, Ports, Timer } from '@moldau/base';
import { type KeyPair, TlsDialer, type TlsListenerOptions } from '@moldau/host';
import { eachOf } from '@moldau/settings';
import type { ListenerConfig } from '../listeners.ts';
import type { NodeConfig } from '../node-config.ts';
import { SecuredListener } from './secured-listener.ts';
import { readKeys, readTrust } from './store-reader.ts';
import type { StoreSource } from './tls-config.ts';
import { WatchedStore } from './watched-store.ts';

type TlsPorts = Pick<Ports, 'clock' | 'timers' | 'logger' | 'stopProcess'>;

/** TLS of a running node: loads its stores, keeps them current, and gives the production ports their options. */
export class NodeTls implements MetricsSource {
  /** Options of the gRPC and Kafka listeners, by their names. */
  readonly listeners: Map<string, TlsListenerOptions> = new Map();
  readonly admin: TlsListenerOptions | undefined;
  /** For connections to other nodes. */
  readonly dialer: TlsDialer | undefined;
  readonly #ports: TlsPorts;
  readonly #intervalMs: number;
  readonly #keyStores = new Map<string, WatchedStore<KeyPair>>();
  readonly #trustStores = new Map<string, WatchedStore<string>>();
  readonly #secured: SecuredListener[] = [];
  #timer: Timer | undefined;
  #isClosed = false;

  private constructor({ tls, listeners, settings }: NodeConfig, ports: TlsPorts) {
    this.#ports = ports;
    this.#intervalMs = settings.integer('ssl.reload.interval.ms');
    const limits = {
      timeoutMs: settings.integer('connection.authentication.timeout.ms'),
      connectionsMax: settings.integer('max.unauthenticated.connections'),
      connectionsPerAddressMax: settings.integer('max.unauthenticated.connections.per.ip'),
      callsMax: settings.integer('max.unauthenticated.calls'),
    };
    for (const each of tls.listeners) {
      const { listener, keyStore, trustStore, isNode } = each;
      const keys = sharedStore(this.#keyStores, keyStore, readKeys);
      const trust = trustStore && sharedStore(this.#trustStores, trustStore, readTrust);
      const secured = new SecuredListener(each, () => ({ ...keys.content, ca: trust?.content }), ports);
      this.#secured.push(secured);
      if (listener === listeners.admin) this.admin = secured.options(limits);
      else this.listeners.set(listener.name, secured.options(limits));
      if (each !== tls.dialsAs) continue;
      const checkHostName = settings.text('ssl.endpoint.identification.algorithm') !== '';
      this.dialer = new TlsDialer({ context: () => secured.context, checkHostName, isNode });
    }
  }

  /**
   * @param isServed selects the listeners of this process, since the supervisor of a unit serves the admin port
   * @throws ConfigError if a store cannot be used
   */
  static async open(
    config: NodeConfig,
    ports: TlsPorts,
    isServed: (listener: ListenerConfig) => boolean = () => true,
  ): Promise<NodeTls> {
    const listeners = config.tls.listeners.filter(({ listener }) => isServed(listener));
    const tls = new NodeTls({ ...config, tls: { ...config.tls, listeners } }, ports);
    if (listeners.length > 0) await tls.#refresh();
    return tls;
  }

  *samples(): Iterable<MetricSample> {
    for (const listener of this.#secured) yield* listener.samples();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  async #refresh(): Promise<void> {
    const stores = [...this.#keyStores.values(), ...this.#trustStores.values()];
    for (const store of stores) await store.refresh();
    // At the start there are no old stores to fall back on, and one message names all that cannot be used.
    if (this.#timer === undefined) eachOf(stores, (store) => store.content);
    for (const listener of this.#secured) await listener.refresh();
    if (this.#isClosed) return;
    this.#timer = this.#ports.timers.after(this.#intervalMs, () => void this.#refresh().catch(this.#ports.stopProcess));
  }
}

/** Returns one store for all listeners that name it, so that it is read and decrypted once. */
function sharedStore<Content>(
  stores: Map<string, WatchedStore<Content>>,
  source: StoreSource,
  parse: (bytes: Uint8Array, source: StoreSource) => Promise<Content>,
): WatchedStore<Content> {
  const key = JSON.stringify(source);
  const store = stores.get(key) ?? new WatchedStore(source, (bytes) => parse(bytes, source));
  stores.set(key, store);
  return store;
}
