import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { text as textOf } from 'node:stream/consumers';
import { type GatewayOptions, startGateway } from '@moldau/gateway';
import { pinoLogger } from '@moldau/host';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';

// biome-ignore lint/suspicious/noExplicitAny: each response is checked against the OpenAPI document
export type Json = any;

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
  /** One value for each line. */
  readonly lines: readonly Json[];
  readonly json: Json;
}

export interface Asking {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export type Api = Awaited<ReturnType<typeof startApi>>;

/**
 * Starts a gateway. Every response must fit the gateway's own OpenAPI document, and no request may make it log an error.
 * Each request has a connection of its own, and its path is sent as it is written.
 */
export async function startApi(options: GatewayOptions & { readonly ca?: string }) {
  const errors: string[] = [];
  const silent = pinoLogger({ level: 'silent' });
  const logger = {
    debug: () => undefined,
    info: () => undefined,
    warn: () => undefined,
    error: (event: string, fields?: object) => errors.push(`${event} ${Reflect.get(fields ?? {}, 'err')?.stack}`),
    child: () => logger,
  };
  const client = { ...options.client, logger: silent };
  const gateway = await startGateway({ listen: '127.0.0.1:0', ...options, client, logger });
  const open = (method: string, path: string, headers: Asking['headers'] = {}) =>
    (options.tls ? httpsRequest : httpRequest)(gateway.url, { method, path, headers, agent: false, ca: options.ca });
  const send = (method: string, path: string, { body, headers }: Asking = {}) =>
    new Promise<Omit<Reply, 'lines' | 'json'>>((resolve, reject) => {
      const isRaw = typeof body === 'string' || body instanceof Uint8Array;
      open(method, path, { ...(body !== undefined && { 'content-type': 'application/json' }), ...headers })
        .on('error', reject)
        .on('response', (response) => {
          const { statusCode: status = 0, headers: found } = response;
          textOf(response).then((text) => resolve({ status, headers: found, text }), reject);
        })
        .end(isRaw ? body : JSON.stringify(body));
    });
  const document: Json = JSON.parse((await send('GET', '/openapi.json')).text);
  const ajv = new Ajv2020({ strict: false, validateFormats: false, code: { optimize: false } }).addSchema(
    document,
    'api',
  );
  const ask = async (method: string, path: string, asking?: Asking): Promise<Reply> => {
    const reply = await send(method, path, asking);
    const lines = reply.text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
    const pattern = Object.keys(document.paths).find(
      (each) =>
        new RegExp(`^${each.replace(/\{\w+\}/g, '[^/]+')}$`).test(path.replace(/\?.*/, '')) &&
        method.toLowerCase() in document.paths[each],
    );
    expect(errors).toEqual([]);
    expect(pattern, `${method} ${path} is in the document`).toBeDefined();
    const { responses } = document.paths[pattern ?? ''][method.toLowerCase()];
    const status = reply.status < 400 ? String(reply.status) : 'default';
    expect(responses).toHaveProperty([status]);
    const steps = [
      'paths',
      pattern,
      method.toLowerCase(),
      'responses',
      status,
      'content',
      reply.headers['content-type'],
    ];
    const pointer = `api#/${steps.map((step) => encodeURIComponent(String(step).replaceAll('/', '~1'))).join('/')}/schema`;
    for (const line of lines.slice(0, 100))
      if (!ajv.validate(pointer, line)) expect(ajv.errors, reply.text).toEqual([]);
    return { ...reply, lines, json: lines[0] };
  };
  return {
    url: gateway.url,
    document,
    open,
    send,
    ask,
    get: (path: string, headers: Asking['headers'] = {}) => ask('GET', path, { headers }),
    post: (path: string, body: unknown, headers: Asking['headers'] = {}) => ask('POST', path, { body, headers }),
    /** Opens a stream of server-sent events, and collects its text. */
    listen(path: string, headers: Asking['headers'] = {}) {
      const stream = { text: '', isOver: false, close: () => void request.destroy() };
      const request = open('GET', path, { accept: 'text/event-stream', ...headers })
        .on('response', (response) =>
          response.setEncoding('utf8').on('data', (part) => {
            stream.text += part;
          }),
        )
        .on('error', () => undefined)
        .on('close', () => {
          stream.isOver = true;
        })
        .end();
      return stream;
    },
    async metric(name: string, headers: Asking['headers'] = {}): Promise<number> {
      const { text } = await send('GET', '/metrics', { headers });
      return Number(
        text
          .split('\n')
          .find((line) => line.startsWith(`${name} `))
          ?.slice(name.length),
      );
    },
    async close(): Promise<void> {
      await gateway.close();
      expect(errors).toEqual([]);
    },
  };
}

/** Returns the values of the records in a response. */
export function valuesOf({ json }: Reply): unknown[] {
  return json.records.map((record: Json) => record.value?.data ?? null);
}
