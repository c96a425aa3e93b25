import type { Checksum } from '@moldau/base';
import { batchesCrc32c } from '@moldau/records';

/**
 * The two byte layouts of a frame log. All numbers are big-endian.
 *
 *     file header, 32 bytes                        frame, 32 bytes + payload
 *      0  u32  magic "MJNL"                         0  u32  crc: CRC-32C of [4, end), started from the file's salt
 *      4  u16  version: 1, or 2 if padded           4  u32  length of the payload
 *      6  u16  zero                                 8  u32  crc of the frame before it (the chain)
 *      8  i64  sequence of the first frame         12  u16  magic 0x4d46
 *     16  u32  crc of the last frame before it     14  u8   type, the owner's
 *     20  u32  salt                                15  u8   zero
 *     24  u32  crc of [0, 24)                      16  i64  sequence
 *     28  u32  zero                                24  i64  durable end: every frame below it was synced
 *                                                  32  payload
 *
 * The CRC proves a frame on its own, and the chain proves its position. So recovery can look for later frames after
 * invalid bytes. The salt is random and stays on the disk, so a client cannot send a record whose bytes look like a
 * valid frame. A reused file gets a new salt, so its old frames are invalid bytes too.
 */
export const FILE_HEADER_BYTES = 32;
export const FRAME_HEADER_BYTES = 32;

/**
 * Largest payload of one frame. An append is at most one replication message or one produced batch, and both are well
 * below this limit.
 */
export const FRAME_PAYLOAD_BYTES_MAX: number = 32 * 1024 * 1024;

const FILE_MAGIC = 0x4d4a4e4c;
const FILE_VERSION = 1;
const PADDED_FILE_VERSION = 2;
const FRAME_MAGIC = 0x4d46;

/** Position of a frame in the whole log: 0, 1, 2, ... across files. */
export type FrameSequence = number;

export interface FileHeader {
  readonly firstSequence: FrameSequence;
  readonly previousCrc: number;
  readonly salt: number;
  /** Whether other bytes may follow the frames: the old content of a reused file, or the zeros of direct I/O. */
  readonly isPadded: boolean;
}

export interface FrameHeader {
  readonly crc: number;
  readonly previousCrc: number;
  readonly type: number;
  readonly sequence: FrameSequence;
  /** All frames below this sequence were durable when this frame was written. */
  readonly durableEnd: FrameSequence;
}

export interface FramePayload {
  readonly parts: readonly Uint8Array[];
  /** The part that consists of record batches with verified checksums. The frame's checksum is derived from theirs. */
  readonly batches?: Uint8Array | undefined;
}

/** One frame as read from the disk. The payload is a view of the bytes that were read. */
export interface Frame extends FrameHeader {
  readonly payload: Uint8Array;
}

export function encodeFileHeader(header: FileHeader, checksum: Checksum): Uint8Array {
  const bytes = new Uint8Array(FILE_HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, FILE_MAGIC);
  view.setUint16(4, header.isPadded ? PADDED_FILE_VERSION : FILE_VERSION);
  setInt64(view, 8, header.firstSequence);
  view.setUint32(16, header.previousCrc);
  view.setUint32(20, header.salt);
  view.setUint32(24, checksum.crc32c(bytes.subarray(0, 24)));
  return bytes;
}

/** Decodes the header of a file. Returns undefined when the bytes are not a valid header of a known version. */
export function decodeFileHeader(bytes: Uint8Array, checksum: Checksum): FileHeader | undefined {
  if (bytes.length < FILE_HEADER_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const isPadded = view.getUint16(4) === PADDED_FILE_VERSION;
  if (view.getUint32(0) !== FILE_MAGIC || !(isPadded || view.getUint16(4) === FILE_VERSION)) return undefined;
  if (view.getUint32(24) !== checksum.crc32c(bytes.subarray(0, 24))) return undefined;
  return { firstSequence: getInt64(view, 8), previousCrc: view.getUint32(16), salt: view.getUint32(20), isPadded };
}

/**
 * Writes the header of a frame to the start of `into`. Returns the CRC of the frame, which the header of the next frame
 * must contain.
 */
export function encodeFrameHeader(
  into: Uint8Array,
  frame: Omit<FrameHeader, 'crc'>,
  payload: FramePayload & { readonly bytes: number },
  salt: number,
  checksum: Checksum,
): number {
  const view = new DataView(into.buffer, into.byteOffset, FRAME_HEADER_BYTES);
  view.setUint32(4, payload.bytes);
  view.setUint32(8, frame.previousCrc);
  view.setUint16(12, FRAME_MAGIC);
  view.setUint8(14, frame.type);
  view.setUint8(15, 0);
  setInt64(view, 16, frame.sequence);
  setInt64(view, 24, frame.durableEnd);
  let crc = checksum.crc32c(into.subarray(4, FRAME_HEADER_BYTES), salt);
  for (const part of payload.parts)
    crc = part === payload.batches ? batchesCrc32c(part, checksum, crc) : checksum.crc32c(part, crc);
  view.setUint32(0, crc);
  return crc;
}

/**
 * Whether a frame may start at this position. It checks only the two magic bytes, so that a search through megabytes of
 * invalid bytes stays cheap.
 */
export function mayBeFrame(bytes: Uint8Array, position: number): boolean {
  return bytes[position + 12] === FRAME_MAGIC >> 8 && bytes[position + 13] === (FRAME_MAGIC & 255);
}

/** Returns the field `durableEnd` of the frame header at `position`, without checking that the frame is valid. */
export function claimedDurableEnd(view: DataView, position: number): FrameSequence {
  return getInt64(view, position + 24);
}

/** Returns the CRC-32C of a range of a frame log's file. The computation starts from the salt in that file's header. */
export type FrameChecksum = (start: number, end: number) => number;

/**
 * Returns the frame that starts at `position`, or undefined when there is no complete and valid one. Does not check
 * that the frame follows the previous one.
 */
export function decodeFrame(bytes: Uint8Array, position: number, checksum: FrameChecksum): Frame | undefined {
  if (position + FRAME_HEADER_BYTES > bytes.length) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + position, FRAME_HEADER_BYTES);
  if (view.getUint16(12) !== FRAME_MAGIC) return undefined;
  const length = view.getUint32(4);
  const end = position + FRAME_HEADER_BYTES + length;
  if (length > FRAME_PAYLOAD_BYTES_MAX || end > bytes.length) return undefined;
  const crc = view.getUint32(0);
  if (crc !== checksum(position + 4, end)) return undefined;
  return {
    crc,
    previousCrc: view.getUint32(8),
    type: view.getUint8(14),
    sequence: getInt64(view, 16),
    durableEnd: getInt64(view, 24),
    payload: bytes.subarray(position + FRAME_HEADER_BYTES, end),
  };
}

function setInt64(view: DataView, at: number, value: number): void {
  view.setInt32(at, Math.floor(value / 2 ** 32));
  view.setUint32(at + 4, value >>> 0);
}

function getInt64(view: DataView, at: number): number {
  return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}
