import type { Http2Server, ServerHttp2Session } from 'node:http2';
import {
  logVerbosity,
  type Metadata,
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type sendUnaryData,
  setLogVerbosity,
} from '@grpc/grpc-js';
import {
  anonymousCaller,
  assert,
  boundedDelayMs,
  type Caller,
  type Clock,
  ConnectionCount,
  type ConnectionLimits,
  dialAddress,
  encodeResponse,
  formatAddress,
  InvariantError,
  ListenError,
  LOGIN_EXPIRED,
  type Logger,
  parseAddress,
  RequestError,
  type RpcContext,
  type RpcHandler,
  type RpcListener,
  type RpcListenOptions,
} from '@moldau/base';
import { TlsAcceptor, type TlsListenerOptions } from '../tls/tls-acceptor.ts';
import { Admission } from './admission.ts';
import { failedStatus, requestErrorStatus } from './close-reason.ts';
import { CLIENT_ID_HEADER } from './grpc-channel.ts';
import { SERVER_OPTIONS, widen } from './grpc-options.ts';
import { asBuffer, asBytes, same } from './message-bytes.ts';
import { ServerStream } from './server-stream.ts';
import { stopForBug } from './stop-for-bug.ts';

/** Interval between log lines about refused connections, which come in large numbers. */
const REJECTIONS_TOLD_MS = 10_000;

type UnaryHandler = Extract<RpcHandler, { readonly handle: unknown }>;
type StreamHandler = Extract<RpcHandler, { readonly open: unknown }>;
type UnaryCall = ServerUnaryCall<Buffer, Buffer>;

// Disable the output of grpc-js. Its errors also reach this code, which logs them or passes them to the caller.
setLogVerbosity(logVerbosity.NONE);

interface CallLike {
  readonly metadata: Metadata;
  getPath(): string;
  getPeer(): string;
  getDeadline(): Date | number;
}

export interface ListenOptions extends RpcListenOptions {
  readonly tls: TlsListenerOptions | undefined;
  readonly connectionLimits: ConnectionLimits;
}

export class GrpcListener implements RpcListener {
  readonly address: string;
  readonly #server: Server;
  readonly #acceptor: TlsAcceptor | undefined;

  private constructor(server: Server, address: string, acceptor: TlsAcceptor | undefined) {
    this.#acceptor = acceptor;
    this.#server = server;
    this.address = address;
  }

  /** @throws ListenError */
  static async listen(clock: Clock, logger: Logger, options: ListenOptions): Promise<GrpcListener> {
    const { tls, authenticate } = options;
    const admission = (tls ?? authenticate) && new Admission(options, logger, tls);
    const server = new Server({
      ...SERVER_OPTIONS,
      ...(admission && { interceptors: [admission.interceptor] }),
      ...(tls && { 'grpc.max_concurrent_streams': tls.limits.callsMax }),
    });
    const service = new Service(clock, logger, options.listener, admission);
    for (const handler of options.handlers) service.register(server, handler);
    const port = await bind(server, options.address);
    const connections = new ConnectionCount(options.connectionLimits);
    let toldMs = Number.NEGATIVE_INFINITY;
    const onSession = (session: ServerHttp2Session): void => {
      const peer = session.socket.remoteAddress ?? '';
      if (connections.enter(peer)) {
        session.once('close', () => connections.leave(peer));
        if (admission === undefined) widen(session);
        else admission.onSession(session);
        return;
      }
      // The client learns of the rejection by the reset, and tries again later. In the next tick Node passes bytes that
      // were read already to the session, and it throws if the session is destroyed by then.
      process.nextTick(() => session.destroy());
      if (clock.nowMs() - toldMs < REJECTIONS_TOLD_MS) return;
      toldMs = clock.nowMs();
      logger.warn('connection refused: max.connections or max.connections.per.ip is reached', {
        peer,
      });
    };
    const acceptor = tls && new TlsAcceptor(tls, 'h2');
    const http2Servers = http2ServersOf(server, logger);
    assert(tls === undefined || http2Servers.length > 0, 'grpc-js shows the servers that TLS is added to');
    for (const http2Server of http2Servers) {
      http2Server.on('session', onSession);
      acceptor?.guard(http2Server, (arrival) => admission?.onArrival(arrival));
    }
    return new GrpcListener(server, formatAddress({ host: parseAddress(options.address).host, port }), acceptor);
  }

