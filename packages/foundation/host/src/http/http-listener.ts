import { once } from 'node:events';
import type { RequestListener, Server } from 'node:http';
import { createServer as createTlsServer, Server as TlsServer } from 'node:https';
import type { Socket } from 'node:net';
import { assert, ConnectionCount, type HostAndPort, parseAddress, peerHost } from '@moldau/base';
import type { Arrival, TlsAcceptor } from '../tls/tls-acceptor.ts';
import { trustAnchors } from '../tls/trust-anchors.ts';
import { http } from './node-http.ts';

const PORT_MAX = 65_535;
/** The default of Node. */
const BACKLOG_MIN = 511;
/** How often Node looks for requests that are too slow. Its default of 30 s is longer than most limits. */
const CHECK_INTERVAL_MS = 1_000;

/** The limits of one HTTP server. */
export interface HttpLimits {
  /** Further connections are closed. */
  readonly connectionsMax: number;
  /** Default: `connectionsMax`. */
  readonly connectionsPerAddressMax?: number;
  /** Time for the TLS handshake, and then for the headers of a request. A slower request gets 408. */
  readonly headersMsMax: number;
  /** Time for a request with its body; 0 if the handler limits that. Default: `headersMsMax`. */
  readonly requestMsMax?: number;
  /** Size of the URL and the headers. A larger request gets 431. Default 16 KiB. */
  readonly headerBytesMax?: number;
  /** Time for which a connection stays open between requests. Default 5,000. */
  readonly keepAliveMs?: number;
  /** Time for which a connection may carry no bytes, also while a handler works. Default: no limit. */
  readonly silenceMsMax?: number;
}

/** A certificate with its chain, and its key, as PEM. */
interface FixedTls {
  readonly cert: string | Uint8Array;
  readonly key: string | Uint8Array;
  /** Authorities of which each client needs a certificate. Default: clients need none. */
  readonly clientCa?: string | undefined;
}

/** The TLS of a node, whose certificates are renewed and whose clients have principals. */
interface NodeTls {
  readonly acceptor: TlsAcceptor;
  readonly onArrival: (arrival: Arrival) => void;
}

interface HttpListenerOptions {
  readonly limits: HttpLimits;
  /** Default: no TLS. */
  readonly tls?: FixedTls | NodeTls | undefined;
  readonly onRequest: RequestListener;
  /** Called with the address of a connection that was closed because of `connectionsMax`. */
  readonly onRefused?: (peer: string) => void;
}

/** The part that all HTTP servers share: the port, TLS, the limits of connections and headers, and the shutdown. */
export class HttpListener {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  /** @throws Error of OpenSSL if the certificate or the key cannot be used */
  constructor({ limits, tls, onRequest, onRefused }: HttpListenerOptions) {
    const { connectionsMax, connectionsPerAddressMax = connectionsMax, silenceMsMax = 0 } = limits;
    this.#server = nodeServer(limits, tls).on('request', onRequest).setTimeout(silenceMsMax);
    this.#server.maxConnections = connectionsMax;
    this.#server.on('drop', (dropped?: { remoteAddress?: string }) => onRefused?.(dropped?.remoteAddress ?? ''));
    const count = new ConnectionCount({ connectionsMax, connectionsPerAddressMax });
    this.#server.on('connection', (socket: Socket) => {
      const peer = peerHost(`${socket.remoteAddress ?? ''}:0`);
      if (!count.enter(peer)) return void socket.destroy();
      this.#sockets.add(socket);
      socket.once('close', () => {
        count.leave(peer);
        this.#sockets.delete(socket);
      });
    });
  }

  get connectionCount(): number {
    return this.#sockets.size;
  }

  /**
   * Opens the port, and returns its number. `onError` is called when a later connection cannot be accepted.
   * @throws the error of the operating system
   */
  async listen({ host, port }: HostAndPort, onError: (error: Error) => void): Promise<number> {
    // Browsers connect again all at once. The kernel drops those beyond the backlog.
    const backlog = Math.max(this.#server.maxConnections, BACKLOG_MIN);
    await once(this.#server.listen({ host, port, backlog }), 'listening');
    const bound = this.#server.on('error', onError).address();
    assert(typeof bound === 'object' && bound !== null, 'a TCP server has a port');
    return bound.port;
  }

  /** Replaces the certificate for new connections. @throws Error of OpenSSL, and then keeps the old one */
  renew({ cert, key, clientCa }: FixedTls): void {
    assert(this.#server instanceof TlsServer, 'the listener has a certificate of its own');
    this.#server.setSecureContext({
      cert: Buffer.from(cert),
      key: Buffer.from(key),
      ca: clientCa && trustAnchors(clientCa),
    });
  }

  /**
   * Closes the port and all connections. With `grace`, connections that are in use stay open for at most `msMax`: until
   * their clients have closed them, or until `finished` resolves.
   */
  async close(grace?: { readonly msMax: number; readonly finished?: Promise<unknown> }): Promise<void> {
    const closed = once(this.#server.close(), 'close');
    if (grace !== undefined) {
      let timer: NodeJS.Timeout | undefined;
      const late = new Promise((resolve) => {
        timer = setTimeout(resolve, grace.msMax);
      });
      await Promise.race([grace.finished ?? closed, late]);
      clearTimeout(timer);
    }
    // `closeAllConnections` of Node would miss those in a TLS handshake.
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }
}

/** Parses `host:port` as a user has written it. Returns undefined if the text is no such address. */
export function parseListenAddress(text: string): HostAndPort | undefined {
  const address = /^(\[[^\]]+\]|[^:]+):\d{1,5}$/.test(text) ? parseAddress(text) : undefined;
  return address !== undefined && address.port <= PORT_MAX ? address : undefined;
}

function nodeServer(limits: HttpLimits, tls: HttpListenerOptions['tls']): Server {
  const options = {
    headersTimeout: limits.headersMsMax,
    requestTimeout: limits.requestMsMax ?? limits.headersMsMax,
    maxHeaderSize: limits.headerBytesMax,
    keepAliveTimeout: limits.keepAliveMs,
    connectionsCheckingInterval: CHECK_INTERVAL_MS,
  };
  if (tls === undefined || 'acceptor' in tls) {
    const server = http.createServer(options);
    tls?.acceptor.guard(server, tls.onArrival);
    return server;
  }
  return createTlsServer({
    ...options,
    cert: Buffer.from(tls.cert),
    key: Buffer.from(tls.key),
    ca: tls.clientCa && trustAnchors(tls.clientCa),
    requestCert: tls.clientCa !== undefined,
    handshakeTimeout: limits.headersMsMax,
  });
}
