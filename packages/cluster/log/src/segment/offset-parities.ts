import type { Offset } from '@moldau/base';
import { BATCH_HEADER_BYTES, batchEndOffset, splitBatches } from '@moldau/records';

const UNKNOWN = 0;
const EVEN = 1;
const ODD = 2;

/**
 * The parities of the base offsets of a segment's batches. No checksum covers that offset, and next to a gap a wrong one
 * may fit its neighbours. The batch at position P has the pair of bits number `floor(P / 61)`, counted from the lowest
 * bits of the first byte: 0 unknown, 1 even, 2 odd. No batch is shorter than its header of 61 bytes, so no two share a pair.
 */
export class OffsetParities {
  #bytes: Uint8Array;
  /** The bytes from here on are zero. */
  #usedBytes: number;

  constructor(bytes: Uint8Array = new Uint8Array(0)) {
    this.#bytes = bytes;
    this.#usedBytes = bytes.length;
  }

  /** The payload of the segment's `.parity` file. It ends with the last byte that is not zero. */
  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.#usedBytes);
  }

  add({ baseOffset }: { readonly baseOffset: Offset }, position: number): void {
    const bit = bitOf(position);
    this.#set(bit >>> 3, parityOf(baseOffset) << (bit & 7));
  }

  /** Adds what is known of other batches of the same segment. */
  merge({ bytes }: OffsetParities): void {
    for (let at = bytes.length - 1; at >= 0; at--) this.#set(at, bytes[at] ?? 0);
  }

  has(position: number): boolean {
    return this.#get(position) !== UNKNOWN;
  }

  fits({ baseOffset }: { readonly baseOffset: Offset }, position: number): boolean {
    const parity = this.#get(position);
    return parity === UNKNOWN || parity === parityOf(baseOffset);
  }

  /** Forgets the batches from this position on. Returns whether it knew any. */
  truncateTo(position: number): boolean {
    const bit = bitOf(position);
    const at = bit >>> 3;
    const byte = this.#bytes[at] ?? 0;
    if (at + 1 >= this.#usedBytes && byte >>> (bit & 7) === 0) return false;
    this.#bytes.fill(0, at);
    this.#bytes[at] = byte & ((1 << (bit & 7)) - 1);
    this.#usedBytes = this.bytes.findLastIndex((each) => each !== 0) + 1;
    return true;
  }

  #get(position: number): number {
    const bit = bitOf(position);
    return ((this.#bytes[bit >>> 3] ?? 0) >>> (bit & 7)) & (EVEN | ODD);
  }

  #set(at: number, bits: number): void {
    if (at >= this.#bytes.length) {
      const grown = new Uint8Array(Math.max(at + 1, 2 * this.#bytes.length));
      grown.set(this.#bytes);
      this.#bytes = grown;
    }
    this.#bytes[at] = (this.#bytes[at] ?? 0) | bits;
    this.#usedBytes = Math.max(this.#usedBytes, at + 1);
  }
}

/** Whether an offset between `from` and the end of these batches belongs to none of them. */
export function hasGaps(parts: readonly Uint8Array[], from: Offset): boolean {
  let end = from;
  for (const part of parts) {
    for (const { header } of splitBatches(part)) {
      if (header.baseOffset > end) return true;
      end = batchEndOffset(header);
    }
  }
  return false;
}

function bitOf(position: number): number {
  return 2 * Math.floor(position / BATCH_HEADER_BYTES);
}

function parityOf(offset: Offset): number {
  let bits = offset ^ Math.floor(offset / 2 ** 32);
  for (let shift = 16; shift > 0; shift >>>= 1) bits ^= bits >>> shift;
  return (bits & 1) === 0 ? EVEN : ODD;
}
