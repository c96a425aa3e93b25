import { MalformedBytesError } from './reader.ts';

// Two web globals that every runtime has. Pure packages are compiled without a library that declares them.
declare const btoa: (binary: string) => string;
declare const atob: (text: string) => string;

/** Bytes that become the arguments of one call. */
const CHUNK_BYTES = 4096;

/** Returns padded base64 (RFC 4648, 4). */
export function base64Encode(bytes: Uint8Array): string {
  let binary = '';
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, start + CHUNK_BYTES));
  }
  return btoa(binary);
}

/** @throws MalformedBytesError unless the text is padded base64 */
export function base64Decode(text: string): Uint8Array {
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) {
    throw new MalformedBytesError('a value is not base64');
  }
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
