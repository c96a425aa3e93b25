import { type BrokerState, isActive } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';
import { newlyDemoted } from './new-demotions.ts';

/** A later fencing of a healthy broker may raise the share, so only the moment of a demotion is judged. */
export const fewAreDemoted: Invariant = {
  name: 'metadata/few-are-demoted',
  // Limits of the check: not if the entries between two checks were compacted.
  sentence: 'After a demotion, at most half of the failure domains with an active broker have an active demoted one.',
  create() {
    const check = violationReporter(fewAreDemoted.name);
    const tracker = new ImageTracker();
    return (observation) => {
      const domainsOf = (brokers: readonly BrokerState[]): number =>
        new Set(brokers.map(({ brokerId }) => observation.ghost.units.get(brokerId) ?? brokerId)).size;
      for (const step of tracker.next(observation)) {
        if (!step.isSingle || newlyDemoted(step).length === 0) continue;
        const active = [...step.after.brokers.values()].filter((broker) => isActive(broker));
        const demoted = active.filter(({ demotion }) => demotion !== undefined);
        check(
          2 * domainsOf(demoted) <= domainsOf(active),
          () =>
            `brokers ${demoted.map(({ brokerId }) => brokerId)} of ${active.map(({ brokerId }) => brokerId)} are demoted`,
        );
      }
    };
  },
};
