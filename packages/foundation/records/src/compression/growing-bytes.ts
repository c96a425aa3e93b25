import { ExpansionError, MalformedBytesError } from '@moldau/base';

const CAPACITY_MIN = 16 * 1024;
/**
 * A buffer within this factor of its limit grows to the limit at once, because later copies would block the event loop.
 * The system provides only the memory that is written.
 */
const LAST_GROWTH_MAX = 16;
/** Up to this length a loop copies faster than a call of `set` or `copyWithin`. */
const SHORT_BYTES = 32;

/** A buffer for decompressed bytes of unknown length. Doubles its size as needed, up to a limit. */
export class GrowingBytes {
  readonly #bytesMax: number;
  #bytes: Uint8Array;
  /** All of the buffer, for decoders that write beyond `length` and then raise it. Replaced when the buffer grows. */
  view: DataView;
  length = 0;

  /** @param first the expected length, or memory of at most `bytesMax` to begin with */
  constructor(bytesMax: number, first: number | Uint8Array) {
    this.#bytesMax = bytesMax;
    this.#bytes = typeof first === 'number' ? new Uint8Array(Math.min(bytesMax, Math.max(CAPACITY_MIN, first))) : first;
    this.view = viewOf(this.#bytes);
  }

  /** Makes room for `count` more bytes. @throws ExpansionError above the limit */
  reserve(count: number): void {
    const wanted = this.length + count;
    if (wanted <= this.#bytes.length) return;
    if (wanted > this.#bytesMax) throw new ExpansionError(this.#bytesMax);
    const isNearLimit = wanted * LAST_GROWTH_MAX >= this.#bytesMax;
    const grown = new Uint8Array(isNearLimit ? this.#bytesMax : Math.max(wanted, 2 * this.#bytes.length));
    grown.set(this.finish());
    this.#bytes = grown;
    this.view = viewOf(grown);
  }

  byte(value: number): void {
    this.reserve(1);
    this.#bytes[this.length++] = value;
  }

  append(source: Uint8Array, start = 0, end: number = source.length): void {
    const count = end - start;
    this.reserve(count);
    const [bytes, length] = [this.#bytes, this.length];
    if (count > SHORT_BYTES) bytes.set(source.subarray(start, end), length);
    else for (let index = 0; index < count; index++) bytes[length + index] = source[start + index] ?? 0;
    this.length += count;
  }

  /**
   * Repeats `count` bytes that begin `distance` before the end. They may overlap with the bytes written. @throws
   * MalformedBytesError
   */
  repeat(distance: number, count: number): void {
    const from = this.length - distance;
    if (distance <= 0 || from < 0) throw new MalformedBytesError(`a repetition from ${distance} bytes ago`);
    this.reserve(count);
    const [bytes, length] = [this.#bytes, this.length];
    if (count <= SHORT_BYTES) {
      for (let index = 0; index < count; index++) bytes[length + index] = bytes[from + index] ?? 0;
    } else {
      // Each pass copies all that repeats so far, which doubles it.
      for (let done = 0; done < count; done += distance + done)
        bytes.copyWithin(length + done, from, from + Math.min(distance + done, count - done));
    }
    this.length += count;
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
