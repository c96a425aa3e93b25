import { changedGhosts } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const consistentRead: Invariant = {
  name: 'replication/consistent-read',
  // Limits of the check: covers what clients of the lasting topics read, and what leaders know to be replicated.
  sentence: 'Once a record was acknowledged or shown to a consumer, no other record appears at its offset.',
  create() {
    const check = violationReporter(consistentRead.name);
    return (observation) => {
      for (const { key, partition } of changedGhosts(observation)) {
        check(partition.conflicts.length === 0, () => `${key}: ${partition.conflicts.join('; ')}`);
      }
    };
  },
};
