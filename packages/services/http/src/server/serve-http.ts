import { once } from 'node:events';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { hostname } from 'node:os';
import {
  CONNECTION_LIMITS,
  counter,
  formatAddress,
  gauge,
  ListenError,
  type Logger,
  type MetricSample,
  parseAddress,
  peerHost,
} from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { tlsErrorText } from '@moldau/host';
import { HttpListener } from '@moldau/host/http';
import type { Hono } from 'hono';
import type { HttpEnv } from '../env.ts';
import { HttpError } from '../http-error.ts';
import { type AppOptions, guardedApp } from './guarded-app.ts';
import { checkListen } from './listen-options.ts';
import { followRenewals } from './renewal.ts';
import { bodyChunks } from './request-body.ts';
import { writeResponse } from './write-response.ts';

export interface ServeOptions<E extends HttpEnv = HttpEnv> extends AppOptions<E> {
  /** Whether the app serves only callers who log in. An address other than loopback needs that, or `insecure`. */
  readonly hasLogins: boolean;
  readonly logger: Logger;
  /** Size of a body that is read whole, after decompression. Default 8 MiB. */
  readonly bodyBytesMax?: number | undefined;
  /** Default 10,000. */
  readonly connectionsMax?: number | undefined;
  /** Time for a body that is read whole, and for a client that neither sends nor reads. Default 60,000. */
  readonly stallMsMax?: number | undefined;
}

export interface HttpServer {
  /** `host:port`, with the name of the machine if the server listens on all addresses. */
  readonly address: string;
  readonly url: string;
  samples(): Iterable<MetricSample>;
  /** Accepts no more requests, ends waits and streams, and gives other requests `graceMs` (default 10,000) to finish. */
  close(options?: { readonly graceMs?: number }): Promise<void>;
}

const BODY_BYTES_MAX = 8 * 1024 * 1024;
/** Size of all bodies that are read whole at one time. */
const BODIES_BYTES_MAX = 256 * 1024 * 1024;
const STALL_MS_MAX = 60_000;
/** Time for a TLS handshake, for the headers of a request, and for the rest of a body that was rejected. */
const HEADERS_MS_MAX = 10_000;
/** Longer than load balancers keep an idle connection, so that it is not closed while they use it again. */
const KEEP_ALIVE_MS = 65_000;
const GRACE_MS = 10_000;
/** One address may be that of a load balancer, so it is only kept from taking all connections. */
const ADDRESS_SHARE_MAX = 0.9;

/** Serves an app until it is closed. @throws ListenError, MoldauError INVALID_ARGUMENT */
export async function serveHttp<E extends HttpEnv>(options: ServeOptions<E>): Promise<HttpServer> {
  checkListen(options);
  const server = new NodeServer(guardedApp(options), options);
  await server.listen();
  return server;
}

type Settings = Omit<ServeOptions, 'app'>;

class NodeServer implements HttpServer {
  address = '';
  url = '';
  readonly #app: Hono<HttpEnv>;
  readonly #settings: Settings;
  readonly #listener: HttpListener;
  readonly #exchanges = new Map<AbortController, Promise<void>>();
  readonly #responses = new Map<number, number>();
  #stopRenewals: (() => void) | undefined;
  #bodiesBytes = 0;
  #closing: Promise<void> | undefined;

