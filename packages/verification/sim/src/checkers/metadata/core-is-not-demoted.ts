import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';
import { newlyDemoted } from './new-demotions.ts';

export const coreIsNotDemoted: Invariant = {
  name: 'metadata/core-is-not-demoted',
  // Limits of the check: only in seeds with lasting faults; not a broker that the faults of links single out for two
  // witnesses, such as both roles of another machine.
  sentence:
    'While the only faults are outside a healthy core, no broker of the core is demoted, except as one end of a single bad link.',
  create() {
    const check = violationReporter(coreIsNotDemoted.name);
    const tracker = new ImageTracker();
    return (observation) => {
      const { blameless, linkEnds } = observation.ghost;
      for (const { brokerId, demotion } of tracker.next(observation).flatMap(newlyDemoted)) {
        const isLinkEnd = demotion?.part === 'link' && linkEnds.has(brokerId);
        check(isLinkEnd || !blameless.has(brokerId), () => `broker ${brokerId} is demoted: ${demotion?.evidence}`);
      }
    };
  },
};
