import type { NodeId } from '@moldau/base';
import { type ClusterImage, topicMinInsyncReplicas } from '@moldau/metadata';
import type { Ghost } from '../../ghost/ghost.ts';
import type { ReplicaView } from '../../observation.ts';
import { changedPartitions } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** The units come from the ghost, and are counted here, so that no mistake of the product can hide itself. */
export const unitCountsOnce: Invariant = {
  name: 'replication/unit-counts-once',
  // Limits of the check: only in seeds with units; the minimum is the one in the leader's metadata.
  sentence:
    'Only a reassignment gives a unit two replicas of a partition: one that it adds, and one that it removes. While both are in the ISR, the high watermark advances only if the ISR meets min.insync.replicas without one of them.',
  create() {
    const check = violationReporter(unitCountsOnce.name);
    /** The high watermark of each reign whose ISR was in too few units at the last look. */
    const frozen = new Map<string, number>();
    return (observation) => {
      const { ghost } = observation;
      if (ghost.units.size === 0) return;
      for (const { key, state, registered } of changedPartitions(observation)) {
        for (const others of [state.addingReplicas, state.removingReplicas]) {
          const ids = state.replicas.map(({ brokerId }) => brokerId).filter((id) => !others.includes(id));
          check(countUnits(ghost, ids) === ids.length, () => `${key}: two of the replicas ${ids} are in one unit`);
        }
        for (const { broker, replica } of registered) {
          const { brokerId, life, leaderEpoch, highWatermark, isr } = replica;
          const reign = `${key} ${brokerId} ${life} ${leaderEpoch}`;
          if (replica.role !== 'leader' || !lacksUnits(ghost, replica, broker.image)) {
            frozen.delete(reign);
            continue;
          }
          const before = frozen.get(reign) ?? highWatermark;
          check(
            highWatermark === before,
            () => `${reign}: high watermark from ${before} to ${highWatermark}, but isr ${isr} is in too few units`,
          );
          frozen.set(reign, highWatermark);
        }
      }
    };
  },
};

/** Whether a leader's ISR has two shards of a unit, and too few units for the minimum in the leader's metadata. */
function lacksUnits(ghost: Ghost, { topicId, partition, isr }: ReplicaView, image: ClusterImage): boolean {
  const topic = image.topics.get(topicId);
  const state = topic?.partitions[partition];
  if (topic === undefined || state === undefined) return false;
  const factor = state.replicas.length - state.addingReplicas.length;
  return countUnits(ghost, isr) < Math.min(isr.length, factor, topicMinInsyncReplicas(image, topic.name));
}

function countUnits({ units }: Ghost, brokerIds: readonly NodeId[]): number {
  return new Set(brokerIds.map((id) => (units.has(id) ? `unit ${units.get(id)}` : `broker ${id}`))).size;
}
