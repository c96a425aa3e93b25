import type { Checksum } from '@moldau/base';
import { batchesCrc32c } from '@moldau/records';
import type { WrittenFrame } from '../journal/partition-frames.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { Segment } from '../segment/segment.ts';

/**
 * The bytes that were added to the last segment since a frame or a checkpoint recorded its size, in the form of a
 * `written` frame.
 */
export type Extension = Pick<WrittenFrame, 'positionBytes' | 'sizeBytes' | 'crc' | 'maxTimestamp'>;

/** Returns the extension of a segment after these chunks. Call it before they are written. */
export function extended(
  segment: Segment,
  before: Extension | undefined,
  chunks: readonly Chunk[],
  checksum: Checksum,
): Extension {
  let sizeBytes = before?.sizeBytes ?? 0;
  let crc = before?.crc ?? 0;
  let maxTimestamp = before?.maxTimestamp ?? -1;
  const positionBytes = segment.sizeBytes - sizeBytes;
  for (const chunk of chunks) {
    sizeBytes += chunk.bytes.length;
    crc = batchesCrc32c(chunk.bytes, checksum, crc);
    maxTimestamp = Math.max(maxTimestamp, chunk.maxTimestamp);
  }
  return { positionBytes, sizeBytes, crc, maxTimestamp };
}
