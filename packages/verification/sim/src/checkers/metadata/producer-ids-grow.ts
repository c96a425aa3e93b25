import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

export const producerIdsGrow: Invariant = {
  name: 'metadata/producer-ids-grow',
  sentence: 'The next free producer id never decreases, also when a quorum is recovered from metadata that is behind.',
  create() {
    const check = violationReporter(producerIdsGrow.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { before, after } of tracker.next(observation)) {
        check(
          before === undefined || after.nextProducerId >= before.nextProducerId,
          () => `the next producer id went from ${before?.nextProducerId} back to ${after.nextProducerId}`,
        );
      }
    };
  },
};
