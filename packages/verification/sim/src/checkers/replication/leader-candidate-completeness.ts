import { changedPartitions } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { WitnessTracker } from './witness-tracker.ts';

/** LeaderCandidateCompleteness of Vanlightly's TLA+ specification of Kafka's replication. */
export const leaderCandidateCompleteness: Invariant = {
  name: 'replication/leader-candidate-completeness',
  // Limits of the check: for a damaged disk, the content that its log claims to have.
  sentence:
    'Every running member of ISR and ELR holds all records that were acknowledged or shown to a consumer, and holds those of a `flushed` topic on its disk.',
  create() {
    const check = violationReporter(leaderCandidateCompleteness.name);
    const tracker = new WitnessTracker();
    return (observation) => {
      for (const { key, state, registered } of changedPartitions(observation)) {
        const ghost = observation.ghost.partition(key);
        if (ghost === undefined) continue;
        for (const { broker, replica } of registered) {
          if (!state.isr.includes(broker.brokerId) && !state.elr.includes(broker.brokerId)) continue;
          const log = observation.ghost.log(broker.brokerId, key);
          const lacking = tracker.lacking(log, ghost, observation.nowMs);
          check(
            lacking === undefined,
            () => `broker ${broker.brokerId} may lead ${key} (isr ${state.isr} elr ${state.elr}) but ${lacking}`,
          );
          check(
            !ghost.flushed || replica.flushedEnd >= ghost.trueHighWatermark,
            () =>
              `broker ${broker.brokerId} may lead ${key} (isr ${state.isr} elr ${state.elr}) but has flushed up to ${replica.flushedEnd}, not up to ${ghost.trueHighWatermark}`,
          );
        }
      }
    };
  },
};
