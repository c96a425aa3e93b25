import { connect, createServer, type Server, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import {
  type ByteListener,
  type ByteListenOptions,
  type ByteStream,
  type ByteStreamEvents,
  type ByteStreams,
  dialAddress,
  formatAddress,
  ListenError,
  parseAddress,
  type RpcCloseReason,
  type TlsClientOptions,
} from '@moldau/base';
import { borrowReads } from './borrowed-reads.ts';
import type { ConnectionGate } from './connection-gate.ts';
import { lookup } from './name-lookup.ts';
import { TlsAcceptor, type TlsListenerOptions } from './tls/tls-acceptor.ts';
import { TlsDialer, tlsRejection } from './tls/tls-dialer.ts';
import { writeParts } from './write-parts.ts';

/**
 * Above this number of queued bytes the writer is asked to wait. One large response fits, and a slow reader costs
 * little more.
 */
const HIGH_WATER_BYTES = 1024 * 1024;

/** Size of a read for a receiver that borrows the bytes. Most requests fit, and a receiver that pauses keeps no more. */
const BORROWED_BYTES_MAX = 256 * 1024;

/**
 * Nagle's algorithm is disabled: each turn of the event loop sends its bytes in few writes, and waiting for more would
 * only delay them.
 */
const SOCKET_OPTIONS = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 10_000 } as const;

const ENDED: RpcCloseReason = { code: 'ended', message: 'closed' };

export interface ByteStreamsOptions {
  /** TLS of the connections that this side makes. */
  readonly tls?: TlsClientOptions | undefined;
  /** TLS of listeners, by their names. */
  readonly listeners?: ReadonlyMap<string, TlsListenerOptions>;
  /** Shared by all listeners of a process. Default: descriptors are no limit. */
  readonly gate?: ConnectionGate;
}

/** TCP connections, with or without TLS. */
export class NodeByteStreams implements ByteStreams {
  readonly #dialer: TlsDialer | undefined;
  readonly #listeners: ByteStreamsOptions['listeners'];
  readonly #gate: ConnectionGate | undefined;

  /** @throws Error of OpenSSL if a key, a certificate or the passphrase of `tls` is wrong */
  constructor({ tls, listeners, gate }: ByteStreamsOptions = {}) {
    this.#dialer = tls && TlsDialer.of(tls);
    this.#listeners = listeners;
    this.#gate = gate;
  }

  async listen({ address, listener = '', open }: ByteListenOptions): Promise<ByteListener> {
    const { host, port } = parseAddress(dialAddress(address));
    const sockets = new Set<SocketStream>();
    const serve = (socket: Socket, principal?: string): void => {
      const stream = new SocketStream(socket, () => sockets.delete(stream), principal);
      sockets.add(stream);
      stream.start(open(stream));
    };
    const server = createServer({ ...SOCKET_OPTIONS, highWaterMark: HIGH_WATER_BYTES }, serve);
    const options = this.#listeners?.get(listener);
    const acceptor = options && new TlsAcceptor(options);
    acceptor?.guard(server, ({ socket, tls, rejection, authenticated }) => {
      // A login that follows is limited by the code that performs it.
      authenticated();
      if (rejection === undefined) serve(socket.resume(), tls?.principal);
      else socket.destroy();
    });
    this.#gate?.guard(server, 'kafka', listener);
    const bound = formatAddress({
      host: parseAddress(address).host,
      port: await bind(server, address, { host, port }),
    });
    return new SocketListener(server, sockets, bound, acceptor);
  }

  connect(address: string, events: ByteStreamEvents): ByteStream {
    const { host, port } = parseAddress(dialAddress(address));
    const socket = connect({ ...SOCKET_OPTIONS, host, port, lookup });
    const secured = this.#dialer?.secure(socket, parseAddress(address).host);
    const stream = new SocketStream(secured ?? socket, () => undefined);
    stream.start(events, (reason) => (secured === undefined ? reason : withCertificateHint(secured, reason)));
    return stream;
  }
}

class SocketListener implements ByteListener {
  readonly address: string;
  readonly #server: Server;
  readonly #sockets: ReadonlySet<SocketStream>;
  readonly #acceptor: TlsAcceptor | undefined;

