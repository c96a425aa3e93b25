import path from 'node:path';
import { JsonError as InvalidJson, isLoopback, parsePlainJson } from '@moldau/base';
import { type HttpResponse, HttpTimeoutError, hostOfUrl, httpRequest } from '@moldau/host/http';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import { readSecret } from '../../connection/secret.ts';
import type { Context } from '../../context.ts';
import { readSmallFile } from '../../input/small-file.ts';
import type { JsonError } from '../../output/json.ts';

/** The configurations of some hundred large connectors. */
const RESPONSE_BYTES_MAX = 64 * 1024 * 1024;
const PASSWORD_VARIABLE = 'MOLDAU_CONNECT_PASSWORD';
/** Code and hint by the status of a response. */
const REJECTIONS: Readonly<Record<number, readonly [code: string, hint: string]>> = {
  400: ['INVALID_REQUEST', ''],
  401: ['AUTHENTICATION_FAILED', `give --user, and the password in ${PASSWORD_VARIABLE}`],
  403: ['CLUSTER_AUTHORIZATION_FAILED', ''],
  404: ['NOT_FOUND', 'see what exists with npx moldau connect list, or npx moldau connect plugins'],
  409: ['CONFLICT', 'run the command again'],
};

export interface RestOptions {
  readonly url?: string | undefined;
  readonly user?: string | undefined;
  readonly ca?: string | undefined;
}

/** Sends one request, and returns the JSON of its response. The parts of the path are escaped. @throws CliError */
export type Rest = (
  method: string,
  parts: readonly string[],
  more?: { readonly query?: string; readonly body?: unknown; readonly timeoutMs?: number },
) => Promise<unknown>;

