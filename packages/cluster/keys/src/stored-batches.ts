import type { LeaderEpoch, Offset } from '@moldau/base';
import { type BatchHeader, type KeyVersion, splitBatches } from '@moldau/records';
import type { BrokerView, Partition } from './broker-view.ts';

/**
 * Visits the batches of one read of the log, at least one if there is any. `visit` must not keep them.
 *
 * @returns the offset at which the next read begins
 * @throws RequestError
 */
export async function visitBatches(
  broker: BrokerView,
  partition: Partition,
  { from, maxBytes }: { readonly from: Offset; readonly maxBytes: number },
  visit: (batch: Uint8Array, header: BatchHeader) => void | Promise<void>,
): Promise<Offset> {
  const end = partition.log.endOffset;
  const read = await broker.read(partition, from, { maxBytes, end, minOneBatch: true });
  try {
    for (const part of read.parts) {
      for (const { header, position } of splitBatches(part)) {
        const visiting = visit(part.subarray(position, position + header.sizeBytes), header);
        if (visiting !== undefined) await visiting;
      }
    }
    return read.nextOffset > from ? read.nextOffset : end;
  } finally {
    read.release();
  }
}

/** Returns the leader epoch of an offset in the local log; -1 if it is unknown. */
export function epochAt({ log }: Partition, offset: Offset): LeaderEpoch {
  return log.epochs.entries.findLast(({ startOffset }) => startOffset <= offset)?.epoch ?? -1;
}

/** Whether a version names the record that the log has at its offset, and not a lost one. */
export function isOfThisLog(partition: Partition, { offset, leaderEpoch }: KeyVersion): boolean {
  const ownEpoch = epochAt(partition, offset);
  // A mirror has copied the records from before the failover with other epochs than the source's.
  const isCopied = Math.max(leaderEpoch, ownEpoch) < (partition.state.failoverEpoch ?? 0);
  return leaderEpoch === -1 || leaderEpoch === ownEpoch || isCopied;
}
