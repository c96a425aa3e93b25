// PLAIN (RFC 4616) has one message: [authorization id] NUL user NUL password
import { utf8Encode } from '@moldau/base';
import { matchMessage } from './sasl-text.ts';

export interface UserPassword {
  readonly user: string;
  readonly password: string;
}

export function encodePlain({ user, password }: UserPassword): Uint8Array {
  return utf8Encode(`\0${user}\0${password}`);
}

/** The authorization id is empty if the client sends none. @throws MalformedBytesError */
export function decodePlain(bytes: Uint8Array): UserPassword & { readonly authorizationId: string } {
  const pattern = /^([^\0]*)\0([^\0]+)\0([^\0]+)$/;
  const [, authorizationId = '', user = '', password = ''] = matchMessage(bytes, pattern, 'the PLAIN message');
  return { authorizationId, user, password };
}
