/**
 * LZ4 frames (LZ4 Frame Format 1.6): magic, flags, one checksum byte of these, blocks with their sizes, a size of 0,
 * and a checksum of the content if a flag is set. The contents of consecutive frames are concatenated. A block is a
 * sequence of
 *
 *     token: 4 bits count of literals, 4 bits length of the match minus 4; 15: bytes to add follow, until one is below 255
 *     literals
 *     distance of the match in 2 bytes, little endian; absent after the last literals
 *
 * The decoder does not verify the checksums of blocks and content, because the checksum of the batch covers every byte.
 */
import { type Lz4BlockDecoder, MalformedBytesError } from '@moldau/base';
import type { Decoding } from './decoding.ts';
import { GrowingBytes, viewOf } from './growing-bytes.ts';
import { longMatches, MATCH_BYTES_MIN, quickMatches } from './matches.ts';
import { skippableFrameEnd } from './skippable-frame.ts';
import { copyInStrides, lz4InStrides, type Range, STRIDE_BYTES } from './strides.ts';
import { xxhash32 } from './xxhash32.ts';

const MAGIC = 0x184d_2204;
const VERSION = 0b01;
const BLOCK_CHECKSUM = 1 << 4;
const CONTENT_SIZE = 1 << 3;
const CONTENT_CHECKSUM = 1 << 2;
const DICTIONARY = 1;
const INDEPENDENT = 1 << 5;
/** Bits that must be 0 in the two bytes after the magic, read as one number. */
const RESERVED = 0x028f;
const STORED = 0x8000_0000;

/** Maximum block sizes, by the number in the frame's second byte. */
const BLOCK_BYTES: ReadonlyMap<number, number> = new Map([
  [4, 64 * 1024],
  [5, 256 * 1024],
  [6, 1024 * 1024],
  [7, 4096 * 1024],
]);
/** Block size that the compressor writes. A match can reach every position in such a block. */
const WRITTEN_BYTES = 64 * 1024;
/** The magic, independent blocks of that size without checksums, and the checksum of these two bytes. */
const WRITTEN_HEADER = Uint8Array.of(0x04, 0x22, 0x4d, 0x18, (VERSION << 6) | INDEPENDENT, 4 << 4, 0x82);
/** A match must begin at least this many bytes before the end of a block, and end at least five bytes before it. */
const MATCH_START_MARGIN = 12;
const MATCH_END_MARGIN = 5;
const QUICK_LEVEL_MAX = 9;
/** Twice the number of candidates tried for each match at the highest level. */
const TRIES_MAX = 256;
const LEVEL_MAX = 17;
/** Bytes processed in one step, up to the end of a block: a few ms. */
const STEP_BYTES = 256 * 1024;

/** Decompresses in steps, between which the event loop can do other work. @throws MalformedBytesError */
export function* decompressLz4(
  bytes: Uint8Array,
  { bytesMax, buffer, isStrict = false }: Decoding,
  decodeFast?: Lz4BlockDecoder,
): Generator<void, Uint8Array> {
  const view = viewOf(bytes);
  const out = new GrowingBytes(bytesMax, buffer ?? 2 * bytes.length);
  let nextStep = STEP_BYTES;
  let position = 0;
  do {
    position =
      skippableFrameEnd(view, position) ?? (yield* decompressFrame(bytes, view, position, out, isStrict, decodeFast));
    if (position > bytes.length) throw new MalformedBytesError('a frame of LZ4 is cut');
    // Frames may be empty, so yield by bytes read, not per frame.
    if (position < nextStep) continue;
    nextStep = position + STEP_BYTES;
    yield;
  } while (position < bytes.length);
  return out.finish();
}

/** Decompresses one frame and returns its end. */
function* decompressFrame(
  bytes: Uint8Array,
  view: DataView,
  start: number,
  out: GrowingBytes,
  isStrict: boolean,
  decodeFast: Lz4BlockDecoder | undefined,
): Generator<void, number> {
  const frame = readFrameHeader(bytes, view, start);
  const outStart = out.length;
  let nextStep = start + outStart + STEP_BYTES;
  for (let position = frame.blocksAt; ; ) {
    const size = blockSizeAt(view, position, frame);
    position += 4;
    if (size === 0) return position + (frame.hasContentChecksum ? 4 : 0);
    const length = size & ~STORED;
    const room = { start: frame.isIndependent ? out.length : outStart, end: out.length + frame.blockBytes };
    const block = bytes.subarray(position, position + length);
    // A linked block that refers to earlier ones is invalid for the fast decoder, which leaves it at that match.
    const plain = size >= STORED ? block : decodeFast?.(block, frame.blockBytes);
    if (plain !== undefined) out.append(plain);
    else if (!decompressBlock(bytes, view, { start: position, end: position + length }, out, room) && isStrict)
      throw new MalformedBytesError(`a block of LZ4 does not end with ${MATCH_END_MARGIN} literals`);
    position += length + (frame.hasBlockChecksum ? 4 : 0);
    // Empty blocks also take time, so count the bytes read as well.
    const done = position + out.length;
    if (done < nextStep) continue;
    nextStep = done + STEP_BYTES;
    yield;
  }
}

