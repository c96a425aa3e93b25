import { allPartitions, isActive } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

/**
 * KIP-841. Kafka's TLA+ specification calls it ValidControllerState. The ISR becomes empty when its last member is
 * lost.
 */
export const isrIsActive: Invariant = {
  name: 'metadata/isr-is-active',
  sentence: 'No fenced, unknown or shutting-down broker is in an ISR.',
  create() {
    const check = violationReporter(isrIsActive.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { after } of tracker.next(observation)) {
        for (const state of allPartitions(after)) {
          for (const member of state.isr) {
            const broker = after.brokers.get(member);
            check(
              isActive(broker),
              () =>
                `${state.topicId}:${state.partition}: broker ${member} of isr ${state.isr} is ${broker ? (broker.fenced ? 'fenced' : 'shutting down') : 'unknown'}`,
            );
          }
        }
      }
    };
  },
};
