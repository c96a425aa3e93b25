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

/** Writes an entry into the first words of an array, and returns that. */
export function writeEntry(words: Uint32Array, digest: Digest, { offset, isTombstone }: Entry): Uint32Array {
  words[0] = digest[0];
  words[1] = digest[1];
  words[2] = digest[2];
  words[3] = Math.floor(offset / LOWER_OFFSETS);
  words[4] = (offset % LOWER_OFFSETS) * 2 + (isTombstone ? 1 : 0);
  return words;
}

export function copyEntry(from: Uint32Array, fromAt: number, to: Uint32Array, toAt: number): void {
  for (let word = 0; word < ENTRY_WORDS; word++) to[toAt + word] = from[fromAt + word] ?? 0;
}

/** @param at the position of the entry's first word */
export function entryAt(words: Uint32Array, at: number): Entry {
  const offset = (words[at + 3] ?? 0) * LOWER_OFFSETS + ((words[at + 4] ?? 0) >>> 1);
  return { offset, isTombstone: isTombstoneAt(words, at) };
}

export function isTombstoneAt(words: Uint32Array, at: number): boolean {
  return ((words[at + 4] ?? 0) & 1) === 1;
}

/** Compares the first `count` words of two entries. */
export function compareWords(
  left: Uint32Array,
  leftAt: number,
  right: Uint32Array,
  rightAt: number,
  count: number,
): number {
  for (let word = 0; word < count; word++) {
    const one = left[leftAt + word] ?? 0;
    const other = right[rightAt + word] ?? 0;
    if (one !== other) return one < other ? -1 : 1;
  }
  return 0;
}
