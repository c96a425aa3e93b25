import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { ANONYMOUS_PRINCIPAL, type Logger, type MetricsSource } from '@moldau/base';
import {
  type Arrival,
  type ConnectionGate,
  type MetricFamilies,
  sharedExposition,
  TlsAcceptor,
  type TlsListenerOptions,
} from '@moldau/host';
import { HttpListener, http } from '@moldau/host/http';
import { ConfigError } from '@moldau/settings';
import { type Address, formatAddress } from '../address.ts';
import { type HealthFact, readiness } from './health.ts';
import { type AskMayStop, MayStopRoute } from './may-stop.ts';
import type { LoopLag } from './process-metrics.ts';

/** Open connections: enough for a kubelet, a scraper and some people. Further connections are refused. */
export const ADMIN_CONNECTIONS_MAX = 64;
const REQUEST_TIMEOUT_MS = 5_000;
const HEADER_BYTES_MAX = 8 * 1024;

/** Data source of the admin port. It is read for each request. */
export interface AdminSubject {
  /** With TLS, only nodes and these principals read metrics and details, which name topics, groups and users. */
  readonly https?: { readonly tls: TlsListenerOptions; readonly principals: ReadonlySet<string> } | undefined;
  readonly lag: Pick<LoopLag, 'maxMs'>;
  readonly lagMsMax: number;
  facts(): readonly HealthFact[];
  /** The further condition of `/readyz?in-sync`. */
  inSync(): HealthFact;
  readonly mayStop: AskMayStop;
  versions(): string;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
  readonly gate?: Pick<ConnectionGate, 'report'>;
  /** Receives a bug. */
  readonly stopProcess: (reason: unknown) => void;
  metrics(): readonly MetricsSource[];
  /** The metrics of the shards, if this process supervises a unit. */
  readonly shardMetrics?: () => Promise<readonly MetricFamilies[]>;
}

interface Response {
  readonly status: number;
  readonly body: string | Buffer;
}

const FORBIDDEN: Response = {
  status: 403,
  body: 'forbidden: show a client certificate whose principal is in admin.principals\n',
};

export interface AdminServer {
  /** `host:port` that the server listens on. */
  readonly address: string;
  close(): Promise<void>;
}

/** Serves /livez, /readyz, /may-stop, /metrics and /version. @throws ConfigError if it cannot listen on the address */
export async function startAdminServer(address: Address, subject: AdminSubject): Promise<AdminServer> {
  const { https } = subject;
  const strangers = new WeakSet<Socket>();
  /** Connections without a known caller. They may read, but not reserve a stop, which holds up other nodes. */
  const anonymous = new WeakSet<Socket>();
  const mayStop = new MayStopRoute(subject.mayStop, subject.logger);
  const exposition = sharedExposition(() => subject.metrics(), subject.shardMetrics);
  const onRequest = (request: IncomingMessage, response: ServerResponse): void => {
    const isStranger = strangers.has(request.socket);
    // The time limit of an unauthenticated connection must not hit a later probe.
    if (isStranger) response.setHeader('connection', 'close');
    if (isStranger) respond(request, response, probe(request, subject));
    else if (isRead(request, '/metrics'))
      exposition().then((body) => respond(request, response, { status: 200, body }), subject.stopProcess);
    else if (!isRead(request, '/may-stop')) respond(request, response, route(request, subject));
    else if (anonymous.has(request.socket)) respond(request, response, FORBIDDEN);
    else answerMayStop(request, response, mayStop).catch(subject.stopProcess);
  };
  const onArrival = ({ socket, tls, rejection, authenticated, handOver }: Arrival): void => {
    const principal = tls?.principal ?? ANONYMOUS_PRINCIPAL;
    const isListed = principal !== ANONYMOUS_PRINCIPAL && https?.principals.has(principal) === true;
    const isKnown = tls === undefined || tls.isNode || isListed;
    if (!isKnown) anonymous.add(socket);
    if (isKnown || https?.principals.has(ANONYMOUS_PRINCIPAL) === true) authenticated();
    else strangers.add(socket);
    if (rejection === undefined) handOver();
    else socket.destroy();
  };
  const listener = new HttpListener({
    limits: {
      connectionsMax: ADMIN_CONNECTIONS_MAX,
      headersMsMax: REQUEST_TIMEOUT_MS,
      headerBytesMax: HEADER_BYTES_MAX,
    },
    tls: https && { acceptor: new TlsAcceptor({ ...https.tls, limits: limitsOf(https.tls) }, 'http/1.1'), onArrival },
    onRequest,
    onRefused: (peer) => subject.gate?.report('ADMIN', 'connection refused: the admin port has too many', peer),
  });
  const port = await listener
    .listen(address, (error) => subject.logger.warn('the admin port cannot accept a connection', { err: error }))
    .catch((cause: NodeJS.ErrnoException) => {
      const why = cause.code === 'EADDRINUSE' ? 'is in use by another process' : cause.message;
      throw new ConfigError(
        `admin.listener ${formatAddress(address)}: ${why}. Choose another port${cause.code === 'EADDRINUSE' ? ', or end that process: it may be an earlier run of this node' : ''}`,
        { cause },
      );
    });
  return { address: formatAddress({ host: address.host, port }), close: () => listener.close() };
}

