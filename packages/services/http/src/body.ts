import { isUtf8 } from 'node:buffer';
import { byteOrderMark, quoted, windows1252Decode } from '@moldau/base';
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

/** Reads the body as UTF-8, or as UTF-16 if it has that byte order mark. @throws HttpError */
export async function readText(c: HttpContext): Promise<string> {
  const bytes = await readBytes(c);
  try {
    return new TextDecoder(byteOrderMark(bytes)?.encoding ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new HttpError(400, 'INVALID_REQUEST', 'the body is not text: send it in UTF-8', { cause });
  }
}

/**
 * Converts a body of text from the charset of its Content-Type. Without a charset it stays unchanged. So does valid UTF-8
 * under the name of Latin-1, which some HTTP libraries declare for every text.
 *
 * @throws HttpError
 */
export function textInUtf8(c: HttpContext, bytes: Uint8Array): Uint8Array {
  const [, charset = 'utf-8'] = /;\s*charset\s*=\s*"?([^";\s]+)/i.exec(c.req.header('content-type') ?? '') ?? [];
  try {
    const { encoding } = new TextDecoder(charset);
    if (encoding === 'utf-8') return bytes;
    if (encoding === 'windows-1252') return isUtf8(bytes) ? bytes : Buffer.from(windows1252Decode(bytes));
    return Buffer.from(new TextDecoder(byteOrderMark(bytes)?.encoding ?? encoding, { fatal: true }).decode(bytes));
  } catch (cause) {
    if (cause instanceof TypeError)
      throw new HttpError(400, 'INVALID_REQUEST', `the body is not ${quoted(charset)}: send it in UTF-8`, { cause });
    if (!(cause instanceof RangeError)) throw cause;
    if (isUtf8(bytes)) return bytes;
    const message = `the charset ${quoted(charset)} is unknown: send UTF-8, or bytes as application/octet-stream`;
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', message, { cause });
  }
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
