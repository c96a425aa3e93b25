/**
 * Decides which web pages may use a server. A page can make a browser send requests to loopback: a form or `fetch` with
 * the page's `Origin`, or any request under a name that the page's owner has pointed at 127.0.0.1.
 */
import { isIP } from 'node:net';
import { isLoopback, parseAddress } from '@moldau/base';
import type { MiddlewareHandler } from 'hono';
import { HttpError } from '../http-error.ts';
import type { ListenOptions } from './listen-options.ts';

const EXPOSED_HEADERS = 'etag, location, retry-after, idempotent-replayed';
/** Probes and scrapers dial an address. Unlike a name, the owner of a page cannot point that at this server. */
const PROBED_PATHS = ['/health', '/livez', '/metrics'];

export function originGuard(options: ListenOptions & { readonly listen: string }): MiddlewareHandler {
  const { corsOrigins = [] } = options;
  const allowedHosts = (options.allowedHosts ?? []).map(nameOf);
  // A port of a container may be published on loopback, though the server listens on all addresses.
  const checksHost = allowedHosts.length > 0 || isLoopback(parseAddress(options.listen).host);
  return async (c, next) => {
    const host = c.req.header('host') ?? '';
    const isProbe = PROBED_PATHS.includes(c.req.path) && isIP(nameOf(host)) !== 0;
    if (checksHost && !isProbe && !isLoopback(nameOf(host)) && !allowedHosts.includes(nameOf(host)))
      throw new HttpError(403, 'HOST_NOT_ALLOWED', 'the header Host must be localhost, or a name of --allow-host');
    const origin = c.req.header('origin');
    if (origin === undefined || origin.replace(/^https?:\/\//, '') === host) return await next();
    const isNamed = corsOrigins.includes(origin);
    if (!isNamed && !corsOrigins.includes('*'))
      throw new HttpError(403, 'ORIGIN_NOT_ALLOWED', 'pages of this origin may not call the server: see --cors-origin');
    const method = c.req.header('access-control-request-method');
    if (c.req.method === 'OPTIONS' && method !== undefined) {
      c.res = c.body(null, 204, {
        'access-control-allow-methods': 'GET, POST, PUT, PATCH, DELETE',
        'access-control-allow-headers': c.req.header('access-control-request-headers') ?? '',
        'access-control-max-age': '600',
      });
    } else await next();
    c.header('access-control-allow-origin', isNamed ? origin : '*');
    c.header('access-control-expose-headers', EXPOSED_HEADERS);
    c.header('vary', 'origin', { append: true });
    // The browser adds a login that it remembers only for the origins that are named.
    if (isNamed) c.header('access-control-allow-credentials', 'true');
  };
}

function nameOf(host: string): string {
  return host
    .toLowerCase()
    .replace(/:\d*$/, '')
    .replace(/^\[(.*)\]$/, '$1');
}
