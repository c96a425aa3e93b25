/** The server's side of lean connections: tells them from other connections by their opening, and serves their stream. */
import type { Socket } from 'node:net';
import { formatAddress } from '@moldau/base';
import { borrowReads } from '../../borrowed-reads.ts';
import type { ServerCall, ServerCallEvents } from '../call.ts';
import { CANCELLED, trailerFields } from '../close-reason.ts';
import { CLIENT_OPENING, type Fields, headersFrame, SERVER_OPENING } from './frames.ts';
import { LeanConnection } from './lean-connection.ts';
import { Opening } from './opening.ts';

/** A client that sends nothing for this long goes to grpc-js, which sends first. Longer than the dial of a lean client. */
const OPENING_MS_MAX = 10_000;

const RESPONSE_HEADERS = headersFrame(
  new Map([
    [':status', '200'],
    ['content-type', 'application/grpc'],
  ]),
  { isLast: false },
);

export interface LeanArrival {
  /** Serves the stream of a lean connection. */
  serve(headers: Fields, call: ServerCall): void;
  /** Takes any other connection. Its socket is paused, because its first bytes were read and put back. */
  otherwise(): void;
}

export class LeanAcceptor {
  readonly #undecided = new Set<Socket>();
  readonly #lean = new Set<Socket>();

  /** The caller resumes a paused socket. */
  accept(socket: Socket, arrival: LeanArrival): void {
    const opening = new Opening(CLIENT_OPENING);
    const leave = (): void => void socket.destroy();
    const decide = (peer: 'lean' | 'other'): void => {
      clearTimeout(timer);
      socket.off('data', onData).off('end', leave);
      if (peer === 'lean') {
        this.#undecided.delete(socket);
        this.#lean.add(socket);
        serveLean(socket, opening.rest, arrival);
        return;
      }
      socket.pause();
      if (opening.received.length > 0) socket.unshift(opening.received);
      // TLS may have more bytes to pass on in this call. HTTP/2 would get them before those that were put back.
      setImmediate(() => {
        if (this.#undecided.delete(socket) && !socket.destroyed) arrival.otherwise();
      });
    };
    const onData = (bytes: Buffer): void => {
      const peer = opening.add(bytes);
      if (peer !== 'undecided') decide(peer);
    };
    const timer = setTimeout(() => decide('other'), OPENING_MS_MAX);
    this.#undecided.add(socket);
    socket.on('data', onData).on('error', leave).on('end', leave);
    socket.once('close', () => {
      clearTimeout(timer);
      this.#undecided.delete(socket);
      this.#lean.delete(socket);
    });
  }

  /** Closes the connections that have no stream yet. */
  closeUndecided(): void {
    for (const socket of this.#undecided) socket.destroy();
  }

  closeAll(): void {
    for (const socket of [...this.#undecided, ...this.#lean]) socket.destroy();
  }
}

function serveLean(socket: Socket, firstBytes: Buffer, arrival: LeanArrival): void {
  let events: ServerCallEvents | undefined;
  let hasBegun = false;
  socket.setNoDelay(true).write(SERVER_OPENING);
  const connection = new LeanConnection(socket, {
    onHeaders: (headers) => {
      if (hasBegun) {
        connection.destroy(CANCELLED);
        return;
      }
      hasBegun = true;
      connection.send(RESPONSE_HEADERS);
      arrival.serve(headers, call);
    },
    // A handler may keep its messages.
    onMessage: (bytes) => events?.onMessage(bytes.slice()),
    onEnd: () => events?.onEnd(),
    onClosed: () => events?.onGone(),
  });
  const call: ServerCall = {
    peer: formatAddress({ host: socket.remoteAddress ?? 'unknown', port: socket.remotePort ?? 0 }),
    start: (given) => {
      events = given;
    },
    write: (parts, written) => connection.write(parts, written),
    pause: () => connection.pause(),
    resume: () => connection.resume(),
    end: (reason) => {
      connection.send(headersFrame(trailerFields(reason), { isLast: true }));
      connection.end();
    },
  };
  borrowReads(socket, (bytes) => connection.read(bytes));
  connection.read(firstBytes);
}
