import { canonicalIp, isIpAddress } from '@moldau/base';
import { quotaEntityKey } from '@moldau/metadata';
import type { QuotaClient } from './client-limit.ts';
import { type ClientLimit, type ClientQuotaKey, clientLimit, type QuotaImage } from './client-limit.ts';

/** Number of clients whose limits are kept. Above it they are looked up again. */
const CACHED_MAX = 10_000;
const CONNECTIONS = 'connection_creation_rate';
const DEFAULT_IP = quotaEntityKey([{ type: 'ip', name: undefined }]);

/** The limits in force, looked up once per client and version of the quotas. */
export class LimitTable {
  readonly #quotas: () => QuotaImage;
  #source: QuotaImage = new Map();
  /** By quota, user and client id. */
  readonly #clients = new Map<string, ClientLimit | undefined>();
  /** New connections per second, by canonical IP address. */
  readonly #addresses = new Map<string, number>();
  #limitsTime = false;

  constructor(quotas: () => QuotaImage) {
    this.#quotas = quotas;
  }

  /** Whether any client has a `request_percentage`. Otherwise the time of requests need not be measured. */
  get limitsTime(): boolean {
    this.#refresh();
    return this.#limitsTime;
  }

  ofClient(key: ClientQuotaKey, { principal, clientId }: QuotaClient): ClientLimit | undefined {
    const quotas = this.#refresh();
    if (quotas.size === 0) return undefined;
    const cacheKey = `${key} ${principal.length} ${principal} ${clientId}`;
    const cached = this.#clients.get(cacheKey);
    if (cached !== undefined || this.#clients.has(cacheKey)) return cached;
    const limit = clientLimit(quotas, key, { user: principal.slice(principal.indexOf(':') + 1), clientId });
    if (this.#clients.size >= CACHED_MAX) this.#clients.clear();
    this.#clients.set(cacheKey, limit);
    return limit;
  }

  /** Returns the limit of new connections per second from this host, or `undefined` if it has none. */
  ofHost(host: string): number | undefined {
    const quotas = this.#refresh();
    if (quotas.size === 0) return undefined;
    const own = isIpAddress(host) ? this.#addresses.get(canonicalIp(host)) : undefined;
    return own ?? quotas.get(DEFAULT_IP)?.values.get(CONNECTIONS);
  }

  #refresh(): QuotaImage {
    const quotas = this.#quotas();
    if (quotas === this.#source) return quotas;
    this.#source = quotas;
    this.#clients.clear();
    this.#addresses.clear();
    this.#limitsTime = false;
    for (const { entity, values } of quotas.values()) {
      if (values.has('request_percentage')) this.#limitsTime = true;
      const [part] = entity;
      const perSecond = values.get(CONNECTIONS);
      if (part?.type === 'ip' && part.name !== undefined && perSecond !== undefined)
        this.#addresses.set(canonicalIp(part.name), perSecond);
    }
    return quotas;
  }
}
