import { transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { CoordinatedTransactions } from './coordinated-transactions.ts';
import { PartitionTransactions } from './partition-transactions.ts';

export const knownToCoordinator: Invariant = {
  name: 'transactions/known-to-coordinator',
  // Limits of the check: with the old protocol, several transactions share an epoch, and any of them counts.
  sentence: 'A transaction has records only in partitions that its coordinator has added to it before.',
  create() {
    const check = violationReporter(knownToCoordinator.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    const coordinated = new CoordinatedTransactions();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        coordinated.note(event);
        const begun = partitions.note(event);
        if (event.kind !== 'batch' || begun === undefined) continue;
        const { key, producerId, producerEpoch, firstOffset } = begun;
        check(
          coordinated.get(begun)?.partitions.has(key) === true,
          () => `producer ${producerId} epoch ${producerEpoch} begins a transaction in ${key} at ${firstOffset}`,
        );
      }
    };
  },
};
