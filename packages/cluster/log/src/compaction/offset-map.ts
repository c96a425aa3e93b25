import { assert, type Offset } from '@moldau/base';
import type { KeyDigest } from './key-digest.ts';

/** Size of one slot of the hash table: 16 bytes for the digest of a key, and 8 bytes for its offset. */
const SLOT_BYTES = 24;
/**
 * Share of the hash table's slots that may be used. A search visits 2.5 slots on average at this share, and 50 at 0.9.
 */
const LOAD_MAX = 0.75;

/**
 * The last offset of each key in a range of a log, in a fixed amount of memory. Stores digests instead of keys, so its size does not
 * depend on the length of the keys. Open addressing with linear probing.
 */
export class OffsetMap {
  readonly #digest: KeyDigest;
  readonly #slotCount: number;
  readonly #digests: Int32Array;
  /** For each slot, the offset plus 1; 0 marks a free slot. */
  readonly #offsets: Float64Array;
  #size = 0;

  /**
   * @param limits `keysMax` is the most keys that the caller will put. With few keys, the map allocates less memory.
   */
  constructor(digest: KeyDigest, limits: { readonly bytesMax: number; readonly keysMax: number }) {
    const slotsMax = Math.floor(limits.bytesMax / SLOT_BYTES);
    this.#slotCount = Math.min(slotsMax, Math.ceil((limits.keysMax + 1) / LOAD_MAX));
    assert(this.#slotCount * LOAD_MAX >= 1, 'a map has room for a key', limits);
    this.#digest = digest;
    this.#digests = new Int32Array(this.#slotCount * 4);
    this.#offsets = new Float64Array(this.#slotCount);
  }

  /** Number of keys. */
  get size(): number {
    return this.#size;
  }

  /** The number of keys as a share of the most that the map can hold. */
  get utilization(): number {
    return this.#size / Math.floor(this.#slotCount * LOAD_MAX);
  }

  /** Sets the last offset of the key. Returns false, without a change, when the key is new and the map is full. */
  put(key: Uint8Array, offset: Offset): boolean {
    const slot = this.#slotOf(key);
    if (this.#offsets[slot] === 0) {
      if (this.#size + 1 > this.#slotCount * LOAD_MAX) return false;
      this.#digests.set(this.#digest.words, slot * 4);
      this.#size++;
    }
    this.#offsets[slot] = offset + 1;
    return true;
  }

  /** Returns the last offset of the key; -1 for an unknown key. */
  lastOffset(key: Uint8Array): Offset {
    return (this.#offsets[this.#slotOf(key)] ?? 0) - 1;
  }

  /** Returns the slot that holds the key, or the free slot in which the key belongs. */
  #slotOf(key: Uint8Array): number {
    this.#digest.update(key);
    const { words } = this.#digest;
    const digests = this.#digests;
    let slot = (words[0] ?? 0) >>> 0;
    for (slot %= this.#slotCount; this.#offsets[slot] !== 0; slot = slot + 1 === this.#slotCount ? 0 : slot + 1) {
      const at = slot * 4;
      const isSame =
        digests[at] === words[0] &&
        digests[at + 1] === words[1] &&
        digests[at + 2] === words[2] &&
        digests[at + 3] === words[3];
      if (isSame) break;
    }
    return slot;
  }
}
