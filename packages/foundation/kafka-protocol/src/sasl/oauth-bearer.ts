// OAUTHBEARER (RFC 7628) has one message: n,[a=authorization id], ^A auth=Bearer TOKEN ^A {key=value ^A} ^A
import { MalformedBytesError, utf8Encode } from '@moldau/base';
import { matchMessage, unescapeName } from './sasl-text.ts';

const SEPARATOR = '\u0001';
/** kafkajs writes a quotation mark before the authorization id. */
const MESSAGE = new RegExp(`^[ny],(?:"?a=([^,]*))?,${SEPARATOR}(.*)${SEPARATOR}${SEPARATOR}$`, 's');

/** @param extensions further pairs for the server (KIP-342) */
export function encodeOAuthBearer(token: string, extensions: Readonly<Record<string, string>> = {}): Uint8Array {
  const pairs = Object.entries(extensions).map(([key, value]) => `${key}=${value}`);
  return utf8Encode(['n,,', `auth=Bearer ${token}`, ...pairs, '', ''].join(SEPARATOR));
}

/** Ignores extensions. The authorization id is empty if the client sends none. @throws MalformedBytesError */
export function decodeOAuthBearer(bytes: Uint8Array): { readonly authorizationId: string; readonly token: string } {
  const [, authorizationId = '', pairs = ''] = matchMessage(bytes, MESSAGE, 'the OAUTHBEARER message');
  const auth = pairs.split(SEPARATOR).find((pair) => pair.startsWith('auth='));
  const token = /^auth=bearer +(\S+)$/i.exec(auth ?? '')?.[1];
  if (token === undefined) throw new MalformedBytesError('the OAUTHBEARER message has no bearer token');
  return { authorizationId: unescapeName(authorizationId), token };
}
