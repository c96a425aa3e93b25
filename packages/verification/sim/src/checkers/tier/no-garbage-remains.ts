import { type Invariant, violationReporter } from '../checker.ts';

export const noGarbageRemains: Invariant = {
  name: 'tier/no-garbage-remains',
  sentence: 'Objects and cluster manifests to which nothing refers are deleted.',
  create() {
    const check = violationReporter(noGarbageRemains.name);
    return ({ ghost }) => {
      const { garbage } = ghost.bucket.overdue;
      check(garbage.length === 0, () => `nothing refers to ${garbage.join(', ')}`);
    };
  },
};
