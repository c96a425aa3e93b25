import { NO_LEADER, type NodeId } from '@moldau/base';
import { allPartitions, isActive, isReassigning, isReplicaOffline, partitionOf, unelectedOf } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

/** Prevents KAFKA-19522, in which a fenced last known leader was elected. */
export const leaderWasEligible: Invariant = {
  name: 'metadata/leader-was-eligible',
  // Limits of the check: if the entries between two checks were compacted, only the result is judged.
  sentence:
    'A leader is in the ISR. It was elected while unfenced, from the ISR, from the ELR, or from the replicas whose joining of the ISR completed a reassignment or relieved a leader that is demoted or has a sick link to another replica. The first leader after the recovery of a quorum is elected by its log. Any other replica is elected only in an unclean election that an operator requested, and only while no member of ISR or ELR is alive.',
  create() {
    const check = violationReporter(leaderWasEligible.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { before: earlier, after, isSingle } of tracker.next(observation)) {
        for (const state of allPartitions(after)) {
          if (state.leader === NO_LEADER) continue;
          const name = `${state.topicId}:${state.partition}`;
          check(state.isr.includes(state.leader), () => `${name}: leader ${state.leader} is not in isr ${state.isr}`);
          const before = earlier && partitionOf(earlier, state.topicId, state.partition);
          if (before === undefined || before.leaderEpoch === state.leaderEpoch) continue;
          check(
            after.brokers.get(state.leader)?.fenced === false,
            () => `${name}: broker ${state.leader} was elected while fenced`,
          );
          if (!isSingle) continue;
          // `leader-candidate-completeness` judges the log of such a leader.
          if (earlier && unelectedOf(earlier, before)) continue;
          // The entry that adds the last replica to the ISR completes a reassignment, and may elect a member that has
          // just joined.
          const hasJoined = isReassigning(before) && !isReassigning(state) && state.isr.includes(state.leader);
          // So does the entry with which a leader adds a healthy replica, if that leader stays in the ISR, and is demoted or
          // at the other end of a demoted replica's link.
          const demotionOf = (id: NodeId) => after.brokers.get(id)?.demotion;
          const isHindered =
            demotionOf(before.leader) !== undefined ||
            before.replicas.some(({ brokerId }) => demotionOf(brokerId)?.peerIds.includes(before.leader));
          const hasRelieved = isHindered && state.isr.includes(before.leader);
          const eligible = [...before.isr, ...before.elr];
          if (eligible.includes(state.leader) || hasJoined || hasRelieved) continue;
          check(
            observation.ghost.uncleanAsked.has(name),
            () => `${name}: leader ${state.leader} was elected from outside isr ${before.isr} and elr ${before.elr}`,
          );
          const living = eligible.filter((id) => isActive(after.brokers.get(id)) && !isReplicaOffline(before, id));
          check(
            living.length === 0,
            () => `${name}: leader ${state.leader} was elected uncleanly while ${living} lived`,
          );
        }
      }
    };
  },
};
