import type { Metadata, Server, ServerDuplexStream, ServerUnaryCall, sendUnaryData } from '@grpc/grpc-js';
import {
  anonymousCaller,
  boundedDelayMs,
  type Caller,
  type Clock,
  encodingResponse,
  InvariantError,
  LOGIN_EXPIRED,
  type Logger,
  RequestError,
  type RpcContext,
  type RpcHandler,
  type RpcListenOptions,
} from '@moldau/base';
import { stopForBug } from '../stop-for-bug.ts';
import type { Admission, NodeCaller } from './admission.ts';
import type { ServerCall } from './call.ts';
import { failedStatus, rejectionStatus, requestErrorStatus } from './close-reason.ts';
import { misdirectionOf } from './expected-node.ts';
import { grpcJsServerCall } from './grpc-js-calls.ts';
import { CLIENT_ID_HEADER, FORWARDED_FOR_HEADER } from './grpc-options.ts';
import type { Fields } from './lean/frames.ts';
import { asBuffer, asBytes, same } from './message-bytes.ts';
import { ServerStream } from './server-stream.ts';

type UnaryHandler = Extract<RpcHandler, { readonly handle: unknown }>;
type StreamHandler = Extract<RpcHandler, { readonly open: unknown }>;
type UnaryCall = ServerUnaryCall<Buffer, Buffer>;

interface CallLike {
  readonly metadata: Metadata;
  getPath(): string;
  getPeer(): string;
  getDeadline(): Date | number;
}

/** Runs the handlers of a listener for its calls. */
export class Service {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #listener: string;
  /** Undefined if the admission has checked it. */
  readonly #identity: RpcListenOptions['identity'];
  readonly #admission: Admission | undefined;
  /** The streams of services for nodes, by their paths. */
  readonly #leanStreams = new Map<string, StreamHandler>();

  constructor(
    clock: Clock,
    logger: Logger,
    { listener, identity }: RpcListenOptions,
    admission: Admission | undefined,
  ) {
    this.#identity = admission === undefined ? identity : undefined;
    this.#admission = admission;
    this.#clock = clock;
    this.#logger = logger;
    this.#listener = listener;
  }

  register(server: Server, handler: RpcHandler): void {
    const { path } = handler.method;
    if ('handle' in handler) {
      const serve = (call: UnaryCall, response: sendUnaryData<Buffer>): void => {
        const elsewhere = misdirectionOf(call.metadata, this.#identity);
        if (elsewhere === undefined) this.#serveUnary(handler, call, response).catch(stopForBug);
        else response(rejectionStatus(elsewhere));
      };
      server.register(path, serve, same<Buffer>, same<Buffer>, 'unary');
    } else {
      const serve = (call: ServerDuplexStream<Buffer, Buffer>): void => {
        const elsewhere = misdirectionOf(call.metadata, this.#identity);
        if (elsewhere === undefined) this.#serveStream(handler, call);
        else call.emit('error', rejectionStatus(elsewhere));
      };
      server.register(path, serve, same<Buffer>, same<Buffer>, 'bidi');
      if (anonymousCaller(path).isNode) this.#leanStreams.set(path, handler);
    }
  }

  get hasLeanStreams(): boolean {
    return this.#leanStreams.size > 0;
  }

  serveLean(headers: Fields, call: ServerCall, { principal, admitted }: NodeCaller): void {
    const path = headers.get(':path') ?? '';
    const handler = this.#leanStreams.get(path);
    if (handler === undefined) {
      call.end({ code: 'unimplemented', message: `${path} is no stream of a service for nodes` });
      return;
    }
    admitted();
    const gone = new AbortController();
    const context: RpcContext = {
      peer: call.peer,
      principal,
      isNode: true,
      isToken: false,
      clientId: clientIdOf(headers.get(CLIENT_ID_HEADER)),
      listener: this.#listener,
      deadlineMs: Number.POSITIVE_INFINITY,
      signal: gone.signal,
    };
    new ServerStream(call, handler.method, this.#logger, () => gone.abort()).start((side) =>
      handler.open(side, context),
    );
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
      respond(null, asBuffer(encodingResponse(method.path, () => method.response.encode(response))));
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
    const stream = new ServerStream(grpcJsServerCall(call), method, this.#logger, () => gone.abort());
    stream.start((side) => open(side, this.#context(call, gone.signal)));
    if (gone.signal.aborted) return;
    const { expiresAtMs, whenRevoked } = this.#callerOf(call);
    const stopWatching = whenRevoked?.(() => stream.close(LOGIN_EXPIRED));
    if (stopWatching !== undefined) gone.signal.addEventListener('abort', stopWatching);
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
    const { principal, isNode, isToken = false, tokenTeams } = this.#callerOf(call);
    return {
      peer: call.getPeer(),
      forwardedFor: call.metadata.get(FORWARDED_FOR_HEADER)[0]?.toString(),
      principal,
      isNode,
      isToken,
      tokenTeams,
      clientId: clientIdOf(call.metadata.get(CLIENT_ID_HEADER)[0]?.toString()),
      listener: this.#listener,
      deadlineMs: this.#clock.nowMs() + leftMs,
      signal,
    };
  }
}

function clientIdOf(header = ''): string {
  try {
    return decodeURIComponent(header);
  } catch {
    return header;
  }
}
