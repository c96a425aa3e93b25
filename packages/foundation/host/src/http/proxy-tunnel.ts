/** Connections through an HTTP proxy. A request with TLS takes a tunnel (RFC 9110, 9.3.6), so the proxy cannot read it. */
import type { ClientRequest, OutgoingHttpHeaders } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { isIP } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import type { Duplex } from 'node:stream';
import { lookup } from '../name-lookup.ts';
import { http } from './node-http.ts';
import { ProxyError } from './proxy-settings.ts';
import { hostOfUrl, portOfUrl } from './url-address.ts';

/** The options of a request through a {@link TunnelAgent}. */
export interface TunnelOptions extends RequestOptions {
  readonly openTunnel?: () => Promise<Duplex>;
  readonly socket?: Duplex;
}

/** A pool of TLS connections, each within the tunnel that its first request has opened. */
export class TunnelAgent extends https.Agent {
  override createConnection(options: TunnelOptions, done: (error: Error | null, socket?: Duplex) => void): undefined {
    options
      .openTunnel?.()
      .then((socket): TunnelOptions => ({ ...options, socket }))
      .then((inTunnel) => done(null, super.createConnection(inTunnel) ?? undefined))
      .catch(done);
  }
}

/** Asks the proxy for a connection to the host of the URL. Rejects with ProxyError. */
export function openTunnel(proxy: URL, url: URL, signal: AbortSignal): Promise<Duplex> {
  const target = `${url.hostname}:${portOfUrl(url)}`;
  return new Promise((resolve, reject) => {
    requestToProxy(proxy, { method: 'CONNECT', path: target, signal, agent: false }, { host: target })
      .on('error', (error) => reject(proxyFailure(proxy, error)))
      .on('connect', ({ statusCode = 0 }, socket) => {
        if (statusCode >= 200 && statusCode < 300) return resolve(socket);
        socket.destroy();
        reject(proxyRejection(proxy, url, statusCode));
      })
      .end();
  });
}

/** Starts a request whose connection ends at the proxy, with the login in the proxy's URL. */
export function requestToProxy(proxy: URL, options: RequestOptions, headers: OutgoingHttpHeaders): ClientRequest {
  const host = hostOfUrl(proxy);
  const login = `${percentDecode(proxy.username)}:${percentDecode(proxy.password)}`;
  return (proxy.protocol === 'https:' ? https : http).request({
    ...options,
    host,
    port: portOfUrl(proxy),
    lookup,
    // Node would take the name from the header Host, which names the target.
    servername: isIP(host) === 0 ? host : '',
    headers: {
      ...headers,
      ...(login !== ':' && { 'proxy-authorization': `Basic ${Buffer.from(login).toString('base64')}` }),
    },
  });
}

/** Returns the error for a failed connection to the proxy. */
export function proxyFailure(proxy: URL, error: NodeJS.ErrnoException): ProxyError {
  return new ProxyError(`the connection to the proxy ${proxy.host} failed: ${error.message || error.code}`);
}

/** Returns the error for a status with which the proxy itself rejects a request. */
export function proxyRejection(proxy: URL, url: URL, status: number): ProxyError {
  const advice = status === 407 ? 'check the login in its URL' : 'allow the host there, or add it to NO_PROXY';
  return new ProxyError(`the proxy ${proxy.host} responded with ${status} for ${url.host}: ${advice}`);
}
