import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { hostname } from 'node:os';
import { formatAddress, isLoopback, ListenError, type Logger, parseAddress } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import type { WorkerSettings } from '../worker/worker-settings.ts';
import { checkLogin, checkOrigin } from './request-guard.ts';
import { type Reply, RestError, type Route } from './route.ts';

const BODY_BYTES_MAX = 1024 * 1024;
const CONNECTIONS_MAX = 256;
/** Time for a client to send its request. */
const REQUEST_MS_MAX = 10_000;
const STARTING = { status: 'starting', message: 'The worker has not joined its group yet.' };

/** The HTTP server of a worker. It answers 503 until it has routes. */
export class RestServer {
  /** `host:port`, as the states of tasks name this worker. */
  address = '';
  url = '';
  readonly #settings: WorkerSettings;
  readonly #logger: Logger;
  readonly #server: Server;
  #routes: readonly Route[] | undefined;

  constructor(settings: WorkerSettings, logger: Logger) {
    const limits = {
      requestTimeout: REQUEST_MS_MAX,
      headersTimeout: REQUEST_MS_MAX,
      connectionsCheckingInterval: 1_000,
    };
    const { tls } = settings;
    this.#settings = settings;
    this.#logger = logger;
    this.#server = tls
      ? createTlsServer({
          ...limits,
          handshakeTimeout: REQUEST_MS_MAX,
          cert: Buffer.from(tls.cert),
          key: Buffer.from(tls.key),
        })
      : createServer(limits);
    this.#server.maxConnections = CONNECTIONS_MAX;
    this.#server.on('request', (request, response) => {
      this.#handle(request)
        .catch((error: unknown) => this.#refusal(error))
        .then((reply) => send(response, reply))
        .catch((error: unknown) => logger.error('connect.reply_failed', { err: error }));
    });
  }

  /** @throws ListenError */
  async listen(): Promise<void> {
    const { listen, tls } = this.#settings;
    const { host, port } = parseAddress(listen);
    await once(this.#server.listen({ host, port }), 'listening').catch((error: Error) => {
      throw ListenError.of(listen, error);
    });
    const bound = this.#server.address();
    this.address = formatAddress({
      host: host === '0.0.0.0' || host === '::' ? hostname() : host,
      port: typeof bound === 'object' && bound !== null ? bound.port : port,
    });
    this.url = `${tls ? 'https' : 'http'}://${this.address}`;
  }

  serve(routes: readonly Route[]): void {
    this.#routes = routes;
  }

  async close(): Promise<void> {
    if (!this.#server.listening) return;
    const closed = once(this.#server.close(), 'close');
    this.#server.closeAllConnections();
    await closed;
  }

  async #handle(request: IncomingMessage): Promise<Reply> {
    const { listen, users } = this.#settings;
    const [path = '', query] = (request.url ?? '').split(/\?(.*)/s);
    checkOrigin(request.headers, isLoopback(parseAddress(listen).host));
    // Probes have no login.
    if (users !== undefined && path !== '/health') checkLogin(request.headers, users);
    if (this.#routes === undefined) {
      if (path === '/health') return { status: 503, body: STARTING };
      throw new RestError(503, STARTING.message);
    }
    const segments = segmentsOf(path);
    const found = this.#routes.filter(([, pattern]) => matches(segmentsOf(pattern), segments));
    const method = request.method === 'HEAD' ? 'GET' : request.method;
    const [, pattern, handle] = found.find((route) => route[0] === method) ?? [];
    if (pattern === undefined || handle === undefined)
      throw found.length > 0
        ? new RestError(405, 'HTTP 405 Method Not Allowed')
        : new RestError(404, 'HTTP 404 Not Found');
    const at = (parameter: string): string => segments[segmentsOf(pattern).indexOf(parameter)] ?? '';
    const body = await bodyOf(request);
    const reply = await handle({ name: at(':name'), task: at(':task'), query: new URLSearchParams(query), body });
    if (method !== 'GET') this.#logger.info('connect.request', { method, path, client: request.socket.remoteAddress });
    if (reply.location === undefined) return reply;
    return {
      ...reply,
      location: `${this.#settings.tls ? 'https' : 'http'}://${request.headers.host}${reply.location}`,
    };
  }

  #refusal(error: unknown): Reply {
    const refuse = (status: number, message: string): Reply => ({ status, body: { error_code: status, message } });
    if (error instanceof RestError) return refuse(error.status, error.message);
    if (error instanceof MoldauError && error.code === 'REBALANCE_IN_PROGRESS') return refuse(409, error.message);
    this.#logger.error('connect.request_failed', { err: error });
    return refuse(500, error instanceof Error ? error.message : String(error));
  }
}

function segmentsOf(path: string): string[] {
  try {
    return path.split('/').filter(Boolean).map(decodeURIComponent);
  } catch {
    throw new RestError(400, 'The path has an invalid escape');
  }
}

function matches(pattern: readonly string[], segments: readonly string[]): boolean {
  return (
    pattern.length === segments.length && pattern.every((each, at) => each.startsWith(':') || each === segments[at])
  );
}

async function bodyOf(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  // The rest of a large body is read and dropped, so that the client gets the refusal.
  for await (const chunk of request) {
    bytes += chunk.length;
    if (bytes <= BODY_BYTES_MAX) chunks.push(chunk);
  }
  if (bytes === 0) return undefined;
  if (bytes > BODY_BYTES_MAX) throw new RestError(413, `The body has more than ${BODY_BYTES_MAX} bytes`);
  if (!/^application\/json\s*(;|$)/i.test(request.headers['content-type'] ?? ''))
    throw new RestError(415, 'The Content-Type must be application/json');
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    // The message of the parser would quote the body.
    throw new RestError(400, 'The body is not valid JSON');
  }
}

function send(response: ServerResponse, { status = 200, body, location }: Reply): void {
  const isText = body instanceof Uint8Array;
  response.statusCode = status;
  response.setHeader('cache-control', 'no-store').setHeader('x-content-type-options', 'nosniff');
  if (body !== undefined)
    response.setHeader('content-type', isText ? 'text/plain; version=0.0.4; charset=utf-8' : 'application/json');
  if (location !== undefined) response.setHeader('location', location);
  if (status === 401) response.setHeader('www-authenticate', 'Basic realm="moldau connect", charset="UTF-8"');
  response.end(isText ? body : JSON.stringify(body));
}
