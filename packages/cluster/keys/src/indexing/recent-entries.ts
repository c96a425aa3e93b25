import type { Offset } from '@moldau/base';
import {
  compareWords,
  copyEntry,
  DIGEST_WORDS,
  type Digest,
  ENTRY_WORDS,
  type Entry,
  entryAt,
  writeEntry,
} from './entry.ts';

const CAPACITY_MIN = 8;
const ANY_ENTRY: Entry = { offset: 0, isTombstone: false };
/** Holds the entry that a method works on. */
const CURRENT = new Uint32Array(ENTRY_WORDS);

/**
 * Entries in memory, in a hash table without an object for each. A link is the number of an entry plus 1, and 0 is none.
 * A tombstone replaces the earlier entries of its key, and so does any entry unless histories are kept.
 */
export class RecentEntries {
  /** The offset of the first tombstone that was added. */
  firstTombstone: Offset = Number.POSITIVE_INFINITY;
  readonly #keepsHistories: boolean;
  #count = 0;
  #words = new Uint32Array(CAPACITY_MIN * ENTRY_WORDS);
  /** For each entry: the link to the one before it with its key. */
  #earlier = new Uint32Array(CAPACITY_MIN);
  /** The links to the last entry of each key. At most half are used, and they are nearly in the order of the digests. */
  #slots = new Uint32Array(CAPACITY_MIN * 2);

  constructor({ keepsHistories }: { readonly keepsHistories: boolean }) {
    this.#keepsHistories = keepsHistories;
  }

  /** Entries must be added in the order of their offsets. */
  add(digest: Digest, entry: Entry): void {
    if (this.#count === this.#earlier.length) this.#grow();
    const slot = this.#slotOf(writeEntry(CURRENT, digest, entry), 0);
    const last = this.#slots[slot] ?? 0;
    const replaces = entry.isTombstone || !this.#keepsHistories;
    const link = replaces && last !== 0 ? last : ++this.#count;
    copyEntry(CURRENT, 0, this.#words, positionOf(link));
    this.#earlier[link - 1] = replaces ? 0 : last;
    this.#slots[slot] = link;
    if (entry.isTombstone) this.firstTombstone = Math.min(this.firstTombstone, entry.offset);
  }

  last(digest: Digest): Entry | undefined {
    const link = this.#lastLink(digest);
    return link === 0 ? undefined : entryAt(this.#words, positionOf(link));
  }

  /** Returns the entries of a key, oldest first. */
  all(digest: Digest): Entry[] {
    const positions = this.#addPositions(this.#lastLink(digest), []);
    return positions.reverse().map((at) => entryAt(this.#words, at));
  }

  /** Returns the position of each entry in `words`, in the order of a run. */
  sorted(): { readonly words: Uint32Array; readonly positions: readonly number[] } {
    const words = this.#words;
    const positions: number[] = [];
    for (const last of this.#slots) this.#addPositions(last, positions);
    positions.sort((left, right) => compareWords(words, left, words, right, ENTRY_WORDS));
    return { words, positions };
  }

  #lastLink(digest: Digest): number {
    return this.#slots[this.#slotOf(writeEntry(CURRENT, digest, ANY_ENTRY), 0)] ?? 0;
  }

  /** Adds the positions of a key's entries, newest first. */
  #addPositions(last: number, positions: number[]): number[] {
    for (let link = last; link !== 0; link = this.#earlier[link - 1] ?? 0) positions.push(positionOf(link));
    return positions;
  }

  /** Returns the slot of a digest, or the free one that it would take. */
  #slotOf(words: Uint32Array, at: number): number {
    const slots = this.#slots;
    let slot = Math.floor(((words[at] ?? 0) / 2 ** 32) * slots.length);
    for (let link = slots[slot] ?? 0; link !== 0; link = slots[slot] ?? 0) {
      if (compareWords(this.#words, positionOf(link), words, at, DIGEST_WORDS) === 0) break;
      slot = (slot + 1) % slots.length;
    }
    return slot;
  }

  #grow(): void {
    const [words, earlier, slots] = [this.#words, this.#earlier, this.#slots];
    this.#words = new Uint32Array(words.length * 2);
    this.#earlier = new Uint32Array(earlier.length * 2);
    this.#slots = new Uint32Array(slots.length * 2);
    this.#words.set(words);
    this.#earlier.set(earlier);
    for (const link of slots) if (link !== 0) this.#slots[this.#slotOf(words, positionOf(link))] = link;
  }
}

function positionOf(link: number): number {
  return (link - 1) * ENTRY_WORDS;
}
