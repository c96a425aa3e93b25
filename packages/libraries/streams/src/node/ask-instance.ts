import { get, type IncomingMessage } from 'node:http';
import { get as getSecurely } from 'node:https';
import { readUpTo, utf8Decode } from '@moldau/base';
import { decodeExcerpt, EXCERPT_BYTES_MAX } from '../queries/excerpt.ts';
import { parametersOf } from '../queries/query.ts';
import { QueryError } from '../queries/query-error.ts';
import type { AskInstance } from '../queries/store-queries.ts';
import type { QueryOptions } from './query-options.ts';

/** An instance answers from its own disk, so a longer silence means that it is gone. */
const ASK_TIMEOUT_MS = 5_000;
/** Base64 adds a third. */
const ANSWER_BYTES_MAX = 2 * EXCERPT_BYTES_MAX;

/** Returns the way to the query servers of the other instances. */
export function instanceAsker({ token, tls }: QueryOptions): AskInstance {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const trust = tls?.ca === undefined ? {} : { ca: Buffer.from(tls.ca) };
  return async (address, query) => {
    try {
      const path = `/v1/stores/${encodeURIComponent(query.store)}/partitions/${query.partition}`;
      const url = new URL(`${path}?${parametersOf(query)}`, address);
      const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
      // Each of the two refuses the scheme of the other, so an instance with TLS never sends its token without.
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        (tls === undefined ? get : getSecurely)(url, { headers, signal, ...trust }, resolve).on('error', reject);
      });
      const body = await readUpTo(response, ANSWER_BYTES_MAX);
      if (body === undefined) throw new Error(`its answer has more than ${ANSWER_BYTES_MAX} bytes`);
      if (response.statusCode === 200) return decodeExcerpt(utf8Decode(body));
      const { code, message }: { code: string; message: string } = JSON.parse(utf8Decode(body));
      throw code === 'INVALID_QUERY' ? new QueryError(code, message) : new Error(message);
    } catch (cause) {
      if (cause instanceof QueryError) throw cause;
      const message = `partition ${query.partition} of ${query.store} is not available at ${address}`;
      throw new QueryError('UNAVAILABLE', message, { cause });
    }
  };
}
