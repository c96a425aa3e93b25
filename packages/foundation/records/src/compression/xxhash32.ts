import { viewOf } from './growing-bytes.ts';

const PRIME_1 = 0x9e37_79b1;
const PRIME_2 = 0x85eb_ca77;
const PRIME_3 = 0xc2b2_ae3d;
const PRIME_4 = 0x27d4_eb2f;
const PRIME_5 = 0x1656_67b1;
const STRIPE_BYTES = 16;

/** xxHash with seed 0, unsigned. LZ4 uses it as the checksum of frame headers and blocks. */
export function xxhash32(bytes: Uint8Array): number {
  const view = viewOf(bytes);
  let at = bytes.length - (bytes.length % STRIPE_BYTES);
  let hash = ((at === 0 ? PRIME_5 : stripesHash(view, at)) + bytes.length) | 0;
  for (; at + 4 <= bytes.length; at += 4) {
    hash = Math.imul(rotateLeft((hash + Math.imul(view.getInt32(at, true), PRIME_3)) | 0, 17), PRIME_4);
  }
  for (; at < bytes.length; at++) {
    hash = Math.imul(rotateLeft((hash + Math.imul(bytes[at] ?? 0, PRIME_5)) | 0, 11), PRIME_1);
  }
  hash = Math.imul(hash ^ (hash >>> 15), PRIME_2);
  hash = Math.imul(hash ^ (hash >>> 13), PRIME_3);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function stripesHash(view: DataView, end: number): number {
  const lane = (seed: number, start: number): number => {
    let sum = seed | 0;
    for (let at = start; at < end; at += STRIPE_BYTES)
      sum = Math.imul(rotateLeft((sum + Math.imul(view.getInt32(at, true), PRIME_2)) | 0, 13), PRIME_1);
    return sum;
  };
  const firstTwo = rotateLeft(lane(PRIME_1 + PRIME_2, 0), 1) + rotateLeft(lane(PRIME_2, 4), 7);
  return firstTwo + rotateLeft(lane(0, 8), 12) + rotateLeft(lane(-PRIME_1, 12), 18);
}

function rotateLeft(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}
