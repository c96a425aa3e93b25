import { allPartitions, type PartitionState, partitionOf } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

export const epochsGrow: Invariant = {
  name: 'metadata/epochs-grow',
  // Limits of the check: those of `leader-was-eligible`.
  sentence:
    'Leader and partition epochs never decrease. Every change of a partition raises its partition epoch by one, and every change of its leader raises the leader epoch.',
  create() {
    const check = violationReporter(epochsGrow.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { before: earlier, after, isSingle } of tracker.next(observation)) {
        if (earlier === undefined) continue;
        for (const state of allPartitions(after)) {
          const before = partitionOf(earlier, state.topicId, state.partition);
          if (before === undefined || before === state) continue;
          const name = `${state.topicId}:${state.partition}`;
          const [from, to] = [before.partitionEpoch, state.partitionEpoch];
          check(
            state.leaderEpoch >= before.leaderEpoch,
            () => `${name}: leader epoch ${before.leaderEpoch} to ${state.leaderEpoch}`,
          );
          check(to >= from, () => `${name}: partition epoch ${from} to ${to}`);
          check(isSame(before, state) || to > from, () => `${name}: changed within partition epoch ${to}`);
          check(
            !isSingle || to <= from + 1,
            () => `${name}: one change raised the partition epoch from ${from} to ${to}`,
          );
          check(
            before.leader === state.leader || state.leaderEpoch > before.leaderEpoch,
            () => `${name}: leader changed within epoch ${state.leaderEpoch}`,
          );
        }
      }
    };
  },
};

function isSame(left: PartitionState, right: PartitionState): boolean {
  return (
    left.leader === right.leader &&
    left.leaderEpoch === right.leaderEpoch &&
    String(left.isr) === String(right.isr) &&
    String(left.elr) === String(right.elr) &&
    String(left.addingReplicas) === String(right.addingReplicas) &&
    String(left.removingReplicas) === String(right.removingReplicas) &&
    left.replicas.map(replicaName).join() === right.replicas.map(replicaName).join()
  );
}

function replicaName({ brokerId, directoryId, incarnationId }: PartitionState['replicas'][number]): string {
  return `${brokerId}/${directoryId}/${incarnationId}`;
}
