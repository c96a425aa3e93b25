import type { Agent, ClientRequest, IncomingHttpHeaders, IncomingMessage } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { connect } from 'node:net';
import process from 'node:process';
import { finished } from 'node:stream/promises';
import { urlToHttpOptions } from 'node:url';
import { boundedDelayMs, release, type TlsClientOptions } from '@moldau/base';
import { downloadTurns } from '../bulk-turns.ts';
import { lookup } from '../name-lookup.ts';
import type { TlsDialer } from '../tls/tls-dialer.ts';
import { http } from './node-http.ts';
import { proxyFor, usesProxies } from './proxy-settings.ts';
import {
  openTunnel,
  proxyFailure,
  proxyRejection,
  requestToProxy,
  TunnelAgent,
  type TunnelOptions,
} from './proxy-tunnel.ts';
import { hostOfUrl, portOfUrl } from './url-address.ts';

/** Every request has a deadline for connection, request and whole response: a time, or a signal that includes one. */
type Deadline =
  | { readonly timeoutMs: number; readonly signal?: AbortSignal }
  | { readonly timeoutMs?: undefined; readonly signal: AbortSignal };

interface RequestParts {
  /** Default GET. */
  readonly method?: string;
  /** Path and query, sent as they are. Default: those of the URL. */
  readonly path?: string;
  /** With names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | readonly Uint8Array[] | undefined;
  /** Reading ends, and the connection is closed, when the body of the response has more bytes. */
  readonly responseBytesMax: number;
  /** Returns a response whose body breaks off or is late as truncated. Default: that is an error. */
  readonly acceptsBrokenBody?: boolean;
  /** Lets other work go first, and frees each chunk of the response, so nothing else may listen to it. */
  readonly isBulk?: boolean;
  /** For `https:`. Default: the public authorities, and no client certificate. */
  readonly tls?: Omit<TlsClientOptions, 'checkHostName'> | undefined;
  /** Makes the handshake of `https:` as with a broker, in place of `tls`. The connection is new and direct. */
  readonly dialer?: TlsDialer | undefined;
  /** Uses a connection of its own, so that the request cannot meet a kept one that the server is closing. */
  readonly newConnection?: boolean;
  /** Never uses a proxy: for the peers within a cluster. */
  readonly direct?: boolean;
}

/** A response with any status. */
export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
  /** Whether `body` is only the beginning. If the limit is the reason, `body` is longer than the limit. */
  readonly isTruncated: boolean;
}

/** The `timeoutMs` of a request has passed. */
export class HttpTimeoutError extends Error {
  override readonly name = 'HttpTimeoutError';
}

/**
 * The settings of the pools, as in the global agents of Node. A pool reuses a connection only for the same certificates
 * and authorities. Each thread has its own pools, and an idle connection does not keep it alive.
 */
const POOL = { keepAlive: true, timeout: 5_000 };
const AGENTS = { http: new http.Agent(POOL), https: new https.Agent(POOL), tunnel: new TunnelAgent(POOL) };

/**
 * Sends one request and reads its response. It follows no redirect, so a login goes only to this URL.
 * @throws HttpTimeoutError, the reason of the signal, ProxyError, or the error of the connection
 */
