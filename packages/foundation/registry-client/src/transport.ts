import { setTimeout as sleep } from 'node:timers/promises';
import { INT32_MAX, type TlsClientOptions } from '@moldau/base';
import { httpRequest } from '@moldau/host/http';
import { RegistryError } from './registry-error.ts';
import { badResponse } from './responses.ts';

/** The media type of the API. */
export const CONTENT_TYPE = 'application/vnd.schemaregistry.v1+json';
const TIMEOUT_MS_DEFAULT = 30_000;
/** The longest delay of a timer. */
const TIMEOUT_MS_MAX = INT32_MAX;
/** A list of some ten thousand large schemas. */
const RESPONSE_BYTES_MAX = 256 * 1024 * 1024;
/** The pause before each round through all URLs. */
const ROUND_PAUSES_MS = [0, 100, 400];

/** HTTP Basic, or a bearer token. */
export type RegistryLogin =
  | { readonly username: string; readonly password: string }
  | {
      readonly token: string | (() => string | Promise<string>);
      /** Headers that go with the token, such as `target-sr-cluster` at Confluent Cloud. */
      readonly headers?: Readonly<Record<string, string>> | undefined;
    };

/** Where a registry is, and how to log in. */
export interface RegistryClientOptions {
  /** One URL, or those of several instances as a list or with commas. A URL may have a path and `user:password@`. */
  readonly url: string | readonly string[];
  /** Default: the login in the URL, or none. */
  readonly login?: RegistryLogin | undefined;
  /** TLS for https. Default: the public authorities. */
  readonly tls?: Omit<TlsClientOptions, 'checkHostName'> | undefined;
  /** The deadline of a call with all its attempts. Default 30000. */
  readonly timeoutMs?: number | undefined;
}

/** The options of every call. */
export interface RegistryCallOptions {
  readonly signal?: AbortSignal | undefined;
  /** Default: that of the client. */
  readonly timeoutMs?: number | undefined;
}

export interface Call extends RegistryCallOptions {
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  readonly body?: unknown;
}

type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';

/** Sends requests to the instance that answered last. It follows no redirect, so a password goes only to the given URLs. */
export class Transport {
  readonly #options: RegistryClientOptions;
  readonly #forwardedFor: string | undefined;
  #urls: readonly URL[];

