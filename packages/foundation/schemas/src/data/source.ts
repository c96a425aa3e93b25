import { utf8Decode } from '@moldau/base';
import { toSafeNumber } from './json-value.ts';
import { Walk } from './walk.ts';

/** Bytes of a string that a loop decodes faster than a call of the decoder. V8 joins longer strings as ropes. */
const SHORT_BYTES_MAX = 12;

const FLOAT_BYTES = new Uint8Array(8);
const FLOAT_VIEW = new DataView(FLOAT_BYTES.buffer);

/** Reads the little-endian numbers and the varints of Avro and Protobuf from untrusted bytes. */
export class Source extends Walk {
  readonly #bytes: Uint8Array;
  position = 0;
  /** The end of the payload, or of the nested message that is being read. */
  end: number;
  /** The upper 32 bits of the last varint. */
  high = 0;

  constructor(bytes: Uint8Array, steps: number) {
    super(steps);
    this.#bytes = bytes;
    this.end = bytes.length;
  }

  byte(): number {
    return this.#bytes[this.skip(1)] as number;
  }

  /** Reads a varint of up to 64 bits. Returns its lower 32 bits without a sign, and sets {@link high}. */
  varint(): number {
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      const byte = this.byte();
      const bits = byte & 127;
      if (shift < 32) low |= bits << shift;
      if (shift >= 28) high |= shift === 28 ? bits >> 4 : bits << (shift - 32);
      if (byte < 128) {
        this.high = high >>> 0;
        return low >>> 0;
      }
    }
    throw this.misfit('A number has more than 10 bytes.');
  }

  /** Reads a zigzag varint of up to 64 bits. */
  zigzag(): number | bigint {
    const low = this.varint();
    const { high } = this;
    const sign = -(low & 1);
    if (high === 0) return (low >>> 1) ^ sign;
    return joinHalves((((low >>> 1) | (high << 31)) ^ sign) >>> 0, (high >>> 1) ^ sign);
  }

  /** Reads four bytes as a number with a sign. */
  fixed32(): number {
    return this.#load(4).getInt32(0, true);
  }

  float(): number {
    return this.#load(4).getFloat32(0, true);
  }

  double(): number {
    return this.#load(8).getFloat64(0, true);
  }

  /** Returns a view of the next bytes, not a copy. */
  bytes(count: number): Uint8Array {
    const start = this.skip(count);
    return this.#bytes.subarray(start, start + count);
  }

  string(count: number): string {
    const start = this.skip(count);
    if (count > SHORT_BYTES_MAX) return this.#decode(start);
    let text = '';
    for (let at = start; at < this.position; at++) {
      const byte = this.#bytes[at] as number;
      if (byte >= 128) return this.#decode(start);
      text += String.fromCharCode(byte);
    }
    return text;
  }

  /** Checks a string without making it, if it is ASCII. */
  skipString(count: number): void {
    const start = this.skip(count);
    let bits = 0;
    for (let at = start; at < this.position; at++) bits |= this.#bytes[at] as number;
    if (bits >= 128) this.#decode(start);
  }

  /** Moves past the next bytes, and returns their start. */
  skip(count: number): number {
    const start = this.position;
    if (count > this.end - start) throw this.misfit('The data ends too early.');
    this.position = start + count;
    return start;
  }

  #load(count: number): DataView {
    const start = this.skip(count);
    for (let index = 0; index < count; index++) FLOAT_BYTES[index] = this.#bytes[start + index] as number;
    return FLOAT_VIEW;
  }

  #decode(start: number): string {
    try {
      return utf8Decode(this.#bytes.subarray(start, this.position));
    } catch (error) {
      throw error instanceof TypeError ? this.misfit('The string is not UTF-8.') : error;
    }
  }
}

/** Returns the number of two halves. The lower one has no sign. The upper one gives the sign. */
export function joinHalves(low: number, high: number): number | bigint {
  if (Math.abs(high) < 2 ** 20) return high * 2 ** 32 + low;
  return toSafeNumber((BigInt(high) << 32n) + BigInt(low));
}
