import { changedReplicas } from '../../checkers/changes.ts';
import type { Observation } from '../../observation.ts';

/**
 * Records everything below a leader's high watermark as known, since an acknowledgement or a fetch response may already
 * carry it. A wrong step then shows when it is made, and not only when a client happens to notice.
 */
export function noteCommitted(observation: Observation): void {
  const { ghost, nowMs } = observation;
  for (const { brokerId, role, key, highWatermark, leaderEpoch } of changedReplicas(observation)) {
    if (role !== 'leader') continue;
    const partition =
      ghost.unsettled.has(key) || ghost.backup.unborn.has(key)
        ? undefined
        : (ghost.partition(key) ?? ghost.everKnown.get(key));
    if (partition === undefined || highWatermark <= partition.committedEnd) continue;
    if (leaderEpoch < partition.uncleanEpoch) continue;
    const log = ghost.log(brokerId, key);
    // A recovered manifest may have records that the old leader replicated after the election.
    const start = Math.min(log.startOffset, partition.saved?.manifest.start ?? Infinity);
    const from = Math.max(partition.committedEnd, partition.firstOffset, start);
    for (let offset = from; offset < highWatermark; offset++) {
      const record = partition.recordAt(log, offset);
      if (record !== undefined) partition.replicated(offset, record, nowMs);
    }
    partition.committedEnd = highWatermark;
  }
}
