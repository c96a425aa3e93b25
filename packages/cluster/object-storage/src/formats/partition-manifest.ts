import type { Offset } from '@moldau/base';
import { type PartitionLog, type Purges, purgesBelow } from '@moldau/log';
import { TierManifest } from '@moldau/proto';

export type PartitionManifest = TierManifest;

/** The manifest of a partition before its first commit. */
export const NEW_MANIFEST: PartitionManifest = TierManifest.create({ end: -1, producerIdMax: -1 });

/**
 * Returns the manifest with a higher log start offset. This reads nothing from the bucket, so it also works if the root
 * of the tree is damaged.
 */
export function startingAt(manifest: PartitionManifest, start: Offset): PartitionManifest {
  if (start >= manifest.end) return emptyAt(manifest, start);
  return start <= manifest.start ? manifest : { ...manifest, start, stableEnd: Math.max(manifest.stableEnd, start) };
}

/** Returns the manifest emptied of all records, so that it starts and ends at this offset. */
export function emptyAt(manifest: PartitionManifest, start: Offset): PartitionManifest {
  const epochs = start === manifest.end ? manifest.epochs.slice(-1) : [];
  const offsets = { start, end: start, stableEnd: start, compactedEnd: start };
  return {
    ...manifest,
    ...offsets,
    root: undefined,
    bytes: 0,
    epochs,
    ...purgesBelow(manifest, start),
  };
}

/** Returns the manifest's purges after it has got this range of the log. Call it after reading that range. */
export function purgesWith(
  manifest: PartitionManifest,
  { lineage }: Pick<PartitionLog, 'lineage'>,
  { base, end }: { readonly base: Offset; readonly end: Offset },
): Purges {
  const raised = (name: keyof Purges): Offset =>
    Math.max(manifest[name], lineage[name] > base ? Math.min(lineage[name], end) : 0);
  return { purgeOffset: raised('purgeOffset'), lossOffset: raised('lossOffset') };
}

/**
 * Whether the local log continues the partition's copy in the bucket. The log must reach the manifest's end offset. If
 * both log and manifest know the leader epoch of the last uploaded record, they must agree on it.
 */
export function continues(
  log: Pick<PartitionLog, 'startOffset' | 'endOffset'> & { readonly epochs: Pick<PartitionLog['epochs'], 'entries'> },
  manifest: PartitionManifest,
): boolean {
  if (log.endOffset < manifest.end) return false;
  const last = manifest.epochs.at(-1);
  if (last === undefined || last.startOffset >= manifest.end || log.startOffset >= manifest.end) return true;
  // A replica learns epochs from batches, and compaction keeps the first one of each epoch but 0.
  return (log.epochs.entries.findLast(({ startOffset }) => startOffset < manifest.end)?.epoch ?? 0) === last.epoch;
}

/** Whether a compacted partition has records of its first upload that have not been compacted in the bucket. */
export function awaitsFirstCompaction({ start, compactedEnd, firstCopyEnd }: PartitionManifest): boolean {
  return Math.max(start, compactedEnd) < firstCopyEnd;
}
