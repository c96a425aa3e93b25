import { changedGhosts } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const evictedIsUploaded: Invariant = {
  name: 'tier/evicted-is-uploaded',
  sentence:
    'A log of a tiered partition starts at most at the stable end of the saved manifest, or where retention or a request has deleted.',
  create() {
    const check = violationReporter(evictedIsUploaded.name);
    return (observation) => {
      for (const { key, partition } of changedGhosts(observation)) {
        if (partition.tierId === '') continue;
        const { legalStart, safeEnd } = partition;
        for (const [brokerId, { startOffset }] of observation.ghost.logsOf(key)) {
          check(
            startOffset <= Math.max(legalStart, safeEnd),
            () =>
              `the log of ${key} on broker ${brokerId} starts at ${startOffset}; it is saved below ${safeEnd}, and deleted below ${legalStart}`,
          );
        }
      }
    };
  },
};
