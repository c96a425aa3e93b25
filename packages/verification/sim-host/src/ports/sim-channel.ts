import {
  type AbortSignalLike,
  authorizationFailure,
  type Logger,
  RequestError,
  type RpcChannel,
  type RpcCloseReason,
  type RpcConnectOptions,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  type UnaryMethod,
  unconnected,
} from '@moldau/base';
import { type Endpoint, Wire } from './sim-connection.ts';
import { dialChannel } from './sim-handshake.ts';
import { type DialResult, dialFailure } from './sim-listener.ts';
import type { SimNetwork } from './sim-network.ts';
import type { Frame } from './sim-pipe.ts';
import { StreamEnd } from './sim-stream.ts';

type Connected = Exclude<DialResult, string>;

/** A call or stream that waits for the connection. */
interface Waiting {
  readonly wire: Wire;
  readonly attached: (done: () => void) => void;
}

const CLOSED: RpcCloseReason = { code: 'cancelled', message: 'the channel was closed' };

export class SimChannel implements RpcChannel {
  readonly address: string;
  readonly #network: SimNetwork;
  readonly #end: Endpoint;
  readonly #clientId: string;
  readonly #expected: RpcConnectOptions['expected'];
  readonly #forwardedFor: string | undefined;
  readonly #authorization: RpcConnectOptions['authorization'];
  readonly #isLean: RpcConnectOptions['isLean'];
  readonly #logger: Logger;
  readonly #open = new Set<() => void>();
  #standing: Connected | undefined;
  #waiting: Waiting[] | undefined;
  #closed = false;

  constructor(network: SimNetwork, end: Endpoint, address: string, options: RpcConnectOptions & { logger: Logger }) {
    this.#network = network;
    this.#end = end;
    this.address = address;
    this.#clientId = options.clientId;
    this.#expected = options.expected;
    this.#forwardedFor = options.forwardedFor;
    this.#authorization = options.authorization;
    this.#isLean = options.isLean;
    this.#logger = options.logger;
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response> {
    const { life } = this.#end;
    if (!life.alive) return new Promise(() => undefined);
    if (this.#closed || options.signal?.aborted) return Promise.reject(new RpcError(CLOSED));
    const bytes = method.request.encode(request).slice();
    return new Promise((resolve, reject) => {
      const wire = new Wire();
      const release = this.#attach(wire);
      const settle = (act: () => void): void => {
        wire.receive = () => undefined;
        timer.cancel();
        options.signal?.removeEventListener('abort', abort);
        this.#open.delete(cancel);
        release();
        act();
      };
      const giveUp = (reason: RpcCloseReason): void => {
        wire.send({ kind: 'lost', reason: { code: 'broken', message: 'the caller cancelled the request' } });
        settle(() => reject(new RpcError(reason)));
      };
      const cancel = (): void => giveUp(CLOSED);
      const abort = (): void => giveUp({ code: 'cancelled', message: `${method.path} was cancelled` });
      const timer = life.after(options.timeoutMs, 'timer', () => {
        const late = {
          code: 'deadline',
          message: `no response to ${method.path} within ${options.timeoutMs} ms`,
        } as const;
        giveUp(this.#withdraw(wire) ? unconnected(late, this.address) : late);
      });
      this.#open.add(cancel);
      options.signal?.addEventListener('abort', abort, { once: true });
      wire.receive = (frame) => settle(() => settleResponse(method, frame, resolve, reject));
      this.#sendOpen(wire, method.path, options.timeoutMs);
      wire.send({ kind: 'message', bytes });
    });
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    const wire = new Wire();
    const { life } = this.#end;
    let release = (): void => undefined;
    const stream = new StreamEnd<Request, Response>({
      isLean: this.#isLean,
      role: 'caller',
      life,
      wire,
      path: method.path,
      outgoing: method.request,
      incoming: method.response,
      logger: this.#logger,
      onFinished: () => {
        this.#open.delete(cancel);
        release();
      },
    });
    const cancel = (): void => stream.cancel(CLOSED);
    stream.start(() => events);
    if (this.#closed) {
      cancel();
      return stream;
    }
    this.#open.add(cancel);
    this.#sendOpen(wire, method.path, Infinity);
    release = this.#attach(wire);
    return stream;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const cancel of [...this.#open]) cancel();
  }

  #sendOpen(wire: Wire, path: string, timeoutMs: number): void {
    const open = {
      kind: 'open',
      path,
      clientId: this.#clientId,
      forwardedFor: this.#forwardedFor,
      expected: this.#expected?.(),
      timeoutMs,
    } as const;
    if (this.#authorization === undefined) {
      wire.send(open);
      return;
    }
    const sendFirst = wire.hold();
    this.#authorization().then(
      (authorization) => sendFirst({ ...open, authorization }),
      (error: unknown) => {
        const lost = { kind: 'lost', reason: authorizationFailure(error) } as const;
        sendFirst(lost);
        this.#end.life.after(0, 'io', () => wire.receive(lost));
      },
    );
  }

  /**
   * Attaches the wire to the connection, which is dialled first if there is none. Returns the function that releases
   * it.
   */
  #attach(wire: Wire): () => void {
    let done: (() => void) | undefined;
    let released = false;
    const attached = (finished: () => void): void => {
      done = finished;
      if (released) done();
    };
    if (this.#standing?.connection.usable) attached(this.#standing.connection.exchange(wire, this.#standing.accept));
    else this.#dial({ wire, attached });
    return () => {
      released = true;
      done?.();
    };
  }

  #dial(waiting: Waiting): void {
    if (this.#waiting !== undefined) {
      this.#waiting.push(waiting);
      return;
    }
    this.#waiting = [waiting];
    dialChannel(this.#network, this.#end, this.address, (result) => this.#dialled(result));
  }

  /** Returns whether the wire still waited for the connection. Its frames are then never sent. */
  #withdraw(wire: Wire): boolean {
    const index = this.#waiting?.findIndex((each) => each.wire === wire) ?? -1;
    if (index >= 0) this.#waiting?.splice(index, 1);
    return index >= 0;
  }

  #dialled(result: DialResult): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    if (typeof result !== 'string') {
      this.#standing = result;
      result.connection.keepAlive();
      for (const each of waiting) {
        // The first frames of an earlier one may have reset the connection.
        if (result.connection.usable) each.attached(result.connection.exchange(each.wire, result.accept));
        else this.#dial(each);
      }
      return;
    }
    for (const { wire } of waiting) wire.receive({ kind: 'lost', reason: dialFailure(result, this.address) });
  }
}

function settleResponse<Response>(
  method: Pick<UnaryMethod<never, Response>, 'path' | 'response'>,
  frame: Frame,
  resolve: (response: Response) => void,
  reject: (error: unknown) => void,
): void {
  switch (frame.kind) {
    case 'message':
      try {
        resolve(method.response.decode(frame.bytes));
      } catch (error) {
        reject(
          new RpcError({ code: 'failed', message: `cannot decode the response to ${method.path}: ${String(error)}` }),
        );
      }
      break;
    case 'error':
      reject(new RequestError(frame.code, frame.message));
      break;
    case 'close':
    case 'lost':
      reject(new RpcError(frame.reason));
      break;
    case 'open':
    case 'credit':
      reject(new RpcError({ code: 'failed', message: `unexpected ${frame.kind} frame in answer to a call` }));
  }
}
