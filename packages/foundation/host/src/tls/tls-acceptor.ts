/**
 * The server's side of TLS for one listener. It stands between a listening server of Node and that server's own
 * handling of connections, so TCP, HTTP and HTTP/2 share it, and a listener without TLS does not pass through it.
 *
 * States of a connection: waiting for its first byte -> in the handshake -> arrived -> authenticated. A connection whose
 * first byte is not TLS arrives at once. Until the last state, connections are limited in time and number.
 */
import { constants } from 'node:crypto';
import { type Server, Socket } from 'node:net';
import { createServer, type SecureContextOptions, type TLSSocket, type Server as TlsServer } from 'node:tls';
import { ConnectionCount, type ConnectionLimits, userPrincipal } from '@moldau/base';
import { runningDeadline } from '../running-deadline.ts';
import { sendSignOfLife } from '../sign-of-life.ts';
import { takeConnections } from '../take-connections.ts';
import { subjectName } from './subject-name.ts';
import { tlsErrorText } from './tls-dialer.ts';

/** Limits of the connections of one listener that have not authenticated. */
interface UnauthenticatedLimits extends ConnectionLimits {
  readonly timeoutMs: number;
  /** Concurrent gRPC calls of each connection that has not logged in. */
  readonly callsMax: number;
}

/** TLS of one listener. */
export interface TlsListenerOptions {
  /** Called for each connection. It returns the same object until the certificates change. */
  credentials(): SecureContextOptions;
  readonly clientAuth: 'none' | 'requested' | 'required';
  /** Whether the listener also serves connections without TLS, while a cluster moves to TLS. */
  readonly isOptional: boolean;
  readonly limits: UnauthenticatedLimits;
  /** Returns undefined if no rule maps the subject. */
  principalOf(subject: string): string | undefined;
  /** Set on the listeners that nodes connect to. They ask for a certificate whatever `clientAuth` is. */
  readonly isNode?: ((subject: string) => boolean) | undefined;
  /** Reports a connection without TLS that is served. Returns the function that reports its end. */
  onPlaintext(): () => void;
  onRefused(rejection: { readonly peer: string; readonly reason: string }): void;
}

/** A connection after its handshake. */
export interface Arrival {
  /** A socket without TLS is paused, because its first bytes were read and put back. */
  readonly socket: Socket;
  /** Undefined without TLS. */
  readonly tls: { readonly principal: string | undefined; readonly isNode: boolean } | undefined;
  /** Why the connection must not be served. The receiver closes it, after it has told the client if it can. */
  readonly rejection: string | undefined;
  /** Ends the limits of unauthenticated connections for this one. */
  readonly authenticated: () => void;
  /** Says whether the connection is ready, but has had no reason to log in. The time limit then closes it without a report. */
  readonly setUnused: (isUnused: boolean) => void;
  /** Passes the socket to the server's own handling of connections. */
  readonly handOver: () => void;
}

/** The first byte of a TLS client. No request of HTTP begins with it, and no Kafka request below 352 MiB. */
const HANDSHAKE_RECORD = 0x16;

/** Turns off resumption and renegotiation, so each connection shows its certificate once, to the current trust store. */
const SECURE_OPTIONS = constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION;

interface Unauthenticated {
  readonly raw: Socket;
  readonly release: () => void;
  readonly arrive: (outcome: Pick<Arrival, 'socket' | 'tls' | 'rejection'>) => void;
}

export class TlsAcceptor {
  readonly #options: TlsListenerOptions;
  readonly #protocol: 'h2' | 'http/1.1' | undefined;
  readonly #count: ConnectionCount;
  readonly #unauthenticated = new Map<string, Unauthenticated>();
  #current: { readonly credentials: SecureContextOptions; readonly server: TlsServer } | undefined;

  /** @param protocol the name for ALPN */
  constructor(options: TlsListenerOptions, protocol?: 'h2' | 'http/1.1') {
    this.#options = options;
    this.#protocol = protocol;
    this.#count = new ConnectionCount(options.limits);
  }

  /** Takes over the new connections of the server. */
  guard(server: Server, onArrival: (arrival: Arrival) => void): void {
    const handOver = takeConnections(server, (raw) =>
      this.#accept(raw, (arrival) => onArrival({ ...arrival, handOver: () => handOver(arrival.socket) })),
    );
  }

