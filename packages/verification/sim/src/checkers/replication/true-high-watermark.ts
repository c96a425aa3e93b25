import type { ReplicaView } from '../../observation.ts';
import { currentLeaders } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * A new leader's high watermark may be too low until it reaches the start of its epoch. Until then the leader answers
 * OFFSET_NOT_AVAILABLE.
 */
export const trueHighWatermark: Invariant = {
  name: 'replication/true-high-watermark',
  // Limits of the check: only leaders whose broker has the newest registration; in a recovered log, only records
  // written since the election.
  sentence:
    'The established high watermark of a leader covers every acknowledged record and never decreases. Before a leader has established it, the leader reports no end offset to clients. After an unclean election, no log is recovered with a high watermark above the replicated records.',
  create() {
    const check = violationReporter(trueHighWatermark.name);
    /** The last view of each partition's leader. Current leaders never return to an earlier reign. */
    const last = new Map<string, ReplicaView>();
    return (observation) => {
      const { shortEnds, unfoundedHighWatermarks } = observation.ghost;
      check(shortEnds.length === 0, () => shortEnds.join('; '));
      check(unfoundedHighWatermarks.length === 0, () => unfoundedHighWatermarks.join('; '));
      for (const { key, replica, ghost } of currentLeaders(observation)) {
        const { brokerId, life, leaderEpoch } = replica;
        const reign = (): string => `${key} ${brokerId} ${life} ${leaderEpoch}`;
        const seen = last.get(key);
        const isSame = seen?.brokerId === brokerId && seen.life === life && seen.leaderEpoch === leaderEpoch;
        const before = isSame ? seen.highWatermark : 0;
        check(
          replica.highWatermark >= before,
          () => `${reign()}: high watermark from ${before} back to ${replica.highWatermark}`,
        );
        last.set(key, replica);
        const epochStart = replica.epochs.findLast(({ epoch }) => epoch === replica.leaderEpoch)?.startOffset;
        if (ghost === undefined || epochStart === undefined || replica.highWatermark < epochStart) continue;
        check(
          replica.highWatermark >= ghost.trueHighWatermark,
          () =>
            `${reign()}: high watermark ${replica.highWatermark}, but records up to ${ghost.trueHighWatermark} are acknowledged`,
        );
      }
    };
  },
};
