/**
 * Snappy: a varint with the decompressed length, then literals and copies.
 *
 *     xxxxxx00  literal of x + 1 bytes; from x = 60 on: its length minus one follows in x - 59 bytes
 *     ooolll01  copy of l + 4 bytes from a distance of o * 256 + the next byte
 *     llllll10  copy of l + 1 bytes from the distance in the next two bytes
 *     llllll11  the same with four bytes
 *
 * Java's clients split the bytes into blocks and frame those ("xerial"): 8 bytes of magic, two versions, then for each
 * block its length and its bytes. Other clients send one block. Both forms are read. The framed form is written,
 * because all clients read it.
 */
import { ExpansionError, MalformedBytesError } from '@moldau/base';
import type { Decoding } from './decoding.ts';
import { GrowingBytes, viewOf } from './growing-bytes.ts';
import { MATCH_BYTES_MIN, quickMatches } from './matches.ts';
import { copyInStrides, STRIDE_BYTES, snappyInStrides } from './strides.ts';

const MAGIC = Uint8Array.of(0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0);
const FRAME_HEADER_BYTES = 16;
const VERSION = 1;
/** Block size of Java's clients. Copies with a distance of two bytes reach every position in a block. */
const BLOCK_BYTES = 32 * 1024;
/** Maximum decompressed bytes per compressed byte: a copy of 64 bytes takes three. */
const RATIO_MAX = 22;
/** Bytes processed in one step: 1 to 2 ms. */
const STEP_BYTES = 256 * 1024;

/** How soon the search for matches begins to skip input. */
const PATIENCE = 5;
const SHORT_LITERAL_BYTES_MAX = 60;
const COPY_BYTES_MAX = 64;

/** Decompresses in steps, between which the event loop can do other work. @throws MalformedBytesError */
export function* decompressSnappy(bytes: Uint8Array, { bytesMax, buffer }: Decoding): Generator<void, Uint8Array> {
  const view = viewOf(bytes);
  const out = new GrowingBytes(bytesMax, buffer ?? 2 * bytes.length);
  const isFramed = isFrameAt(bytes, 0);
  let nextStep = STEP_BYTES;
  let position = 0;
  do {
    const block = isFramed ? framedBlockAt(bytes, view, position) : blockOf(bytes, 0, bytes.length);
    const outStart = out.length;
    if (outStart + block.plainBytes > bytesMax) throw new ExpansionError(bytesMax);
    out.reserve(block.plainBytes);
    position = block.start;
    do {
      position = decompressPart(bytes, view, { ...block, start: position }, out, outStart);
      // Empty blocks also take time, so count the bytes read as well.
      if (position + out.length < nextStep) continue;
      nextStep = position + out.length + STEP_BYTES;
      yield;
    } while (position < block.end);
    if (out.length - outStart !== block.plainBytes)
      throw new MalformedBytesError(`a block of snappy gives ${out.length - outStart} bytes, not ${block.plainBytes}`);
  } while (position < bytes.length);
  return out.finish();
}

/** The range of the literals and copies of a block, and the decompressed length that it declares. */
interface Block {
  readonly start: number;
  readonly end: number;
  readonly plainBytes: number;
}

function isFrameAt(bytes: Uint8Array, position: number): boolean {
  return (
    position + FRAME_HEADER_BYTES <= bytes.length && MAGIC.every((byte, index) => bytes[position + index] === byte)
  );
}

/** The header of a frame counts as an empty block. Its magic would be a negative size, so it is never taken for one. */
function framedBlockAt(bytes: Uint8Array, view: DataView, position: number): Block {
  if (isFrameAt(bytes, position)) {
    const end = position + FRAME_HEADER_BYTES;
    return { start: end, end, plainBytes: 0 };
  }
  const start = position + 4;
  const size = start <= bytes.length ? view.getInt32(position) : -1;
  if (size < 0 || start + size > bytes.length) throw new MalformedBytesError('a block of snappy is cut');
  return blockOf(bytes, start, start + size);
}

function blockOf(bytes: Uint8Array, start: number, end: number): Block {
  let plainBytes = 0;
  for (let position = start; position < Math.min(end, start + 5); position++) {
    const byte = bytes[position] ?? 0;
    plainBytes += (byte & 0x7f) * 2 ** (7 * (position - start));
    if (byte >= 0x80) continue;
    if (plainBytes > (end - start) * RATIO_MAX)
      throw new MalformedBytesError(`${end - start} bytes of snappy cannot become ${plainBytes}`);
    return { start: position + 1, end, plainBytes };
  }
  throw new MalformedBytesError('a block of snappy does not say how long it is');
}

