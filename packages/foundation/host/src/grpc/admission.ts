/**
 * Admits the calls of a listener with TLS or logins. grpc-js reads no message of a call until its interceptors have
 * passed on the metadata, so a caller that is not admitted can fill only the initial flow-control window of its streams.
 */

import type { ServerHttp2Session } from 'node:http2';
import type { Socket } from 'node:net';
import { type Metadata, ServerInterceptingCall, type ServerInterceptor } from '@grpc/grpc-js';
import {
  ANONYMOUS_PRINCIPAL,
  type ArrivingCall,
  admitCall,
  type Caller,
  InvariantError,
  type Logger,
  present,
  type RpcCloseReason,
  RpcError,
  type RpcListenOptions,
} from '@moldau/base';
import { stopForBug } from '../stop-for-bug.ts';
import { type Arrival, connectionKey, type TlsListenerOptions } from '../tls/tls-acceptor.ts';
import { AUTHORIZATION_HEADER } from './call-credentials.ts';
import { rejectionStatus } from './close-reason.ts';
import { misdirectionOf } from './expected-node.ts';
import { widen } from './grpc-options.ts';

interface Connection {
  readonly arrival: Arrival;
  /** Set until the first call is admitted. */
  narrowSession?: ServerHttp2Session | undefined;
}

/** A peer that may call the services for nodes. */
export interface NodeCaller {
  readonly principal: string;
  /** Ends the limits of unauthenticated connections for this one. */
  readonly admitted: () => void;
}

/** Any peer of a listener without TLS. */
export const ANONYMOUS_NODE: NodeCaller = { principal: ANONYMOUS_PRINCIPAL, admitted: () => undefined };

export class Admission {
  readonly #options: RpcListenOptions;
  readonly #logger: Logger;
  readonly #hasTls: boolean;
  readonly #connections = new Map<string, Connection>();
  readonly #callers = new WeakMap<Metadata, Caller>();

  constructor(options: RpcListenOptions, logger: Logger, tls: TlsListenerOptions | undefined) {
    this.#options = {
      ...options,
      onDenied: (call) => {
        tls?.onRefused({
          peer: call.peer,
          reason: `${call.principal} is not in node.principals and called ${call.path}`,
        });
        options.onDenied?.(call);
      },
    };
    this.#logger = logger;
    this.#hasTls = tls !== undefined;
  }

  /** A refused connection is handed over too, so that its calls can be answered with the reason. */
  onArrival(arrival: Arrival): void {
    const key = connectionKey(arrival.socket);
    this.#connections.set(key, { arrival });
    arrival.socket.once('close', () => {
      if (this.#connections.get(key)?.arrival === arrival) this.#connections.delete(key);
    });
    arrival.handOver();
  }

  onSession(session: ServerHttp2Session): void {
    const connection = this.#connections.get(connectionKey(session.socket));
    if (connection === undefined) {
      if (!this.#hasTls) widen(session);
      return;
    }
    connection.narrowSession = session;
    // A login comes with a call. But a channel goes on dialling after its call has failed, so healthy
    // clients and nodes have connections without one. The settings are the first frame of a client.
    session.once('remoteSettings', () => connection.arrival.setUnused(true));
    session.once('stream', () => connection.arrival.setUnused(false));
  }

  /** Returns the caller of a connection of a node, which needs no login. Undefined for any other connection. */
  nodeOf(socket: Socket): NodeCaller | undefined {
    if (!this.#hasTls) return ANONYMOUS_NODE;
    const arrival = this.#connections.get(connectionKey(socket))?.arrival;
    if (arrival === undefined || arrival.rejection !== undefined || arrival.tls?.isNode === false) return undefined;
    return { principal: arrival.tls?.principal ?? ANONYMOUS_PRINCIPAL, admitted: arrival.authenticated };
  }

  /** Returns the caller of a call that {@link interceptor} has passed on. */
  callerOf(metadata: Metadata): Caller {
    return present(this.#callers.get(metadata), 'a served call was admitted');
  }

  readonly interceptor: ServerInterceptor = ({ path }, call) => {
    let isCancelled = false;
    const onReceiveMetadata = (metadata: Metadata, serve: (metadata: Metadata) => void): void => {
      // Another cluster would reject the login, which is final for the caller.
      const elsewhere = misdirectionOf(metadata, this.#options.identity);
      if (elsewhere !== undefined) {
        call.sendStatus(rejectionStatus(elsewhere));
        return;
      }
      const connection = this.#connections.get(connectionKey(call.getConnectionInfo()));
      const authorization = metadata.get(AUTHORIZATION_HEADER)[0]?.toString();
      this.#admit({ path, peer: call.getPeer(), authorization, tls: connection?.arrival.tls }, connection)
        .then(
          (caller) => {
            // A handler that starts now would never hear of the cancellation.
            if (isCancelled) return;
            this.#callers.set(metadata, caller);
            serve(metadata);
          },
          (error: unknown) => call.sendStatus(rejectionStatus(this.#reasonOf(error))),
        )
        .catch(stopForBug);
    };
    const onCancel = (): void => {
      isCancelled = true;
    };
    return new ServerInterceptingCall(call, { start: (next) => next({ onReceiveMetadata, onCancel }) });
  };

  async #admit(call: ArrivingCall, connection: Connection | undefined): Promise<Caller> {
    if (!this.#hasTls) return await admitCall(call, this.#options);
    if (connection === undefined) throw new RpcError({ code: 'broken', message: 'the connection is closed' });
    const { arrival } = connection;
    if (arrival.rejection !== undefined) throw new RpcError({ code: 'unauthenticated', message: arrival.rejection });
    // Where TLS is optional, a client that has not moved yet is served as before.
    const hasMoved = call.tls !== undefined || call.authorization !== undefined;
    const caller = await admitCall(call, hasMoved ? this.#options : {});
    arrival.authenticated();
    if (connection.narrowSession?.destroyed === false) widen(connection.narrowSession);
    connection.narrowSession = undefined;
    return caller;
  }

  #reasonOf(error: unknown): RpcCloseReason {
    if (error instanceof RpcError) return error;
    if (error instanceof InvariantError) throw error;
    this.#logger.error('login check failed', { err: error });
    return { code: 'failed', message: 'the login could not be checked: see the log of that node' };
  }
}
