import type { IncomingMessage, ServerResponse } from 'node:http';
import { formatAddress, isLoopback, type Logger } from '@moldau/base';
import { HttpListener, isSameSecret } from '@moldau/host/http';
import { encodeExcerpt } from '../queries/excerpt.ts';
import { QueryError } from '../queries/query-error.ts';
import { type AskInstance, StoreQueries } from '../queries/store-queries.ts';
import type { Application } from '../runtime/application.ts';
import type { Topology } from '../topology/topology.ts';
import { instanceAsker } from './ask-instance.ts';
import { checkedListener, type QueryOptions } from './query-options.ts';
import { partitionQueryOf, queryOf } from './query-parameters.ts';

/** Further connections are closed. */
const CONNECTIONS_MAX = 256;
/** Requests in progress; further ones get 503. Each may hold an excerpt in memory, and takes time from the tasks. */
const REQUESTS_MAX = 64;
/** Requests with `after` are counted apart. Otherwise they could keep out the requests of other instances that they await. */
const WAITING_MAX = 128;
/** Time limit of the handshake, of the request, and of a client that does not read its response. */
const SILENCE_MS_MAX = 10_000;
/** Limits the length of a key or cursor. */
const HEADER_BYTES_MAX = 64 * 1024;

const STATUS = { INVALID_QUERY: 400, UNAUTHORIZED: 401, NOT_FOUND: 404, ONLY_GET: 405, FAILED: 500, UNAVAILABLE: 503 };
const STORE_PATH = /^\/v1\/stores\/([\w.-]+)(?:\/partitions\/(\d{1,9}))?$/;

/** An HTTP server that answers 503 until `mount`: an instance needs its URL before it starts. */
export interface QueryServer {
  readonly url: string;
  readonly ask: AskInstance;
  mount(application: Application, topology: Topology): void;
  close(): Promise<void>;
}

interface Subject {
  readonly application: Application;
  readonly topology: Topology;
  readonly queries: StoreQueries;
}

interface Response {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** @throws MoldauError INVALID_ARGUMENT, or the error of the operating system */
export async function startQueryServer(options: QueryOptions, logger: Logger): Promise<QueryServer> {
  const { host, port } = checkedListener(options);
  const { tls, advertise = formatAddress({ host, port }).replace(/:\d+$/, '') } = options;
  const ask = instanceAsker(options);
  let subject: Subject | undefined;
  const usual = { count: 0, countMax: REQUESTS_MAX };
  const waiting = { count: 0, countMax: WAITING_MAX };

  const answer = async (request: IncomingMessage): Promise<Response> => {
    const url = URL.parse(request.url ?? '', 'http://instance');
    if (url === null) return failure('INVALID_QUERY', 'the URL is not valid');
    const kind = url.searchParams.has('after') ? waiting : usual;
    if (kind.count >= kind.countMax) return failure('UNAVAILABLE', `${kind.countMax} requests are in progress`);
    kind.count++;
    try {
      return await answerAdmitted(request, url);
    } finally {
      kind.count--;
    }
  };
  const answerAdmitted = async (request: IncomingMessage, url: URL): Promise<Response> => {
    const rejection = await rejectionOf(request, url, options, isLoopback(host));
    if (rejection !== undefined) return failure('UNAUTHORIZED', rejection, { 'www-authenticate': 'Bearer' });
    if (request.method !== 'GET') return failure('ONLY_GET', 'only GET is supported', { allow: 'GET' });
    return subject === undefined
      ? failure('UNAVAILABLE', 'the instance is starting')
      : await route(request, url, subject);
  };
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { status, body, headers } = await answer(request).catch((error: unknown) => {
      if (error instanceof QueryError) return failure(error.code, error.message);
      logger.warn('streams.query_failed', { err: error });
      return failure('FAILED', 'the query has failed; the log of the instance says why');
    });
    const fixed = { 'content-type': 'application/json', 'cache-control': 'no-store' };
    response.writeHead(status, { ...fixed, 'x-content-type-options': 'nosniff', ...headers }).end(body);
  };

