/** Requests to the HTTP services that the operator has named: a schema registry and workers of Connect. */
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { readUpTo } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { authorizationOf, HttpError, type Login, parseJson } from '@moldau/http';

/** Where a service is, and how the console logs in there. */
export interface ServiceOptions {
  /** The URLs of its instances, with commas. The next one is tried when one refuses the connection. */
  readonly url: string;
  readonly login?: Login | undefined;
  /** The authorities of its certificate, as PEM. Default: the public ones. */
  readonly ca?: Uint8Array | undefined;
}

const SERVICE_ANSWER_BYTES_MAX = 64 * 1024 * 1024;
const SERVICE_MS_MAX = 30_000;

export interface ServiceRequest {
  readonly method: string;
  /** Decoded segments. */
  readonly path: readonly string[];
  /** Empty, or with its `?`. */
  readonly query?: string;
  /** JSON. */
  readonly body?: string | undefined;
  readonly login: Login | undefined;
}

export interface ServiceAnswer {
  readonly status: number;
  /** Undefined if the answer has no JSON. */
  readonly json: unknown;
}

/** @param name such as `the schema registry` @throws MoldauError INVALID_ARGUMENT */
export function urlsOf(name: string, { url }: ServiceOptions): URL[] {
  return url.split(',').map((text) => {
    const parsed = URL.canParse(text) ? new URL(text) : undefined;
    const isWeb = parsed?.protocol === 'http:' || parsed?.protocol === 'https:';
    if (isWeb && parsed.username + parsed.password + parsed.search === '') return parsed;
    // The message omits the text, because it may contain a password.
    const message = `the address of ${name} must be http://HOST:PORT or https://HOST:PORT, without a login in it`;
    throw new MoldauError('INVALID_ARGUMENT', message);
  });
}

/** Sends a request. It follows no redirect, and passes on no header of the viewer. @throws HttpError */
export async function askService(
  name: string,
  service: ServiceOptions,
  request: ServiceRequest,
): Promise<ServiceAnswer> {
  const path = request.path.map(segmentOf).join('/') + (request.query ?? '');
  const signal = AbortSignal.timeout(SERVICE_MS_MAX);
  let failure: unknown;
  for (const url of urlsOf(name, service)) {
    try {
      const response = await send(
        url,
        { ...request, target: `${url.pathname.replace(/\/?$/, '/')}${path}` },
        service,
        signal,
      );
      return answerOf(name, response.statusCode ?? 0, await readUpTo(response, SERVICE_ANSWER_BYTES_MAX));
    } catch (error) {
      if (error instanceof HttpError) throw error;
      failure = error;
      // After any other failure, the instance may have made the change.
      if (signal.aborted || (request.method !== 'GET' && codeOf(error) !== 'ECONNREFUSED')) break;
    }
  }
  if (signal.aborted)
    throw new HttpError(
      504,
      'TIMED_OUT',
      `${name} has not answered in ${SERVICE_MS_MAX / 1000} s: check that it works`,
    );
  const message = `${name} cannot be reached (${codeOf(failure)}): check that it runs, and its address in the console's options`;
  throw new HttpError(502, 'UNREACHABLE', message, { cause: failure });
}

/** Turns a refusal by the service into one of the console. A 401 would make the pages ask for a new sign-in. @throws HttpError */
export function throwRefusal(
  name: string,
  { status, json }: ServiceAnswer,
  scrub = (text: string): string => text,
): void {
  if (status >= 200 && status < 300) return;
  if (status === 401)
    throw new HttpError(
      502,
      'SERVICE_LOGIN_REFUSED',
      `${name} has refused the login: give the console one that it accepts`,
    );
  const { error_code, message }: Record<string, unknown> = Object(json);
  const text =
    typeof message === 'string' ? scrub(message) : `${name} has answered with the status ${status}: check its address`;
  const own = status >= 400 && status < 500 ? status : 502;
  throw new HttpError(own, 'SERVICE_REFUSED', text, { errorCode: typeof error_code === 'number' ? error_code : own });
}

/** Returns the decoded segments of a path that follow the first ones, and its query. */
export function restOf(target: string, skipped: number): Required<Pick<ServiceRequest, 'path' | 'query'>> {
  const [path = '', query = ''] = target.split(/(?=\?)(.*)/s);
  const segments = path
    .replace(/\/$/, '')
    .split('/')
    .slice(1 + skipped);
  const parameters = new URLSearchParams(query).toString();
  return { path: segments.map(decodeURIComponent), query: parameters === '' ? '' : `?${parameters}` };
}

/** A server, or a proxy that decodes the path, would read these as a step to another path. @throws HttpError */
function segmentOf(name: string): string {
  if (name !== '' && !name.split(/[/\\]/).some((part) => /^\.\.?(;|$)/.test(part))) return encodeURIComponent(name);
  throw new HttpError(
    400,
    'INVALID_PATH',
    'the console does not pass on a name that is empty, or has . or .. as a part: use the command line',
  );
}

function send(
  url: URL,
  { method, target, body, login }: ServiceRequest & { readonly target: string },
  { ca }: ServiceOptions,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  const headers = {
    accept: 'application/json',
    'content-type': 'application/json',
    ...(body !== undefined && { 'content-length': Buffer.byteLength(body) }),
    ...(login && { authorization: authorizationOf(login) }),
  };
  // Without an agent, a request cannot meet a kept connection that the service is closing.
  const options = { method, path: target, headers, signal, agent: false, ...(ca && { ca: Buffer.from(ca) }) };
  return new Promise((resolve, reject) => {
    (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, options, resolve).on('error', reject).end(body);
  });
}

/** @throws HttpError */
function answerOf(name: string, status: number, bytes: Uint8Array | undefined): ServiceAnswer {
  const strange = (problem: string): HttpError => new HttpError(502, 'BAD_ANSWER', `the answer of ${name} ${problem}`);
  if (bytes === undefined) throw strange(`has more than ${SERVICE_ANSWER_BYTES_MAX} bytes: ask for less`);
  try {
    return { status, json: bytes.length === 0 ? undefined : parseJson(new TextDecoder().decode(bytes)) };
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    if (status >= 300) return { status, json: undefined };
    throw strange("is not JSON: check its address in the console's options");
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'no answer';
}