/** Decompresses the rest of a block, or one step of it. Returns the position after that. */
function decompressPart(bytes: Uint8Array, view: DataView, rest: Block, out: GrowingBytes, outStart: number): number {
  const { end } = rest;
  const stepEnd = out.length + STEP_BYTES;
  let position = rest.start;
  while (position < end && out.length < stepEnd) {
    position = snappyInStrides(view, position, Math.min(end, rest.start + STEP_BYTES), out, outStart);
    const tag = bytes[position++] ?? 0;
    const kind = tag & 3;
    if (kind === 0) {
      const short = tag >>> 2;
      const extra = short < 60 ? 0 : short - 59;
      const length = (extra === 0 ? short : littleEndian(bytes, position, extra)) + 1;
      position += extra;
      if (position + length > end) throw new MalformedBytesError('a literal of snappy is cut');
      out.append(bytes, position, position + length);
      position += length;
    } else {
      const extra = kind === 3 ? 4 : kind;
      if (position + extra > end) throw new MalformedBytesError('a copy of snappy is cut');
      const low = littleEndian(bytes, position, extra);
      position += extra;
      const length = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
      const distance = kind === 1 ? (tag >>> 5) * 256 + low : low;
      if (distance > out.length - outStart) throw new MalformedBytesError('a copy of snappy begins before its block');
      out.repeat(distance, length);
    }
  }
  return position;
}

function littleEndian(bytes: Uint8Array, position: number, count: number): number {
  let value = 0;
  for (let index = count - 1; index >= 0; index--) value = value * 256 + (bytes[position + index] ?? 0);
  return value;
}

/** Compresses in steps, between which the event loop can do other work. */
export function* compressSnappy(bytes: Uint8Array): Generator<void, Uint8Array> {
  // A block adds two lengths and the tag of its last literal. Each other tag is followed by a copy that saves a byte, so
  // only long literals add more: two bytes at most.
  const growthBytes =
    10 * Math.ceil(bytes.length / BLOCK_BYTES) + 2 * Math.ceil(bytes.length / SHORT_LITERAL_BYTES_MAX);
  const out = new Uint8Array(FRAME_HEADER_BYTES + bytes.length + growthBytes + STRIDE_BYTES);
  const target = viewOf(out);
  out.set(MAGIC);
  target.setInt32(8, VERSION);
  target.setInt32(12, VERSION);
  let length = FRAME_HEADER_BYTES;
  for (let position = 0; position < bytes.length; position += BLOCK_BYTES) {
    if (position > 0 && position % STEP_BYTES === 0) yield;
    const end = writeBlock(viewOf(bytes.subarray(position, position + BLOCK_BYTES)), target, length + 4);
    target.setInt32(length, end - length - 4);
    length = end;
  }
  return out.subarray(0, length);
}

/** Like the functions below, it writes at a position of `target`, and returns the position after what it has written. */
function writeBlock(block: DataView, target: DataView, start: number): number {
  const end = block.byteLength;
  let at = start;
  let rest = end;
  for (; rest >= 0x80; rest >>>= 7) target.setUint8(at++, (rest & 0x7f) | 0x80);
  target.setUint8(at++, rest);
  const matches = quickMatches(block, { startBefore: end - MATCH_BYTES_MIN, end }, PATIENCE);
  let literal = 0;
  for (let index = 0; index < matches.length; index += 3) {
    const position = matches[index] ?? 0;
    const length = matches[index + 2] ?? 0;
    if (position > literal)
      at = copyInStrides(block, literal, position, target, writeTag(position - literal, target, at));
    at = writeCopies(matches[index + 1] ?? 0, length, target, at);
    literal = position + length;
  }
  return end > literal ? copyInStrides(block, literal, end, target, writeTag(end - literal, target, at)) : at;
}

function writeTag(literalBytes: number, target: DataView, at: number): number {
  if (literalBytes <= SHORT_LITERAL_BYTES_MAX) {
    target.setUint8(at, (literalBytes - 1) << 2);
    return at + 1;
  }
  const extra = literalBytes > 256 ? 2 : 1;
  target.setUint8(at, (59 + extra) << 2);
  target.setUint16(at + 1, literalBytes - 1, true);
  return at + 1 + extra;
}

function writeCopies(distance: number, length: number, target: DataView, start: number): number {
  if (length < 12 && distance < 2048) {
    target.setUint16(start, ((((distance >>> 8) << 5) | ((length - 4) << 2) | 1) << 8) | (distance & 0xff));
    return start + 2;
  }
  let at = start;
  for (let rest = length; rest > 0; rest -= COPY_BYTES_MAX) {
    target.setUint8(at, ((Math.min(rest, COPY_BYTES_MAX) - 1) << 2) | 2);
    target.setUint16(at + 1, distance, true);
    at += 3;
  }
  return at;
}
