import { utf8Encode } from '@moldau/base';
import { CODING_STEPS_MIN, PAYLOAD_BYTES_MAX } from '../limits.ts';
import { Walk } from './walk.ts';

const SCRATCH = new Uint8Array(8);
const SCRATCH_VIEW = new DataView(SCRATCH.buffer);

/** Writes the little-endian numbers and the varints of Avro and Protobuf. */
export class Sink extends Walk {
  /** V8 keeps arrays of this size in its heap, which makes them cheap. */
  #bytes = new Uint8Array(64);
  position = 0;

  constructor() {
    super(CODING_STEPS_MIN);
  }

  byte(value: number): void {
    const at = this.#reserve(1);
    this.#bytes[at] = value;
  }

  /** Writes a varint. A negative number takes 10 bytes. */
  varint(value: number | bigint): void {
    if (typeof value === 'number' && value >= 0) {
      let rest = value;
      for (; rest >= 128; rest = Math.floor(rest / 128)) this.byte((rest % 128) + 128);
      this.byte(rest);
      return;
    }
    let rest = BigInt.asUintN(64, BigInt(value));
    for (; rest >= 128n; rest >>= 7n) this.byte(Number(rest & 127n) + 128);
    this.byte(Number(rest));
  }

  zigzag(value: number | bigint): void {
    if (typeof value === 'number' && Math.abs(value) < 2 ** 52) this.varint(value < 0 ? -2 * value - 1 : 2 * value);
    else this.varint((BigInt(value) << 1n) ^ (BigInt(value) >> 63n));
  }

  fixed32(value: number): void {
    SCRATCH_VIEW.setInt32(0, value, true);
    this.#store(4);
  }

  fixed64(value: number | bigint): void {
    SCRATCH_VIEW.setBigInt64(0, BigInt(value), true);
    this.#store(8);
  }

  float(value: number): void {
    SCRATCH_VIEW.setFloat32(0, value, true);
    this.#store(4);
  }

  double(value: number): void {
    SCRATCH_VIEW.setFloat64(0, value, true);
    this.#store(8);
  }

  bytes(value: Uint8Array): void {
    const at = this.#reserve(value.length);
    this.#bytes.set(value, at);
  }

  /** Returns the bytes of a string. The encoder would replace half of a surrogate pair silently. */
  utf8(value: unknown): Uint8Array {
    if (typeof value !== 'string') throw this.expected('a string', value);
    const bytes = utf8Encode(value);
    if (bytes.length !== value.length && /\p{Cs}/u.test(value))
      throw this.misfit('The string has half of a surrogate pair, which UTF-8 cannot hold.');
    return bytes;
  }

  /** Inserts the length of the bytes from `start` on before them, as a varint. */
  prefixLength(start: number): void {
    const end = this.position;
    this.varint(end - start);
    const count = this.position - end;
    for (let index = 0; index < count; index++) SCRATCH[index] = this.#bytes[end + index] as number;
    this.#bytes.copyWithin(start + count, start, end);
    for (let index = 0; index < count; index++) this.#bytes[start + index] = SCRATCH[index] as number;
  }

  /** Whether all bytes from `start` on are 0, as they are for the zero value of any scalar. */
  isZeroFrom(start: number): boolean {
    for (let at = start; at < this.position; at++) if (this.#bytes[at] !== 0) return false;
    return true;
  }

  finish(): Uint8Array {
    return this.#bytes.slice(0, this.position);
  }

  #store(count: number): void {
    const at = this.#reserve(count);
    for (let index = 0; index < count; index++) this.#bytes[at + index] = SCRATCH[index] as number;
  }

  #reserve(count: number): number {
    const start = this.position;
    this.position += count;
    if (this.position > this.#bytes.length) {
      if (this.position > PAYLOAD_BYTES_MAX) throw this.misfit(`The data has more than ${PAYLOAD_BYTES_MAX} bytes.`);
      const grown = new Uint8Array(Math.min(PAYLOAD_BYTES_MAX, Math.max(this.position, 4 * this.#bytes.length)));
      grown.set(this.#bytes);
      this.#bytes = grown;
    }
    return start;
  }
}
