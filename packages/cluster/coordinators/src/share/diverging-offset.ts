import type { Offset } from '@moldau/base';
import type { LastShareLeader, ShareEpochStart } from '@moldau/proto';

/** The number of leader epochs that a snapshot stores. Each takes 12 bytes. */
export const EPOCHS_STORED_MAX = 64;

/** Returns the offset up to which a log with these epochs has the records of the last leader of a share state. */
export function sharedEnd(
  { leaderEpoch, epochs: stored }: LastShareLeader,
  current: readonly ShareEpochStart[],
): Offset {
  const diverging = stored.length === 0 ? Infinity : divergingOffset({ stored, current });
  return Math.min(diverging, epochEnd(current, leaderEpoch));
}

/**
 * Returns the offset from which two logs may have different records: where their latest common epoch ends first, as
 * between replicas (KIP-279). Infinity if both end in that epoch.
 *
 * @param logs `stored` has the epochs of the last leader of a share state, and `current` those of a log today
 */
export function divergingOffset(logs: Readonly<Record<'stored' | 'current', readonly ShareEpochStart[]>>): Offset {
  const { stored, current } = logs;
  const currentEpochs = new Set(current.map(({ epoch }) => epoch));
  const common = stored.findLast(({ epoch }) => currentEpochs.has(epoch));
  if (common !== undefined) return Math.min(epochEnd(stored, common.epoch), epochEnd(current, common.epoch));
  // Records that one of the logs had deleted stay done. A full list does not show where its log began.
  const storedStart = stored.length < EPOCHS_STORED_MAX ? epochEnd(stored, -1) : 0;
  return Math.max(storedStart, epochEnd(current, -1));
}

/** Returns where the first epoch after this one begins; Infinity if there is none. */
function epochEnd(epochs: readonly ShareEpochStart[], epoch: number): Offset {
  return epochs.find((each) => each.epoch > epoch)?.startOffset ?? Infinity;
}
