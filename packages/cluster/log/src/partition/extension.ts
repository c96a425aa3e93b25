import type { Checksum } from '@moldau/base';
import { batchesCrc32c } from '@moldau/records';
import type { WrittenFrame } from '../journal/partition-frames.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { Segment } from '../segment/segment.ts';

/**
 * Describes the bytes that were added to a log's last segment since the journal or a checkpoint last recorded its size.
 * The fields are those of a `written` frame of the journal.
 */
export type Extension = Pick<WrittenFrame, 'positionBytes' | 'sizeBytes' | 'crc' | 'maxTimestamp'>;

/**
 * Returns the segment's unrecorded bytes (`before`) with these appends added. Call it before the appends are written.
 */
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