  constructor(server: Server, sockets: ReadonlySet<SocketStream>, address: string, acceptor: TlsAcceptor | undefined) {
    this.#acceptor = acceptor;
    this.#server = server;
    this.#sockets = sockets;
    this.address = address;
  }

  close(options: { readonly graceMs: number }): Promise<void> {
    this.#acceptor?.close();
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        for (const socket of this.#sockets) socket.destroy();
      }, options.graceMs);
      this.#server.close(() => {
        clearTimeout(timer);
        resolve();
      });
    });
  }
}

/**
 * States: open -> closing (this side has ended it, and there are no more events or writes) -> closed; open -> closed.
 */
class SocketStream implements ByteStream {
  readonly peer: string;
  readonly certificatePrincipal: string | undefined;
  readonly #socket: Socket;
  readonly #onClosed: () => void;
  #closing = false;
  #failure: RpcCloseReason | undefined;

  constructor(socket: Socket, onClosed: () => void, certificatePrincipal?: string) {
    this.certificatePrincipal = certificatePrincipal;
    this.#socket = socket;
    this.#onClosed = onClosed;
    this.peer = formatAddress({ host: socket.remoteAddress ?? 'unknown', port: socket.remotePort ?? 0 });
    socket.on('error', (error) => {
      this.#failure ??= reasonOf(socket, error);
      // An error of TLS after the handshake leaves the socket open.
      socket.destroy();
    });
  }

  /** @param explain adds to the reason of a close that this side has not asked for */
  start(events: ByteStreamEvents, explain = (reason: RpcCloseReason): RpcCloseReason => reason): void {
    const onBytes = (bytes: Uint8Array): void => {
      if (!this.#closing) events.onBytes(bytes);
    };
    if (events.borrowsBytes && !this.#socket.connecting) borrowReads(this.#socket, onBytes, BORROWED_BYTES_MAX);
    else this.#socket.on('data', (read: Buffer) => onBytes(new Uint8Array(read.buffer, read.byteOffset, read.length)));
    this.#socket.on('drain', () => {
      if (!this.#closing) events.onReady();
    });
    this.#socket.on('close', () => {
      this.#onClosed();
      events.onClose(this.#closing ? ENDED : explain(this.#failure ?? ENDED));
    });
  }

  write(parts: readonly Uint8Array[], sent?: () => void): boolean {
    if (this.#closing || this.#socket.destroyed) return false;
    writeParts(this.#socket, parts, sent);
    return this.ready();
  }

  ready(): boolean {
    return !this.#closing && this.#socket.writable && !this.#socket.writableNeedDrain;
  }

  pause(): void {
    if (!this.#closing) this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  end(): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#socket.end();
    // Discard bytes that still arrive. They must be read, because the peer's end follows them.
    this.#socket.resume();
  }

  destroy(): void {
    this.#closing = true;
    this.#socket.destroy();
  }
}

/** Node sends no alert when it rejects the certificate of a client. It only closes, as it does for other reasons. */
function withCertificateHint(socket: TLSSocket, reason: RpcCloseReason): RpcCloseReason {
  if (!socket.authorized || socket.bytesRead > 0 || reason.code === 'unauthenticated') return reason;
  const hint = 'right after the TLS handshake: if the server rejects the client certificate, its log says why';
  return { code: reason.code, message: `${reason.message} ${hint}` };
}

function reasonOf(socket: Socket, error: NodeJS.ErrnoException): RpcCloseReason {
  const rejection = socket instanceof TLSSocket ? tlsRejection(socket, error) : undefined;
  if (error.syscall === 'getaddrinfo' || error.code === 'ENOTFOUND' || error.code === 'EAI_AGAIN')
    return { code: 'broken', message: `its host name cannot be resolved (${error.code})`, isUnconnected: true };
  const code = error.code === 'ECONNREFUSED' ? 'refused' : 'broken';
  return rejection ?? { code, message: error.message, ...(error.syscall === 'connect' && { isUnconnected: true }) };
}

function bind(server: Server, address: string, to: { readonly host: string; readonly port: number }): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error) => reject(ListenError.of(address, error)));
    server.listen(to, () => {
      const bound = server.address();
      resolve(typeof bound === 'object' && bound !== null ? bound.port : to.port);
    });
  });
}
