import {
  type ByteReader,
  type ByteWriter,
  MalformedBytesError,
  utf8DecodeLossy,
  utf8Encode,
  varlongSize,
} from '@moldau/base';

/**
 * One record of an uncompressed batch. All numbers are zigzag varints.
 *
 *     length of the bytes after this field
 *     i8    attributes, unused
 *     timestamp delta to the batch's base timestamp
 *     offset delta to the batch's base offset
 *     key length (-1: null), key
 *     value length (-1: null), value
 *     count of headers; each: name length, name (UTF-8), value length (-1: null), value
 */
export interface RecordHeader {
  readonly name: string;
  readonly value: Uint8Array | null;
}

/** null and empty are different: in a compacted topic a null value deletes the key. */
export interface RecordData {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

export interface DeltaRecord extends RecordData {
  readonly timestampDelta: number;
  readonly offsetDelta: number;
}

/** The lengths of its name and of its value. */
const HEADER_BYTES_MIN = 2;

const NO_HEADERS: readonly RecordHeader[] = [];
/** Most records have no headers, and then need neither an array nor an iterator. */
const NO_NAMES: readonly Uint8Array[] = [];

export function writeRecord(writer: ByteWriter, record: DeltaRecord): void {
  const names = headerNames(record);
  writer.varlong(recordBodyBytes(record, names));
  writer.int8(0).varlong(record.timestampDelta).varlong(record.offsetDelta);
  writeNullable(writer, record.key);
  writeNullable(writer, record.value);
  writer.varlong(record.headers.length);
  if (names === NO_NAMES) return;
  for (const [index, header] of record.headers.entries()) {
    writeNullable(writer, names[index] ?? null);
    writeNullable(writer, header.value);
  }
}

/** Size of the record in a batch, including its length field. */
export function recordBytes(record: DeltaRecord): number {
  const body = recordBodyBytes(record, headerNames(record));
  return varlongSize(body) + body;
}

/** Returns a record whose key and value are views of the reader's bytes. @throws MalformedBytesError */
export function readRecord(reader: ByteReader): DeltaRecord {
  const sizeBytes = reader.varint();
  if (sizeBytes < 0 || sizeBytes > reader.remaining)
    throw new MalformedBytesError(`a record of ${sizeBytes} bytes, ${reader.remaining} are left`);
  // A reader for each record, limited to its bytes, would cost more time than all its fields. The end is checked instead.
  const end = reader.position + sizeBytes;
  reader.skip(1);
  // Kafka accepts a batch with timestamps in different units, so a delta beyond 53 bits must not stop a consumer.
  const timestampDelta = reader.roundedVarlong();
  const offsetDelta = reader.varint();
  if (offsetDelta < 0) throw new MalformedBytesError(`a record has offset delta ${offsetDelta}`);
  const key = readNullable(reader);
  const value = readNullable(reader);
  const headers = readHeaders(reader, end);
  if (reader.position !== end)
    throw new MalformedBytesError(`the fields of a record end at ${reader.position}, the record at ${end}`);
  return { timestampDelta, offsetDelta, key, value, headers };
}

function readHeaders(reader: ByteReader, end: number): readonly RecordHeader[] {
  const count = reader.varint();
  if (count === 0) return NO_HEADERS;
  if (count < 0 || count * HEADER_BYTES_MIN > end - reader.position)
    throw new MalformedBytesError(`a record has ${count} headers`);
  const headers: RecordHeader[] = [];
  for (let index = 0; index < count; index++) {
    const name = reader.bytes(reader.varint());
    // Kafka accepts any bytes as a name, so one that is not UTF-8 must not stop a consumer.
    headers.push({ name: utf8DecodeLossy(name), value: readNullable(reader) });
  }
  return headers;
}

function headerNames({ headers }: DeltaRecord): readonly Uint8Array[] {
  return headers.length === 0 ? NO_NAMES : headers.map((header) => utf8Encode(header.name));
}

function recordBodyBytes(record: DeltaRecord, names: readonly Uint8Array[]): number {
  let bytes = 1 + varlongSize(record.timestampDelta) + varlongSize(record.offsetDelta);
  bytes += nullableBytes(record.key?.length) + nullableBytes(record.value?.length) + varlongSize(record.headers.length);
  if (names === NO_NAMES) return bytes;
  for (const [index, header] of record.headers.entries()) {
    bytes += nullableBytes(names[index]?.length) + nullableBytes(header.value?.length);
  }
  return bytes;
}

/** Size of a key or value with its length field. -1 is the length of null. */
export function nullableBytes(length = -1): number {
  return varlongSize(length) + Math.max(0, length);
}

function writeNullable(writer: ByteWriter, value: Uint8Array | null): void {
  if (value === null) writer.varlong(-1);
  else writer.varlong(value.length).bytes(value);
}

function readNullable(reader: ByteReader): Uint8Array | null {
  const length = reader.varint();
  if (length < -1) throw new MalformedBytesError(`a length is ${length}`);
  return length === -1 ? null : reader.bytes(length);
}
