import { currentLeaders } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** ReplicationQuorumSuperset of Vanlightly's specification. */
export const replicationQuorumSuperset: Invariant = {
  name: 'replication/replication-quorum-superset',
  sentence:
    "The leader of the newest epoch waits for every member of the controllers' ISR. Without a pending proposal, its maximal ISR equals its ISR.",
  create() {
    const check = violationReporter(replicationQuorumSuperset.name);
    return (observation) => {
      for (const { key, state, replica } of currentLeaders(observation)) {
        const missing = state.isr.filter((member) => !replica.maximalIsr.includes(member));
        check(
          missing.length === 0,
          () => `leader ${state.leader} of ${key} does not wait for ${missing} of isr ${state.isr}`,
        );
        if (replica.proposing) continue;
        const same =
          replica.maximalIsr.length === replica.isr.length &&
          replica.isr.every((member) => replica.maximalIsr.includes(member));
        check(
          same,
          () =>
            `leader ${state.leader} of ${key} has no pending proposal, but its maximal ISR ${replica.maximalIsr} is not ${replica.isr}`,
        );
      }
    };
  },
};
