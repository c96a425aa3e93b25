import { RequestError } from '@moldau/base';

/** Maximum size of the responses that one response repeats. */
const REPEATED_BYTES_MAX = 16 * 1024 * 1024;
/** Estimated memory of a value, without its text or bytes. */
const VALUE_BYTES = 16;

/**
 * Limits what one request gets by naming the same thing again and again. A name takes a few bytes, and its response may
 * take megabytes, so a small request could otherwise fill the memory of the broker.
 */
export class Repeats {
  readonly #seen = new Set<string>();
  #bytes = 0;

  /** Returns the response for the thing with this key. @throws RequestError INVALID_REQUEST */
  answer<Response>(key: string, response: Response): Response {
    this.count(key, () => bytesOf(response));
    return response;
  }

  /** For a response that is not known yet. @throws RequestError INVALID_REQUEST */
  count(key: string, bytes: () => number): void {
    if (this.#seen.has(key)) this.#bytes += bytes();
    else this.#seen.add(key);
    if (this.#bytes > REPEATED_BYTES_MAX)
      throw new RequestError('INVALID_REQUEST', 'the request names the same things too often; name each one once');
  }
}

/** Returns the items that a request names more than once. Like Kafka, the broker processes none of them. */
export function findDuplicates<T>(items: readonly T[]): Set<T> {
  const once = new Set<T>();
  const twice = new Set<T>();
  for (const item of items) (once.has(item) ? twice : once).add(item);
  return twice;
}

function bytesOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return VALUE_BYTES + value.length;
  if (typeof value !== 'object' || value === null) return VALUE_BYTES;
  return Object.values(value).reduce((sum: number, each) => sum + bytesOf(each), VALUE_BYTES);
}
