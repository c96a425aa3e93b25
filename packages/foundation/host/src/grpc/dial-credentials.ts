import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { ChannelCredentials, credentials, type experimental } from '@grpc/grpc-js';
import { type TlsDialer, tlsRejection } from '../tls/tls-dialer.ts';
import { toTransportError } from './close-reason.ts';

type Connector = experimental.SecureConnector;

const PLAIN = credentials.createInsecure();

/**
 * Credentials, with or without TLS, that also close unfinished connections. grpc-js closes only established ones. A
 * stopped process accepts connections, because its kernel does, but sends nothing. The socket would then stay open as
 * long as the peer exists, so each dial to a stopped process would leak a file descriptor.
 */
export class DialCredentials extends ChannelCredentials {
  readonly #host: string;
  readonly #dialer: TlsDialer | undefined;
  #secured: TLSSocket | undefined;

  constructor(host: string, dialer: TlsDialer | undefined) {
    super();
    this.#host = host;
    this.#dialer = dialer;
  }

  /** Whether the latest connection was accepted, uses TLS and is open. */
  get hasTlsSocket(): boolean {
    return this.#secured?.destroyed === false;
  }

  _isSecure(): boolean {
    return this.#dialer !== undefined;
  }

  _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  _createSecureConnector(...args: Parameters<ChannelCredentials['_createSecureConnector']>): Connector {
    const plain = PLAIN._createSecureConnector(...args);
    let dialled: Socket | undefined;
    let isOver = false;
    return {
      waitForReady: () => plain.waitForReady(),
      getCallCredentials: () => plain.getCallCredentials(),
      connect: (socket) => {
        // The signal of the channel destroys the socket with an error, also when grpc-js no longer listens.
        socket.on('error', () => undefined);
        // The peer accepted after the channel was closed: grpc-js destroys the socket.
        if (isOver) return Promise.reject(new Error('the channel was closed'));
        const secured = this.#dialer?.secure(socket, this.#host, ['h2']);
        dialled = secured ?? socket;
        this.#secured = secured;
        return secured === undefined ? plain.connect(socket) : handshake(secured);
      },
      destroy() {
        isOver = true;
        // An HTTP/2 server sends first. If it has sent anything, grpc-js closes the connection cleanly.
        if (dialled?.bytesRead === 0) dialled.destroy();
        plain.destroy();
      },
    };
  }
}

function handshake(socket: TLSSocket): ReturnType<Connector['connect']> {
  return new Promise((resolve, reject) => {
    socket.once('secureConnect', () => resolve({ socket, secure: true }));
    const lost = { code: 'broken', message: 'it closed the connection during the TLS handshake' } as const;
    socket.on('error', (error) => reject(toTransportError(tlsRejection(socket, error) ?? lost)));
    socket.once('close', () => reject(toTransportError(lost)));
  });
}
