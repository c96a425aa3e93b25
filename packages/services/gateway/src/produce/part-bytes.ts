import { HttpError } from '@moldau/http';

/** Returns the bytes of a key, a value or a header that is given as a string. @throws HttpError */
export function bytesOfString(given: unknown, format: 'text' | 'hex' | 'base64', what: string): Uint8Array {
  if (typeof given !== 'string') throw badRecord(`${what} must be a string, because its format is ${format}`);
  if (format === 'text') {
    if (/\p{Cs}/u.test(given)) throw badRecord(`${what} has half of a surrogate pair: send such bytes as base64`);
    return Buffer.from(given);
  }
  // Node skips characters that do not belong there.
  const plain =
    format === 'hex'
      ? given.toLowerCase()
      : given
          .replace(/={1,2}$/, '')
          .replaceAll('+', '-')
          .replaceAll('/', '_');
  const encoding = format === 'hex' ? 'hex' : 'base64url';
  const bytes = Buffer.from(plain, encoding);
  if (bytes.toString(encoding) !== plain)
    throw badRecord(`${what} is not ${format}: check it, or choose another format`);
  return bytes;
}

export function badRecord(message: string, cause?: unknown): HttpError {
  return new HttpError(422, 'BAD_RECORD', message, { cause });
}
