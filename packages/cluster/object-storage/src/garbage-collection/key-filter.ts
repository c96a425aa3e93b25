import { ByteReader, type Random } from '@moldau/base';

/**
 * The most memory for the Bloom filter in which garbage collection marks the objects in use. With up to 16 million
 * objects, 1 in 100,000 unused ones is mistaken for used, and stays until the next garbage collection.
 */
const FILTER_BYTES_MAX = 64 * 1024 * 1024;
const BYTES_PER_KEY = 4;
const PROBES = 8;
const SALTS_BYTES = 8;

/**
 * A Bloom filter of object keys. Each filter has its own salt, so the next one has different false positives. The hash
 * function must never change, because a cluster stores such a filter in the bucket to pin objects of another cluster.
 */
export class KeyFilter {
  /** The stored form: two salts as u32, then the bits. */
  readonly bytes: Uint8Array;
  readonly #bits: Uint8Array;
  readonly #salts: readonly [number, number];

  constructor(bytes: Uint8Array) {
    const reader = new ByteReader(bytes);
    this.bytes = bytes;
    this.#salts = [reader.uint32(), reader.uint32()];
    this.#bits = bytes.subarray(SALTS_BYTES);
  }

  static empty(keyCount: number, random: Random): KeyFilter {
    const bytes = new Uint8Array(SALTS_BYTES + Math.min(1024 + keyCount * BYTES_PER_KEY, FILTER_BYTES_MAX));
    bytes.set(random.bytes(SALTS_BYTES));
    return new KeyFilter(bytes);
  }

  add(key: string): void {
    for (const bit of this.#bitsOf(key)) this.#bits[bit >>> 3] = (this.#bits[bit >>> 3] ?? 0) | (1 << (bit & 7));
  }

  /** Returns true for every key that was added, and rarely for another. */
  mayHave(key: string): boolean {
    return this.#bitsOf(key).every((bit) => ((this.#bits[bit >>> 3] ?? 0) & (1 << (bit & 7))) !== 0);
  }

  #bitsOf(key: string): number[] {
    const [first, step] = [hash(key, this.#salts[0]), hash(key, this.#salts[1])];
    return Array.from({ length: PROBES }, (_, probe) => (first + probe * step) % (this.#bits.length * 8));
  }
}

function hash(text: string, salt: number): number {
  let state = salt;
  for (let at = 0; at < text.length; at++) {
    state = Math.imul(state ^ text.charCodeAt(at), 0x9e37_79b1);
    state ^= state >>> 15;
  }
  return state >>> 0;
}
