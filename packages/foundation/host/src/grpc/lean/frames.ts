/**
 * The part of HTTP/2 (RFC 9113) that a lean connection uses. It carries one gRPC stream, with the id 1.
 *
 * ```
 * frame    | length: 3 | type: 1 | flags: 1 | stream: 4 | payload
 * message  | compressed: 1, always 0 | length: 4 | bytes          in the payloads of DATA frames
 * field    | 0 | length | name | length | value                   in a HEADERS frame (RFC 7541, 6.2.2)
 * ```
 *
 * Both sides begin with the same SETTINGS frame, by which they recognise each other. Other implementations ignore its
 * first setting. Frames have no padding or priority, and fields no compression.
 */
import { byteLength, MalformedBytesError, utf8Encode } from '@moldau/base';

export const DATA = 0;
export const HEADERS = 1;
export const SETTINGS = 4;
export const PING = 6;
export const WINDOW_UPDATE = 8;

export const END_STREAM = 1;
export const ACK = 1;
const END_HEADERS = 4;

export const FRAME_HEADER_BYTES = 9;
export const MESSAGE_PREFIX_BYTES = 5;

const STREAM = 1;
const PAYLOAD_BYTES_MAX = 2 ** 24 - 1;
const WINDOW_BYTES_FIRST = 65_535;
const WINDOW_BYTES_MAX = 2 ** 31 - 1;
/** A message below this size is copied behind its header, because one buffer is written faster than several. */
const COPIED_BYTES_MAX = 4 * 1024;

/** The first id lies in the range for experiments. Its value is the version of the rules above. */
const OWN_SETTINGS: readonly (readonly [id: number, value: number])[] = [
  [0xf04d, 1],
  [/* HEADER_TABLE_SIZE */ 1, 0],
  [/* ENABLE_PUSH */ 2, 0],
  [/* INITIAL_WINDOW_SIZE */ 4, WINDOW_BYTES_MAX],
  [/* MAX_FRAME_SIZE */ 5, PAYLOAD_BYTES_MAX],
];

export const SERVER_OPENING: Buffer = frame(
  SETTINGS,
  { flags: 0, stream: 0 },
  Buffer.concat(OWN_SETTINGS.map(([id, value]) => Buffer.concat([unsigned(id, 2), unsigned(value, 4)]))),
);
export const CLIENT_OPENING: Buffer = Buffer.concat([utf8Encode('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'), SERVER_OPENING]);

/** Follows the peer's opening: accepts its settings, and opens the window of the connection as far as that of the stream. */
export const OPENING_RESPONSE: Buffer = Buffer.concat([
  frame(SETTINGS, { flags: ACK, stream: 0 }),
  frame(WINDOW_UPDATE, { flags: 0, stream: 0 }, unsigned(WINDOW_BYTES_MAX - WINDOW_BYTES_FIRST, 4)),
]);

export const END_FRAME: Buffer = frame(DATA, { flags: END_STREAM, stream: STREAM });

export type Fields = ReadonlyMap<string, string>;

export function pingFrame(flags: number, payload: Uint8Array = Buffer.alloc(8)): Buffer {
  return frame(PING, { flags, stream: 0 }, payload);
}

/** Gives bytes back to the windows of the connection and of the stream. */
export function windowFrames(bytes: number): Buffer {
  return Buffer.concat([0, STREAM].map((stream) => frame(WINDOW_UPDATE, { flags: 0, stream }, unsigned(bytes, 4))));
}

/** Names and values must be ASCII. */
export function headersFrame(fields: Fields, { isLast }: { readonly isLast: boolean }): Buffer {
  const bytes = [...fields].flatMap(([name, value]) => [0, ...literal(name), ...literal(value)]);
  return frame(HEADERS, { flags: END_HEADERS | (isLast ? END_STREAM : 0), stream: STREAM }, Buffer.from(bytes));
}

/** @throws MalformedBytesError */
export function decodeFields(payload: Buffer): Fields {
  const fields = new Map<string, string>();
  let at = 0;
  const byte = (): number => {
    const value = payload[at++];
    if (value === undefined) throw new MalformedBytesError('a header field is cut');
    return value;
  };
  const text = (): string => {
    let length = byte();
    if (length > 127) throw new MalformedBytesError('a header field is compressed');
    for (let more = length === 127 ? 128 : 0, scale = 1; more >= 128; scale *= 128) {
      more = byte();
      length += (more & 127) * scale;
    }
    if (!(at + length <= payload.length)) throw new MalformedBytesError('a header field is cut');
    at += length;
    return payload.toString('latin1', at - length, at);
  };
  while (at < payload.length) {
    if (byte() !== 0) throw new MalformedBytesError('a header field is indexed');
    fields.set(text(), text());
  }
  return fields;
}

/** Returns the DATA frames of a message. Only the parts of a very small or very large one are copied. */
export function messageFrames(parts: readonly Uint8Array[]): readonly Uint8Array[] {
  const bytes = byteLength(parts);
  const isCopied = bytes < COPIED_BYTES_MAX;
  let at = FRAME_HEADER_BYTES + MESSAGE_PREFIX_BYTES;
  const head = Buffer.allocUnsafe(isCopied ? at + bytes : at);
  head[FRAME_HEADER_BYTES] = 0;
  head.writeUInt32BE(bytes, FRAME_HEADER_BYTES + 1);
  if (MESSAGE_PREFIX_BYTES + bytes > PAYLOAD_BYTES_MAX)
    return splitIntoFrames(Buffer.concat([head.subarray(FRAME_HEADER_BYTES), ...parts]));
  writeHeader(head, MESSAGE_PREFIX_BYTES + bytes, DATA, IN_STREAM);
  if (!isCopied) return [head, ...parts];
  for (const part of parts) {
    head.set(part, at);
    at += part.length;
  }
  return [head];
}

interface Place {
  readonly flags: number;
  readonly stream: number;
}

const IN_STREAM: Place = { flags: 0, stream: STREAM };

function splitIntoFrames(payloads: Buffer): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (let at = 0; at < payloads.length; at += PAYLOAD_BYTES_MAX) {
    const payload = payloads.subarray(at, at + PAYLOAD_BYTES_MAX);
    frames.push(writeHeader(Buffer.alloc(FRAME_HEADER_BYTES), payload.length, DATA, IN_STREAM), payload);
  }
  return frames;
}

function frame(type: number, place: Place, payload: Uint8Array = Buffer.alloc(0)): Buffer {
  return Buffer.concat([writeHeader(Buffer.alloc(FRAME_HEADER_BYTES), payload.length, type, place), payload]);
}

function writeHeader(into: Buffer, payloadBytes: number, type: number, { flags, stream }: Place): Buffer {
  into.writeUInt32BE(payloadBytes * 256 + type, 0);
  into[4] = flags;
  into.writeUInt32BE(stream, 5);
  return into;
}

function unsigned(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

/** A length below 127 takes one byte. Otherwise the rest follows in groups of seven bits. */
function literal(text: string): number[] {
  const length = [Math.min(text.length, 127)];
  for (let rest = text.length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7)
    length.push(rest < 128 ? rest : (rest & 127) | 128);
  return [...length, ...Buffer.from(text, 'latin1')];
}
