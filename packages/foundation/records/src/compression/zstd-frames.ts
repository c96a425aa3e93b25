/**
 * Finds the ends of zstd frames (RFC 8878, 3.1). Compressed records may consist of several frames, whose contents are
 * concatenated, but Node's decoder stops after the first.
 *
 *     magic, then a byte: 2 bits for the size of the content size, 1 bit "one segment", 2 bits unused, 1 bit checksum, 2 bits
 *     for the size of the dictionary id
 *     a byte for the window, absent with one segment; the dictionary id; the content size
 *     blocks: 3 bytes with 1 bit "last block", 2 bits type, 21 bits size; then that many bytes, or one that is repeated
 *     a checksum of 4 bytes if the header says so
 */
import { MalformedBytesError } from '@moldau/base';
import { skippableFrameEnd } from './skippable-frame.ts';

const MAGIC = 0xfd2f_b528;
const ONE_SEGMENT = 1 << 5;
const CHECKSUM = 1 << 2;
const REPEATED_BYTE = 1;
/** Sizes by the two bits. With "one segment", the first content size is one byte instead of none. */
const CONTENT_SIZE_BYTES = [0, 2, 4, 8] as const;
const DICTIONARY_ID_BYTES = [0, 1, 2, 4] as const;
/** Frames of one batch, each a task for a thread. Producers that compress in pieces use megabytes for each. */
const FRAMES_MAX = 1_000;

/** Returns the frames with content, in order. @throws MalformedBytesError, also for more than 1,000 frames */
export function zstdFrames(bytes: Uint8Array): readonly Uint8Array[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const frames: Uint8Array[] = [];
  let position = 0;
  for (let count = 0; position < bytes.length; count++) {
    if (count === FRAMES_MAX) throw new MalformedBytesError(`more than ${FRAMES_MAX} frames of zstd`);
    const start = position;
    const skipped = skippableFrameEnd(view, start);
    position = skipped ?? frameEnd(view, start);
    if (position > bytes.length) throw new MalformedBytesError('a frame of zstd is cut');
    if (skipped === undefined) frames.push(bytes.subarray(start, position));
  }
  if (position === 0) throw new MalformedBytesError('no frame of zstd');
  return frames;
}

function frameEnd(view: DataView, start: number): number {
  if (start + 5 > view.byteLength || view.getUint32(start, true) !== MAGIC)
    throw new MalformedBytesError('no frame of zstd');
  const flags = view.getUint8(start + 4);
  const isOneSegment = (flags & ONE_SEGMENT) !== 0;
  const contentSizeBytes = CONTENT_SIZE_BYTES[(flags >>> 6) as 0 | 1 | 2 | 3];
  // One more byte: the window, or a content size whose bits say none.
  const isByteMore = !isOneSegment || contentSizeBytes === 0;
  let position = start + 5 + Number(isByteMore) + DICTIONARY_ID_BYTES[(flags & 3) as 0 | 1 | 2 | 3] + contentSizeBytes;
  for (let isLast = false; !isLast; ) {
    if (position + 3 > view.byteLength) throw new MalformedBytesError('a frame of zstd is cut');
    const header = view.getUint16(position, true) + view.getUint8(position + 2) * 2 ** 16;
    isLast = (header & 1) === 1;
    position += 3 + (((header >>> 1) & 3) === REPEATED_BYTE ? 1 : header >>> 3);
  }
  return position + ((flags & CHECKSUM) === 0 ? 0 : 4);
}
