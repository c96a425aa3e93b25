import { transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const nothingHangs: Invariant = {
  name: 'transactions/nothing-hangs',
  // Limits of the check: checked on the healed cluster.
  sentence:
    'Every transaction ends, at the latest after its timeout, and the last stable offset reaches the high watermark.',
  create() {
    const check = violationReporter(nothingHangs.name);
    const events = transactionEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions))
        check(event.kind !== 'hanging', () => (event.kind === 'hanging' ? event.what : ''));
    };
  },
};
