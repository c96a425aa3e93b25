import { session } from '../state/session.ts';
import { parseJson, writeJson } from './json.ts';

/** The time within which the whole response must arrive. Streams have no deadline. */
const DEADLINE_MS = 60_000;

/** The start of the paths of the admin routes. `-` stands for the id of the cluster. */
export const CLUSTER = '/v3/clusters/-';

interface Rejection {
  readonly code?: unknown;
  readonly message?: unknown;
  readonly flaw?: { readonly field: string; readonly reason: string } | undefined;
}

/** A rejection by the console's server. The message says what to do. */
export class ApiError extends Error {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number;
  /** The code of the rejection, if it has one. */
  readonly code: unknown;
  /** The field of the request that is not valid, if that is the reason. */
  readonly flaw: Rejection['flaw'];

  constructor(status: number, message: string, options?: ErrorOptions & Rejection) {
    super(message, options);
    this.status = status;
    this.code = options?.code;
    this.flaw = options?.flaw;
  }
}

interface RequestOptions {
  readonly method?: string;
  /** The body of the request, which is sent as JSON. */
  readonly body?: unknown;
  /** The body as JSON text, in place of `body`. */
  readonly text?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
}

/** Returns the JSON at a path below `/api`. @throws ApiError */
export function get<T>(path: string, signal?: AbortSignal): Promise<T> {
  return call(path, signal === undefined ? {} : { signal });
}

/** Sends JSON to a path below `/api`, and returns the JSON of the response if it has one. @throws ApiError */
export function send<T = void>(method: 'POST' | 'PUT' | 'PATCH' | 'DELETE', path: string, body?: unknown): Promise<T> {
  return call(path, { method, body });
}

/** Like {@link send}, with all options. @throws ApiError */
export async function call<T>(path: string, options: RequestOptions): Promise<T> {
  const deadline = AbortSignal.timeout(DEADLINE_MS);
  const signal = options.signal === undefined ? deadline : AbortSignal.any([options.signal, deadline]);
  const text = await (await request(path, { ...options, signal })).text();
  return (text === '' ? undefined : parseJson(text)) as T;
}

/** Returns a successful response with its body unread, for streams. @throws ApiError */
export async function request(
  path: string,
  { method = 'GET', body, text, headers, signal }: RequestOptions = {},
): Promise<Response> {
  // Reject `.` and `..` in the path, because the browser would resolve them, and request another resource.
  if (/^[^?]*\/\.\.?([/?]|$)/.test(path)) {
    throw new ApiError(0, 'A URL cannot have the name "." or "..". Use the command line for it.');
  }
  // The address is relative, so that the console also works below a path of a proxy.
  const response = await fetch(`api${path}`, {
    method,
    headers: {
      accept: 'application/json',
      ...(method !== 'GET' && { 'content-type': 'application/json', 'x-csrf-token': session.value?.csrf_token ?? '' }),
      ...headers,
    },
    body: text ?? (body === undefined ? null : writeJson(body)),
    signal: signal ?? null,
  }).catch((cause: unknown) => {
    throw new ApiError(0, 'The console does not answer. Check that it runs, and that the network is up.', { cause });
  });
  if (response.ok) return response;
  if (response.status === 401 && session.value?.needs_sign_in) session.set({ ...session.value, is_signed_in: false });
  throw await rejectionOf(response);
}

async function rejectionOf(response: Response): Promise<ApiError> {
  const { status } = response;
  const isJson = response.headers.get('content-type')?.includes('json');
  const { message, code, flaw } = isJson ? (parseJson(await response.text()) as Rejection) : {};
  if (typeof message === 'string') return new ApiError(status, message, { code, flaw });
  return new ApiError(
    status,
    `The response has the status ${status} and no reason. Check the proxy in front of the console.`,
  );
}
