import {
  admitCall,
  type Caller,
  encodingResponse,
  InvariantError,
  LOGIN_EXPIRED,
  type Logger,
  misdirection,
  PureAbortController,
  RequestError,
  type RpcCloseReason,
  type RpcContext,
  RpcError,
  type RpcHandler,
  type RpcListenOptions,
  type RpcStream,
} from '@moldau/base';
import { SimClock } from './sim-clock.ts';
import type { Wire } from './sim-connection.ts';
import type { Frame } from './sim-pipe.ts';
import type { Life } from './sim-process.ts';
import { StreamEnd } from './sim-stream.ts';

type OpenFrame = Extract<Frame, { readonly kind: 'open' }>;
type UnaryHandler = Extract<RpcHandler, { readonly handle: unknown }>;
type StreamHandler = Extract<RpcHandler, { readonly open: unknown }>;

export interface ServiceOptions extends RpcListenOptions {
  readonly logger: Logger;
  readonly onHandlerError: (error: unknown) => void;
}

/** Handles the server's side of a new call or stream. The first frame names its method. */
export function acceptExchange(life: Life, peer: string, service: ServiceOptions, wire: Wire, done: () => void): void {
  wire.receive = (frame) => {
    wire.receive = () => undefined;
    if (frame.kind !== 'open') return done();
    const { path, authorization } = frame;
    const handler = service.handlers.find(({ method }) => method.path === path);
    const gone = new PureAbortController();
    const finish = (): void => {
      gone.abort();
      done();
    };
    const reject = (reason: RpcCloseReason): void => {
      wire.receive = () => undefined;
      wire.send({ kind: 'close', reason });
      finish();
    };
    if (handler === undefined) return reject({ code: 'unimplemented', message: `no handler for ${path}` });
    const elsewhere = misdirection({ expected: frame.expected, actual: service.identity?.() });
    if (elsewhere !== undefined) return reject(elsewhere);
    const call = contextOf(life, peer, service, frame, gone);
    const serve = ({ principal, isNode, isToken = false, tokenTeams, expiresAtMs, whenRevoked }: Caller): void => {
      const context = { ...call, principal, isNode, isToken, tokenTeams };
      if ('handle' in handler) {
        serveUnary(life, handler, service, wire, context, finish);
        return;
      }
      const stream = serveStream(life, handler, service, wire, context, finish);
      if (gone.aborted) return;
      const stopWatching = whenRevoked?.(() => stream.close(LOGIN_EXPIRED));
      if (stopWatching !== undefined) gone.addEventListener('abort', stopWatching);
      if (expiresAtMs === undefined || gone.aborted) return;
      const leftMs = Math.max(0, expiresAtMs - new SimClock(life).nowMs());
      const expiry = life.after(leftMs, 'timer', () => stream.close(LOGIN_EXPIRED));
      gone.addEventListener('abort', () => expiry.cancel());
    };
    const admitted = admitCall({ path, peer: call.peer, authorization, tls: undefined }, service);
    if (!(admitted instanceof Promise)) return serve(admitted);
    // A paused wire delivers only the loss of the caller.
    wire.pause();
    wire.receive = finish;
    const proceed = (act: () => void): void =>
      void life.after(0, 'io', () => {
        if (gone.aborted) return;
        wire.resume();
        act();
      });
    admitted.then(
      (caller) => proceed(() => serve(caller)),
      (error: unknown) => proceed(() => reject(rejectionOf(error, service))),
    );
  };
}

function rejectionOf(error: unknown, { logger, onHandlerError }: ServiceOptions): RpcCloseReason {
  if (error instanceof RpcError) return { code: error.code, message: error.message };
  if (error instanceof InvariantError) throw error;
  logger.error('login check failed', { err: error });
  onHandlerError(error);
  return { code: 'failed', message: 'the login could not be checked' };
}

function contextOf(
  life: Life,
  peer: string,
  service: ServiceOptions,
  open: OpenFrame,
  signal: PureAbortController,
): Omit<RpcContext, keyof Caller> {
  return {
    peer,
    clientId: open.clientId,
    forwardedFor: open.forwardedFor,
    listener: service.listener,
    deadlineMs: new SimClock(life).nowMs() + open.timeoutMs,
    signal,
  };
}

function serveStream(
  life: Life,
  { method, open }: StreamHandler,
  { logger, onHandlerError }: ServiceOptions,
  wire: Wire,
  context: RpcContext,
  onFinished: () => void,
): RpcStream<unknown> {
  const stream = new StreamEnd({
    role: 'server',
    life,
    wire,
    path: method.path,
    outgoing: method.response,
    incoming: method.request,
    logger,
    onHandlerError,
    onFinished,
  });
  stream.start((side) => open(side, context));
  return stream;
}

function serveUnary(
  life: Life,
  handler: UnaryHandler,
  service: ServiceOptions,
  wire: Wire,
  context: RpcContext,
  finish: () => void,
): void {
  wire.receive = (frame) => {
    if (frame.kind !== 'message') return finish();
    wire.receive = () => finish();
    responseOf(life, handler, service, frame.bytes, context).then(
      (response) => {
        wire.send(response);
        finish();
      },
      (bug: unknown) => {
        // Nothing awaits this promise, so the broken invariant is thrown from an event of its own and fails the run.
        life.after(0, 'io', () => {
          throw bug;
        });
      },
    );
  };
}

async function responseOf(
  life: Life,
  { method, handle }: UnaryHandler,
  { logger, onHandlerError }: ServiceOptions,
  bytes: Uint8Array,
  context: RpcContext,
): Promise<Frame> {
  try {
    const response = await handle(method.request.decode(bytes), context);
    return { kind: 'message', bytes: encodingResponse(method.path, () => method.response.encode(response)).slice() };
  } catch (error) {
    if (error instanceof InvariantError) throw error;
    if (error instanceof RequestError) return { kind: 'error', code: error.code, message: error.message };
    logger.error('request handler failed', { path: method.path, node: life.process.name, err: error });
    onHandlerError(error);
    return { kind: 'close', reason: { code: 'failed', message: `the handler of ${method.path} failed` } };
  }
}
