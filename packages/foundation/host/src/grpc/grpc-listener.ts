import type { Http2Server, ServerHttp2Session } from 'node:http2';
import type { Socket } from 'node:net';
import { logVerbosity, Server, ServerCredentials, setLogVerbosity } from '@grpc/grpc-js';
import {
  assert,
  type Clock,
  type ConnectionLimits,
  dialAddress,
  formatAddress,
  ListenError,
  type Logger,
  parseAddress,
  type RpcListener,
  type RpcListenOptions,
} from '@moldau/base';
import type { ConnectionGate } from '../connection-gate.ts';
import { sendSignOfLife } from '../sign-of-life.ts';
import { takeConnections } from '../take-connections.ts';
import { TlsAcceptor, type TlsListenerOptions } from '../tls/tls-acceptor.ts';
import { Admission, ANONYMOUS_NODE } from './admission.ts';
import { SERVER_OPTIONS, widen } from './grpc-options.ts';
import { LeanAcceptor, type LeanArrival } from './lean/lean-acceptor.ts';
import { ListenerPlaces } from './listener-places.ts';
import { Service } from './service.ts';

// Disable the output of grpc-js. Its errors also reach this code, which logs them or passes them to the caller.
setLogVerbosity(logVerbosity.NONE);

export interface ListenOptions extends RpcListenOptions {
  readonly tls: TlsListenerOptions | undefined;
  readonly connectionLimits: ConnectionLimits;
  readonly gate: ConnectionGate;
}

export class GrpcListener implements RpcListener {
  readonly address: string;
  readonly #server: Server;
  readonly #acceptor: TlsAcceptor | undefined;
  readonly #lean: LeanAcceptor;

  private constructor(server: Server, address: string, acceptor: TlsAcceptor | undefined, lean: LeanAcceptor) {
    this.#lean = lean;
    this.#acceptor = acceptor;
    this.#server = server;
    this.address = address;
  }

  /** @throws ListenError */
  static async listen(clock: Clock, logger: Logger, options: ListenOptions): Promise<GrpcListener> {
    const { tls, authenticate, gate, listener } = options;
    const admission = (tls ?? authenticate) && new Admission(options, logger, tls);
    const server = new Server({
      ...SERVER_OPTIONS,
      ...(admission && { interceptors: [admission.interceptor] }),
      ...(tls && { 'grpc.max_concurrent_streams': tls.limits.callsMax }),
    });
    const service = new Service(clock, logger, options, admission);
    for (const handler of options.handlers) service.register(server, handler);
    const port = await bind(server, options.address);
    const places = new ListenerPlaces(gate, listener, options.connectionLimits);
    const lean = new LeanAcceptor();
    const onConnection = (socket: Socket, toGrpcJs: () => void): void => {
      const node = admission === undefined ? ANONYMOUS_NODE : admission.nodeOf(socket);
      if (!(places.enter(socket) || (node !== undefined && places.enterOnTrial(socket)))) {
        sendSignOfLife(socket);
        places.refuse(socket);
        return;
      }
      if (node === undefined || !service.hasLeanStreams) {
        toGrpcJs();
        return;
      }
      const serve: LeanArrival['serve'] = (headers, call) => {
        places.keep(socket);
        service.serveLean(headers, call, node);
      };
      lean.accept(socket, { serve, otherwise: toGrpcJs });
    };
    const onSession = (session: ServerHttp2Session): void => {
      places.onSession(session);
      if (admission === undefined) widen(session);
      else admission.onSession(session);
    };
    const acceptor = tls && new TlsAcceptor(tls, 'h2');
    const http2Servers = http2ServersOf(server, logger);
    assert(tls === undefined || http2Servers.length > 0, 'grpc-js shows the servers that TLS is added to');
    for (const http2Server of http2Servers) {
      http2Server.on('session', onSession);
      const handOver = takeConnections(http2Server, (socket) => onConnection(socket, () => handOver(socket)));
      acceptor?.guard(http2Server, (arrival) => admission?.onArrival(arrival));
      gate.guard(http2Server, listener === 'CONTROLLER' ? 'controller' : 'grpc', listener);
    }
    return new GrpcListener(server, formatAddress({ host: parseAddress(options.address).host, port }), acceptor, lean);
  }

  close(options: { readonly graceMs: number }): Promise<void> {
    this.#acceptor?.close();
    this.#lean.closeUndecided();
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.#lean.closeAll();
        this.#server.forceShutdown();
        resolve();
      }, options.graceMs);
      this.#server.tryShutdown(() => {
        clearTimeout(timer);
        resolve();
      });
    });
  }
}

function bind(server: Server, address: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.bindAsync(dialAddress(address), ServerCredentials.createInsecure(), (error, port) => {
      if (error === null) resolve(port);
      else reject(ListenError.of(address, error));
    });
  });
}

/**
 * grpc-js has no option for the flow-control windows of its servers, for the number of connections, or for TLS and
 * plaintext on one port. Without this access a listener without TLS still works, but uploads over long distances are
 * slow and the number of connections is unlimited.
 */
function http2ServersOf(server: Server, logger: Logger): Http2Server[] {
  const servers: unknown = Reflect.get(server, 'http2Servers');
  if (servers instanceof Map && servers.size > 0) return [...(servers as Map<Http2Server, unknown>).keys()];
  logger.warn(
    'flow-control windows stay at 64 KiB and connections are unlimited: this version of grpc-js hides its servers',
  );
  return [];
}
