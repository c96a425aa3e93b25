import type { Checksum } from '@moldau/base';
import { assignBatch, type BatchHeader, batchEndOffset, parseBatchHeader, producerResetBatch } from '@moldau/records';

/**
 * Returns fetched batches, or a marker at their last offset if all of them are empty, as after conflicts, duplicate jobs or
 * a compaction. kafkajs moves only past records and markers, and would fetch the same batches for ever. Of the usual fetch,
 * only the first header is read.
 */
export function withoutBareGaps(parts: readonly Uint8Array[], checksum: Checksum): readonly Uint8Array[] {
  let last: BatchHeader | undefined;
  for (const part of parts)
    for (let position = 0; position < part.length; position += last.sizeBytes) {
      last = parseBatchHeader(part, position);
      if (last.recordCount > 0) return parts;
    }
  if (last === undefined) return parts;
  const baseOffset = batchEndOffset(last) - 1;
  const marker = producerResetBatch(baseOffset, Math.max(last.maxTimestamp, 0), checksum);
  assignBatch(marker, 0, { baseOffset, leaderEpoch: last.leaderEpoch });
  return [marker];
}