/**
 * Returns the first frame, since Kafka reads no other. Kafka's consumers also reject some frames that the format allows.
 *
 * @throws MalformedBytesError for such a frame
 */
export function lz4FrameForKafka(bytes: Uint8Array): Uint8Array {
  const view = viewOf(bytes);
  const frame = readFrameHeader(bytes, view, 0);
  if (!frame.isIndependent) throw new MalformedBytesError('the blocks of LZ4 are linked: compress them independently');
  if ((view.getUint16(4) & RESERVED) !== 0) throw new MalformedBytesError('a frame of LZ4 has a reserved bit set');
  for (let position = frame.blocksAt; ; ) {
    const size = blockSizeAt(view, position, frame);
    position += 4;
    if (size === 0) return bytes.subarray(0, position + (frame.hasContentChecksum ? 4 : 0));
    const end = position + (size & ~STORED);
    // Kafka takes it for the end of the frame, and other clients do not.
    if (end === position) throw new MalformedBytesError('a block of LZ4 is empty');
    if (frame.hasBlockChecksum && xxhash32(bytes.subarray(position, end)) !== view.getUint32(end, true))
      throw new MalformedBytesError('a block of LZ4 has a wrong checksum');
    position = end + (frame.hasBlockChecksum ? 4 : 0);
  }
}

/** Returns the size of a whole block with its bit STORED; 0 at the end of the frame. @throws MalformedBytesError */
function blockSizeAt(view: DataView, position: number, frame: FrameHeader): number {
  if (position + 4 > view.byteLength) throw new MalformedBytesError('a frame of LZ4 is cut');
  const size = view.getUint32(position, true);
  const length = size & ~STORED;
  const end = position + 4 + length + (size !== 0 && frame.hasBlockChecksum ? 4 : 0);
  if (length > frame.blockBytes || end > view.byteLength)
    throw new MalformedBytesError(`a block of LZ4 has ${length} bytes`);
  return size;
}

interface FrameHeader {
  readonly blocksAt: number;
  readonly blockBytes: number;
  readonly isIndependent: boolean;
  readonly hasBlockChecksum: boolean;
  readonly hasContentChecksum: boolean;
}

function readFrameHeader(bytes: Uint8Array, view: DataView, start: number): FrameHeader {
  if (bytes.length < start + 7 || view.getUint32(start, true) !== MAGIC)
    throw new MalformedBytesError('no frame of LZ4');
  const flags = view.getUint8(start + 4);
  const blockBytes = BLOCK_BYTES.get((view.getUint8(start + 5) >>> 4) & 7);
  if (flags >>> 6 !== VERSION || blockBytes === undefined)
    throw new MalformedBytesError(`a frame of LZ4 of another version (${flags})`);
  if ((flags & DICTIONARY) !== 0) throw new MalformedBytesError('a frame of LZ4 asks for a dictionary');
  const checksumAt = start + 6 + ((flags & CONTENT_SIZE) === 0 ? 0 : 8);
  if (bytes.length <= checksumAt) throw new MalformedBytesError('a frame of LZ4 is cut');
  if (bytes[checksumAt] !== checksumOf(bytes.subarray(start + 4, checksumAt)))
    throw new MalformedBytesError('the header of a frame of LZ4 has a wrong checksum');
  return {
    blocksAt: checksumAt + 1,
    blockBytes,
    isIndependent: (flags & INDEPENDENT) !== 0,
    hasBlockChecksum: (flags & BLOCK_CHECKSUM) !== 0,
    hasContentChecksum: (flags & CONTENT_CHECKSUM) !== 0,
  };
}

function checksumOf(descriptor: Uint8Array): number {
  return (xxhash32(descriptor) >>> 8) & 0xff;
}

/**
 * Returns whether the block ends with as many literals as the format demands, on which the reference decoder relies.
 *
 * @param room the range of `out` that matches may refer to, and that the block may fill
 */
