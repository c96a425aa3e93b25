import type { Offset } from '@moldau/base';
import type { PartitionLog } from '@moldau/log';
import { TierManifest } from '@moldau/proto';

export type PartitionManifest = TierManifest;

/** The head of a partition before its first commit. */
export const NEW_MANIFEST: PartitionManifest = TierManifest.create({ end: -1, producerIdMax: -1 });

/** Raises the start. Needs no blob, so it is also the way out of a damaged root. */
export function startingAt(manifest: PartitionManifest, start: Offset): PartitionManifest {
  if (start >= manifest.end) return emptyAt(manifest, start);
  return start <= manifest.start ? manifest : { ...manifest, start, stableEnd: Math.max(manifest.stableEnd, start) };
}

/** Returns the head without records, which continues at this offset. */
export function emptyAt(manifest: PartitionManifest, start: Offset): PartitionManifest {
  const epochs = start === manifest.end ? manifest.epochs.slice(-1) : [];
  return { ...manifest, root: undefined, start, end: start, stableEnd: start, compactedEnd: start, bytes: 0, epochs };
}

/** Whether the log reaches the end of the head, and has the same leader epoch there as far as both know it. */
export function continues(
  log: Pick<PartitionLog, 'startOffset' | 'endOffset' | 'epochs'>,
  manifest: PartitionManifest,
): boolean {
  if (log.endOffset < manifest.end) return false;
  const last = manifest.epochs.at(-1);
  if (last === undefined || last.startOffset >= manifest.end || log.startOffset >= manifest.end) return true;
  return log.epochs.entries.findLast(({ startOffset }) => startOffset < manifest.end)?.epoch === last.epoch;
}