  const listener = new HttpListener({
    limits: {
      connectionsMax: CONNECTIONS_MAX,
      headersMsMax: SILENCE_MS_MAX,
      headerBytesMax: HEADER_BYTES_MAX,
      silenceMsMax: SILENCE_MS_MAX,
    },
    tls,
    onRequest: (request, response) =>
      void respond(request, response).catch((err: unknown) => {
        logger.warn('streams.query_failed', { err });
        response.destroy();
      }),
  });
  const boundPort = await listener.listen({ host, port }, (error) =>
    logger.warn('streams.query_connection_failed', { err: error }),
  );
  const address = /:\d+$/.test(advertise) ? advertise : `${advertise}:${boundPort}`;
  return {
    url: `${tls ? 'https' : 'http'}://${address}`,
    ask,
    mount(application, topology) {
      subject = { application, topology, queries: new StoreQueries(application, ask) };
    },
    close: () => listener.close(),
  };
}

/** Returns why the request may not read. */
async function rejectionOf(
  request: IncomingMessage,
  url: URL,
  { token, authorize, advertise }: QueryOptions,
  isLocal: boolean,
): Promise<string | undefined> {
  if (token === undefined) {
    // A web page can reach loopback through a name of its own that resolves to it.
    const [asked = '', advertised] = [request.headers.host, advertise].map(
      (address) => address && URL.parse(`http://${address}`)?.hostname.replace(/^\[|\]$/g, ''),
    );
    return !isLocal || isLoopback(asked) || asked === advertised ? undefined : 'without a token, ask for localhost';
  }
  const given = /^Bearer (.*)$/i.exec(request.headers.authorization ?? '')?.[1] ?? '';
  if (isSameSecret(given, token)) return undefined;
  const isAllowed = (await authorize?.(request, STORE_PATH.exec(url.pathname)?.[1])) === true;
  return isAllowed ? undefined : 'the request has no token that may read this';
}

async function route(
  { headers }: IncomingMessage,
  { pathname, searchParams }: URL,
  { application, topology, queries }: Subject,
): Promise<Response> {
  const [, store, partition] = STORE_PATH.exec(pathname) ?? [];
  if (store !== undefined) {
    if (partition === undefined) return json(await application.query(store, queryOf(searchParams)));
    const asked = { store, partition: Number(partition), parameters: searchParams, headers };
    return { status: 200, body: encodeExcerpt(await queries.excerpt(partitionQueryOf(application.stores, asked))) };
  }
  switch (pathname) {
    case '/v1/stores':
      return json({ stores: queries.stores() });
    case '/v1/tasks':
      return json({ state: application.state, tasks: application.tasks() });
    case '/v1/topology':
      return { status: 200, body: topology.describe(), headers: { 'content-type': 'text/plain; charset=utf-8' } };
    case '/metrics': {
      const type = 'text/plain; version=0.0.4; charset=utf-8';
      return { status: 200, body: await application.metrics(), headers: { 'content-type': type } };
    }
    default:
      return failure('NOT_FOUND', 'available are /v1/stores, /v1/stores/NAME, /v1/tasks, /v1/topology and /metrics');
  }
}

function failure(code: keyof typeof STATUS, message: string, headers?: Response['headers']): Response {
  return { status: STATUS[code], body: JSON.stringify({ code, message }), headers };
}

/** Writes 64-bit numbers and bytes as the command line does. */
function json(document: unknown): Response {
  const body = JSON.stringify(document, function (this: Record<string, unknown>, name, value: unknown) {
    // `value` has passed `toJSON`, which a Buffer has.
    const original = this[name];
    if (original instanceof Uint8Array) return { base64: Buffer.from(original).toString('base64') };
    if (typeof value !== 'bigint') return value;
    return Number.isSafeInteger(Number(value)) ? Number(value) : `${value}`;
  });
  return { status: 200, body };
}
