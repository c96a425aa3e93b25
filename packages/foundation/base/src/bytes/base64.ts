import { MalformedBytesError } from './reader.ts';

/** Returns padded base64 (RFC 4648, 4). */
export function base64Encode(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
}

/** @throws MalformedBytesError unless the text is padded base64; `Buffer` alone would skip other characters */
export function base64Decode(text: string): Uint8Array {
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) {
    throw new MalformedBytesError('a value is not base64');
  }
  return new Uint8Array(Buffer.from(text, 'base64'));
}
