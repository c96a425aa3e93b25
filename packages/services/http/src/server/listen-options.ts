import { isLoopback } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { parseListenAddress } from '@moldau/host/http';

/** A certificate with its chain, and its key, as PEM. */
export interface Certificate {
  readonly cert: string | Uint8Array;
  readonly key: string | Uint8Array;
}

export interface ServerTls extends Certificate {
  /** The server calls it every 2 s, and shows the result to new connections. Default: the certificate stays. */
  readonly reread?: (() => Promise<Certificate>) | undefined;
}

/** Where a server listens, and for whom. The options of the gateway, the registry and the console include these. */
export interface ListenOptions {
  /** `host:port`; port 0 takes a free one. Default: the server's own port on 127.0.0.1. */
  readonly listen?: string | undefined;
  /** Default: no TLS. */
  readonly tls?: ServerTls | undefined;
  /** Allows an address other than loopback without TLS or without logins. */
  readonly insecure?: boolean | undefined;
  /** Origins whose pages may call the server, such as `https://shop.example`, or `*` for all. Default: none. */
  readonly corsOrigins?: readonly string[] | undefined;
  /** Names for the header Host besides those of loopback. With any, or on loopback, the server rejects all others. */
  readonly allowedHosts?: readonly string[] | undefined;
}

/**
 * Checks the options. `serveHttp` calls it; a server may call it before it changes anything.
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkListen(options: ListenOptions & { readonly listen: string; readonly hasLogins: boolean }): void {
  const { listen, tls, insecure, hasLogins, corsOrigins = [], allowedHosts = [] } = options;
  const address = parseListenAddress(listen);
  if (address === undefined) reject(`the address to listen on must be HOST:PORT, not ${JSON.stringify(listen)}`);
  for (const origin of corsOrigins) {
    if (origin !== '*' && !(URL.canParse(origin) && origin === `${new URL(origin).protocol}//${new URL(origin).host}`))
      reject(`${JSON.stringify(origin)} is not an origin: write it as https://shop.example, without a path`);
  }
  for (const host of allowedHosts) {
    if (!/^[^\s/*,@]+$/.test(host))
      reject(`${JSON.stringify(host)} is not the name of one host: write it as shop.example`);
  }
  if (isLoopback(address.host) || insecure === true || (tls !== undefined && hasLogins)) return;
  const missing = [...(tls ? [] : ['a certificate (--cert)']), ...(hasLogins ? [] : ['a cluster with logins'])];
  reject(
    `other machines can reach ${listen}, so the server needs ${missing.join(' and ')}. ` +
      'Listen on 127.0.0.1, or add --insecure on a network that you trust',
  );
}

function reject(message: string): never {
  throw new MoldauError('INVALID_ARGUMENT', message);
}
