import type { SecureContext } from 'node:tls';
import { counter, gauge, type Logger, type MetricSample, type Ports, present } from '@moldau/base';
import type { TlsListenerOptions } from '@moldau/host';
import { ConfigError } from '@moldau/settings';
import { isWildcard } from '../address.ts';
import { advertisedHost, type Credentials, checkedCredentials, type Stores } from './credentials.ts';
import type { ListenerTls } from './tls-config.ts';

/** Interval between log lines about refused connections, which come in large numbers. */
const REJECTIONS_TOLD_MS = 10_000;

/** One listener with TLS: its current credentials and its metrics. */
export class SecuredListener {
  readonly tls: ListenerTls;
  readonly #stores: () => Stores;
  readonly #clock: Ports['clock'];
  readonly #logger: Logger;
  #credentials: Credentials | undefined;
  /** Why the latest stores are not in use. */
  #problem: string | undefined;
  #plaintextConnections = 0;
  #rejections = 0;
  #rejectionsToldMs = Number.NEGATIVE_INFINITY;

  constructor(tls: ListenerTls, stores: () => Stores, { clock, logger }: Pick<Ports, 'clock' | 'logger'>) {
    this.tls = tls;
    this.#stores = stores;
    this.#clock = clock;
    this.#logger = logger.child({ listener: tls.listener.name });
  }

  get context(): SecureContext {
    return this.#current.context;
  }

  options(limits: TlsListenerOptions['limits']): TlsListenerOptions {
    return {
      ...this.tls,
      limits,
      credentials: () => this.#current.options,
      onRefused: (rejection) => {
        this.#rejections++;
        if (this.#clock.nowMs() - this.#rejectionsToldMs < REJECTIONS_TOLD_MS) return;
        this.#rejectionsToldMs = this.#clock.nowMs();
        this.#logger.warn('TLS listener refused a connection', { ...rejection, refusalsTotal: this.#rejections });
      },
      onPlaintext: () => {
        this.#plaintextConnections++;
        return () => void this.#plaintextConnections--;
      },
    };
  }

  /** Takes changed stores for new connections. @throws ConfigError at the first call; later the old stores stay */
  async refresh(): Promise<void> {
    try {
      await this.#load(this.#stores());
      this.#problem = undefined;
    } catch (error) {
      if (!(error instanceof ConfigError) || this.#credentials === undefined) throw error;
      if (error.message !== this.#problem)
        this.#logger.error('certificates not reloaded: the old ones stay in use', { reason: error.message });
      this.#problem = error.message;
    }
  }

  *samples(): Iterable<MetricSample> {
    const labels = { listener: this.tls.listener.name };
    for (const [store, atMs] of Object.entries(this.#current.expiresAtMs)) {
      const help = 'Unix time at which the first certificate of a store in use expires.';
      yield gauge('moldau_tls_certificate_expiry_time_seconds', help, atMs / 1000, { ...labels, store });
    }
    yield gauge(
      'moldau_tls_reload_failed',
      '1 while a changed store cannot be used.',
      Number(this.#problem !== undefined),
      labels,
    );
    yield gauge(
      'moldau_tls_plaintext_connections',
      'Open connections without TLS on a listener of ssl.optional.listeners.',
      this.#plaintextConnections,
      labels,
    );
    yield counter(
      'moldau_tls_refused_connections_total',
      'Rejections for a handshake, a certificate, or a limit of unauthenticated connections.',
      this.#rejections,
      labels,
    );
  }

  get #current(): Credentials {
    return present(this.#credentials, 'the stores are loaded before a listener opens');
  }

  async #load(stores: Stores): Promise<void> {
    const old = this.#credentials;
    if (old?.options.cert === stores.cert && old.options.ca === stores.ca) return;
    const loaded = await checkedCredentials(this.tls, stores, this.#clock.wallMs());
    const host = advertisedHost(this.tls);
    if (old?.namesHost && !loaded.namesHost)
      throw new ConfigError(`${this.tls.keyStore.label} cannot be used: its certificate no longer names ${host}`);
    if (!loaded.namesHost && !isWildcard(host))
      this.#logger.warn('certificate does not name the advertised host: clients that check it will fail', { host });
    this.#credentials = loaded;
    const { serialNumber, validToDate } = loaded.certificate;
    this.#logger.info('certificates loaded', { serialNumber, validTo: validToDate.toISOString() });
  }
}
