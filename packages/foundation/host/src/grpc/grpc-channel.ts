import {
  type CallOptions,
  Client,
  connectivityState,
  Metadata,
  type ServiceError,
  type StatusObject,
} from '@grpc/grpc-js';
import {
  type AbortSignalLike,
  assert,
  boundedDelayMs,
  dialAddress,
  parseAddress,
  type RpcChannel,
  type RpcConnectOptions,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  type Timer,
  type UnaryMethod,
} from '@moldau/base';
import type { TlsDialer } from '../tls/tls-dialer.ts';
import type { ClientCall, ClientCallEvents } from './call.ts';
import { callCredentials } from './call-credentials.ts';
import { ClientStream } from './client-stream.ts';
import { CANCELLED, reasonOf, requestErrorOf } from './close-reason.ts';
import { Departure } from './departure.ts';
import { DialCredentials } from './dial-credentials.ts';
import { dialDeadline } from './dial-deadline.ts';
import { dialTarget } from './dial-resolver.ts';
import { setExpectedNode } from './expected-node.ts';
import { grpcJsClientCall } from './grpc-js-calls.ts';
import { CLIENT_ID_HEADER, CLIENT_OPTIONS, FORWARDED_FOR_HEADER } from './grpc-options.ts';
import { LeanClientCall } from './lean/lean-client-call.ts';
import { asBuffer, asBytes, same } from './message-bytes.ts';
import { SocketSignals } from './socket-signals.ts';

/**
 * A dial without a response is repeated after this time. grpc-js has no deadline for it and waits for the kernel, which
 * retries only after 1, 3, 7, 15, 31 and 63 s: after an outage of 22 s a connection would take another 9 s. With this
 * limit the kernel retries at least every 2 s. Long enough for a peer whose event loop stalls for a while.
 */
const DIAL_MS_MAX = 5_000;
/** Time for the last bytes of a closed connection. Then its socket is destroyed, and dials to other addresses of its host. */
const LINGER_MS = 1_000;

interface ChannelOptions extends Omit<RpcConnectOptions, 'purpose'> {
  readonly dialer?: TlsDialer | undefined;
  readonly dialMsMax?: number;
  /** Called when a stream of a lean channel has to go through grpc-js. */
  readonly onNotLean?: () => void;
}

export class GrpcChannel implements RpcChannel {
  readonly address: string;
  readonly #clientId: string;
  readonly #expected: RpcConnectOptions['expected'];
  readonly #forwardedFor: string | undefined;
  readonly #dialer: TlsDialer | undefined;
  readonly #credentials: DialCredentials;
  readonly #callOptions: CallOptions;
  readonly #dialMsMax: number;
  /** Becomes false when the peer turns out to be a proxy, so that later streams dial only once. */
  #isLean: boolean;
  readonly #onNotLean: (() => void) | undefined;
  /** Functions that cancel the open calls and streams. */
  readonly #open = new Set<() => void>();
  #client: Client;
  /** Destroys the sockets of the client. */
  #sockets = new SocketSignals();
  /** Runs while the client is connecting. */
  #dialTimer: Timer | undefined;
  #closed = false;