  /** Closes the connections that have not authenticated. */
  close(): void {
    for (const { raw } of this.#unauthenticated.values()) raw.destroy();
  }

  #accept(raw: Socket, onArrival: (arrival: Omit<Arrival, 'handOver'>) => void): void {
    const peer = raw.remoteAddress ?? 'unknown';
    const { timeoutMs } = this.#options.limits;
    const reject = (reason: string): void => {
      this.#options.onRefused({ peer, reason });
      raw.destroy();
    };
    // A probe of the port connects and leaves, which is no rejection.
    const leave = (): void => void raw.destroy();
    raw.on('error', leave).once('end', leave);
    if (!this.#count.enter(peer)) {
      if (this.#protocol === 'h2') sendSignOfLife(raw);
      reject('max.unauthenticated.connections or max.unauthenticated.connections.per.ip is reached');
      return;
    }
    const key = connectionKey(raw);
    let isUnused = false;
    const setUnused = (value: boolean): void => {
      isUnused = value;
    };
    const timer = runningDeadline(timeoutMs, () => {
      if (isUnused) leave();
      else reject(`the client has not authenticated within ${timeoutMs} ms`);
    });
    const release = (): void => {
      if (this.#unauthenticated.get(key)?.raw !== raw) return;
      this.#unauthenticated.delete(key);
      this.#count.leave(peer);
      timer.cancel();
    };
    const arrive: Unauthenticated['arrive'] = (outcome) => {
      if (outcome.rejection !== undefined) this.#options.onRefused({ peer, reason: outcome.rejection });
      onArrival({ ...outcome, authenticated: release, setUnused });
    };
    // The system can use the port of a lost connection again before Node has reported the loss.
    const lost = this.#unauthenticated.get(key);
    lost?.raw.destroy();
    lost?.release();
    this.#unauthenticated.set(key, { raw, release, arrive });
    raw.once('close', release).once('data', (first: Buffer) => {
      raw.off('end', leave).pause().unshift(first);
      if (first[0] === HANDSHAKE_RECORD) {
        this.#tlsServer().emit('connection', raw);
      } else if (this.#options.isOptional) {
        raw.once('close', this.#options.onPlaintext());
        arrive({ socket: raw, tls: undefined, rejection: undefined });
      } else {
        arrive({ socket: raw, tls: undefined, rejection: 'the listener requires TLS, and the client does not use it' });
      }
    });
  }

  /** Returns a server that only performs handshakes: it does not listen. */
  #tlsServer(): TlsServer {
    const credentials = this.#options.credentials();
    if (this.#current?.credentials === credentials) return this.#current.server;
    const { clientAuth, isNode } = this.#options;
    const server = createServer({
      ...credentials,
      secureOptions: SECURE_OPTIONS,
      ALPNProtocols: this.#protocol && [this.#protocol],
      requestCert: clientAuth !== 'none' || isNode !== undefined,
      // Makes OpenSSL send an alert to a client without a certificate. gRPC tells its clients the reason itself.
      rejectUnauthorized: clientAuth === 'required' && this.#protocol !== 'h2',
    });
    server.on('secureConnection', (socket) => {
      socket.on('error', () => socket.destroy());
      const connection = this.#unauthenticated.get(connectionKey(socket));
      if (connection === undefined) socket.destroy();
      else connection.arrive({ socket, ...this.#identify(socket) });
    });
    server.on('tlsClientError', (error, socket) => {
      const reason = socket.authorizationError
        ? untrustedCertificateText(socket)
        : `the handshake failed: ${tlsErrorText(error)}`;
      this.#options.onRefused({ peer: peerOf(socket), reason });
      socket.destroy();
    });
    this.#current = { credentials, server };
    return server;
  }

  #identify(socket: TLSSocket): Pick<Arrival, 'tls' | 'rejection'> {
    const { clientAuth, isNode } = this.#options;
    const nobody = (rejection?: string): Pick<Arrival, 'tls' | 'rejection'> => ({
      tls: { principal: undefined, isNode: false },
      rejection,
    });
    // Not getPeerX509Certificate(): in early releases of Node 26, each call leaks the peer's chain.
    const presented = socket.getPeerCertificate();
    const certificate = Object.hasOwn(presented, 'raw') ? presented : undefined;
    const subject = certificate !== undefined && socket.authorized ? subjectName(certificate) : undefined;
    if (subject !== undefined && isNode?.(subject)) {
      return { tls: { principal: userPrincipal(subject), isNode: true }, rejection: undefined };
    }
    if (clientAuth === 'none' || (clientAuth === 'requested' && certificate === undefined)) return nobody();
    if (certificate === undefined) return nobody('the listener requires a client certificate');
    if (!socket.authorized) return nobody(untrustedCertificateText(socket));
    if (subject === undefined) return nobody('the client certificate has no subject');
    const principal = this.#options.principalOf(subject);
    if (principal === undefined) return nobody(`no rule of ssl.principal.mapping.rules matches ${subject}`);
    return { tls: { principal, isNode: false }, rejection: undefined };
  }
}

/** Identifies a TCP connection among those of one listener. */
export function connectionKey(ends: {
  readonly localAddress?: string | undefined;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
}): string {
  return `${ends.localAddress} ${ends.remoteAddress} ${ends.remotePort}`;
}

function untrustedCertificateText(socket: TLSSocket): string {
  return `the server does not accept the client certificate (${String(socket.authorizationError)})`;
}

/** A closed TLS socket has no address. The socket under it remembers the one that was read at its accept. */
function peerOf(socket: TLSSocket): string {
  const raw: unknown = Reflect.get(socket, '_parent');
  return (raw instanceof Socket ? raw : socket).remoteAddress ?? 'unknown';
}
