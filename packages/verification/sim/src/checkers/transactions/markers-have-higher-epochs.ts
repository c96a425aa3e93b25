import { transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { PartitionTransactions } from './partition-transactions.ts';

/** The marker of one transaction can then not end the next one. */
export const markersHaveHigherEpochs: Invariant = {
  name: 'transactions/markers-have-higher-epochs',
  sentence:
    'The marker that ends a transaction has a higher producer epoch than its records, unless the producer ends its transactions with the old protocol.',
  create() {
    const check = violationReporter(markersHaveHigherEpochs.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    const keepsEpoch = new Set<string>();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        if (event.kind === 'ending' && event.keepsEpoch) keepsEpoch.add(`${event.producerId} ${event.producerEpoch}`);
        const ended = partitions.note(event);
        if (event.kind !== 'marker' || ended === undefined) continue;
        const { key, producerId, producerEpoch } = ended;
        check(
          event.producerEpoch > producerEpoch || keepsEpoch.has(`${producerId} ${producerEpoch}`),
          () => `${key}: a marker of epoch ${event.producerEpoch} ends producer ${producerId} epoch ${producerEpoch}`,
        );
      }
    };
  },
};
