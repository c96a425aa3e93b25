import { MalformedBytesError, utf8Decode } from '@moldau/base';

/**
 * Returns a message and the groups of its pattern; an absent group is undefined. The error never quotes the message,
 * which may contain a secret.
 *
 * @throws MalformedBytesError
 */
export function matchMessage(bytes: Uint8Array, pattern: RegExp, what: string): readonly (string | undefined)[] {
  let text: string;
  try {
    text = utf8Decode(bytes);
  } catch (error) {
    throw new MalformedBytesError(`${what} is not UTF-8`, { cause: error });
  }
  const match = pattern.exec(text);
  if (match === null) throw new MalformedBytesError(`${what} is malformed`);
  return match;
}

/** Returns the `saslname` of RFC 5802, 7. */
export function escapeName(name: string): string {
  return name.replaceAll('=', '=3D').replaceAll(',', '=2C');
}

/** @throws MalformedBytesError */
export function unescapeName(text: string): string {
  if (/=(?!2C|3D)/.test(text)) throw new MalformedBytesError('a name contains "=", which must be written as "=3D"');
  return text.replaceAll('=2C', ',').replaceAll('=3D', '=');
}
