import { byteLength, concatBytes, type Offset, RequestError } from '@moldau/base';
import type { PartitionLog, ReadResult } from '@moldau/log';
import type { TreeEntry } from '../../formats/tree-entry.ts';
import type { RemoteLog } from '../../reads/remote-log.ts';

/** The size of one read from the log. A read checks its batches, and must not stall the event loop. */
const READ_BYTES = 1024 * 1024;

export type LocalLog = Pick<
  PartitionLog,
  | 'read'
  | 'appendAges'
  | 'startOffset'
  | 'endOffset'
  | 'compactedEnd'
  | 'lineage'
  | 'epochs'
  | 'highWatermark'
  | 'lastStableOffset'
>;

/**
 * Returns a copy of the log's batches from `base` to `end`. It stops after the batch with which they reach `bytes`.
 *
 * @throws RequestError
 */
export async function localBatches(
  log: LocalLog,
  { base, end, bytes }: Pick<TreeEntry, 'base' | 'end' | 'bytes'>,
): Promise<Uint8Array> {
  const reads: ReadResult[] = [];
  try {
    for (let [from, left]: [Offset, number] = [base, Math.max(bytes, 1)]; from < end && left > 0; ) {
      const read = await log.read(from, { maxBytes: Math.min(left, READ_BYTES), end, minOneBatch: true });
      reads.push(read);
      if (read.nextOffset === from) break;
      from = read.nextOffset;
      left -= byteLength(read.parts);
    }
    return concatBytes(reads.flatMap(({ parts }) => parts));
  } finally {
    for (const { release } of reads) release();
  }
}

/**
 * Returns the batches of an extent. They are read from the local log if no compaction can have made the log differ from
 * the bucket, and otherwise from the bucket.
 */
export async function batchesOf(extent: TreeEntry, remote: RemoteLog, log: LocalLog): Promise<Uint8Array> {
  if (extent.base >= Math.max(log.startOffset, log.compactedEnd, remote.manifest.compactedEnd)) {
    try {
      // Use the local batches only if they have the extent's size. A running compaction of the log or of the bucket's
      // copy may have changed batches without having raised its compacted end offset yet.
      const batches = await localBatches(log, { ...extent, bytes: extent.bytes + 1 });
      if (batches.length === extent.bytes) return batches;
    } catch (error) {
      // Fall back to the bucket: the records were evicted meanwhile, or the log has reported them as damaged.
      if (!(error instanceof RequestError)) throw error;
    }
  }
  return await remote.batches(extent);
}
