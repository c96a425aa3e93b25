// An entry of the index says that a key has a record at an offset. It takes five words of a Uint32Array:
//
//     3 words  the digest of the key
//     1 word   the upper bits of the offset
//     1 word   its lower 31 bits, then 1 for a tombstone
//
// Entries are sorted by their words, and so by key and offset.
import type { Offset } from '@moldau/base';

export const ENTRY_WORDS = 5;
export const DIGEST_WORDS = 3;
const LOWER_OFFSETS = 2 ** 31;

/** 96 bits of a hash with a secret. Two of a billion keys share them with a probability of 10^-11. */
export type Digest = readonly [number, number, number];

export interface Entry {
  readonly offset: Offset;
  readonly isTombstone: boolean;
}

export function wordsOf([high, middle, low]: Digest, { offset, isTombstone }: Entry): number[] {
  return [high, middle, low, Math.floor(offset / LOWER_OFFSETS), (offset % LOWER_OFFSETS) * 2 + Number(isTombstone)];
}

/** @param at the position of the entry's first word */
export function entryAt(words: ArrayLike<number>, at: number): Entry {
  const offset = (words[at + 3] ?? 0) * LOWER_OFFSETS + ((words[at + 4] ?? 0) >>> 1);
  return { offset, isTombstone: isTombstoneAt(words, at) };
}

export function isTombstoneAt(words: ArrayLike<number>, at: number): boolean {
  return ((words[at + 4] ?? 0) & 1) === 1;
}

/** Compares the first `count` words of two entries. */
export function compareWords(
  left: ArrayLike<number>,
  leftAt: number,
  right: ArrayLike<number>,
  rightAt: number,
  count: number,
): number {
  for (let word = 0; word < count; word++) {
    const difference = (left[leftAt + word] ?? 0) - (right[rightAt + word] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}
