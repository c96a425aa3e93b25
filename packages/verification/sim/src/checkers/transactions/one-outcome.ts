import { type ProducerName, transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { CoordinatedTransactions, recordsOf } from './coordinated-transactions.ts';
import { PartitionTransactions } from './partition-transactions.ts';

export const oneOutcome: Invariant = {
  name: 'transactions/one-outcome',
  sentence:
    'Every partition of a transaction gets a marker with the outcome that the coordinator has decided, before the transaction is complete. A producer that is told an outcome is told this one, and a commit contains all its records.',
  create() {
    const check = violationReporter(oneOutcome.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    const coordinated = new CoordinatedTransactions();
    const writers = new Map<string, ProducerName>();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        coordinated.note(event);
        const ended = partitions.note(event);
        if (event.kind === 'batch') for (const { value } of event.records) writers.set(value, event);
        if (event.kind === 'marker' && ended !== undefined) {
          const decided = coordinated.get(ended)?.outcome;
          check(
            event.outcome === decided,
            () =>
              `${ended.key}: the transaction of producer ${ended.producerId} epoch ${ended.producerEpoch} gets ${event.outcome}, decided is ${decided}`,
          );
        } else if (event.kind === 'step' && event.state.startsWith('Complete')) {
          const producer = recordsOf(event);
          const left = [...(coordinated.get(producer)?.partitions ?? [])].find(
            (key) => partitions.isOpen(key, producer) && !ghost.isCondemned(key),
          );
          check(left === undefined, () => `${event.transactionalId} is in ${event.state}, but open in ${left}`);
        } else if (event.kind === 'ended') {
          // An aborted record may never have been written.
          const wrong = event.values.find((value) => {
            const writer = writers.get(value);
            const decided = writer && coordinated.get(writer)?.outcome;
            return decided !== event.outcome && (event.outcome === 'commit' || writer !== undefined);
          });
          check(wrong === undefined, () => `the producer of ${wrong} is told ${event.outcome}`);
        }
      }
    };
  },
};
