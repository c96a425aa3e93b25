import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import {
  anonymousCaller,
  boundedDelayMs,
  type Caller,
  type Clock,
  encodeResponse,
  InvariantError,
  LOGIN_EXPIRED,
  type Logger,
  RequestError,
  type RpcContext,
  type RpcHandler,
  type RpcListenOptions,
} from '@moldau/base';
import type { Admission } from './admission.ts';
import { ServerCall } from './server-call.ts';
import { ServerStream } from './server-stream.ts';
import {
  CLIENT_ID_HEADER,
  CONTENT_TYPE,
  decodeText,
  decodeTimeout,
  OK_STATUS,
  rejectionStatus,
  requestErrorStatus,
  TIMEOUT_HEADER,
} from './status.ts';
import { stopForBug } from './stop-for-bug.ts';

type UnaryHandler = Extract<RpcHandler, { readonly handle: unknown }>;
type StreamHandler = Extract<RpcHandler, { readonly open: unknown }>;

const UNSUPPORTED_MEDIA_TYPE = 415;

/** Checks the calls of one listener, and passes them to their handlers. */
export class Service {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #listener: string;
  readonly #handlers: ReadonlyMap<string, RpcHandler>;
  readonly #admission: Admission | undefined;

  constructor(clock: Clock, logger: Logger, options: RpcListenOptions, admission: Admission | undefined) {
    this.#clock = clock;
    this.#logger = logger;
    this.#listener = options.listener;
    this.#handlers = new Map(options.handlers.map((handler) => [handler.method.path, handler]));
    this.#admission = admission;
  }

  serve(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, peer: string): void {
    this.#serve(stream, new ServerCall(stream, headers, peer)).catch(stopForBug);
  }

  /** Rejects only when an invariant is broken. */
  async #serve(stream: ServerHttp2Stream, call: ServerCall): Promise<void> {
    const { headers, peer, signal } = call;
    const { ':path': path = '', authorization } = headers;
    if (stream.closed || stream.session === undefined) return;
    // Node ends the response to HEAD by itself, so it could carry no message.
    if (!headers['content-type']?.startsWith(CONTENT_TYPE) || headers[':method'] === 'HEAD')
      return stream.respond({ ':status': UNSUPPORTED_MEDIA_TYPE }, { endStream: true });
    const handler = this.#handlers.get(path);
    if (handler === undefined)
      return call.fail({ code: 'unimplemented', message: `The server does not implement the method ${path}` });
    const timeoutMs = decodeTimeout(headers[TIMEOUT_HEADER]);
    if (timeoutMs === undefined) return call.fail({ code: 'failed', message: `${TIMEOUT_HEADER} is invalid` });
    call.expireAfter(timeoutMs);
    const deadlineMs = this.#clock.nowMs() + timeoutMs;
    const caller =
      this.#admission === undefined
        ? anonymousCaller(path)
        : await this.#admission.admit({ path, peer, authorization }, stream.session);
    if ('code' in caller) return call.end(rejectionStatus(caller));
    // A handler that starts now would never hear of the cancellation.
    if (signal.aborted) return;
    const { principal, isNode, isToken = false } = caller;
    const clientId = decodeText(headers[CLIENT_ID_HEADER]);
    const context = { peer, principal, isNode, isToken, clientId, listener: this.#listener, deadlineMs, signal };
    if ('handle' in handler) this.#readRequest(handler, call, context);
    else this.#serveStream(handler, call, context, caller);
  }

  #readRequest(handler: UnaryHandler, call: ServerCall, context: RpcContext): void {
    let request: Uint8Array | undefined;
    const reject = (): void =>
      call.fail({ code: 'unimplemented', message: `${handler.method.path} takes one request` });
    call.read({
      onMessage: (bytes) => {
        if (request === undefined) request = bytes;
        else reject();
      },
      onEnd: () => {
        if (request === undefined) reject();
        else this.#serveUnary(handler, call, context, request).catch(stopForBug);
      },
      onReady: () => undefined,
    });
  }

  /** Rejects only when an invariant is broken. */
  async #serveUnary(handler: UnaryHandler, call: ServerCall, context: RpcContext, bytes: Uint8Array): Promise<void> {
    const { method, handle } = handler;
    let request: unknown;
    try {
      request = method.request.decode(bytes);
    } catch (error) {
      this.#logger.warn('request cannot be read', { path: method.path, peer: call.peer, err: error });
      return call.fail({ code: 'failed', message: `a request of ${method.path} cannot be read` });
    }
    try {
      call.send({ parts: [encodeResponse(method.path, method.response, await handle(request, context))] });
      call.end(OK_STATUS);
    } catch (error) {
      if (error instanceof RequestError) return call.end(requestErrorStatus(error));
      if (error instanceof InvariantError) throw error;
      this.#logger.error('request handler failed', { path: method.path, peer: call.peer, err: error });
      call.fail({ code: 'failed', message: `the handler of ${method.path} failed: see the log of that node` });
    }
  }

  #serveStream({ method, open }: StreamHandler, call: ServerCall, context: RpcContext, { expiresAtMs }: Caller): void {
    const stream = new ServerStream(call, method, this.#logger);
    stream.start((side) => open(side, context));
    if (expiresAtMs === undefined || call.signal.aborted) return;
    // A login that lasts longer than a timer is checked again with the next stream.
    const leftMs = boundedDelayMs(Math.max(0, expiresAtMs - this.#clock.nowMs()));
    const expiry = setTimeout(() => stream.close(LOGIN_EXPIRED), leftMs);
    call.signal.addEventListener('abort', () => clearTimeout(expiry));
  }
}
