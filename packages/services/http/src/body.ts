import { InputError, quoted, textIn, utf8Text } from '@moldau/base';
import type { HttpContext } from './env.ts';
import { HttpError } from './http-error.ts';
import { parseJson } from './json/parse-json.ts';

/** Returns the Content-Type in lower case and without parameters; empty if there is none. */
export function mediaType(c: HttpContext): string {
  return (c.req.header('content-type') ?? '').replace(/;.*/s, '').trim().toLowerCase();
}

/** Reads the whole body, within the server's limits. @throws HttpError */
export async function readBytes(c: HttpContext): Promise<Uint8Array> {
  return new Uint8Array(await c.req.raw.arrayBuffer());
}

/** Reads the body as UTF-8. @throws HttpError */
export async function readText(c: HttpContext): Promise<string> {
  const bytes = await readBytes(c);
  try {
    return utf8Text(bytes, 'the body');
  } catch (error) {
    throw encodingRejection(error);
  }
}

/** Converts a body of text from the charset of its Content-Type. Without a charset it stays unchanged. @throws HttpError */
export function textInUtf8(c: HttpContext, bytes: Uint8Array): Uint8Array {
  const [, charset = 'utf-8'] = /;\s*charset\s*=\s*"?([^";\s]+)/i.exec(c.req.header('content-type') ?? '') ?? [];
  if (/^utf-?8$/i.test(charset)) return bytes;
  // Java and .NET send opposite orders under this name.
  if (/^utf-16$/i.test(charset))
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', 'the charset needs a byte order: give utf-16le or utf-16be');
  try {
    return Buffer.from(textIn(charset, bytes, 'the body'));
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw encodingRejection(cause);
    const message = `the charset ${quoted(charset)} is unknown: send UTF-8, or bytes as application/octet-stream`;
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', message, { cause });
  }
}

/** Returns the response to a body that could not be decoded; any other error unchanged. */
export function encodingRejection(error: unknown): unknown {
  if (!(error instanceof InputError)) return error;
  return new HttpError(400, 'INVALID_REQUEST', `${error.message}: send it in UTF-8`, { cause: error });
}

/**
 * Reads the body as {@link parseJson} does; undefined if it is empty. It needs a Content-Type of JSON, which the form of
 * a web page cannot send.
 *
 * @throws HttpError
 */
export async function readJson(c: HttpContext): Promise<unknown> {
  const text = await readText(c);
  if (text === '') return undefined;
  if (!/^application\/(.+\+)?json$/.test(mediaType(c)))
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', 'the body must be JSON: send Content-Type: application/json');
  return parseJson(text);
}
