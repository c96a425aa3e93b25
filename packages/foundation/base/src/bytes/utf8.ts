// Two web globals that every runtime has. Pure packages are compiled without a library that declares them.
declare const TextEncoder: new () => { encode(text: string): Uint8Array<ArrayBuffer> };
declare const TextDecoder: new (
  label: 'utf-8',
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

/** V8 keeps arrays up to this size in its heap. A loop fills one faster than the encoder allocates its buffer. */
const SHORT_LENGTH_MAX = 64;
const ASCII_END = 128;

const encoder = new TextEncoder();
const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const lossyDecoder = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });

export function utf8Encode(text: string): Uint8Array<ArrayBuffer> {
  if (text.length > SHORT_LENGTH_MAX) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= ASCII_END) return encoder.encode(text);
    bytes[index] = code;
  }
  return bytes;
}

/** @throws TypeError when the bytes are not UTF-8 */
export function utf8Decode(bytes: Uint8Array): string {
  return strictDecoder.decode(bytes);
}

/** Bytes that are not UTF-8 become U+FFFD. */
export function utf8DecodeLossy(bytes: Uint8Array): string {
  return lossyDecoder.decode(bytes);
}
