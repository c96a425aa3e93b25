import { chunkedUtf8Encoder } from '@moldau/base';
import { json, string } from '@moldau/client';

interface Encoder<T> {
  readonly encode: (value: T) => Uint8Array;
}

/** What the built-in codecs of text encode, by their functions. */
const TEXTS = new Map<unknown, (value: unknown) => unknown>([
  [string().encode, (value) => value],
  [json().encode, (value) => JSON.stringify(value)],
]);

/** Returns an encoder with the same results, for values that the producer copies soon. Texts then share buffers. */
export function sinkEncoder<T>(codec: Encoder<T>): Encoder<T> {
  const textOf = TEXTS.get(codec.encode);
  if (textOf === undefined) return codec;
  const encodeText = chunkedUtf8Encoder();
  return {
    encode(value) {
      const text = textOf(value);
      return typeof text === 'string' ? encodeText(text) : codec.encode(value);
    },
  };
}
