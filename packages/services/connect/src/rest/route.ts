import { HttpError } from '@moldau/http';
import type { RawConfig } from '../sdk/config.ts';

/** A rejection with its HTTP status. Kafka Connect's errors have no other code. */
export class RestError extends HttpError {
  override readonly name: string = 'RestError';

  constructor(status: number, message: string) {
    super(status, 'REFUSED', message);
  }
}

export interface RestRequest {
  /** The segments of the path at `:name` and `:task`; empty if the route has none. */
  readonly name: string;
  readonly task: string;
  readonly query: URLSearchParams;
  readonly body: unknown;
}

export interface Reply {
  /** Default 200. */
  readonly status?: number;
  /** Bytes are text, and all else is sent as JSON. */
  readonly body?: unknown;
  readonly location?: string;
}

export type Route = readonly [
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE',
  path: string,
  handle: (request: RestRequest) => Reply | Promise<Reply>,
];

/** Returns the fields of a JSON object. @throws RestError */
export function fieldsOf(value: unknown, what: string): ReadonlyMap<string, unknown> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return new Map(Object.entries(value));
  throw new RestError(400, `${what} must be a JSON object`);
}

/** Reads a configuration. Numbers and booleans become text, as in Kafka. @throws RestError */
export function configIn(value: unknown): RawConfig {
  const entries = [...fieldsOf(value, 'The configuration')].map(([name, setting]) => {
    if (['string', 'number', 'boolean'].includes(typeof setting)) return [name, String(setting)];
    throw new RestError(400, `The value of ${name} must be a string, a number or a boolean`);
  });
  return Object.fromEntries(entries);
}

export function isTrue(query: URLSearchParams, name: string, otherwise = false): boolean {
  return (query.get(name)?.toLowerCase() ?? String(otherwise)) === 'true';
}
