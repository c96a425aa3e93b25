import { type Checksum, pureChecksum } from '@moldau/base';
import {
  claimedDurableEnd,
  decodeFileHeader,
  decodeFrame,
  FILE_HEADER_BYTES,
  FRAME_HEADER_BYTES,
  type Frame,
  type FrameSequence,
  mayBeFrame,
} from './frame.ts';
import { RangeChecksums } from './range-checksums.ts';

/**
 * The content of one file of a frame log, decided from its bytes alone.
 *
 * Recovery must know whether invalid bytes were ever reported as durable. They were if a frame written later says so:
 * each frame records the durable end at the time of its writing. Valid frames after the invalid bytes do not prove it,
 * since the sectors of one write of several frames may reach the disk in any order.
 */
export interface FileScan {
  readonly salt: number;
  readonly isPadded: boolean;
  /** The valid, consecutive frames from the start of the file up to the first missing or invalid one. */
  readonly frames: readonly Frame[];
  /** The end of `frames`, in bytes from the start of the file. */
  readonly endBytes: number;
  /** The CRC of the last valid frame, which the next frame or file must name as its predecessor. */
  readonly endCrc: number;
  readonly endSequence: FrameSequence;
  /**
   * The highest sequence below which this file records all frames as durable. Valid frames after invalid bytes count
   * too.
   */
  readonly durableEnd: FrameSequence;
}

export interface ScanExpectation {
  readonly firstSequence: FrameSequence;
  /**
   * The CRC of the last frame of the previous file; undefined for the oldest remaining file, since the file before it
   * was trimmed.
   */
  readonly previousCrc: number | undefined;
}

/**
 * Finds the valid frames of a file. Returns undefined when the file has no valid header, or when its header does not
 * follow the file before it.
 */
export function scanFile(bytes: Uint8Array, expected: ScanExpectation, checksum: Checksum): FileScan | undefined {
  const header = decodeFileHeader(bytes.subarray(0, FILE_HEADER_BYTES), checksum);
  if (header === undefined || header.firstSequence !== expected.firstSequence) return undefined;
  if (expected.previousCrc !== undefined && header.previousCrc !== expected.previousCrc) return undefined;
  const frames: Frame[] = [];
  let position = FILE_HEADER_BYTES;
  let crc = header.previousCrc;
  let sequence = header.firstSequence;
  // Start with the file's first sequence, because a file is created only after all earlier frames were synced.
  let durableEnd = header.firstSequence;
  const checksumOf = (start: number, end: number): number => checksum.crc32c(bytes.subarray(start, end), header.salt);
  for (;;) {
    const frame = decodeFrame(bytes, position, checksumOf);
    if (frame === undefined || frame.previousCrc !== crc || frame.sequence !== sequence) break;
    frames.push(frame);
    position += FRAME_HEADER_BYTES + frame.payload.length;
    crc = frame.crc;
    sequence = frame.sequence + 1;
    durableEnd = Math.max(durableEnd, frame.durableEnd);
  }
  return {
    salt: header.salt,
    isPadded: header.isPadded,
    frames,
    endBytes: position,
    endCrc: crc,
    endSequence: sequence,
    durableEnd: durableEndBehind(bytes, position, { salt: header.salt, durableEnd }),
  };
}

/**
 * Searches the bytes after `position` for valid frames, and returns the highest durable end that one of them records,
 * or `known.durableEnd` if that is higher.
 *
 * In the payload of a partly written frame, every few bytes may look like the start of a long frame. So the checksums
 * come from {@link RangeChecksums}, with which a check costs no more than reading a header. The old frames in a reused
 * file record lower ends than the file's header, so they are not even checked.
 */
function durableEndBehind(
  bytes: Uint8Array,
  position: number,
  known: Pick<FileScan, 'salt' | 'durableEnd'>,
): FrameSequence {
  let ranges: RangeChecksums | undefined;
  const checksumOf = (start: number, end: number): number => {
    // Prepare the checksums only now, because most files have no candidate frame here. Use the JavaScript checksum,
    // because the pieces are so short that a native call costs more than it saves.
    ranges ??= new RangeChecksums(bytes.subarray(position), pureChecksum);
    return ranges.crc32c(start - position, end - position, known.salt);
  };
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let { durableEnd } = known;
  for (let at = position; at + FRAME_HEADER_BYTES <= bytes.length; at++) {
    if (!mayBeFrame(bytes, at) || claimedDurableEnd(view, at) <= durableEnd) continue;
    const frame = decodeFrame(bytes, at, checksumOf);
    if (frame === undefined) continue;
    durableEnd = frame.durableEnd;
    at += FRAME_HEADER_BYTES + frame.payload.length - 1;
  }
  return durableEnd;
}
