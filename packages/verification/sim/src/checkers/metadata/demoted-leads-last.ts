import { allPartitions, isActive, isReplicaOffline } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

export const demotedLeadsLast: Invariant = {
  name: 'metadata/demoted-leads-last',
  // Limits of the check: members of the ELR are not considered.
  sentence: 'A demoted broker leads no partition whose ISR has an active member that is neither demoted nor offline.',
  create() {
    const check = violationReporter(demotedLeadsLast.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { after } of tracker.next(observation)) {
        const isDemoted = (brokerId: number): boolean => after.brokers.get(brokerId)?.demotion !== undefined;
        for (const state of allPartitions(after)) {
          if (!isDemoted(state.leader)) continue;
          const healthy = state.isr.filter(
            (id) => isActive(after.brokers.get(id)) && !isDemoted(id) && !isReplicaOffline(state, id),
          );
          check(
            healthy.length === 0,
            () => `${state.topicId}:${state.partition}: the demoted broker ${state.leader} leads beside ${healthy}`,
          );
        }
      }
    };
  },
};
