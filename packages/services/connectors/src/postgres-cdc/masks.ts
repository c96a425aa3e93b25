/** Masks, hashes and truncation of columns, with the results of Debezium. */

import { createHash, getHashes } from 'node:crypto';
import { INT32_MAX } from '@moldau/base';
import { DataError } from '@moldau/connect';
import type { Format } from './column-format.ts';

export type Mask =
  | { readonly kind: 'stars' | 'truncate'; readonly length: number }
  | { readonly kind: 'hash'; digest(text: string): string };

/** Each event has this many for each masked column. */
const STARS_MAX = 10_000;

/** Returns the mask for the parameters in the name of a setting. Throws `DataError`. */
export function parseMask(kind: Mask['kind'], [first = '', salt = '']: readonly string[]): Mask {
  if (kind !== 'hash') {
    const max = kind === 'stars' ? STARS_MAX : INT32_MAX;
    if (!/^\d+$/.test(first) || Number(first) > max) throw new DataError(`The name needs a length from 0 to ${max}.`);
    return { kind, length: Number(first) };
  }
  const bytesOf = first.startsWith('v2.') ? (text: string) => Buffer.from(text) : javaSerialized;
  const algorithm = first.replace(/^v2\./, '').toLowerCase().replace(/^sha-/, 'sha').replace('/', '-');
  if (!getHashes().includes(algorithm)) throw new DataError('The name needs a known algorithm, such as SHA-256.');
  return { kind, digest: (text) => createHash(algorithm).update(salt).update(bytesOf(text)).digest('hex') };
}

/** Returns a format with a mask, or undefined if its values cannot take it. A hash is cut to `lengthMax`. */
export function withMask({ schema, read }: Format, mask: Mask, lengthMax?: number): Format | undefined {
  const isBytes = schema.type === 'bytes' && schema.name === undefined;
  if (schema.type !== 'string' && !(isBytes && mask.kind === 'truncate')) return undefined;
  // The result is no longer JSON, a UUID or a time, so the schema loses its name.
  const masked = { type: 'string', parameters: { masked: 'true' } } as const;
  if (mask.kind === 'hash') {
    return { schema: masked, read: (text) => mask.digest(String(read(text))).slice(0, lengthMax) };
  }
  if (mask.kind === 'stars') {
    const stars = '*'.repeat(mask.length);
    return { schema: masked, read: () => stars, forNull: stars };
  }
  return {
    schema: { type: isBytes ? 'bytes' : 'string', parameters: { truncateLength: String(mask.length) } },
    read(text) {
      const value = read(text);
      if (value instanceof Uint8Array) return value.subarray(0, mask.length);
      return String(value)
        .slice(0, mask.length)
        .replace(/[\ud800-\udbff]$/, '');
    },
  };
}

/**
 * Returns what Java's ObjectOutputStream writes for a string, which is what version 1 hashes: AC ED 00 05, then 74 length:2
 * or 7C length:8, then each UTF-16 unit in UTF-8. Text of PostgreSQL has no zero, which would differ too.
 */
function javaSerialized(text: string): Buffer {
  const bytes = Buffer.alloc(3 * text.length);
  let end = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit >= 0x800) bytes[end++] = 0xe0 | (unit >> 12);
    if (unit >= 0x80) bytes[end++] = (unit >= 0x800 ? 0x80 : 0xc0) | ((unit >> 6) & 0x3f);
    bytes[end++] = unit >= 0x80 ? 0x80 | (unit & 0x3f) : unit;
  }
  const length = end.toString(16);
  const head = end <= 0xffff ? `74${length.padStart(4, '0')}` : `7c${length.padStart(16, '0')}`;
  return Buffer.concat([Buffer.from(`aced0005${head}`, 'hex'), bytes.subarray(0, end)]);
}
