import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

const INTERNAL_PREFIX = '__';
/** The default of the brokers. Every world has at least as many. */
const REPLICATION_FACTOR = 3;

export const internalTopicsAreReplicated: Invariant = {
  name: 'metadata/internal-topics-are-replicated',
  sentence: 'The topics of the coordinators have three replicas, whatever metadata the broker had that created them.',
  create() {
    const check = violationReporter(internalTopicsAreReplicated.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { after } of tracker.next(observation)) {
        for (const { name, partitions } of after.topics.values()) {
          if (!name.startsWith(INTERNAL_PREFIX)) continue;
          for (const { partition, replicas } of partitions) {
            const count = replicas.length;
            check(count >= REPLICATION_FACTOR, () => `${name}/${partition} has the replication factor ${count}`);
          }
        }
      }
    };
  },
};
