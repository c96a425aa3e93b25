import { bytesEqual, encodeChecked, utf8Encode } from '@moldau/base';
import type { Codec } from '@moldau/client';
import { toBinary } from '../state/binary.ts';
import { keyOfText } from '../stores/key-samples.ts';
import { NO_BYTES } from '../stores/layout.ts';
import type { Query } from './query.ts';
import { invalidQuery } from './query-error.ts';

/** A key of a query. */
export interface EncodedKey {
  readonly bytes: Uint8Array;
  /** The text of these bytes, if they have one. Instances of 0.3.0 take a key only as text. */
  readonly text?: string | undefined;
}

/** The keys `[start, end)`. */
export interface EncodedRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Encodes the key or the range of a query. @throws QueryError */
export function keysOf(
  codec: Codec<unknown>,
  { key, prefix, start, end }: Query<unknown> | Query,
  { isText }: { readonly isText: boolean },
): { readonly key?: EncodedKey; readonly range?: EncodedRange } {
  const encode = (given: unknown): Uint8Array => {
    if (isText && typeof given !== 'string')
      throw invalidQuery('a key must be text: write it as JSON, or pass the store instead of its name');
    if (given === null) throw invalidQuery('no row has the key null');
    try {
      return isText ? keyOfText(codec, String(given)) : encodeChecked(codec, given);
    } catch (cause) {
      throw invalidQuery('the codec of the store rejects the key', { cause });
    }
  };
  if (key !== undefined) {
    const bytes = encode(key);
    return { key: { bytes, text: isText ? String(key) : textOf(codec, key, bytes) } };
  }
  if (prefix !== undefined) return { range: rangeOfPrefix(codec, prefix) };
  if (start === undefined && end === undefined) return {};
  const [low, high] = [start, end].map((bound) => (bound === undefined ? undefined : checked(codec, encode(bound))));
  if (low !== undefined && high !== undefined && toBinary(low) > toBinary(high))
    throw invalidQuery('start is after end in the order of their bytes, in which negative numbers come last');
  return { range: { start: low ?? NO_BYTES, end: high } };
}

export function isWithin(key: Uint8Array, { start, end }: EncodedRange): boolean {
  const binary = toBinary(key);
  return binary >= toBinary(start) && (end === undefined || binary < toBinary(end));
}

function checked(codec: Codec<unknown>, bound: Uint8Array): Uint8Array {
  const key = codec.decode(bound);
  if ((typeof key !== 'number' && typeof key !== 'bigint') || toBinary(bound) !== `${key}`) return bound;
  throw invalidQuery('the store writes its keys as digits, so 10 is before 2: a range needs a codec such as int64()');
}

function rangeOfPrefix(codec: Codec<unknown>, prefix: unknown): EncodedRange {
  if (typeof prefix !== 'string') throw invalidQuery('prefix must be text');
  // With any other codec, such as one that writes a length first, keys with the same beginning need not be neighbours.
  const sample = bytesOfText(codec, `${prefix}a`);
  const [start] = [prefix, JSON.stringify(prefix).slice(0, -1)]
    .filter((text, index) => sample !== undefined && bytesEqual(sample, utf8Encode(`${text}a${'"'.repeat(index)}`)))
    .map((text) => utf8Encode(text));
  if (start === undefined) throw invalidQuery('a prefix needs keys that are text: use start and end');
  // No byte of UTF-8 is 255, so the last one can be raised.
  const end = start.map((byte, index) => (index === start.length - 1 ? byte + 1 : byte));
  return { start, end: end.length === 0 ? undefined : end };
}

function textOf(codec: Codec<unknown>, key: unknown, bytes: Uint8Array): string | undefined {
  // JSON has no bigint, also not within an object.
  const json = JSON.stringify(key, (_name, value: unknown) => (typeof value === 'bigint' ? `${value}` : value));
  return [typeof key === 'object' ? json : String(key), json].find((text) => {
    const read = bytesOfText(codec, text);
    return read !== undefined && bytesEqual(read, bytes);
  });
}

/** Returns undefined if the text is no key of this codec. */
function bytesOfText(codec: Codec<unknown>, text: string): Uint8Array | undefined {
  try {
    return keyOfText(codec, text);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
