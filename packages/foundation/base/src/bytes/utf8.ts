import { kindOf } from '../kind-of.ts';

/** V8 keeps arrays up to this size in its heap. A loop fills one faster than the encoder allocates its buffer. */
const SHORT_LENGTH_MAX = 64;
const ASCII_END = 128;
const CHUNK_BYTES = 64 * 1024;
/** A UTF-16 unit has at most three bytes. */
const UNIT_BYTES = 3;

const encoder = new TextEncoder();
const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const lossyDecoder = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });

/** Half of a surrogate pair becomes U+FFFD. @throws TypeError for another type, which the loop would turn into no bytes */
export function utf8Encode(text: string): Uint8Array<ArrayBuffer> {
  if (typeof text !== 'string') throw new TypeError(`text is expected, not ${kindOf(text)}`);
  if (text.length > SHORT_LENGTH_MAX) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= ASCII_END) return encoder.encode(text);
    bytes[index] = code;
  }
  return bytes;
}

/**
 * Returns a function like {@link utf8Encode} whose results share buffers, because a buffer of its own costs more than
 * encoding a short text. One result keeps 64 KiB alive, so use it only for bytes that are soon dropped.
 */
export function chunkedUtf8Encoder(): (text: string) => Uint8Array {
  let chunk = new ArrayBuffer(0);
  let used = CHUNK_BYTES;
  return (text) => {
    const bytesMax = UNIT_BYTES * text.length;
    if (text.length <= SHORT_LENGTH_MAX || bytesMax > CHUNK_BYTES / 4) return utf8Encode(text);
    if (used + bytesMax > CHUNK_BYTES) [chunk, used] = [new ArrayBuffer(CHUNK_BYTES), 0];
    // A view costs as much as the encoding. ASCII needs only this one.
    let bytes = new Uint8Array(chunk, used, text.length);
    if (encoder.encodeInto(text, bytes).read < text.length) {
      const room = new Uint8Array(chunk, used, bytesMax);
      bytes = room.subarray(0, encoder.encodeInto(text, room).written);
    }
    used += bytes.length;
    return bytes;
  };
}

/** @throws TypeError when the bytes are not UTF-8 */
export function utf8Decode(bytes: Uint8Array): string {
  return strictDecoder.decode(bytes);
}

/** Bytes that are not UTF-8 become U+FFFD. */
export function utf8DecodeLossy(bytes: Uint8Array): string {
  return lossyDecoder.decode(bytes);
}
