import { type Invariant, violationReporter } from '../checker.ts';

export const uploadsCatchUp: Invariant = {
  name: 'tier/uploads-catch-up',
  // Limits of the check: checked on the healed cluster, which has 40 s; commits of groups from the last 5 s of these
  // may be unsaved.
  sentence:
    'All replicated records reach a saved manifest. With local.retention.bytes=0, all replicas then evict them.',
  create() {
    const check = violationReporter(uploadsCatchUp.name);
    return ({ ghost }) => {
      const { uploads } = ghost.bucket.overdue;
      check(uploads.length === 0, () => uploads.join('; '));
    };
  },
};
