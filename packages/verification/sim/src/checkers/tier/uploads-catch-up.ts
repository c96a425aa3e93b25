import { type Invariant, violationReporter } from '../checker.ts';

export const uploadsCatchUp: Invariant = {
  name: 'tier/uploads-catch-up',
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