  constructor(address: string, options: ChannelOptions) {
    this.address = address;
    this.#clientId = encodeURIComponent(options.clientId);
    this.#expected = options.expected;
    this.#forwardedFor = options.forwardedFor;
    this.#dialer = options.dialer;
    this.#credentials = new DialCredentials(parseAddress(address).host, options.dialer);
    this.#callOptions = options.authorization ? { credentials: callCredentials(options.authorization) } : {};
    this.#dialMsMax = options.dialMsMax ?? DIAL_MS_MAX;
    this.#isLean = options.isLean === true && options.expected === undefined;
    assert(!this.#isLean || options.authorization === undefined, 'a lean connection has no logins');
    this.#onNotLean = options.onNotLean;
    this.#client = this.#newClient();
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response> {
    if (this.#closed || options.signal?.aborted) return Promise.reject(new RpcError(CANCELLED));
    const bytes = asBuffer(method.request.encode(request));
    const departure = this.#depart();
    return new Promise((resolve, reject) => {
      let cancelled = false;
      const settle = (error: ServiceError | null, response: Buffer | undefined): void => {
        this.#open.delete(cancel);
        options.signal?.removeEventListener('abort', cancel);
        if (cancelled) reject(new RpcError({ code: 'cancelled', message: `${method.path} was cancelled` }));
        else if (error !== null) reject(callError(error, departure));
        else settleResponse(method, response, resolve, reject);
      };
      const deadline = Date.now() + boundedDelayMs(options.timeoutMs);
      const call = this.#client.makeUnaryRequest(
        method.path,
        same<Buffer>,
        same,
        bytes,
        this.#metadata(),
        { ...(departure?.callOptions ?? this.#callOptions), deadline },
        settle,
      );
      const cancel = (): void => {
        cancelled = true;
        call.cancel();
      };
      this.#open.add(cancel);
      options.signal?.addEventListener('abort', cancel, { once: true });
    });
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    if (this.#closed) {
      queueMicrotask(() => events.onClose(CANCELLED));
      return CLOSED_STREAM;
    }
    const start = (callEvents: ClientCallEvents): ClientCall =>
      this.#isLean ? this.#leanCall(method.path, callEvents) : this.#grpcJsCall(method.path, callEvents);
    const stream = new ClientStream(start, method, events, () => this.#open.delete(cancel));
    const cancel = (): void => stream.cancel();
    this.#open.add(cancel);
    return stream;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#dialTimer?.cancel();
    for (const cancel of [...this.#open]) cancel();
    closeClient(this.#client, this.#sockets);
  }

  #grpcJsCall(path: string, events: ClientCallEvents): ClientCall {
    const departure = this.#depart();
    const options = departure?.callOptions ?? this.#callOptions;
    const stream = this.#client.makeBidiStreamRequest(path, same<Buffer>, same<Buffer>, this.#metadata(), options);
    const call = grpcJsClientCall(stream, {
      ...events,
      onEnd: (reason) => events.onEnd(departure?.end(reason) ?? reason),
    });
    return departure ? { ...call, whenConnected: (run) => departure.whenDeparted(run) } : call;
  }

  #leanCall(path: string, events: ClientCallEvents): ClientCall {
    const otherwise = (): ClientCall => {
      this.#isLean = false;
      this.#onNotLean?.();
      return this.#grpcJsCall(path, events);
    };
    const dial = { address: this.address, clientId: this.#clientId, dialer: this.#dialer, dialMsMax: this.#dialMsMax };
    return new LeanClientCall({ ...dial, path, otherwise }, events);
  }

  #newClient(): Client {
    const { target, options } = dialTarget(dialAddress(this.address), this.#sockets);
    return new Client(target, this.#credentials, { ...CLIENT_OPTIONS, ...options });
  }

  /** Returns undefined if the channel has a connection. */
  #depart(): Departure | undefined {
    if (isConnected(this.#client)) return undefined;
    this.#watchDial();
    return new Departure(this.address, this.#callOptions);
  }

  #watchDial(): void {
    if (this.#dialTimer !== undefined) return;
    const client = this.#client;
    // `waitForReady` of grpc-js would make a closed client dial again, without end.
    const watch = (): void => {
      if (this.#closed || client !== this.#client) return;
      const state = client.getChannel().getConnectivityState(true);
      if (state === connectivityState.READY) {
        this.#dialTimer?.cancel();
        this.#dialTimer = undefined;
      } else {
        // No deadline here, because grpc-js would measure it by the wall clock.
        client.getChannel().watchConnectivityState(state, Number.POSITIVE_INFINITY, watch);
      }
    };
    setImmediate(watch);
    this.#dialTimer = dialDeadline(this.#dialMsMax, {
      isInHandshake: () => this.#credentials.hasTlsSocket,
      expire: () => this.#dialAnew(client),
    });
  }

  /** Calls that wait for the old client are cancelled. The next call dials again. */
  #dialAnew(client: Client): void {
    if (this.#closed || client !== this.#client || this.#dialTimer === undefined) return;
    this.#dialTimer = undefined;
    const sockets = this.#sockets;
    this.#sockets = new SocketSignals();
    this.#client = this.#newClient();
    closeClient(client, sockets);
  }

  #metadata(): Metadata {
    const metadata = new Metadata();
    metadata.set(CLIENT_ID_HEADER, this.#clientId);
    if (this.#forwardedFor !== undefined) metadata.set(FORWARDED_FOR_HEADER, this.#forwardedFor);
    if (this.#expected !== undefined) setExpectedNode(metadata, this.#expected());
    return metadata;
  }
}

const CLOSED_STREAM: RpcStream<unknown> = {
  send: () => false,
  ready: () => false,
  pause: () => undefined,
  resume: () => undefined,
  close: () => undefined,
};

function isConnected(client: Client): boolean {
  return client.getChannel().getConnectivityState(false) === connectivityState.READY;
}

function closeClient(client: Client, sockets: SocketSignals): void {
  const hasConnection = isConnected(client);
  client.close();
  if (hasConnection) setTimeout(() => sockets.abort(), LINGER_MS).unref();
  else sockets.abort();
}

function callError(error: StatusObject, departure: Departure | undefined): Error {
  const reason = reasonOf(error);
  return requestErrorOf(error) ?? new RpcError(departure?.end(reason) ?? reason);
}

function settleResponse<Response>(
  method: UnaryMethod<unknown, Response> | UnaryMethod<never, Response>,
  response: Buffer | undefined,
  resolve: (response: Response) => void,
  reject: (error: unknown) => void,
): void {
  try {
    resolve(method.response.decode(asBytes(response ?? Buffer.alloc(0))));
  } catch (error) {
    reject(
      new RpcError({ code: 'failed', message: `the response of ${method.path} cannot be read: ${String(error)}` }),
    );
  }
}