/** One address must not take all connections, or it could fail the probes of a healthy node. */
function limitsOf({ limits }: TlsListenerOptions): TlsListenerOptions['limits'] {
  return { ...limits, connectionsPerAddressMax: Math.min(limits.connectionsPerAddressMax, ADMIN_CONNECTIONS_MAX / 4) };
}

function respond(request: IncomingMessage, response: ServerResponse, { status, body }: Response): void {
  response.writeHead(status, {
    'content-type': 'text/plain; version=0.0.4; charset=utf-8',
    'cache-control': 'no-store',
  });
  response.end(request.method === 'HEAD' ? undefined : body);
}

/** Answers a client without a permitted certificate, such as a kubelet. It learns only whether the node is well. */
function probe(request: IncomingMessage, subject: AdminSubject): Response {
  if (!/^\/(livez|readyz)(\?|$)/.test(request.url ?? '')) return FORBIDDEN;
  const { status } = route(request, subject);
  return { status, body: `${http.STATUS_CODES[status]}\n` };
}

function isRead({ method, url = '' }: IncomingMessage, path: string): boolean {
  return (method === 'GET' || method === 'HEAD') && url.split('?', 1)[0] === path;
}

async function answerMayStop(request: IncomingMessage, response: ServerResponse, mayStop: MayStopRoute): Promise<void> {
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  const wait = new URLSearchParams(request.url?.split('?', 2)[1]).get('wait') ?? '0';
  respond(
    request,
    response,
    await mayStop.answer({ wait, validateOnly: request.method === 'HEAD', gone: gone.signal }),
  );
}

function route(request: IncomingMessage, subject: AdminSubject): Response {
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return { status: 405, body: 'only GET and HEAD are supported\n' };
  const [path, query = ''] = (request.url ?? '').split('?', 2);
  switch (path) {
    case '/livez': {
      const lagMs = Math.round(subject.lag.maxMs);
      if (lagMs <= subject.lagMsMax) return { status: 200, body: 'live\n' };
      return { status: 503, body: `[-] event loop: blocked for ${lagMs} ms, the limit is ${subject.lagMsMax} ms\n` };
    }
    case '/readyz': {
      const options = new URLSearchParams(query);
      const facts = options.has('in-sync') ? [...subject.facts(), subject.inSync()] : subject.facts();
      return readiness(facts, options.has('verbose'));
    }
    case '/version':
      return { status: 200, body: subject.versions() };
    default:
      return {
        status: 404,
        body: 'not found; available are /livez, /readyz (?verbose, ?in-sync), /may-stop, /metrics and /version\n',
      };
  }
}
