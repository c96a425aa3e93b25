import type { Offset } from '@moldau/base';
import { splitBatches } from '@moldau/records';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { DamagedRange, type RemoteLog } from './remote-log.ts';

/**
 * Returns the highest timestamp of the records below `end`, the local log start offset, to be stored in the partition
 * manifest. It downloads at most the one extent that spans that offset.
 */
export async function evictedTimes(remote: RemoteLog, end: Offset): Promise<PartitionManifest['evictedTimes']> {
  const { manifest } = remote;
  if (end <= manifest.start || end > manifest.end) return undefined;
  let maxTimestamp = -1;
  for (const entry of await remote.entriesSplitAt([manifest.start, end])) {
    if (entry.base >= end || entry.maxTimestamp <= maxTimestamp) continue;
    try {
      const batches = entry.end > end ? await remote.withBatches(entry, splitBatches) : undefined;
      const below = batches?.filter(({ header }) => header.baseOffset < end).map(({ header }) => header) ?? [entry];
      maxTimestamp = below.reduce((max, each) => Math.max(max, each.maxTimestamp), maxTimestamp);
    } catch (error) {
      // The extent is damaged, so use its highest timestamp as an upper bound. Readers and the scrub report the damage.
      if (!(error instanceof DamagedRange)) throw error;
      maxTimestamp = entry.maxTimestamp;
    }
  }
  return { end, maxTimestamp };
}
