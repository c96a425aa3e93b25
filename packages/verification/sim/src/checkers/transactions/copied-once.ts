import { topicPartitionKey } from '@moldau/base';
import { transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { PartitionTransactions } from './partition-transactions.ts';

/** The value of a copy names the partition and the offset of its input. */
const COPY = /^copy of (\d+)@(\d+)$/;

export const copiedOnce: Invariant = {
  name: 'transactions/copied-once',
  sentence:
    'A program that commits its input offsets in the transactions of its output has exactly one committed output for each committed input, in order.',
  create() {
    const check = violationReporter(copiedOnce.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    /** Maps an input partition to the offset of the last record that was copied. */
    const copied = new Map<string, number>();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        const ended = partitions.note(event);
        if (event.kind !== 'marker' || event.outcome !== 'commit') continue;
        const topicId = event.key.slice(0, event.key.lastIndexOf(':'));
        for (const { value } of ended?.batches.flatMap(({ records }) => records) ?? []) {
          const [, partition, offset] = COPY.exec(value) ?? [];
          if (partition === undefined) continue;
          const input = topicPartitionKey(topicId, Number(partition));
          const last = copied.get(input) ?? -1;
          const next = nextCommitted(partitions, input, last);
          check(next === Number(offset), () => `${input}: after ${last}, ${offset} is copied, expected ${next}`);
          copied.set(input, Number(offset));
        }
      }
    };
  },
};

/** Returns the offset of the first committed record above `last`. */
function nextCommitted(partitions: PartitionTransactions, key: string, last: number): number {
  const offsets = partitions
    .of(key)
    .filter(({ marker }) => marker?.outcome === 'commit')
    .flatMap(({ batches }) => batches.flatMap(({ records }) => records.map(({ offset }) => offset)));
  return Math.min(...offsets.filter((offset) => offset > last));
}