  close(options: { readonly graceMs: number }): Promise<void> {
    this.#acceptor?.close();
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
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

class Service {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #listener: string;
  readonly #admission: Admission | undefined;

  constructor(clock: Clock, logger: Logger, listener: string, admission: Admission | undefined) {
    this.#admission = admission;
    this.#clock = clock;
    this.#logger = logger;
    this.#listener = listener;
  }

  register(server: Server, handler: RpcHandler): void {
    const { path } = handler.method;
    if ('handle' in handler) {
      const serve = (call: UnaryCall, response: sendUnaryData<Buffer>): void => {
        this.#serveUnary(handler, call, response).catch(stopForBug);
      };
      server.register(path, serve, same<Buffer>, same<Buffer>, 'unary');
    } else {
      const serve = (call: ServerDuplexStream<Buffer, Buffer>): void => this.#serveStream(handler, call);
      server.register(path, serve, same<Buffer>, same<Buffer>, 'bidi');
    }
  }

  /** Rejects only when an invariant is broken. */
  async #serveUnary({ method, handle }: UnaryHandler, call: UnaryCall, respond: sendUnaryData<Buffer>): Promise<void> {
    const gone = new AbortController();
    call.on('cancelled', () => gone.abort());
    let request: unknown;
    try {
      request = method.request.decode(asBytes(call.request));
    } catch (error) {
      this.#logger.warn('request cannot be read', { path: method.path, peer: call.getPeer(), err: error });
      respond(failedStatus(`a request of ${method.path} cannot be read`));
      return;
    }
    try {
      const response = await handle(request, this.#context(call, gone.signal));
      respond(null, asBuffer(encodeResponse(method.path, method.response, response)));
    } catch (error) {
      if (error instanceof RequestError) {
        respond(requestErrorStatus(error));
        return;
      }
      if (error instanceof InvariantError) throw error;
      this.#logger.error('request handler failed', { path: method.path, peer: call.getPeer(), err: error });
      respond(failedStatus(`the handler of ${method.path} failed: see the log of that node`));
    }
  }

  #serveStream({ method, open }: StreamHandler, call: ServerDuplexStream<Buffer, Buffer>): void {
    const gone = new AbortController();
    const stream = new ServerStream(call, method, this.#logger, () => gone.abort());
    stream.start((side) => open(side, this.#context(call, gone.signal)));
    const { expiresAtMs } = this.#callerOf(call);
    if (expiresAtMs === undefined || gone.signal.aborted) return;
    // A login that lasts longer than a timer is checked again with the next stream.
    const leftMs = boundedDelayMs(Math.max(0, expiresAtMs - this.#clock.nowMs()));
    const expiry = setTimeout(() => stream.close(LOGIN_EXPIRED), leftMs);
    gone.signal.addEventListener('abort', () => clearTimeout(expiry));
  }

  #callerOf(call: CallLike): Caller {
    return this.#admission === undefined ? anonymousCaller(call.getPath()) : this.#admission.callerOf(call.metadata);
  }

  #context(call: CallLike, signal: AbortSignal): RpcContext {
    // grpc-js measures the deadline by the wall clock, so use only the remaining time.
    const leftMs = Number(call.getDeadline()) - Date.now();
    const { principal, isNode, isToken = false } = this.#callerOf(call);
    return {
      peer: call.getPeer(),
      principal,
      isNode,
      isToken,
      clientId: clientIdOf(call.metadata),
      listener: this.#listener,
      deadlineMs: this.#clock.nowMs() + leftMs,
      signal,
    };
  }
}

function clientIdOf(metadata: Metadata): string {
  const header = String(metadata.get(CLIENT_ID_HEADER)[0] ?? '');
  try {
    return decodeURIComponent(header);
  } catch {
    return header;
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
