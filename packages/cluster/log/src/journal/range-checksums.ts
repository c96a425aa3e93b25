import { assert, type Checksum, joinCrc32c } from '@moldau/base';

/** A checksum is stored for every this many bytes. The checksums then take one sixteenth of the memory of the bytes. */
const STEP_BYTES = 64;

/**
 * Computes checksums of ranges of the same bytes. The cost does not depend on the length of a range: a CRC is linear,
 * so the checksum of a range follows from the checksums of the bytes before its start and before its end.
 */
export class RangeChecksums {
  readonly #bytes: Uint8Array;
  readonly #checksum: Checksum;
  /** Checksums of the first `index * STEP_BYTES` bytes, computed up to the highest position asked for. */
  readonly #steps: Uint32Array;
  #stepCount = 1;

  constructor(bytes: Uint8Array, checksum: Checksum) {
    this.#bytes = bytes;
    this.#checksum = checksum;
    this.#steps = new Uint32Array(Math.floor(bytes.length / STEP_BYTES) + 1);
  }

  /** Same result as `checksum.crc32c(bytes.subarray(start, end), previous)`. */
  crc32c(start: number, end: number, previous: number): number {
    assert(start <= end && end <= this.#bytes.length, 'a range lies within its bytes', { start, end });
    return joinCrc32c(this.#upTo(start) ^ previous, this.#upTo(end), end - start);
  }

  #upTo(end: number): number {
    const step = Math.floor(end / STEP_BYTES);
    for (; this.#stepCount <= step; this.#stepCount++) {
      const at = this.#stepCount * STEP_BYTES;
      const before = this.#steps[this.#stepCount - 1];
      this.#steps[this.#stepCount] = this.#checksum.crc32c(this.#bytes.subarray(at - STEP_BYTES, at), before);
    }
    return this.#checksum.crc32c(this.#bytes.subarray(step * STEP_BYTES, end), this.#steps[step]);
  }
}
