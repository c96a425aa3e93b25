import { type Invariant, violationReporter } from '../checker.ts';

export const noGarbageRemains: Invariant = {
  name: 'tier/no-garbage-remains',
  // Limits of the check: those that exist when the faults end; not if the deletion of a topic has failed.
  sentence: 'Objects and cluster manifests to which nothing refers are deleted.',
  create() {
    const check = violationReporter(noGarbageRemains.name);
    return ({ ghost }) => {
      const { garbage } = ghost.bucket.overdue;
      check(garbage.length === 0, () => `nothing refers to ${garbage.join(', ')}`);
    };
  },
};
