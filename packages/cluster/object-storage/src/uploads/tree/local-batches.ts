import { byteLength, concatBytes, type Offset, RequestError } from '@moldau/base';
import type { PartitionLog, ReadResult } from '@moldau/log';
import type { TreeEntry } from '../../formats/tree-entry.ts';
import type { RemoteLog } from '../../reads/remote-log.ts';

/** Size of one read from the log. It checks the batches, and must not stall the event loop. */
const READ_BYTES = 1024 * 1024;

export type LocalLog = Pick<
  PartitionLog,
  'read' | 'startOffset' | 'endOffset' | 'compactedEnd' | 'epochs' | 'highWatermark' | 'lastStableOffset'
>;

/** Returns a copy of the batches in the range, up to the first with which they reach the size. @throws RequestError */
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

/** Returns the batches of an extent: from the log if no compaction can have made the two copies differ. */
export async function batchesOf(extent: TreeEntry, remote: RemoteLog, log: LocalLog): Promise<Uint8Array> {
  if (extent.base >= Math.max(log.startOffset, log.compactedEnd, remote.manifest.compactedEnd)) {
    try {
      // A running compaction of either copy has not raised its compacted end yet.
      const batches = await localBatches(log, { ...extent, bytes: extent.bytes + 1 });
      if (batches.length === extent.bytes) return batches;
    } catch (error) {
      // The records were evicted meanwhile, or the log has reported their damage.
      if (!(error instanceof RequestError)) throw error;
    }
  }
  return await remote.batches(extent);
}