function decompressBlock(bytes: Uint8Array, view: DataView, block: Range, out: GrowingBytes, room: Range): boolean {
  const { end } = block;
  const outStart = out.length;
  for (let position = block.start; position < end; ) {
    position = lz4InStrides(view, position, end, out, room);
    const token = bytes[position++] ?? 0;
    let literals = token >>> 4;
    if (literals === 15) {
      for (let more = 255; more === 255; literals += more) more = bytes[position++] ?? 0;
    }
    if (position + literals > end) throw new MalformedBytesError('literals of LZ4 are cut');
    if (out.length + literals > room.end) throw new MalformedBytesError('a block of LZ4 is larger than its frame says');
    out.append(bytes, position, position + literals);
    position += literals;
    // No match follows the last literals.
    if (position === end) return literals >= MATCH_END_MARGIN || literals === out.length - outStart;
    if (position + 2 > end) throw new MalformedBytesError('a match of LZ4 is cut');
    const distance = view.getUint16(position, true);
    position += 2;
    let length = (token & 15) + MATCH_BYTES_MIN;
    if ((token & 15) === 15) {
      for (let more = 255; more === 255; length += more) more = bytes[position++] ?? 0;
    }
    if (position > end) throw new MalformedBytesError('a match of LZ4 is cut');
    if (distance > out.length - room.start) throw new MalformedBytesError('a match of LZ4 begins before its block');
    if (out.length + length > room.end) throw new MalformedBytesError('a block of LZ4 is larger than its frame says');
    out.repeat(distance, length);
  }
  return false;
}

/**
 * Compresses in steps, between which the event loop can do other work. The level is from 1 to 17. As in Kafka, the
 * default of 9 takes the first match that it finds. Lower levels skip more input, and higher ones try more matches.
 */
export function* compressLz4(bytes: Uint8Array, level: number): Generator<void, Uint8Array> {
  const blockCount = Math.ceil(bytes.length / WRITTEN_BYTES);
  // Before a block is replaced by its plain bytes, it may have grown by one byte for each 255.
  const growthBytes = Math.ceil(Math.min(bytes.length, WRITTEN_BYTES) / 255) + 2;
  const out = new Uint8Array(WRITTEN_HEADER.length + bytes.length + 4 * (blockCount + 1) + growthBytes + STRIDE_BYTES);
  const target = viewOf(out);
  out.set(WRITTEN_HEADER);
  let length = WRITTEN_HEADER.length;
  for (let position = 0; position < bytes.length; position += WRITTEN_BYTES) {
    if (position > 0 && (level > QUICK_LEVEL_MAX || position % STEP_BYTES === 0)) yield;
    const block = bytes.subarray(position, position + WRITTEN_BYTES);
    const start = length + 4;
    const size = writeBlock(viewOf(block), level, target, start) - start;
    const isSmaller = size < block.length;
    if (!isSmaller) out.set(block, start);
    target.setUint32(length, isSmaller ? size : block.length + STORED, true);
    length = start + Math.min(size, block.length);
  }
  target.setUint32(length, 0);
  return out.subarray(0, length + 4);
}

/** Like the functions below, it writes at a position of `target`, and returns the position after what it has written. */
function writeBlock(block: DataView, level: number, target: DataView, start: number): number {
  const limits = { startBefore: block.byteLength - MATCH_START_MARGIN, end: block.byteLength - MATCH_END_MARGIN };
  const matches =
    level > QUICK_LEVEL_MAX
      ? longMatches(block, limits, Math.round(TRIES_MAX ** (level / LEVEL_MAX) / 2))
      : quickMatches(block, limits, (level + 3) >>> 1);
  let at = start;
  let literal = 0;
  for (let index = 0; index < matches.length; index += 3) {
    const position = matches[index] ?? 0;
    const length = matches[index + 2] ?? 0;
    const rest = length - MATCH_BYTES_MIN;
    at = writeToken(position - literal, rest, target, at);
    at = copyInStrides(block, literal, position, target, at);
    target.setUint16(at, matches[index + 1] ?? 0, true);
    at = rest < 15 ? at + 2 : writeLength(rest - 15, target, at + 2);
    literal = position + length;
  }
  at = writeToken(block.byteLength - literal, 0, target, at);
  return copyInStrides(block, literal, block.byteLength, target, at);
}

/** @param match the length of the match that follows, minus MATCH_BYTES_MIN */
function writeToken(literals: number, match: number, target: DataView, at: number): number {
  target.setUint8(at, (Math.min(15, literals) << 4) | Math.min(15, match));
  return literals < 15 ? at + 1 : writeLength(literals - 15, target, at + 1);
}

function writeLength(length: number, target: DataView, start: number): number {
  let at = start;
  let left = length;
  for (; left >= 255; left -= 255) target.setUint8(at++, 255);
  target.setUint8(at, left);
  return at + 1;
}
