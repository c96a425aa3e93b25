import { byteOrderMark } from '@moldau/base';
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