export async function httpRequest(url: URL, options: RequestParts & Deadline): Promise<HttpResponse> {
  const { timeoutMs, signal } = options;
  signal?.throwIfAborted();
  // `AbortSignal.any` would leave an entry for each request in a signal that lives as long as its task.
  const controller = new AbortController();
  const abort = (): void => controller.abort(signal?.reason);
  const expire = (): void => controller.abort(new HttpTimeoutError(`no response in ${timeoutMs} ms`));
  const timer = timeoutMs === undefined ? undefined : setTimeout(expire, boundedDelayMs(timeoutMs));
  signal?.addEventListener('abort', abort);
  try {
    return await readResponse(await send(url, options, controller.signal), options, controller.signal);
  } catch (error) {
    throw controller.signal.aborted ? controller.signal.reason : error;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
}

/** Chooses the way to the server, and waits for the headers of the response. */
async function send(url: URL, parts: RequestParts, signal: AbortSignal): Promise<IncomingMessage> {
  const { method = 'GET', path = url.pathname + url.search, body, dialer, direct = false } = parts;
  const headers = {
    host: url.host,
    ...parts.headers,
    ...(body !== undefined && {
      'content-length': [body].flat().reduce((sum, part) => sum + Buffer.byteLength(part), 0),
    }),
  };
  const common = { method, path, headers, signal, lookup };
  const isSecure = url.protocol === 'https:';
  if (isSecure && dialer !== undefined) {
    const address = { host: hostOfUrl(url), port: portOfUrl(url) };
    const createConnection = () => dialer.secure(connect({ ...address, lookup }), address.host);
    return await responseTo(http.request({ ...common, createConnection }), body);
  }
  const hasProxies = usesProxies(process.env, process.execArgv);
  const proxy = hasProxies && !direct ? proxyFor(url, process.env) : undefined;
  // With proxies, Node's global agents would use them also for loopback. Without, a program may have set its own there.
  const pool = (own: Agent): RequestOptions['agent'] => {
    if (parts.newConnection) return false;
    return hasProxies ? own : undefined;
  };
  if (isSecure) {
    const options: TunnelOptions = {
      ...common,
      ...nodeTlsOptions(parts.tls ?? {}),
      agent: pool(AGENTS.https),
      ...(proxy && {
        agent: parts.newConnection ? new TunnelAgent() : AGENTS.tunnel,
        openTunnel: () => openTunnel(proxy, url, signal),
      }),
    };
    return await responseTo(https.request(url, options), body);
  }
  if (proxy === undefined) return await responseTo(http.request(url, { ...common, agent: pool(AGENTS.http) }), body);
  const agent = pool(proxy.protocol === 'https:' ? AGENTS.https : AGENTS.http);
  const request = requestToProxy(
    proxy,
    { ...common, auth: urlToHttpOptions(url).auth, path: url.origin + path, agent },
    headers,
  );
  const response = await responseTo(request, body).catch((error: Error) => {
    throw proxyFailure(proxy, error);
  });
  if (response.statusCode !== 407) return response;
  response.destroy();
  throw proxyRejection(proxy, url, 407);
}

function responseTo(request: ClientRequest, body: RequestParts['body']): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request.on('response', resolve).on('error', reject);
    const parts = [body].flat();
    for (const part of parts.slice(0, -1)) request.write(part);
    request.end(parts.at(-1));
    // After the status 101 there is neither a response nor an error.
    request.on('close', () => reject(new Error('it ended without a response')));
  });
}

async function readResponse(
  response: IncomingMessage,
  parts: RequestParts,
  signal: AbortSignal,
): Promise<HttpResponse> {
  const statedBytes = Math.min(Number(response.headers['content-length'] ?? 0), parts.responseBytesMax);
  let body = Buffer.alloc(0);
  let bytes = 0;
  let isTruncated = false;
  // The stream's iterator would join the chunks that wait, which is one more copy.
  response.on('data', (chunk: Buffer) => {
    const { length } = chunk;
    if (bytes + length > body.length) {
      const smaller = body;
      body = Buffer.allocUnsafeSlow(Math.max(statedBytes, bytes + length, 2 * bytes));
      body.set(smaller);
    }
    body.set(chunk, bytes);
    bytes += length;
    isTruncated = bytes > parts.responseBytesMax;
    if (isTruncated) response.pause().destroy();
    else if (parts.isBulk) {
      release(chunk);
      response.pause();
      downloadTurns.take(length).then(
        () => response.resume(),
        (error: Error) => response.destroy(error),
      );
    }
  });
  try {
    await finished(response).catch((error: unknown) => {
      if (!isTruncated) throw error;
    });
    // A body without a length ends with its connection, so an abort looks like its end.
    signal.throwIfAborted();
  } catch (error) {
    if (!parts.acceptsBrokenBody) throw error;
    isTruncated = true;
  }
  return { status: response.statusCode ?? 0, headers: response.headers, body: body.subarray(0, bytes), isTruncated };
}

function nodeTlsOptions(tls: NonNullable<RequestParts['tls']>): RequestOptions {
  const { ca, cert, key, pfx, passphrase, servername, minVersion } = tls;
  return {
    ca: ca === undefined ? undefined : [ca].flat().map((pem) => Buffer.from(pem)),
    allowPartialTrustChain: ca !== undefined,
    cert: cert && Buffer.from(cert),
    key: key && Buffer.from(key),
    pfx: pfx && Buffer.from(pfx),
    passphrase,
    servername,
    minVersion,
  };
}
