import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';
import { newlyDemoted } from './new-demotions.ts';

/** No trial of `npm run sim -- --grid` blames short flaps on a healthy end more often. */
const MISJUDGED_MAX = 1;

export const coreIsNotDemoted: Invariant = {
  name: 'metadata/core-is-not-demoted',
  // Limits of the check: only in seeds with lasting faults; not a broker that the faults of links single out for two
  // witnesses, such as both roles of another machine.
  sentence:
    'While the only faults are outside a healthy core, no broker of the core is demoted, except as one end of a single bad link, or once as the healthy end of a link with short flaps.',
  create() {
    const check = violationReporter(coreIsNotDemoted.name);
    const tracker = new ImageTracker();
    let misjudgedCount = 0;
    return (observation) => {
      const { blameless, linkEnds, brieflyFlapping } = observation.ghost;
      for (const { brokerId, demotion } of tracker.next(observation).flatMap(newlyDemoted)) {
        const isForLink = demotion?.part === 'link';
        if (!blameless.has(brokerId) || (isForLink && linkEnds.has(brokerId))) continue;
        const isForFlaps = isForLink && demotion.peerIds.every((id) => brieflyFlapping.has(id));
        misjudgedCount++;
        check(
          isForFlaps && misjudgedCount <= MISJUDGED_MAX,
          () => `broker ${brokerId} is demoted: ${demotion?.evidence}`,
        );
      }
    };
  },
};
