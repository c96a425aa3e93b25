import type { ClientHttp2Session } from 'node:http2';
import {
  type AbortSignalLike,
  authorizationFailure,
  boundedDelayMs,
  dialAddress,
  exponentialBackoffMs,
  type RpcChannel,
  type RpcConnectOptions,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  type UnaryMethod,
} from '@moldau/base';
import type { TlsDialer } from '../tls/tls-dialer.ts';
import { type CallEvents, ClientCall, CONNECTION_LOST } from './client-call.ts';
import { ClientStream } from './client-stream.ts';
import { dial, rememberingLookup } from './dial.ts';
import { encodeMessage } from './message-sender.ts';
import { keepAlive } from './session.ts';
import { CLIENT_ID_HEADER, CONTENT_TYPE, encodeTimeout, TIMEOUT_HEADER } from './status.ts';
import { stopForBug } from './stop-for-bug.ts';

/**
 * A dial without a response fails after this time. The kernel retries only after 1, 3, 7, 15, 31 and 63 s: after an
 * outage of 22 s a connection would take another 9 s. With this limit the kernel retries at least every 2 s. Long
 * enough for a peer whose event loop stalls for a while.
 */
const DIAL_MS_MAX = 5_000;

/** Limits of the pause after a failed dial, in which calls fail for the same reason. */
const RECONNECT_PAUSE_MS_MIN = 20;
const RECONNECT_PAUSE_MS_MAX = 200;

const CANCELLED = { code: 'cancelled', message: 'the channel was closed' } as const;

interface ChannelOptions extends Omit<RpcConnectOptions, 'purpose'> {
  readonly dialer?: TlsDialer | undefined;
  readonly dialMsMax?: number;
}

export class GrpcChannel implements RpcChannel {
  readonly address: string;
  readonly #options: ChannelOptions;
  readonly #lookup = rememberingLookup();
  readonly #closed = new AbortController();
  readonly #calls = new Set<ClientCall>();
  #session: ClientHttp2Session | undefined;
  /** The running dial, or a failed one until its pause has ended. */
  #dialling: Promise<ClientHttp2Session> | undefined;
  #failedDials = 0;

  constructor(address: string, options: ChannelOptions) {
    this.address = address;
    this.#options = options;
  }

  call<Request, Response>(
    { path, request: requestCodec, response: responseCodec }: UnaryMethod<Request, Response>,
    request: Request,
    { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response> {
    if (signal?.aborted) return Promise.reject(new RpcError(CANCELLED));
    const encoded = encodeMessage(requestCodec, request);
    const waitMs = boundedDelayMs(Math.max(0, timeoutMs));
    return new Promise((resolve, reject) => {
      let response: Uint8Array | undefined;
      const events: CallEvents = {
        onMessage: (bytes) => {
          if (response !== undefined) call.cancel({ code: 'unimplemented', message: `${path} has several responses` });
          response = bytes;
        },
        onReady: () => undefined,
        onOver: (reason, error) => {
          clearTimeout(timer);
          signal?.removeEventListener('abort', cancel);
          if (reason.code !== 'ended') return reject(error ?? new RpcError(reason));
          if (response === undefined)
            return reject(new RpcError({ code: 'unimplemented', message: `${path} has no response` }));
          try {
            resolve(responseCodec.decode(response));
          } catch (cause) {
            reject(new RpcError({ code: 'failed', message: `the response of ${path} cannot be read: ${cause}` }));
          }
        },
      };
      const call = this.#begin(path, events, performance.now() + waitMs);
      const cancel = (): void => call.cancel({ code: 'cancelled', message: `${path} was cancelled` });
      const expire = (): void =>
        call.cancel({ code: 'deadline', message: `Deadline exceeded after ${(waitMs / 1_000).toFixed(3)}s` });
      const timer = setTimeout(expire, waitMs);
      signal?.addEventListener('abort', cancel, { once: true });
      call.sender.send(encoded);
      call.sender.end();
    });
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    return new ClientStream((callEvents) => this.#begin(method.path, callEvents), method, events);
  }

  close(): void {
    for (const call of [...this.#calls]) call.cancel(CANCELLED);
    this.#closed.abort();
    this.#session?.close();
  }

  /** A connection keeps the process alive only while it has calls. */
  #begin(path: string, events: CallEvents, deadlineMs?: number): ClientCall {
    const call = new ClientCall(events, () => {
      this.#calls.delete(call);
      if (this.#calls.size === 0) this.#session?.unref();
    });
    this.#calls.add(call);
    if (this.#closed.signal.aborted) call.cancel(CANCELLED);
    else {
      this.#start(call, path, deadlineMs).catch((error: unknown) => {
        if (error instanceof RpcError) call.cancel({ code: error.code, message: error.message });
        else stopForBug(error);
      });
    }
    return call;
  }

  /** @throws RpcError */
  async #start(call: ClientCall, path: string, deadlineMs: number | undefined): Promise<void> {
    const { authorization, clientId, dialer } = this.#options;
    let session = await this.#connected();
    const login = authorization && { authorization: await headerOf(authorization) };
    if (login !== undefined && !call.isOver) session = await this.#connected();
    if (call.isOver) return;
    if (!isUsable(session)) throw new RpcError(CONNECTION_LOST);
    session.ref();
    const stream = session.request({
      ':method': 'POST',
      ':scheme': dialer === undefined ? 'http' : 'https',
      ':authority': dialAddress(this.address),
      ':path': path,
      'content-type': CONTENT_TYPE,
      te: 'trailers',
      [CLIENT_ID_HEADER]: encodeURIComponent(clientId),
      ...(deadlineMs !== undefined && { [TIMEOUT_HEADER]: encodeTimeout(deadlineMs - performance.now()) }),
      ...login,
    });
    // A connection has 2^30 stream ids. The next call dials again.
    stream.once('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ERR_HTTP2_OUT_OF_STREAMS') session.close();
    });
    call.start(stream);
  }

  #connected(): ClientHttp2Session | Promise<ClientHttp2Session> {
    if (this.#session !== undefined && isUsable(this.#session)) return this.#session;
    this.#dialling ??= this.#dial();
    return this.#dialling;
  }

  async #dial(): Promise<ClientHttp2Session> {
    const { dialer, dialMsMax: timeoutMs = DIAL_MS_MAX } = this.#options;
    const { signal } = this.#closed;
    const startMs = performance.now();
    const allowNext = (): void => {
      this.#dialling = undefined;
    };
    try {
      const session = await dial({ address: this.address, dialer, lookup: this.#lookup, timeoutMs, signal });
      session.unref();
      if (signal.aborted) session.close();
      keepAlive(session, () => this.#calls.size > 0);
      this.#session = session;
      this.#failedDials = 0;
      allowNext();
      return session;
    } catch (error) {
      const bounds = { msMin: RECONNECT_PAUSE_MS_MIN, msMax: RECONNECT_PAUSE_MS_MAX };
      const leftMs = startMs + exponentialBackoffMs(bounds, ++this.#failedDials) - performance.now();
      if (leftMs > 0) setTimeout(allowNext, leftMs).unref();
      else allowNext();
      throw error;
    }
  }
}

function isUsable(session: ClientHttp2Session): boolean {
  return !session.closed && !session.destroyed;
}

/** @throws RpcError */
async function headerOf(authorization: () => Promise<string>): Promise<string> {
  try {
    const value = await authorization();
    if (/[^ -~]/.test(value)) throw new Error('they contain a character that is not printable ASCII');
    return value;
  } catch (error) {
    throw new RpcError(authorizationFailure(error));
  }
}
