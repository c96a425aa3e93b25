import { ExpansionError, MalformedBytesError } from '@moldau/base';

const CAPACITY_MIN = 16 * 1024;
/** Up to this length a loop copies faster than a call of `set` or `copyWithin`. */
const SHORT_BYTES = 64;
/** A loop copies this many bytes at a time, so it may read and write beyond the end of its range. */
const STRIDE_BYTES = 8;

/** A buffer for decompressed bytes of unknown length. Doubles its size as needed, up to a limit. */
export class GrowingBytes {
  readonly #bytesMax: number;
  #bytes: Uint8Array;
  #view: DataView;
  /** Up to this length, a stride more fits into the buffer. */
  #looseEnd: number;
  length = 0;

  /** @param first the expected length, or memory of at most `bytesMax` to begin with */
  constructor(bytesMax: number, first: number | Uint8Array) {
    this.#bytesMax = bytesMax;
    this.#bytes = typeof first === 'number' ? new Uint8Array(Math.min(bytesMax, Math.max(CAPACITY_MIN, first))) : first;
    this.#view = viewOf(this.#bytes);
    this.#looseEnd = this.#bytes.length - STRIDE_BYTES;
  }

  /** Makes room for `count` more bytes. @throws ExpansionError above the limit */
  reserve(count: number): void {
    const wanted = this.length + count;
    if (wanted <= this.#bytes.length) return;
    if (wanted > this.#bytesMax) throw new ExpansionError(this.#bytesMax);
    const grown = new Uint8Array(Math.min(this.#bytesMax, Math.max(wanted, 2 * this.#bytes.length)));
    grown.set(this.finish());
    this.#bytes = grown;
    this.#view = viewOf(grown);
    this.#looseEnd = grown.length - STRIDE_BYTES;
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

  /** Like {@link append}, and faster for the short ranges of a decoder. `view` shows the same bytes as `source`. */
  literal(source: Uint8Array, view: DataView, start: number, count: number): void {
    const isLoose = this.length + count <= this.#looseEnd && start + count + STRIDE_BYTES <= source.length;
    if (isLoose && count <= SHORT_BYTES) this.#copyInStrides(view, start, count);
    else this.append(source, start, start + count);
  }

  /**
   * Repeats `count` bytes that begin `distance` before the end. They may overlap with the bytes written. @throws
   * MalformedBytesError
   */
  repeat(distance: number, count: number): void {
    const from = this.length - distance;
    if (distance >= 4 && from >= 0 && count <= SHORT_BYTES && this.length + count <= this.#looseEnd)
      this.#copyInStrides(this.#view, from, count);
    else this.#repeatExactly(distance, count);
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  #copyInStrides(source: DataView, start: number, count: number): void {
    const view = this.#view;
    const { length } = this;
    let index = 0;
    do {
      view.setInt32(length + index, source.getInt32(start + index, true), true);
      view.setInt32(length + index + 4, source.getInt32(start + index + 4, true), true);
      index += STRIDE_BYTES;
    } while (index < count);
    this.length = length + count;
  }

  #repeatExactly(distance: number, count: number): void {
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
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
