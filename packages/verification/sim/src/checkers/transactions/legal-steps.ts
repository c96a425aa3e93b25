import { type TransactionStep, transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

const NEXT: Readonly<Record<string, readonly string[]>> = {
  Empty: ['Empty', 'Ongoing', 'PrepareAbort'],
  Ongoing: ['Ongoing', 'PrepareCommit', 'PrepareAbort'],
  PrepareCommit: ['CompleteCommit'],
  PrepareAbort: ['CompleteAbort'],
  CompleteCommit: ['Empty', 'Ongoing', 'PrepareAbort'],
  CompleteAbort: ['Empty', 'Ongoing', 'PrepareAbort'],
};

export const legalSteps: Invariant = {
  name: 'transactions/legal-steps',
  sentence: 'A transactional id takes only legal steps, and the epoch of its producer never decreases.',
  create() {
    const check = violationReporter(legalSteps.name);
    const events = transactionEvents();
    const last = new Map<string, TransactionStep>();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        if (event.kind !== 'step') continue;
        const { transactionalId, state, producerId, producerEpoch } = event;
        const before = last.get(transactionalId);
        const from = before?.state ?? 'Empty';
        check(NEXT[from]?.includes(state) === true, () => `${transactionalId} goes from ${from} to ${state}`);
        check(
          before?.producerId !== producerId || before.producerEpoch <= producerEpoch,
          () => `${transactionalId} goes from epoch ${before?.producerEpoch} to ${producerEpoch}`,
        );
        last.set(transactionalId, event);
      }
    };
  },
};
