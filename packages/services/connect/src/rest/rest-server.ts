import { isLoopback, JsonError, type Logger, parsePlainJson } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { parseListenAddress } from '@moldau/host/http';
import { type HttpEnv, HttpError, type HttpServer, jsonResponse, mediaType, readText, serveHttp } from '@moldau/http';
import { type Context, Hono } from 'hono';
import type { WorkerSettings } from '../worker/worker-settings.ts';
import { type RestLogins, restLogins } from './rest-login.ts';
import { type Reply, RestError, type Route } from './route.ts';

const BODY_BYTES_MAX = 1024 * 1024;
const CONNECTIONS_MAX = 256;
/** Time for a client to send its request. */
const REQUEST_MS_MAX = 10_000;
const STARTING = { status: 'starting', message: 'The worker has not joined its group yet.' };
/** The server's own messages name options that a worker does not have. */
const MESSAGES: ReadonlyMap<string, string> = new Map([
  ['HOST_NOT_ALLOWED', 'The header Host must be localhost or a loopback address'],
  ['ORIGIN_NOT_ALLOWED', 'Requests from web pages are not allowed'],
]);

/** The HTTP server of a worker. It answers 503 until it has routes. */
export class RestServer {
  /** `host:port`, as the states of tasks name this worker. */
  address = '';
  url = '';
  readonly #settings: WorkerSettings;
  readonly #logger: Logger;
  readonly #logins: RestLogins;
  #server: HttpServer | undefined;
  #routes: readonly Route[] | undefined;

  constructor(settings: WorkerSettings, logger: Logger) {
    this.#settings = settings;
    this.#logger = logger;
    this.#logins = restLogins(settings, logger);
  }

  /** @throws ListenError, MoldauError INVALID_ARGUMENT */
  async listen(): Promise<void> {
    const { listen, tls, insecure } = this.#settings;
    const isExposed = !isLoopback(parseListenAddress(listen)?.host ?? '') && !insecure;
    // Connectors must run also where only certificates log in. Each request then gets the reason.
    const hasLogins = await this.#logins.areRequired().catch((err: unknown) => {
      if (isExposed) throw err;
      this.#logger.debug('connect.logins_unknown', { err });
      return false;
    });
    if (isExposed && !(tls && hasLogins)) {
      const message =
        `other machines can reach ${listen}, so the REST API needs TLS and users, its own or those of the cluster. ` +
        'Set both, listen on 127.0.0.1, or make the worker insecure on a network where everyone may have full access';
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    const app = new Hono<HttpEnv>().all('*', (c) =>
      this.#handle(c).then(responseOf, (error: unknown) => Promise.reject(this.#rejection(error))),
    );
    this.#server = await serveHttp({
      app,
      listen,
      tls,
      hasLogins,
      insecure,
      realm: 'moldau connect',
      logger: this.#logger,
      bodyBytesMax: BODY_BYTES_MAX,
      connectionsMax: CONNECTIONS_MAX,
      stallMsMax: REQUEST_MS_MAX,
      rejection: ({ status, code, message }) =>
        jsonResponse({ error_code: status, message: MESSAGES.get(code) ?? message }, status),
    });
    this.address = this.#server.address;
    this.url = this.#server.url;
  }

  serve(routes: readonly Route[]): void {
    this.#routes = routes;
  }

  async close(): Promise<void> {
    await this.#server?.close({ graceMs: 0 });
    await this.#logins.close();
  }

  async #handle(c: Context<HttpEnv>): Promise<Reply> {
    const { tls } = this.#settings;
    const { path } = c.req;
    // Probes have no login.
    const user = path === '/health' ? undefined : await this.#logins.admit(c);
    if (this.#routes === undefined) {
      if (path === '/health') return { status: 503, body: STARTING };
      throw new RestError(503, STARTING.message);
    }
    const segments = segmentsOf(path);
    const found = this.#routes.filter(([, pattern]) => matches(segmentsOf(pattern), segments));
    const method = c.req.method === 'HEAD' ? 'GET' : c.req.method;
    const [, pattern, handle] = found.find((route) => route[0] === method) ?? [];
    if (pattern === undefined || handle === undefined)
      throw found.length > 0
        ? new RestError(405, 'HTTP 405 Method Not Allowed')
        : new RestError(404, 'HTTP 404 Not Found');
    const at = (parameter: string): string => segments[segmentsOf(pattern).indexOf(parameter)] ?? '';
    const query = new URL(c.req.url).searchParams;
    const reply = await handle({ name: at(':name'), task: at(':task'), query, body: await bodyOf(c) });
    if (method !== 'GET') this.#logger.info('connect.request', { method, path, user, client: c.env.peer });
    if (reply.location === undefined) return reply;
    return { ...reply, location: `${tls ? 'https' : 'http'}://${c.req.header('host')}${reply.location}` };
  }

  #rejection(error: unknown): HttpError {
    if (error instanceof HttpError) return error;
    if (error instanceof MoldauError && error.code === 'REBALANCE_IN_PROGRESS')
      return new RestError(409, error.message);
    this.#logger.error('connect.request_failed', { err: error });
    return new RestError(500, error instanceof Error ? error.message : String(error));
  }
}

function segmentsOf(path: string): string[] {
  return path.split('/').filter(Boolean).map(decodeURIComponent);
}

function matches(pattern: readonly string[], segments: readonly string[]): boolean {
  return (
    pattern.length === segments.length && pattern.every((each, at) => each.startsWith(':') || each === segments[at])
  );
}

/** Configurations and offsets are stored as plain JSON, which has no bigint. So this is not `readJson`. */
async function bodyOf(c: Context<HttpEnv>): Promise<unknown> {
  const text = await readText(c);
  if (text === '') return undefined;
  if (mediaType(c) !== 'application/json') throw new RestError(415, 'The Content-Type must be application/json');
  try {
    return parsePlainJson(text);
  } catch (error) {
    throw error instanceof JsonError ? new RestError(400, `The body is ${error.message}`) : error;
  }
}

function responseOf({ status = 200, body, location }: Reply): Response {
  const headers = { ...(location !== undefined && { location }) };
  if (body === undefined) return new Response(null, { status, headers });
  if (!(body instanceof Uint8Array)) return jsonResponse(body, status, headers);
  return new Response(body, { status, headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' } });
}
