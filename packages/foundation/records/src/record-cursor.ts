import { MalformedBytesError } from '@moldau/base';

const VARINT_BYTES_MAX = 5;
const VARLONG_BYTES_MAX = 10;

/**
 * Moves through the decompressed records of a batch, whose layout record.ts shows, and allocates nothing. It reads what
 * Kafka's broker reads. Its fields describe the current record, or the current header after {@link nextHeader}.
 *
 *     nextRecord ──> nextHeader, while headersLeft > 0 ──> nextRecord … ──> finish
 *
 * Headers are steps of their own, because one record can have millions.
 */
export class RecordCursor {
  /** Range of the record, including its length field. */
  start = 0;
  end = 0;
  /** Infinite if it does not fit 53 bits. */
  timestampDelta = 0;
  offsetDelta = 0;
  /** The key of a record, or the name of a header. A length of -1 means null. */
  keyStart = 0;
  keyBytes = 0;
  valueStart = 0;
  valueBytes = 0;
  headersLeft = 0;
  /** Whether a field so far has a form that Kafka's broker reads, but not all clients: see {@link regularRecords}. */
  isIrregular = false;
  readonly #bytes: Uint8Array;
  #position = 0;

  constructor(records: Uint8Array) {
    this.#bytes = records;
  }

  /** Skips the headers that are left of the previous record. @throws MalformedBytesError */
  nextRecord(): void {
    this.start = this.end;
    this.#position = this.start;
    if (this.start === this.#bytes.length) throw new MalformedBytesError('there are fewer records than the batch says');
    const sizeBytes = this.#varint();
    this.end = this.#position + sizeBytes;
    if (sizeBytes < 0 || this.end > this.#bytes.length) throw new MalformedBytesError('a record of a batch is cut');
    // The attributes of a record are unused.
    this.#position++;
    this.timestampDelta = this.#varlong();
    this.offsetDelta = this.#varint();
    this.#keyAndValue();
    this.headersLeft = this.#varint();
    if (this.headersLeft < 0) throw new MalformedBytesError(`a record has ${this.headersLeft} headers`);
    this.#checkEnd();
  }

  /** Passes records of a valid batch by their lengths alone. */
  skipRecords(count: number): void {
    for (let left = count; left > 0; left--) {
      this.#position = this.end;
      const sizeBytes = this.#varint();
      this.end = this.#position + sizeBytes;
    }
  }

  /** @throws MalformedBytesError */
  nextHeader(): void {
    this.#keyAndValue();
    if (this.keyBytes < 0) throw new MalformedBytesError('a header of a record has no name');
    this.headersLeft--;
    this.#checkEnd();
  }

  /** Whether the current header has this name. */
  isNamed(name: Uint8Array): boolean {
    if (this.keyBytes !== name.length) return false;
    for (let at = 0; at < name.length; at++) if (this.#bytes[this.keyStart + at] !== name[at]) return false;
    return true;
  }

  /** @throws MalformedBytesError if bytes follow the current record */
  finish(): void {
    const leftBytes = this.#bytes.length - this.end;
    if (leftBytes !== 0) throw new MalformedBytesError(`${leftBytes} bytes follow the records of a batch`);
  }

  #keyAndValue(): void {
    this.keyBytes = this.#nullableLength();
    this.keyStart = this.#position;
    if (this.keyBytes > 0) this.#position += this.keyBytes;
    this.valueBytes = this.#nullableLength();
    this.valueStart = this.#position;
    if (this.valueBytes > 0) this.#position += this.valueBytes;
  }

  /** The reads of fields have no limit, and find zeros after the last byte. This check covers all of them. */
  #checkEnd(): void {
    if (this.#position > this.end) throw new MalformedBytesError('a record of a batch is longer than it says');
    if (this.headersLeft === 0 && this.#position < this.end)
      throw new MalformedBytesError('a record of a batch is shorter than it says');
  }

  #nullableLength(): number {
    const length = this.#varint();
    if (length >= -1) return length;
    this.isIrregular = true;
    return -1;
  }

  #varint(): number {
    const first = this.#bytes[this.#position++] ?? 0;
    const zigzag = first < 128 ? first : this.#longVarint(first);
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  #longVarint(first: number): number {
    let zigzag = first & 127;
    for (let count = 1; count < VARINT_BYTES_MAX; count++) {
      const byte = this.#bytes[this.#position++] ?? 0;
      zigzag |= (byte & 127) << (7 * count);
      if (byte >= 128) continue;
      // Kafka drops the bits above the 32nd.
      if (count === VARINT_BYTES_MAX - 1 && byte > 15) this.isIrregular = true;
      return zigzag;
    }
    throw new MalformedBytesError(`a varint is longer than ${VARINT_BYTES_MAX} bytes`);
  }

  #varlong(): number {
    let byte = this.#bytes[this.#position++] ?? 0;
    const isNegative = (byte & 1) === 1;
    let half = (byte & 127) >>> 1;
    for (let count = 1, scale = 64; byte >= 128; count++, scale *= 128) {
      if (count === VARLONG_BYTES_MAX) throw new MalformedBytesError(`a varint is longer than ${count} bytes`);
      byte = this.#bytes[this.#position++] ?? 0;
      half += (byte & 127) * scale;
    }
    if (half >= 2 ** 52) half = Number.POSITIVE_INFINITY;
    return isNegative ? -half - 1 : half;
  }
}
