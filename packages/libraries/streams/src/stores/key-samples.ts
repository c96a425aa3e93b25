// Types are gone at run time, and codecs have no names. What a codec does with samples shows what kind it is.
import { bytesEqual, utf8Encode } from '@moldau/base';
import type { Codec } from '@moldau/client';

/** Whether two codecs are known to give one key different bytes, such as `string()` and `json<string>()`. */
export function encodeDifferently(left: Codec<unknown> | undefined, right: Codec<unknown> | undefined): boolean {
  if (left === undefined || right === undefined || left === right) return false;
  return ['a', 1, 1n].some((sample) => {
    const [leftBytes, rightBytes] = [roundTrip(left, () => sample), roundTrip(right, () => sample)];
    return leftBytes !== undefined && rightBytes !== undefined && !bytesEqual(leftBytes, rightBytes);
  });
}

/**
 * Encodes the key of a query. It takes the first reading of the text that the codec gives back unchanged.
 * JSON comes before plain text, because `json()` would accept both.
 *
 * @throws RangeError if the text is no key of this codec
 */
export function keyOfText(codec: Codec<unknown>, text: string): Uint8Array {
  const readings: (() => unknown)[] = [
    () => (/^-?\d+$/.test(text) ? BigInt(text) : undefined),
    () => {
      const value: unknown = JSON.parse(text);
      // Quotes are part of a key of `string()`. For `json()` they tell the text "12" from the number.
      return typeof value !== 'string' || bytesEqual(codec.encode(value), utf8Encode(text)) ? value : undefined;
    },
    () => text,
    () => utf8Encode(text),
  ];
  for (const reading of readings) {
    const encoded = roundTrip(codec, reading);
    if (encoded !== undefined) return encoded;
  }
  throw new RangeError(`${JSON.stringify(text)} is not a key of this store`);
}

/** Returns the bytes of a sample; undefined if it is not of the codec's type, which a codec may show by any error. */
function roundTrip(codec: Codec<unknown>, sample: () => unknown): Uint8Array | undefined {
  try {
    const value = sample();
    if (value === undefined || value === null) return undefined;
    const encoded = codec.encode(value);
    if (!(encoded instanceof Uint8Array)) return undefined;
    const decoded = codec.decode(encoded);
    const isSame = typeof value === 'object' ? typeof decoded === 'object' : decoded === value;
    return isSame ? encoded : undefined;
  } catch {
    return undefined;
  }
}