  /** @throws RegistryError */
  constructor(options: RegistryClientOptions, forwardedFor?: string) {
    this.#forwardedFor = forwardedFor;
    this.#options = options;
    this.#urls = [options.url].flat().flatMap((list) => String(list).split(',').map(urlOf));
    if (this.#urls.length === 0) throw invalid('the list of the URLs of the schema registry is empty');
    checkTimeout(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
  }

  /** Returns the JSON of the response. @throws RegistryError */
  async send(method: Method, path: string, call: Call): Promise<unknown> {
    const timeoutMs = checkTimeout(call.timeoutMs ?? this.#options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    const deadline = AbortSignal.timeout(timeoutMs);
    const signal = call.signal === undefined ? deadline : AbortSignal.any([deadline, call.signal]);
    try {
      return await this.#attempts(method, path + queryText(call.query ?? {}), JSON.stringify(call.body), signal);
    } catch (cause) {
      if (call.signal?.aborted) throw aborted(call.signal);
      if (!deadline.aborted) throw cause;
      const origins = this.#urls.map((url) => url.origin).join(', ');
      // The next call begins with another instance.
      this.#urls = [...this.#urls.slice(1), ...this.#urls.slice(0, 1)];
      throw new RegistryError(
        'timed-out',
        `the schema registry at ${origins} did not answer in ${Math.ceil(timeoutMs)} ms`,
        {
          cause,
        },
      );
    }
  }

  async #attempts(method: Method, target: string, body: string | undefined, signal: AbortSignal): Promise<unknown> {
    let failure: unknown;
    for (const pauseMs of ROUND_PAUSES_MS) {
      if (pauseMs > 0) await sleep(pauseMs, undefined, { signal });
      for (const url of this.#urls) {
        try {
          this.#urls = [url, ...this.#urls.filter((other) => other !== url)];
          return await this.#attempt(url, method, target, body, signal);
        } catch (error) {
          if (signal.aborted || !mayRepeat(method, error)) throw error;
          failure = error;
        }
      }
    }
    throw failure;
  }

  async #attempt(
    url: URL,
    method: Method,
    target: string,
    body: string | undefined,
    signal: AbortSignal,
  ): Promise<unknown> {
    const { login } = this.#options;
    const authorization = await unlessAborted(authorizationOf(login), signal);
    const response = await httpRequest(url, {
      method,
      path: url.pathname.replace(/\/+$/, '') + target,
      headers: {
        ...(login && 'token' in login && login.headers),
        accept: `${CONTENT_TYPE}, application/json`,
        ...(body !== undefined && { 'content-type': CONTENT_TYPE }),
        ...(authorization !== undefined && { authorization }),
        ...(this.#forwardedFor !== undefined && { 'x-forwarded-for': this.#forwardedFor }),
      },
      body,
      tls: this.#options.tls,
      signal,
      responseBytesMax: RESPONSE_BYTES_MAX,
    }).catch((cause: NodeJS.ErrnoException) => {
      const message = `the schema registry at ${url.origin} cannot be reached: ${cause.message || cause.code}`;
      throw new RegistryError('unreachable', message, { cause });
    });
    if (response.isTruncated) throw badResponse(`has more than ${RESPONSE_BYTES_MAX} bytes`);
    return bodyOf(response.status, new TextDecoder().decode(response.body));
  }
}

/** Stops waiting for a promise when the signal aborts. The work behind the promise continues. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise;
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(aborted(signal));
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort, { once: true });
    promise.finally(() => signal.removeEventListener('abort', abort)).then(resolve, reject);
  });
}

export function invalid(message: string): RegistryError {
  return new RegistryError('invalid-argument', message);
}

/** Whether a failed request may be sent again. A second DELETE of `latest` would delete another version. */
function mayRepeat(method: Method, error: unknown): boolean {
  if (!(error instanceof RegistryError && error.retriable)) return false;
  const { cause } = error;
  return method !== 'DELETE' || (cause instanceof Error && 'code' in cause && cause.code === 'ECONNREFUSED');
}

function bodyOf(status: number, text: string): unknown {
  const json = jsonOf(text);
  if (status >= 200 && status < 300) {
    if (json === undefined && text !== '') throw badResponse('is not JSON');
    return json;
  }
  const { error_code: code, message }: Record<string, unknown> = Object(json);
  throw new RegistryError(
    'refused',
    typeof message === 'string' ? message : `the schema registry answered with the status ${status}`,
    { status, errorCode: typeof code === 'number' ? code : status },
  );
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

async function authorizationOf(login: RegistryLogin | undefined): Promise<string | undefined> {
  if (login === undefined) return undefined;
  if ('token' in login) return `Bearer ${typeof login.token === 'string' ? login.token : await login.token()}`;
  return `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`;
}

function queryText(query: NonNullable<Call['query']>): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const text = new URLSearchParams(given.map(([name, value]): [string, string] => [name, String(value)])).toString();
  return text === '' ? '' : `?${text}`;
}

function urlOf(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  // The message omits the text, because it may contain a password.
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:')
    throw invalid('the address of the schema registry is not a URL: write http://HOST:PORT or https://HOST:PORT');
  return url;
}

function checkTimeout(timeoutMs: number): number {
  if (!(timeoutMs > 0)) throw invalid(`timeoutMs must be above 0, not ${timeoutMs}`);
  return Math.min(Math.ceil(timeoutMs), TIMEOUT_MS_MAX);
}

function aborted(signal: AbortSignal): RegistryError {
  return new RegistryError('aborted', 'the request to the schema registry was aborted', { cause: signal.reason });
}
