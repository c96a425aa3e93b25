// The `authorization` metadata of a gRPC call: `Basic base64(user:password)` (RFC 7617) or `Bearer TOKEN` (RFC 6750).
// Basic cannot carry a colon in a name, so `:` is written as `%3A`, and `%` as `%25`.
import { base64Decode, base64Encode, MalformedBytesError, utf8Encode } from '@moldau/base';
import type { UserPassword } from './plain.ts';
import { matchMessage } from './sasl-text.ts';

/** A delegation token is `basic`: its id is the user, and its HMAC in base64 the password. */
export type Authorization =
  ({ readonly scheme: 'basic' } & UserPassword) | { readonly scheme: 'bearer'; readonly token: string };

export function encodeAuthorization(authorization: Authorization): string {
  if (authorization.scheme === 'bearer') return `Bearer ${authorization.token}`;
  const user = authorization.user.replaceAll('%', '%25').replaceAll(':', '%3A');
  return `Basic ${base64Encode(utf8Encode(`${user}:${authorization.password}`))}`;
}

/** @throws MalformedBytesError */
export function decodeAuthorization(text: string): Authorization {
  const [, scheme, value = ''] = /^(basic|bearer) +(\S+)$/i.exec(text) ?? [];
  if (scheme === undefined) throw new MalformedBytesError('the authorization is neither Basic nor Bearer');
  if (scheme.toLowerCase() === 'bearer') return { scheme: 'bearer', token: value };
  const [, user = '', password = ''] = matchMessage(
    base64Decode(value),
    /^([^:]+):([^\0]+)$/,
    'the Basic authorization',
  );
  return { scheme: 'basic', user: user.replaceAll('%3A', ':').replaceAll('%25', '%'), password };
}
