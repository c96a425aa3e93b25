import { stringifyJson } from './stringify-json.ts';

/** Returns a response with the value as {@link stringifyJson} writes it. Names of headers are in lower case. */
export function jsonResponse(value: unknown, status = 200, headers: Readonly<Record<string, string>> = {}): Response {
  return new Response(stringifyJson(value), { status, headers: { 'content-type': 'application/json', ...headers } });
}
