import { concatBytes } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { assignBatch, markerBatch } from '@moldau/records';
import { type Call, hasCode } from '../cluster/call.ts';
import { appendMirrored, type CopyPartition, describeMirrored, describeProducers } from '../cluster/mirror-calls.ts';

/**
 * Aborts the transactions that are open at the end of a saved partition. No marker would ever follow, so
 * `read_committed` would end before them, and hide all later records.
 *
 * @throws MoldauError
 */
export async function abortUndecided(target: Client, at: CopyPartition, call: Call): Promise<void> {
  const { clock, checksum } = partsOf(target).ports;
  for (;;) {
    const { endOffset, openTransactions } = await describeMirrored(target, at, call);
    if (openTransactions === 0) return;
    const markers = (await describeProducers(target, at, call))
      .filter(({ transactionStartOffset }) => transactionStartOffset >= 0)
      .map(({ producerId, producerEpoch, coordinatorEpoch }, index) => {
        const abort = { outcome: 'abort', coordinatorEpoch: Math.max(coordinatorEpoch, 0) } as const;
        const batch = markerBatch(abort, { producerId, producerEpoch }, clock.wallMs(), checksum);
        assignBatch(batch, 0, { baseOffset: endOffset + index, leaderEpoch: -1 });
        return batch;
      });
    const append = { expectedEnd: endOffset, records: concatBytes(markers), logStartOffset: 0 };
    try {
      await appendMirrored(target, at, append, call);
      return;
    } catch (error) {
      // Another copier has appended markers, or an attempt whose response was lost.
      if (!hasCode(error, 'INVALID_RECORD_STATE')) throw error;
    }
  }
}
