// Numbers are big-endian and not negative, so that their bytes sort as they do. Most values of stores are "stamped":
// the timestamp in 8 bytes, then the bytes of the codec.
import type { Codec } from '@moldau/client';
import { toBinary } from '../state/binary.ts';

export const NUMBER_BYTES = 8;
export const NO_BYTES: Uint8Array = new Uint8Array(0);
/** The first byte of a key in the stores of windows and joins, which hold entries of several kinds. */
export const TAGS: Readonly<Record<'number' | 'entry' | 'queue', Uint8Array>> = {
  number: Uint8Array.of(0),
  entry: Uint8Array.of(1),
  queue: Uint8Array.of(2),
};

/** A value with the timestamp of its last update. */
export interface Stamped<V> {
  readonly value: V;
  readonly timestamp: number;
}

/** Concatenates bytes and numbers, which take 8 bytes each. */
export function pack(...parts: readonly (Uint8Array | number)[]): Uint8Array {
  let length = 0;
  for (const part of parts) length += typeof part === 'number' ? NUMBER_BYTES : part.length;
  const bytes = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    if (typeof part === 'number') {
      // A DataView would move a small array out of V8's heap, which costs more than all the rest.
      const high = Math.floor(part / 2 ** 32);
      for (let shift = 24; shift >= 0; shift -= 8) bytes[at++] = high >>> shift;
      for (let shift = 24; shift >= 0; shift -= 8) bytes[at++] = part >>> shift;
    } else {
      bytes.set(part, at);
      at += part.length;
    }
  }
  return bytes;
}

/** Copies bytes from `start` on. Their own `slice` may be that of Node's Buffer, which does not copy. */
export function copyOf(bytes: Uint8Array, start = 0): Uint8Array {
  return Uint8Array.prototype.slice.call(bytes, start);
}

export function numberAt(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let index = at; index < at + NUMBER_BYTES; index++) value = value * 256 + (bytes[index] ?? Number.NaN);
  return value;
}

export function unstamp<V>(bytes: Uint8Array, decode: (bytes: Uint8Array) => V): Stamped<V> {
  return { value: decode(copyOf(bytes, NUMBER_BYTES)), timestamp: numberAt(bytes, 0) };
}

/** Returns what stands for a key in a Map. Only objects have to be encoded for that. */
export function identityOf<K>(key: K, encode: (key: K) => Uint8Array): unknown {
  return typeof key === 'object' ? toBinary(encode(key)) : key;
}

/** Returns the codec of a type for a part of that type. It decodes only what it has encoded. */
export function narrowCodec<T, Part extends T>(codec: Codec<T> | undefined): Codec<Part> | undefined {
  return codec as Codec<Part> | undefined;
}
