import { utf8Decode } from '@moldau/base';
import { httpRequest } from '@moldau/host/http';
import { decodeExcerpt, EXCERPT_BYTES_MAX } from '../queries/excerpt.ts';
import { QueryError } from '../queries/query-error.ts';
import type { AskInstance } from '../queries/store-queries.ts';
import type { QueryOptions } from './query-options.ts';
import { requestOf } from './query-parameters.ts';

/** An instance answers from its own disk, so a longer silence means that it is gone. */
const ASK_TIMEOUT_MS = 5_000;
/** Base64 adds a third. */
const RESPONSE_BYTES_MAX = 2 * EXCERPT_BYTES_MAX;

/** Returns the way to the query servers of the other instances. */
export function instanceAsker({ token, tls }: QueryOptions): AskInstance {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const protocol = tls === undefined ? 'http:' : 'https:';
  return async (address, query) => {
    try {
      const path = `/v1/stores/${encodeURIComponent(query.store)}/partitions/${query.partition}`;
      const request = requestOf(query);
      const url = new URL(`${path}?${request.parameters}`, address);
      // An instance with TLS must never send its token without.
      if (url.protocol !== protocol)
        throw new Error(`its URL does not begin with ${protocol}, as that of this instance`);
      const { status, body, isTruncated } = await httpRequest(url, {
        headers: { ...request.headers, ...headers },
        tls: { ca: tls?.ca },
        direct: true,
        timeoutMs: ASK_TIMEOUT_MS,
        responseBytesMax: RESPONSE_BYTES_MAX,
      });
      if (isTruncated) throw new Error(`its response has more than ${RESPONSE_BYTES_MAX} bytes`);
      if (status === 200) return decodeExcerpt(utf8Decode(body));
      const { code, message }: { code: string; message: string } = JSON.parse(utf8Decode(body));
      throw code === 'INVALID_QUERY' ? new QueryError(code, message) : new Error(message);
    } catch (cause) {
      if (cause instanceof QueryError) throw cause;
      const message = `partition ${query.partition} of ${query.store} is not available at ${address}`;
      throw new QueryError('UNAVAILABLE', message, { cause });
    }
  };
}
