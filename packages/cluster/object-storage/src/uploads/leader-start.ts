import type { LeaderStart } from '@moldau/proto';
import type { LedManifest } from './led-manifest.ts';

/** Returns what a leader knows of the followers whose logs start before or after its own. */
export function leaderStartOf({ key, leaderEpoch, partition }: LedManifest): LeaderStart {
  const { log, history, leader, state } = partition;
  // Followers delete the records below `deletedBelow` in any case, and need not download those below `keepFrom`.
  const { deletedBelow, keepFrom = 0 } = history;
  const reported = (leader?.reportedStarts() ?? [])
    .map(({ brokerId, startOffset }) => ({ brokerId, startOffset: Math.max(startOffset, deletedBelow) }))
    .sort((left, right) => left.startOffset - right.startOffset);
  return {
    ...key,
    leaderEpoch,
    startOffset: log.startOffset,
    fuller: reported.find(({ startOffset }) => startOffset < log.startOffset),
    shorter: reported.findLast(({ startOffset }) => startOffset > Math.max(log.startOffset, keepFrom)),
    isKnown: deletedBelow >= log.endOffset || reported.length === state.replicas.length - 1,
  };
}
