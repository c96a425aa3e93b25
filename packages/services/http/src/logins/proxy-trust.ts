import { hostIncludes, isIpAddress, type Logger, peerHost } from '@moldau/base';
import { type AdminOptions, type Client, MoldauError } from '@moldau/client';
import { describeProxyTrust, partsOf } from '@moldau/client/parts';
import type { HttpContext } from '../env.ts';
import { HttpError } from '../http-error.ts';

/** Different warnings that are logged. Callers can cause one for each of their addresses. */
const WARNINGS_MAX = 100;
/** An address with a port, as some load balancers write it. */
const WITH_PORT = /^(?:\[(.+)\]|([\d.]+))(?::\d+)?$/;

/** Knows whether the brokers take the addresses of callers from this server, and warns where ACLs cannot see them. */
export class ProxyTrust {
  readonly #logger: Logger;
  readonly #warnings = new Set<string>();
  /** `trusted.proxies` of the last broker that trusted this server. It stays if another one does not: each decides for itself. */
  #proxies: readonly string[] = [];
  #hasHostAcls = false;
  #hasAskedForAcls = false;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Asks a broker, with a client that forwards no address. @throws MoldauError */
  async refresh(client: Client, call: AdminOptions): Promise<void> {
    const trust = await describeProxyTrust(partsOf(client), call);
    if (trust === undefined) return await this.#warnIfAuthorizing(client, call);
    this.#hasHostAcls = trust.hasHostAcls;
    if (trust.trustedProxies.length > 0) this.#proxies = trust.trustedProxies;
    else if (trust.hasHostAcls) this.#warn('this server', `add ${trust.host} to trusted.proxies of all brokers`);
  }

  /**
   * Returns the address to pass on for a request; undefined if the brokers would ignore it. Each proxy appends its own peer
   * to X-Forwarded-For, so the last address that is no trusted proxy is the caller's. The caller can write those before it.
   *
   * @throws HttpError
   */
  addressOf({ env, req }: HttpContext): string | undefined {
    if (this.#proxies.length === 0) return undefined;
    let address = env.peer;
    for (const hop of req.header('x-forwarded-for')?.split(',').reverse() ?? []) {
      if (!this.#proxies.some((proxy) => hostIncludes(proxy, address))) {
        if (this.#hasHostAcls)
          this.#warn(
            'a sender of X-Forwarded-For',
            `if ${address} is your load balancer, add it to trusted.proxies of all brokers`,
          );
        break;
      }
      address = addressIn(hop.trim());
    }
    return address;
  }

  /** For brokers that take no addresses. It asks once, because a denial goes into their audit log. */
  async #warnIfAuthorizing(client: Client, call: AdminOptions): Promise<void> {
    if (this.#hasAskedForAcls) return;
    this.#hasAskedForAcls = true;
    try {
      await client.admin().describeAcls({ resourceType: 'cluster' }, call);
    } catch (error) {
      if (!(error instanceof MoldauError) || error.code === 'ABORTED') throw error;
      if (error.code === 'SECURITY_DISABLED' || error.code === 'UNSUPPORTED_VERSION') return;
    }
    this.#warn('this server', 'if you have such ACLs, use the gRPC address of a Moldau cluster, with trusted.proxies');
  }

  #warn(proxy: string, advice: string): void {
    if (this.#warnings.has(advice) || this.#warnings.size >= WARNINGS_MAX) return;
    this.#warnings.add(advice);
    const reason = `ACLs for hosts and subnets see the address of ${proxy}, and not those of its callers: ${advice}`;
    this.#logger.warn('http.caller_address_hidden', { reason });
  }
}

/** @throws HttpError, because the address of the proxy may have more rights than its caller */
function addressIn(hop: string): string {
  const [, ipv6, ipv4] = WITH_PORT.exec(hop) ?? [];
  const address = ipv6 ?? ipv4 ?? hop;
  if (isIpAddress(address)) return peerHost(`${address}:0`);
  throw new HttpError(
    400,
    'INVALID_ARGUMENT',
    'the header X-Forwarded-For must have IP addresses: check the proxy that writes it',
  );
}
