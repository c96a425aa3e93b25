import { currentLeaders } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { WitnessTracker } from './witness-tracker.ts';

export const partitionLeaderCompleteness: Invariant = {
  name: 'replication/leader-completeness',
  // Limits of the check: those of `true-high-watermark`.
  sentence: 'The leader of the newest epoch holds all records that were acknowledged or shown to a consumer.',
  create() {
    const check = violationReporter(partitionLeaderCompleteness.name);
    const tracker = new WitnessTracker();
    return (observation) => {
      for (const { key, broker, state, ghost } of currentLeaders(observation)) {
        if (ghost === undefined) continue;
        const log = observation.ghost.log(broker.brokerId, key);
        const lacking = tracker.lacking(log, ghost, observation.nowMs);
        check(
          lacking === undefined,
          () => `leader ${broker.brokerId} of ${key} in epoch ${state.leaderEpoch} ${lacking}`,
        );
      }
    };
  },
};
