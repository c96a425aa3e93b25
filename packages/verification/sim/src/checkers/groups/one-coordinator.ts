import type { LeaderEpoch, NodeId } from '@moldau/base';
import { type Invariant, violationReporter } from '../checker.ts';
import { replicaOf } from '../partition-state.ts';

/**
 * A deposed broker that does not know it yet may answer for a moment, like any leader. Other checkers judge its
 * responses.
 */
export const oneCoordinator: Invariant = {
  name: 'groups/one-coordinator',
  sentence:
    'A broker coordinates groups only while it is the serving leader of their partition, in the epoch in which it loaded the partition. No two brokers do so in one epoch.',
  create() {
    const check = violationReporter(oneCoordinator.name);
    /** Maps each partition and epoch to the broker that answered in it. */
    const answered = new Map<string, Map<LeaderEpoch, NodeId>>();
    return ({ brokers }) => {
      for (const broker of brokers) {
        for (const { key, leaderEpoch, answers } of broker.coordinators) {
          if (!answers) continue;
          const { brokerId } = broker;
          const what = (): string => `broker ${brokerId} answers for the groups of ${key} in epoch ${leaderEpoch}`;
          const replica = replicaOf(broker, key);
          check(
            replica?.role === 'leader' && replica.serving && replica.leaderEpoch === leaderEpoch,
            () => `${what()}, but is ${replica?.role} in epoch ${replica?.leaderEpoch}`,
          );
          const byEpoch = answered.get(key) ?? new Map<LeaderEpoch, NodeId>();
          const other = byEpoch.get(leaderEpoch);
          check(other === undefined || other === brokerId, () => `${what()}, as broker ${other} did`);
          answered.set(key, byEpoch.set(leaderEpoch, brokerId));
        }
      }
    };
  },
};
