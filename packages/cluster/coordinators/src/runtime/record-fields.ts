import { type ByteReader, type ByteWriter, MalformedBytesError, utf8Decode, utf8Encode } from '@moldau/base';

// Fields of the records of coordinators. A string has a 16-bit length (-1 for null), then UTF-8.

export const STRING_BYTES_MAX = 32_767;

export function string(writer: ByteWriter, text: string | null): ByteWriter {
  if (text === null) return writer.int16(-1);
  const bytes = utf8Encode(text);
  if (bytes.length > STRING_BYTES_MAX) throw new MalformedBytesError(`a string of ${bytes.length} bytes is too long`);
  return writer.int16(bytes.length).bytes(bytes);
}

export function readString(reader: ByteReader): string {
  return decodeText(reader.bytes(reader.int16()));
}

export function readNullable(reader: ByteReader): string | null {
  const length = reader.int16();
  return length === -1 ? null : decodeText(reader.bytes(length));
}

export function decodeText(bytes: Uint8Array): string {
  try {
    return utf8Decode(bytes);
  } catch (error) {
    throw new MalformedBytesError('a string is not UTF-8', { cause: error });
  }
}

/** Unsigned varint, which precedes compact strings, lists and tagged fields. */
export function unsigned(writer: ByteWriter, value: number): ByteWriter {
  let rest = value;
  for (; rest >= 128; rest = Math.floor(rest / 128)) writer.uint8((rest % 128) + 128);
  return writer.uint8(rest);
}

/** Reads up to 28 bits, which is enough for lengths within one record. */
export function readUnsigned(reader: ByteReader): number {
  let value = 0;
  for (let scale = 1; scale <= 2 ** 21; scale *= 128) {
    const byte = reader.uint8();
    value += (byte & 127) * scale;
    if (byte < 128) return value;
  }
  throw new MalformedBytesError('a length has more than 28 bits');
}
