import { type Codec, InvariantError, MalformedBytesError, ownBytes } from '@moldau/base';
import protobuf from 'protobufjs/minimal.js';
import { MessageWriter } from './message-writer.ts';

/** The wire writer of protobufjs. Write 64-bit numbers with `int64Write`. */
export type WireWriter = protobuf.Writer;

/**
 * Nested messages that any message may contain. An empty one takes 2 bytes on the wire and a hundred in memory: without
 * a limit, a few megabytes from a socket could become gigabytes of objects during decoding.
 */
const NESTED_MAX = 100_000;
/**
 * The same for a message in which a node lists all partitions of a broker or of the cluster. The change of a partition
 * has up to six nested messages, and they are smaller than BYTES_PER_NESTED.
 */
const NESTED_OF_PARTITIONS_MAX = 1_000_000;
/** A message that is larger than its limit times this may contain one nested message per this many bytes. */
const BYTES_PER_NESTED = 16;
/** Length of an id in base64. */
const ID_BYTES = 22;
const ID_CODES = new Array<number>(ID_BYTES).fill(0);

export class WireReader extends protobuf.Reader {
  readonly #nestedMax: number;
  #nested = 0;

  constructor(bytes: Uint8Array, nestedMax: number) {
    super(bytes);
    this.#nestedMax = Math.max(nestedMax, bytes.length / BYTES_PER_NESTED);
  }

  /** Reads an id in one piece. protobufjs would join it from eight, which V8 keeps: 270 bytes in place of 40. */
  override string(): string {
    const { buf, pos } = this;
    if (buf[pos] !== ID_BYTES || pos + ID_BYTES >= this.len) return super.string();
    for (let index = 0; index < ID_BYTES; index++) {
      const code = buf[pos + 1 + index] ?? 0;
      if (code > 0x7f) return super.string();
      ID_CODES[index] = code;
    }
    this.pos = pos + 1 + ID_BYTES;
    return String.fromCharCode(...ID_CODES);
  }

  /** Reads a copy. `bytes` returns a view, which keeps the whole message alive. */
  ownBytes(): Uint8Array {
    return ownBytes(this.bytes());
  }

  /** Counts a nested message. @throws MalformedBytesError when the limit is exceeded */
  countNested(): void {
    if (++this.#nested > this.#nestedMax)
      throw new MalformedBytesError(`a message contains more than ${this.#nestedMax} nested messages`);
  }
}

/** Codec that generated code provides for each message. */
export interface MessageCodec<T> extends Codec<T> {
  /** Creates a message with the given fields. All other fields have their proto3 default. */
  create(fields: Partial<T>): T;
  write(writer: WireWriter, message: T): void;
  /** Reads fields up to `end`, a position in the reader. */
  read(reader: WireReader, end: number): T;
}

export function messageCodec<T extends object>(parts: {
  readonly listsPartitions?: true;
  readonly empty: () => T;
  readonly write: (writer: WireWriter, message: T) => void;
  readonly read: (reader: WireReader, end: number) => T;
}): MessageCodec<T> {
  return {
    create: (fields) => ({ ...parts.empty(), ...fields }),
    write: parts.write,
    read: parts.read,
    encode(message) {
      const writer = new MessageWriter();
      parts.write(writer, message);
      const { buffer, byteOffset, length } = writer.finish();
      // Returns a plain Uint8Array: the slice() of a Buffer is a view, not a copy. It lies in Node's pool if it is small.
      return new Uint8Array(buffer, byteOffset, length);
    },
    encodeParts(message) {
      const writer = new MessageWriter();
      parts.write(writer, message);
      return writer.parts();
    },
    decode(bytes) {
      const reader = new WireReader(bytes, parts.listsPartitions ? NESTED_OF_PARTITIONS_MAX : NESTED_MAX);
      try {
        return parts.read(reader, reader.len);
      } catch (error) {
        if (error instanceof InvariantError) throw error;
        throw new MalformedBytesError(`malformed protobuf message: ${String(error)}`, { cause: error });
      }
    },
  };
}

/** Writes a nested message with its length in front. */
export function writeNested<T>(writer: WireWriter, tag: number, codec: MessageCodec<T>, message: T): void {
  writer.uint32(tag).fork();
  codec.write(writer, message);
  writer.ldelim();
}

export function readNested<T>(reader: WireReader, codec: MessageCodec<T>): T {
  reader.countNested();
  return codec.read(reader, lengthDelimitedEnd(reader));
}

/** Returns the end position of the length-delimited field that starts at the current position. */
export function lengthDelimitedEnd(reader: WireReader): number {
  const length = reader.uint32();
  const end = reader.pos + length;
  if (end > reader.len) throw new MalformedBytesError(`a field has ${length} bytes and exceeds the message`);
  return end;
}

/** Reads one entry of a string map: a message with the key as field 1 and the value as field 2. */
export function readMapEntry(reader: WireReader, into: Map<string, string>): void {
  reader.countNested();
  const end = lengthDelimitedEnd(reader);
  let key = '';
  let value = '';
  while (reader.pos < end) {
    const tag = reader.uint32();
    if (tag === 10) key = reader.string();
    else if (tag === 18) value = reader.string();
    else reader.skipType(tag & 7);
  }
  into.set(key, value);
}
