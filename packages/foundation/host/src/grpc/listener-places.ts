import type { IncomingHttpHeaders, ServerHttp2Session, ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { anonymousCaller, ConnectionCount, type ConnectionLimits, type Timer } from '@moldau/base';
import type { ConnectionGate } from '../connection-gate.ts';
import { runningDeadline } from '../running-deadline.ts';
import { connectionKey } from '../tls/tls-acceptor.ts';
import { CLIENT_ID_HEADER } from './grpc-options.ts';

/** Connections of one listener above its limits. Another broker needs about eight. */
const EXCESS_CONNECTIONS_MAX = 1024;
/** Time in which a connection above the limits must make the call of a node. That takes one round trip. */
const EXCESS_OPENING_MS_MAX = 1000;
/** The client id of a broker. Its coordinators also call a service for clients, to list offsets. */
const BROKER_CLIENT_ID = /^broker-\d+$/;

/**
 * The limits of the connections of one gRPC listener. Nodes dial the same port as clients. So a connection above the
 * limits is on trial until its first call, and stays only if that is a node's.
 */
export class ListenerPlaces {
  readonly #gate: ConnectionGate;
  readonly #listener: string;
  readonly #count: ConnectionCount;
  readonly #trials = new Map<string, { readonly socket: Socket; readonly deadline: Timer }>();
  #excessCount = 0;

  constructor(gate: ConnectionGate, listener: string, limits: ConnectionLimits) {
    this.#gate = gate;
    this.#listener = listener;
    this.#count = new ConnectionCount(limits);
  }

  /** Returns whether the connection is within the limits. If so, it counts until it closes. */
  enter(socket: Socket): boolean {
    const peer = socket.remoteAddress ?? '';
    if (this.#gate.isInReserve(socket) || !this.#count.enter(peer)) return false;
    socket.once('close', () => this.#count.leave(peer));
    return true;
  }

  /** Puts a connection above the limits on trial. Returns false if the reserve is full too. */
  enterOnTrial(socket: Socket): boolean {
    if (this.#excessCount >= EXCESS_CONNECTIONS_MAX) return false;
    this.#excessCount++;
    const key = connectionKey(socket);
    const deadline = runningDeadline(EXCESS_OPENING_MS_MAX, () => this.refuse(socket));
    this.#trials.set(key, { socket, deadline });
    socket.once('close', () => {
      this.#excessCount--;
      deadline.cancel();
      if (this.#trials.get(key)?.socket === socket) this.#trials.delete(key);
    });
    return true;
  }

  /** Ends the trial of a node's connection, if it has one. */
  keep(socket: Socket): void {
    const key = connectionKey(socket);
    this.#trials.get(key)?.deadline.cancel();
    this.#trials.delete(key);
  }

  /** Judges the first call of a connection on trial. No call of a refused connection reaches grpc-js. */
  onSession(session: ServerHttp2Session): void {
    const socket = this.#trials.get(connectionKey(session.socket))?.socket;
    if (socket === undefined) return;
    const handlers = session.listeners('stream');
    let isNode: boolean | undefined;
    session.removeAllListeners('stream');
    session.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, ...rest: unknown[]) => {
      if (isNode === undefined) {
        isNode = isCallOfNode(headers);
        if (isNode) this.keep(socket);
        else this.refuse(socket);
      }
      if (isNode) for (const handler of handlers) Reflect.apply(handler, session, [stream, headers, ...rest]);
      else stream.on('error', () => session.destroy());
    });
  }

  refuse(socket: Socket): void {
    this.#gate.refuse(socket, this.#listener, this.#gate.isInReserve(socket) ? 'descriptors' : 'settings');
  }
}

/** This grants only a place. The call is admitted like any other. */
function isCallOfNode({ ':path': path = '', [CLIENT_ID_HEADER]: clientId }: IncomingHttpHeaders): boolean {
  // Other programs, such as health checks of gRPC, call services that are not for clients either. They send no client id.
  return typeof clientId === 'string' && (anonymousCaller(path).isNode || BROKER_CLIENT_ID.test(clientId));
}
