import type { LeaderEpoch } from '@moldau/base';
import type { Partition } from '../broker-view.ts';

/**
 * Whether a leader can tell where this epoch ends in its partition. Only the manifest has the epochs of evicted records, and
 * a leader may have to serve without it.
 */
export function knowsEpoch(
  { history, leaderEpoch }: Pick<Partition, 'history' | 'leaderEpoch'>,
  epoch: LeaderEpoch,
): boolean {
  return history.startOffset !== undefined || epoch >= (history.epochs.entries[0]?.epoch ?? leaderEpoch);
}