/** Returns the client of a worker's REST API. It follows no redirect, so a password goes only to this address. @throws CliError */
export async function restClient(context: Context, options: RestOptions): Promise<Rest> {
  const { env, directory } = context.io;
  const {
    url: given = env['MOLDAU_CONNECT_URL'] || 'http://127.0.0.1:8083',
    user = env['MOLDAU_CONNECT_USER'],
    ca = env['MOLDAU_CONNECT_CA'],
  } = options;
  const url = URL.canParse(given) ? new URL(given) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:')
    throw usageError('the address of the worker is not a URL', 'write --url http://HOST:PORT');
  if (url.username !== '' || url.password !== '')
    throw usageError('the URL must not have a login', `give --user, and the password in ${PASSWORD_VARIABLE}`);
  if (user && url.protocol === 'http:' && !isLoopback(hostOfUrl(url)))
    context.note(`the password goes to ${url.host} without TLS`);
  const isTyped = env[PASSWORD_VARIABLE] === undefined && context.io.stdin.isTTY === true;
  const password =
    user && (await readSecret(`password of ${user}`, isTyped ? {} : { env: PASSWORD_VARIABLE }, context.io));
  const settings = {
    headers: {
      accept: 'application/json',
      'content-type': 'application/json',
      ...(user && { authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` }),
    },
    tls: ca ? { ca: await readSmallFile(path.resolve(directory, ca)) } : undefined,
    newConnection: true,
    responseBytesMax: RESPONSE_BYTES_MAX,
  };
  return async (method, parts, { query, body, timeoutMs = context.call.timeoutMs } = {}) => {
    const { signal } = context.call;
    const target =
      [url.pathname.replace(/\/$/, ''), ...parts.map(segment)].join('/') + (query === undefined ? '' : `?${query}`);
    const request = { ...settings, method, path: target, body: JSON.stringify(body), timeoutMs, signal };
    const response = await httpRequest(url, request).catch((error: Error) => {
      if (signal.aborted) throw new CliError('ABORTED', 'the command was interrupted', { exitCode: EXIT.interrupted });
      const isLate = error instanceof HttpTimeoutError;
      throw new CliError(
        isLate ? 'TIMED_OUT' : 'UNREACHABLE',
        `no response from ${url.origin}: ${isLate ? `none in ${context.options.timeout}` : error.message}`,
        {
          exitCode: EXIT.unreachable,
          hint: /certificate/.test(error.message)
            ? 'name its authority with --ca'
            : 'start a worker with npx moldau connect worker, or name one with --url',
        },
      );
    });
    return bodyOf(response);
  };
}

function segment(part: string): string {
  // A server reads these as another path, such as the list of all connectors.
  if (/^\.{0,2}$/.test(part) || /\p{Cs}/u.test(part)) throw usageError(`${JSON.stringify(part)} is not a name`);
  return encodeURIComponent(part);
}

function bodyOf({ status, body: bytes, isTruncated }: HttpResponse): unknown {
  if (isTruncated) throw unexpectedResponse(`has more than ${RESPONSE_BYTES_MAX} bytes`);
  const body = jsonOf(bytes.toString());
  if (status >= 200 && status < 300) {
    if (body === undefined && bytes.length > 0) throw unexpectedResponse('is not JSON');
    return body;
  }
  const [code, hint] = REJECTIONS[status] ?? ['FAILED', ''];
  throw new CliError(code, textIn(body, 'message') || `the server answered with the status ${status}`, {
    exitCode: EXIT.someFailed,
    hint,
  });
}

function unexpectedResponse(problem: string): CliError {
  return new CliError('FAILED', `the response ${problem}`, {
    exitCode: EXIT.someFailed,
    hint: 'check that --url names a worker',
  });
}

/** Returns undefined for text that is not JSON, or is too deep. */
export function jsonOf(text: string): unknown {
  try {
    return parsePlainJson(text);
  } catch (error) {
    if (error instanceof InvalidJson) return undefined;
    throw error;
  }
}

export function isObject(json: unknown): json is Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

/** Returns what is at a path in JSON, if anything. */
export function valueIn(json: unknown, ...names: readonly string[]): unknown {
  return names.reduce((outer, name) => (isObject(outer) && Object.hasOwn(outer, name) ? outer[name] : undefined), json);
}

/** Returns the string at a path in JSON, or an empty one. */
export function textIn(json: unknown, ...names: readonly string[]): string {
  const value = valueIn(json, ...names);
  return typeof value === 'string' ? value : '';
}

/** Returns the list at a path in a response. @throws CliError */
export function listIn(json: unknown, ...names: readonly string[]): readonly unknown[] {
  const value = valueIn(json, ...names);
  if (!Array.isArray(value)) throw unexpectedResponse('lacks a list');
  return value;
}

/** Returns the warnings of the object at a path in a response. Only Moldau's workers have any. */
export function warningsIn(json: unknown, ...names: readonly string[]): readonly string[] {
  const value = valueIn(json, ...names, 'warnings');
  return Array.isArray(value) ? value.map((each) => textIn(each)) : [];
}

/** Returns the members of the object at a path in a response. @throws CliError */
export function entriesIn(json: unknown, ...names: readonly string[]): readonly (readonly [string, unknown])[] {
  const value = valueIn(json, ...names);
  if (!isObject(value)) throw unexpectedResponse('lacks an object');
  return Object.entries(value);
}

/** Returns the query by which a change names the version in a connector's info. Kafka's workers have no versions. */
export function expectedVersion(info: unknown): { readonly query?: string } {
  const version = textIn(info, 'version');
  return version === '' ? {} : { query: `expected_version=${encodeURIComponent(version)}` };
}

/** Works on each name. A worker's rejection of one does not stop the others. */
export async function forEachName<T>(
  names: readonly string[],
  work: (name: string) => Promise<T>,
): Promise<{ readonly items: T[]; readonly errors: JsonError[] }> {
  const items: T[] = [];
  const errors: JsonError[] = [];
  for (const name of new Set(names)) {
    try {
      items.push(await work(name));
    } catch (error) {
      if (!(error instanceof CliError) || error.exitCode !== EXIT.someFailed || error.code === 'AUTHENTICATION_FAILED')
        throw error;
      errors.push({ name, code: error.code, message: error.message, hint: error.hint });
    }
  }
  return { items, errors };
}
