/**
 * Records of one partition in three flat arrays. They move to a thread without a copy, one search covers all their
 * bytes, and the garbage collector has no object for each of them to look at.
 *
 *     bytes    for each record: key, value, values of the headers
 *     lengths  for each record: key, value; for each header: its place in `names`, value. -1 is null.
 *     places   for each record: offset, timestamp, start in `bytes`, start in `lengths`; then the ends of both
 */
import { release } from '@moldau/base';
import type { Message } from '@moldau/client';
import type { RecordParts } from '../decode/frame.ts';

export interface RecordPack {
  readonly count: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly lengths: Int32Array<ArrayBuffer>;
  readonly places: Float64Array<ArrayBuffer>;
  /** The names of the headers, each once. */
  readonly names: readonly string[];
}

const PLACE = { offset: 0, timestamp: 1, bytes: 2, lengths: 3, size: 4 } as const;

export function offsetAt({ places }: RecordPack, index: number): number {
  return places[index * PLACE.size + PLACE.offset] ?? 0;
}

export function timestampAt({ places }: RecordPack, index: number): number {
  return places[index * PLACE.size + PLACE.timestamp] ?? 0;
}

/** Returns where the bytes of a record begin. Those of the index `count` are the end of all. */
export function bytesStartAt({ places }: RecordPack, index: number): number {
  return places[index * PLACE.size + PLACE.bytes] ?? 0;
}

/** Whether the key or the value of a record begins with a zero, as the frame of a schema does. */
export function startsWithZero(pack: RecordPack, index: number): boolean {
  const { bytes, lengths, places } = pack;
  const start = bytesStartAt(pack, index);
  const keyLength = lengths[places[index * PLACE.size + PLACE.lengths] ?? 0] ?? 0;
  return bytes[start] === 0 || bytes[start + Math.max(keyLength, 0)] === 0;
}

/** Returns views of the pack's bytes, or with `isCopy` parts that outlive the pack. */
export function partsAt(pack: RecordPack, index: number, isCopy = false): RecordParts {
  const { lengths, places, names } = pack;
  let start = bytesStartAt(pack, index);
  const { buffer } = isCopy ? pack.bytes.slice(start, bytesStartAt(pack, index + 1)) : pack.bytes;
  if (isCopy) start = 0;
  let at = places[index * PLACE.size + PLACE.lengths] ?? 0;
  const end = places[(index + 1) * PLACE.size + PLACE.lengths] ?? 0;
  const next = (): Uint8Array | null => {
    const length = lengths[at++] ?? -1;
    if (length < 0) return null;
    start += length;
    return Buffer.from(buffer, start - length, length);
  };
  const [key, value] = [next(), next()];
  const headers: RecordParts['headers'][number][] = [];
  while (at < end) headers.push({ name: names[lengths[at++] ?? 0] ?? '', value: next() });
  return { key, value, headers };
}

export function buffersOf({ bytes, lengths, places }: RecordPack): ArrayBuffer[] {
  return [bytes.buffer, lengths.buffer, places.buffer];
}

/** Frees the memory now. A scan passes packs faster than the garbage collector comes for them. */
export function releasePack({ bytes, lengths, places }: RecordPack): void {
  for (const { buffer } of [bytes, lengths, places]) release(new Uint8Array(buffer));
}

/** Collects records, and is used for one pack. */
export class PackBuilder {
  #bytes: Uint8Array<ArrayBuffer>;
  #lengths: Int32Array<ArrayBuffer>;
  #places: Float64Array<ArrayBuffer>;
  readonly #names = new Map<string, number>();
  #nameBytes = 0;
  #byteCount = 0;
  #lengthCount = 0;
  #count = 0;

  /** Makes room for a pack of about the size of `like`, which saves copies. */
  constructor(like?: RecordPack) {
    const room = (length = 0): number => Math.ceil(length * 1.125) + PLACE.size;
    this.#bytes = new Uint8Array(room(like?.bytes.length));
    this.#lengths = new Int32Array(room(like?.lengths.length));
    this.#places = new Float64Array(room(like?.places.length));
  }

  /** The memory that the records use. */
  get sizeBytes(): number {
    return this.#byteCount + this.#nameBytes + this.#lengthCount * 4 + this.#count * PLACE.size * 8;
  }

  add({ timestamp, key, value, headers }: Message, offset: number): void {
    const at = this.#count++ * PLACE.size;
    if (at + 2 * PLACE.size > this.#places.length)
      this.#places = copyInto(this.#places, new Float64Array(2 * at + 2 * PLACE.size));
    const lengthsEnd = this.#lengthCount + 2 + 2 * headers.length;
    if (lengthsEnd > this.#lengths.length) this.#lengths = copyInto(this.#lengths, new Int32Array(2 * lengthsEnd));
    this.#places[at + PLACE.offset] = offset;
    this.#places[at + PLACE.timestamp] = timestamp;
    this.#append(key);
    this.#append(value);
    for (const header of headers) {
      this.#lengths[this.#lengthCount++] = this.#placeOf(header.name);
      this.#append(header.value);
    }
    this.#places[at + PLACE.size + PLACE.bytes] = this.#byteCount;
    this.#places[at + PLACE.size + PLACE.lengths] = this.#lengthCount;
  }

  finish(): RecordPack {
    return {
      count: this.#count,
      bytes: this.#bytes.subarray(0, this.#byteCount),
      lengths: this.#lengths.subarray(0, this.#lengthCount),
      places: this.#places.subarray(0, (this.#count + 1) * PLACE.size),
      names: [...this.#names.keys()],
    };
  }

  #append(part: Uint8Array | null): void {
    this.#lengths[this.#lengthCount++] = part === null ? -1 : part.length;
    if (part === null) return;
    const end = this.#byteCount + part.length;
    if (end > this.#bytes.length) this.#bytes = copyInto(this.#bytes, new Uint8Array(2 * end));
    this.#bytes.set(part, this.#byteCount);
    this.#byteCount = end;
  }

  #placeOf(name: string): number {
    const known = this.#names.get(name);
    if (known !== undefined) return known;
    this.#nameBytes += name.length;
    return this.#names.set(name, this.#names.size).size - 1;
  }
}

function copyInto<T extends Uint8Array | Int32Array | Float64Array>(old: T, larger: T): T {
  larger.set(old);
  release(new Uint8Array(old.buffer));
  return larger;
}
