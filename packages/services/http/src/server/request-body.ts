import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { HttpError } from '../http-error.ts';

export interface BodyLimits {
  /** Before and after decompression. */
  readonly bytesMax: number;
  /** Time for each part, or for all of them. Time in which the reader is busy does not count. */
  readonly waitMsMax: number;
  readonly isWaitForAll: boolean;
}

/** Yields the body of a request, decompressed. The connection stays usable for a rejection. @throws HttpError */
export async function* bodyChunks(incoming: IncomingMessage, limits: BodyLimits): AsyncGenerator<Uint8Array> {
  const { bytesMax, waitMsMax, isWaitForAll } = limits;
  if (Number(incoming.headers['content-length']) > bytesMax) throw tooLarge(bytesMax);
  const source = decompress(incoming, bytesMax);
  const chunks: AsyncIterator<Buffer> = source.iterator({ destroyOnReturn: false });
  let bytes = 0;
  let leftMs = waitMsMax;
  try {
    for (;;) {
      const startMs = performance.now();
      const chunk = await nextChunk(chunks, leftMs);
      if (isWaitForAll) leftMs -= performance.now() - startMs;
      if (chunk.done) return;
      bytes += chunk.value.length;
      if (bytes > bytesMax) throw tooLarge(bytesMax);
      yield chunk.value;
    }
  } finally {
    incoming.unpipe();
    incoming.removeAllListeners('readable').removeAllListeners('data');
    if (source !== incoming) source.destroy();
  }
}

function decompress(incoming: IncomingMessage, bytesMax: number): Readable {
  const encoding = incoming.headers['content-encoding']?.toLowerCase() ?? 'identity';
  if (encoding === 'identity') return incoming;
  if (encoding !== 'gzip' && encoding !== 'x-gzip')
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', 'the Content-Encoding must be gzip, or be left out', {
      headers: { 'accept-encoding': 'gzip' },
    });
  const gunzip = incoming.pipe(createGunzip());
  let bytes = 0;
  // Input may decompress to nothing.
  incoming.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > bytesMax) gunzip.destroy(tooLarge(bytesMax));
  });
  // A pipe does not pass on that its source broke off.
  incoming.once('error', (error) => gunzip.destroy(error));
  return gunzip;
}

function nextChunk(chunks: AsyncIterator<Buffer>, waitMs: number): Promise<IteratorResult<Buffer>> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      const headers = { connection: 'close' };
      reject(new HttpError(408, 'REQUEST_TIMEOUT', 'the body did not arrive in time: send it again', { headers }));
    }, waitMs);
    chunks
      .next()
      .finally(() => clearTimeout(timer))
      .then(resolve, (cause: unknown) => reject(cause instanceof HttpError ? cause : brokenBodyError(cause)));
  });
}

function brokenBodyError(cause: unknown): HttpError {
  const isZlib = cause instanceof Error && 'code' in cause && String(cause.code).startsWith('Z_');
  const message = isZlib
    ? 'the body is not valid gzip: check its Content-Encoding'
    : 'the body broke off: send it again';
  return new HttpError(400, 'INVALID_REQUEST', message, { cause });
}

function tooLarge(bytesMax: number): HttpError {
  return new HttpError(413, 'BODY_TOO_LARGE', `the body has more than ${bytesMax} bytes: send less in one request`);
}
