import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { UNBUFFERED } from '../streams.ts';

/** Less fits into one packet anyway. */
const COMPRESSED_BYTES_MIN = 1_024;
const COMPRESSIBLE = /^(text\/|image\/svg|application\/([^;]*json|javascript))/;

/**
 * Writes a response as fast as the client reads it. A body of one part is compressed if the client accepts that.
 * `over` aborts when the connection is lost.
 */
export async function writeResponse(outgoing: ServerResponse, response: Response, over: AbortSignal): Promise<void> {
  outgoing.statusCode = response.status;
  outgoing.setHeader('cache-control', 'no-store').setHeader('x-content-type-options', 'nosniff');
  for (const [name, value] of response.headers)
    outgoing.setHeader(name, name === 'set-cookie' ? response.headers.getSetCookie() : value);
  if (response.body === null) return void outgoing.end();
  const parts: AsyncIterator<Uint8Array> = response.body[Symbol.asyncIterator]();
  const isLive = response.headers.has(UNBUFFERED);
  try {
    if (isLive) outgoing.flushHeaders();
    else {
      const first = await parts.next();
      const second = await parts.next();
      if (first.done) return void outgoing.end();
      if (second.done) return void outgoing.end(await compressIfAccepted(outgoing, first.value));
      outgoing.write(Buffer.concat([first.value, second.value]));
    }
    while (!over.aborted) {
      const part = await parts.next();
      if (part.done) return void outgoing.end();
      if (!outgoing.write(part.value)) await once(outgoing, 'drain', { signal: over });
    }
  } finally {
    await parts.return?.();
  }
}

async function compressIfAccepted(outgoing: ServerResponse, body: Uint8Array): Promise<Uint8Array> {
  if (body.length < COMPRESSED_BYTES_MIN || outgoing.hasHeader('content-encoding')) return body;
  // A strong ETag stands for exactly these bytes.
  if (String(outgoing.getHeader('etag')).startsWith('"')) return body;
  if (!COMPRESSIBLE.test(String(outgoing.getHeader('content-type')))) return body;
  outgoing.appendHeader('vary', 'accept-encoding');
  if (!acceptsGzip(outgoing.req.headers['accept-encoding'])) return body;
  outgoing.setHeader('content-encoding', 'gzip').removeHeader('content-length');
  return await promisify(gzip)(body, { level: 4 });
}

/** Reads the header Accept-Encoding. */
export function acceptsGzip(header = ''): boolean {
  return /(^|,)\s*gzip\s*(,|$|;\s*q=(?!0(\.0*)?\s*(,|$)))/i.test(header);
}