  constructor(app: Hono<HttpEnv>, settings: Settings) {
    this.#app = app;
    this.#settings = settings;
    this.#listener = listenerOf(settings, (incoming, outgoing) => {
      const interruption = new AbortController();
      if (this.#closing !== undefined) interruption.abort();
      const exchange = this.#exchange(incoming, outgoing, interruption).catch((error: unknown) => {
        if (!incoming.socket.destroyed) settings.logger.error('http.response_failed', { err: error });
        outgoing.destroy();
      });
      this.#exchanges.set(
        interruption,
        exchange.finally(() => this.#exchanges.delete(interruption)),
      );
    });
  }

  async listen(): Promise<void> {
    const { listen, tls, logger } = this.#settings;
    const { host, port: wantedPort } = parseAddress(listen);
    const port = await this.#listener
      .listen({ host, port: wantedPort }, (error) => logger.warn('http.connection_failed', { err: error }))
      .catch((error: Error) => {
        throw ListenError.of(listen, error);
      });
    this.address = formatAddress({ host: host === '0.0.0.0' || host === '::' ? hostname() : host, port });
    this.url = `${tls ? 'https' : 'http'}://${this.address}`;
    this.#stopRenewals = tls && followRenewals(tls, (renewed) => this.#listener.renew(renewed), logger);
  }

  *samples(): Iterable<MetricSample> {
    yield gauge('moldau_http_connections', 'Open connections.', this.#listener.connectionCount);
    yield gauge('moldau_http_requests_open', 'Requests whose response is not complete.', this.#exchanges.size);
    for (const [status, count] of this.#responses)
      yield counter('moldau_http_responses_total', 'Responses by status.', count, { status: String(status) });
  }

  close({ graceMs = GRACE_MS } = {}): Promise<void> {
    this.#closing ??= this.#close(graceMs);
    return this.#closing;
  }

  async #close(graceMs: number): Promise<void> {
    this.#stopRenewals?.();
    const closed = this.#listener.close({ msMax: graceMs, finished: Promise.all(this.#exchanges.values()) });
    for (const interruption of this.#exchanges.keys()) interruption.abort();
    await closed;
  }

  async #exchange(incoming: IncomingMessage, outgoing: ServerResponse, interruption: AbortController): Promise<void> {
    const { logger, bodyBytesMax = BODY_BYTES_MAX, stallMsMax: waitMsMax = STALL_MS_MAX } = this.#settings;
    const { socket } = incoming;
    const over = new AbortController();
    const end = (): void => {
      socket.off('close', end);
      over.abort();
      interruption.abort();
    };
    // A response that waits behind another one of its connection gets no event of its own.
    socket.setMaxListeners(0).once('close', end);
    outgoing.once('close', end).once('finish', () => dropRest(incoming));
    const whole = bodyChunks(incoming, { bytesMax: bodyBytesMax, waitMsMax, isWaitForAll: true });
    const request = requestOf(incoming, {
      origin: this.url,
      body: this.#counted(whole, over.signal),
      signal: over.signal,
    });
    const response =
      request === undefined
        ? new Response(null, { status: 400 })
        : await this.#app.fetch(request, {
            peer: peerOf(socket),
            connection: socket,
            target: incoming.url ?? '/',
            interrupted: interruption.signal,
            logger,
            chunks: (bytesMax) => bodyChunks(incoming, { bytesMax, waitMsMax, isWaitForAll: false }),
          } satisfies HttpEnv['Bindings']);
    this.#responses.set(response.status, (this.#responses.get(response.status) ?? 0) + 1);
    if (this.#closing !== undefined) outgoing.setHeader('connection', 'close');
    outgoing.setTimeout(waitMsMax, () => socket.destroy());
    await writeResponse(outgoing, response, over.signal);
    if (!over.signal.aborted) await once(over.signal, 'abort');
    // A Request passes an abort on only while something refers to it.
    logger.debug('http.request', { method: request?.method, status: response.status });
  }

  /** Counts a body against the memory of the server until its exchange is over. @throws HttpError */
  async *#counted(chunks: AsyncIterable<Uint8Array>, over: AbortSignal): AsyncGenerator<Uint8Array> {
    let bytes = 0;
    over.addEventListener('abort', () => {
      this.#bodiesBytes -= bytes;
    });
    for await (const chunk of chunks) {
      if (over.aborted || this.#bodiesBytes + chunk.length > BODIES_BYTES_MAX) {
        const headers = { 'retry-after': '1' };
        throw new HttpError(503, 'SERVER_BUSY', 'the server holds too many bodies: try again later', { headers });
      }
      bytes += chunk.length;
      this.#bodiesBytes += chunk.length;
      yield chunk;
    }
  }
}

/** @throws MoldauError INVALID_ARGUMENT */
function listenerOf(settings: Settings, onRequest: RequestListener): HttpListener {
  const { tls, connectionsMax = CONNECTION_LIMITS.connectionsMax } = settings;
  const limits = {
    connectionsMax,
    connectionsPerAddressMax: Math.ceil(connectionsMax * ADDRESS_SHARE_MAX),
    headersMsMax: HEADERS_MS_MAX,
    // A streamed body may take long. `bodyChunks` has the limits.
    requestMsMax: 0,
    keepAliveMs: KEEP_ALIVE_MS,
  };
  try {
    return new HttpListener({ limits, tls, onRequest });
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const message = `the certificate or the key cannot be used (${tlsErrorText(cause)}): give a matching pair as PEM`;
    throw new MoldauError('INVALID_ARGUMENT', message, { cause });
  }
}

/** Returns undefined for what a Request cannot express: the method TRACE, or a target that is not a path. */
function requestOf(
  { method = 'GET', url = '', headers: given }: IncomingMessage,
  {
    origin,
    body,
    signal,
  }: { readonly origin: string; readonly body: AsyncGenerator<Uint8Array>; readonly signal: AbortSignal },
): Request | undefined {
  if (method === 'TRACE' || !url.startsWith('/')) return undefined;
  const headers = Object.entries(given).map(([name, value]): [string, string] => [name, String(value)]);
  if (method === 'GET' || method === 'HEAD') return new Request(origin + url, { method, headers, signal });
  const stream = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        const chunk = await body.next();
        if (chunk.done) controller.close();
        else controller.enqueue(chunk.value);
      },
    },
    { highWaterMark: 0 },
  );
  return new Request(origin + url, { method, headers, signal, body: stream, duplex: 'half' });
}

/** Discards the rest of a body. Many clients read an error only after they have sent their whole body. */
function dropRest(incoming: IncomingMessage): void {
  incoming.resume();
  if (incoming.complete) return;
  const timer = setTimeout(() => incoming.socket.destroy(), HEADERS_MS_MAX).unref();
  incoming.once('end', () => clearTimeout(timer));
}

function peerOf({ remoteAddress = '' }: Socket): string {
  return peerHost(`${remoteAddress}:0`);
}
