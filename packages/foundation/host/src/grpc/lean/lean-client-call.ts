/**
 * The caller's side of a stream on a lean connection of its own. If the server turns out to be a proxy, or
 * one that does not know the caller as a node, the call goes through grpc-js instead.
 *
 * States: dialling -> lean | through grpc-js | failed.
 */
import { connect, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { dialAddress, parseAddress, type RpcCloseReason, type Timer, unconnected } from '@moldau/base';
import { borrowReads } from '../../borrowed-reads.ts';
import { lookup } from '../../name-lookup.ts';
import { type TlsDialer, tlsRejection } from '../../tls/tls-dialer.ts';
import type { ClientCall, ClientCallEvents } from '../call.ts';
import { CANCELLED, connectFailure, reasonOfTrailers, UNANSWERED } from '../close-reason.ts';
import { dialDeadline } from '../dial-deadline.ts';
import { CLIENT_ID_HEADER } from '../grpc-options.ts';
import { CLIENT_OPENING, END_FRAME, headersFrame, SERVER_OPENING } from './frames.ts';
import { LeanConnection } from './lean-connection.ts';
import { Opening } from './opening.ts';

export interface LeanDial {
  readonly address: string;
  readonly path: string;
  /** In the form of the header. */
  readonly clientId: string;
  readonly dialer: TlsDialer | undefined;
  readonly dialMsMax: number;
  /** Starts the same call with grpc-js. */
  readonly otherwise: () => ClientCall;
}

export class LeanClientCall implements ClientCall {
  readonly #dial: LeanDial;
  readonly #events: ClientCallEvents;
  readonly #socket: Socket;
  readonly #dialTimer: Timer;
  /** Set while dialling. */
  #opening: Opening | undefined = new Opening(SERVER_OPENING);
  #connection: LeanConnection | undefined;
  #call: ClientCall | undefined;
  /** What the caller has done while dialling. */
  #waiting: ((call: ClientCall) => void)[] = [];

  constructor(dial: LeanDial, events: ClientCallEvents) {
    this.#dial = dial;
    this.#events = events;
    const socket = this.#connect();
    this.#socket = socket;
    socket.on('error', (error) =>
      this.#fail((socket instanceof TLSSocket ? tlsRejection(socket, error) : undefined) ?? connectFailure(error)),
    );
    socket.once('close', () =>
      this.#fail({ code: 'broken', message: 'it closed the connection during the handshake' }),
    );
    socket.write(CLIENT_OPENING);
    this.#dialTimer = dialDeadline(dial.dialMsMax, {
      isInHandshake: () => socket instanceof TLSSocket && !socket.connecting,
      expire: () => this.#fail(UNANSWERED),
    });
  }

  write(parts: readonly Uint8Array[], written: () => void): void {
    this.#apply((call) => call.write(parts, written));
  }

  pause(): void {
    this.#apply((call) => call.pause());
  }

  resume(): void {
    this.#apply((call) => call.resume());
  }

  end(): void {
    this.#apply((call) => call.end());
  }

  cancel(): void {
    this.#fail(CANCELLED);
    this.#call?.cancel();
  }

  #apply(action: (call: ClientCall) => void): void {
    if (this.#call !== undefined) action(this.#call);
    else if (this.#opening !== undefined) this.#waiting.push(action);
  }

  #connect(): Socket {
    const { address, dialer } = this.#dial;
    const plain = connect({ ...parseAddress(dialAddress(address)), noDelay: true, lookup });
    const socket = dialer?.secure(plain, parseAddress(address).host, ['h2']) ?? plain;
    const connected = dialer === undefined ? 'connect' : 'secureConnect';
    return socket.once(connected, () => borrowReads(socket, (bytes) => this.#read(bytes)));
  }

  #read(bytes: Uint8Array): void {
    const opening = this.#opening;
    if (opening === undefined) {
      this.#connection?.read(bytes);
      return;
    }
    const peer = opening.add(bytes);
    if (peer === 'undecided') return;
    this.#endDial();
    if (peer === 'other') this.#socket.destroy();
    const call = peer === 'lean' ? this.#begin() : this.#dial.otherwise();
    this.#call = call;
    for (const action of this.#waiting.splice(0)) action(call);
    this.#connection?.read(opening.rest);
  }

  #begin(): ClientCall {
    const { address, path, clientId, dialer } = this.#dial;
    const connection = new LeanConnection(this.#socket, {
      onHeaders: () => undefined,
      onMessage: (bytes) => this.#events.onMessage(bytes),
      onEnd: (trailers) => {
        connection.destroy(CANCELLED);
        this.#events.onEnd(reasonOfTrailers(trailers));
      },
      onClosed: (reason) => this.#events.onEnd(reason),
    });
    this.#connection = connection;
    const fields = new Map([
      [':method', 'POST'],
      [':scheme', dialer === undefined ? 'http' : 'https'],
      [':path', path],
      [':authority', address],
      ['content-type', 'application/grpc'],
      ['te', 'trailers'],
      [CLIENT_ID_HEADER, clientId],
    ]);
    connection.send(headersFrame(fields, { isLast: false }));
    return {
      write: (parts, written) => connection.write(parts, written),
      pause: () => connection.pause(),
      resume: () => connection.resume(),
      end: () => connection.send(END_FRAME),
      cancel: () => {
        connection.destroy(CANCELLED);
        // The end of the stream may wait behind messages.
        connection.resume();
      },
    };
  }

  /** Ends a call that is still dialling. */
  #fail(reason: RpcCloseReason): void {
    if (this.#opening === undefined) return;
    this.#endDial();
    this.#waiting = [];
    this.#socket.destroy();
    process.nextTick(() => this.#events.onEnd(unconnected(reason, this.#dial.address)));
  }

  #endDial(): void {
    this.#opening = undefined;
    this.#dialTimer.cancel();
  }
}
