import { ByteReader, MalformedBytesError, utf8Decode, uuidFromBytes } from '@moldau/base';
import { ZERO_UUID } from '../definition/field.ts';
import { cutText, type DecodeLimits, STRING_BYTES_MAX, TAGS_MAX } from './limits.ts';

/** Longest encoding of an unsigned 32-bit number. */
const UNSIGNED_VARINT_BYTES_MAX = 5;

/** Reads the protocol's types from an untrusted message and limits how many objects it may create. */
export class WireReader extends ByteReader {
  #objectsLeft: number;

  constructor(bytes: Uint8Array, limits: DecodeLimits) {
    super(bytes);
    this.#objectsLeft = limits.objectsMax;
  }

  /** Takes objects from the budget. Call this before creating them. */
  charge(objects: number): void {
    this.#objectsLeft -= objects;
    if (this.#objectsLeft < 0) throw new MalformedBytesError('the message has more objects than the limit allows');
  }

  uint16(): number {
    return this.int16() & 0xffff;
  }

  float64(): number {
    const bytes = this.bytes(8);
    return new DataView(bytes.buffer, bytes.byteOffset, 8).getFloat64(0);
  }

  int64Clamped(): number {
    const value = this.int32() * 2 ** 32 + this.uint32();
    return Math.min(Math.max(value, Number.MIN_SAFE_INTEGER), Number.MAX_SAFE_INTEGER);
  }

  /** Reads seven bits per byte, lowest first; 32 bits at most. */
  unsignedVarint(): number {
    let value = 0;
    let scale = 1;
    for (let count = 0; count < UNSIGNED_VARINT_BYTES_MAX; count++) {
      const byte = this.uint8();
      value += (byte & 127) * scale;
      if (byte < 128) {
        if (value >= 2 ** 32)
          throw new MalformedBytesError(`a varint has the value ${value}, which does not fit 32 bits`);
        return value;
      }
      scale *= 128;
    }
    throw new MalformedBytesError('a varint is longer than 5 bytes');
  }

  /**
   * Reads a length or count of a flexible version, which is encoded as one more than its value. Returns -1 for null
   * (encoded as 0).
   */
  compactLength(): number {
    return this.unsignedVarint() - 1;
  }

  /** Reads a string, and returns at most its first `keptBytesMax` bytes. */
  text(length: number, keptBytesMax = length): string {
    if (length > STRING_BYTES_MAX) throw new MalformedBytesError(`a string has ${length} bytes; the limit is 32767`);
    if (length === 0) return '';
    const bytes = cutText(this.bytes(length), keptBytesMax);
    try {
      return utf8Decode(bytes);
    } catch (cause) {
      throw new MalformedBytesError('a string is not UTF-8', { cause });
    }
  }

  uuid(): string {
    const bytes = this.bytes(16);
    return bytes.every((byte) => byte === 0) ? ZERO_UUID : uuidFromBytes(bytes);
  }

  /**
   * Reads the tagged fields at the end of a structure: their count, then the tag, size and bytes of each. Tags must
   * ascend, so no tag can appear twice. `known` decodes a field and returns true, or returns false to skip it.
   */
  tags(known?: (tag: number) => boolean): void {
    const count = this.unsignedVarint();
    if (count > TAGS_MAX)
      throw new MalformedBytesError(`a structure has ${count} tagged fields; the limit is ${TAGS_MAX}`);
    let previous = -1;
    for (let index = 0; index < count; index++) {
      const tag = this.unsignedVarint();
      if (tag <= previous) throw new MalformedBytesError(`tag ${tag} follows tag ${previous}, but tags must ascend`);
      previous = tag;
      const size = this.unsignedVarint();
      if (size > this.remaining)
        throw new MalformedBytesError(`tag ${tag} has ${size} bytes, but only ${this.remaining} are left`);
      const end = this.position + size;
      if (known?.(tag) !== true) this.skip(size);
      else if (this.position !== end)
        throw new MalformedBytesError(`the value of tag ${tag} does not match its stated size`);
    }
  }
}
