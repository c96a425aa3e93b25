import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';

interface Call {
  /** Default: POST with a body, and GET without. */
  readonly method?: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Resolves when the response begins. It uses less processor time than `fetch`. @throws unless it is a success */
export async function begin(
  url: string,
  { body, method = body ? 'POST' : 'GET', headers }: Call = {},
): Promise<IncomingMessage> {
  const sent = request(url, { method, headers: { 'Content-Type': 'application/json', ...headers } }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  if ((response.statusCode ?? 0) >= 300)
    assert.fail(`${method} ${url}: ${response.statusCode} ${await text(response)}`);
  return response;
}

/** Returns the body of the response. */
export async function call(url: string, options?: Call): Promise<string> {
  return await text(await begin(url, options));
}
