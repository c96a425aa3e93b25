import { inSyncMinimum, meetsMinimum, type PartitionState, partitionOf, type ReplicaState } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';
import { partitionsOf } from '../partition-state.ts';

/** KIP-455 says when a reassignment is complete, and KIP-966 how it may change the ISR. */
export const reassignmentKeepsCopies: Invariant = {
  name: 'metadata/reassignment-keeps-copies',
  // Limits of the check: those of `leader-was-eligible`; the last known leader does not exist here and is not counted.
  sentence:
    'The original replicas of a reassignment stay until all target replicas are in the ISR. A replica that a reassignment adds does not start in the ISR, and removing replicas does not shrink the ISR below min.insync.replicas or min.insync.zones.',
  create() {
    const check = violationReporter(reassignmentKeepsCopies.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { before: earlier, after, isSingle } of tracker.next(observation)) {
        if (earlier === undefined || !isSingle) continue;
        for (const { key: name, state } of partitionsOf(after)) {
          const before = partitionOf(earlier, state.topicId, state.partition);
          if (before === undefined || before === state) continue;
          const added = state.replicas
            .filter((replica) => !hasReplica(before, replica))
            .map(({ brokerId }) => brokerId);
          check(
            !added.some((brokerId) => state.isr.includes(brokerId) || state.elr.includes(brokerId)),
            () => `${name}: brokers ${added} were added and are already in isr ${state.isr} or elr ${state.elr}`,
          );
          const removed = before.replicas.filter((replica) => !hasReplica(state, replica));
          const given = removed.filter(({ brokerId }) => !before.addingReplicas.includes(brokerId));
          check(
            given.length === 0 || state.replicas.every(({ brokerId }) => state.isr.includes(brokerId)),
            () =>
              `${name}: brokers ${given.map(({ brokerId }) => brokerId)} were removed while only isr ${state.isr} is in sync`,
          );
          const lost = removed.filter(({ brokerId }) => before.isr.includes(brokerId) || before.elr.includes(brokerId));
          const minimum = inSyncMinimum(after, after.topics.get(state.topicId)?.name ?? '');
          check(
            lost.length === 0 || meetsMinimum(state.isr, state, minimum),
            () => `${name}: isr ${before.isr} and elr ${before.elr} shrank to isr ${state.isr}`,
          );
        }
      }
    };
  },
};

function hasReplica({ replicas }: PartitionState, { brokerId, incarnationId }: ReplicaState): boolean {
  return replicas.some((replica) => replica.brokerId === brokerId && replica.incarnationId === incarnationId);
}
