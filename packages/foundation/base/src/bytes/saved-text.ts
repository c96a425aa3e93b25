import { MalformedBytesError } from './reader.ts';

interface Decoder {
  decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string;
}

interface ByteOrderMark {
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  readonly bytes: Uint8Array;
}

/** Byte order marks that editors and shells on Windows write. */
export const BYTE_ORDER_MARKS: readonly ByteOrderMark[] = [
  { encoding: 'utf-8', bytes: Uint8Array.of(0xef, 0xbb, 0xbf) },
  { encoding: 'utf-16le', bytes: Uint8Array.of(0xff, 0xfe) },
  { encoding: 'utf-16be', bytes: Uint8Array.of(0xfe, 0xff) },
];

/** Returns the mark with which a text begins, if any. */
export function byteOrderMark(text: Uint8Array): ByteOrderMark | undefined {
  return BYTE_ORDER_MARKS.find(({ bytes }) => bytes.every((byte, index) => text[index] === byte));
}

/** Returns a decoder that throws TypeError for invalid bytes. */
export function strictDecoder(encoding: ByteOrderMark['encoding']): Decoder {
  return new TextDecoder(encoding, { fatal: true });
}

/** Decodes a file by its byte order mark, or as UTF-8. @throws MalformedBytesError with the first invalid line */
export function savedText(bytes: Uint8Array): string {
  const encoding = byteOrderMark(bytes)?.encoding ?? 'utf-8';
  const decoder = strictDecoder(encoding);
  let text = '';
  let start = 0;
  try {
    // The decoder does not say where it failed. So each byte that may complete a line end also ends a piece.
    for (let index = 0; index < bytes.length; index++) {
      if (!isLineEnd(bytes[index]) && !isLineEnd(bytes[index - 1])) continue;
      text += decoder.decode(bytes.subarray(start, index + 1), { stream: true });
      start = index + 1;
    }
    return text + decoder.decode(bytes.subarray(start));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const line = text.split(/\r\n|\r|\n/).length;
    throw new MalformedBytesError(`line ${line} is not ${encoding.toUpperCase()}: save the file as UTF-8`, {
      cause: error,
    });
  }
}

function isLineEnd(byte: number | undefined): boolean {
  return byte === 0x0a || byte === 0x0d;
}
