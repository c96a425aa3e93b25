import { MalformedBytesError } from './reader.ts';

// Two web globals that every runtime has. Pure packages are compiled without a library that declares them.
declare const btoa: (binary: string) => string;
declare const atob: (text: string) => string;

/** Returns padded base64 (RFC 4648, 4). Meant for keys and other short values. */
export function base64Encode(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** @throws MalformedBytesError unless the text is padded base64 */
export function base64Decode(text: string): Uint8Array {
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) {
    throw new MalformedBytesError('a value is not base64');
  }
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}
