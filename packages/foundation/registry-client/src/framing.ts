/**
 * A key or value that names its schema, as Confluent's serializers write it:
 *
 *   0 | schema id: int32, big-endian | payload
 *
 * A Protobuf payload begins with the path of its message type in the file: a count and that many indexes, all zigzag
 * varints. The usual path [0] is the single byte 0.
 *
 * Newer serializers can move the frame to the header `__key_schema_id` or `__value_schema_id`:
 *
 *   1 | guid: 16 bytes | message indexes, for Protobuf
 */
import { ByteReader, ByteWriter, MalformedBytesError } from '@moldau/base';

const MAGIC_ID = 0;
const MAGIC_GUID = 1;
const FRAME_BYTES = 5;
const GUID_BYTES = 16;
/** Deeper than protoc nests messages. */
const MESSAGE_INDEXES_MAX = 100;

/** The headers that may carry the frame. */
export const SCHEMA_ID_HEADERS = { key: '__key_schema_id', value: '__value_schema_id' } as const;

/** A schema id and the bytes behind it. */
export interface Framed {
  readonly id: number;
  /** A view of the given bytes. For Protobuf it begins with the message indexes. */
  readonly payload: Uint8Array;
}

/** Puts the frame before a payload. Only Protobuf has `messageIndexes`. */
export function frame(id: number, payload: Uint8Array, messageIndexes?: readonly number[]): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter(FRAME_BYTES + 1 + payload.length).uint8(MAGIC_ID).int32(id);
  if (messageIndexes?.length === 1 && messageIndexes[0] === 0) writer.uint8(0);
  else if (messageIndexes !== undefined)
    for (const number of [messageIndexes.length, ...messageIndexes]) writer.varlong(number);
  return writer.bytes(payload).finish();
}

/** Returns undefined for bytes that have no frame. */
export function unframe(bytes: Uint8Array): Framed | undefined {
  if (bytes.length < FRAME_BYTES || bytes[0] !== MAGIC_ID) return undefined;
  const id = new DataView(bytes.buffer, bytes.byteOffset).getInt32(1);
  return id < 0 ? undefined : { id, payload: bytes.subarray(FRAME_BYTES) };
}

/** Reads the value of a header of {@link SCHEMA_ID_HEADERS}. The `payload` is empty, or has the message indexes. */
export function unframeGuid(header: Uint8Array): { readonly guid: string; readonly payload: Uint8Array } | undefined {
  if (header.length < 1 + GUID_BYTES || header[0] !== MAGIC_GUID) return undefined;
  return { guid: guidText(header.subarray(1, 1 + GUID_BYTES)), payload: header.subarray(1 + GUID_BYTES) };
}

/** Writes 16 bytes as a UUID with hyphens. */
export function guidText(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Splits a Protobuf payload into the path of its type and the message. @throws MalformedBytesError */
export function readMessageIndexes(payload: Uint8Array): {
  readonly messageIndexes: readonly number[];
  readonly payload: Uint8Array;
} {
  const reader = new ByteReader(payload);
  const count = reader.varint();
  if (count < 0 || count > MESSAGE_INDEXES_MAX)
    throw new MalformedBytesError(`a record has up to ${MESSAGE_INDEXES_MAX} message indexes, not ${count}`);
  const messageIndexes = count === 0 ? [0] : Array.from({ length: count }, () => reader.varint());
  if (messageIndexes.some((index) => index < 0)) throw new MalformedBytesError('a message index is negative');
  return { messageIndexes, payload: payload.subarray(reader.position) };
}
