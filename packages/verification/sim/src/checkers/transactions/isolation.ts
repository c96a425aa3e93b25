import type { TransactionalRead } from '../../ghost/transaction-history.ts';
import { transactionEvents } from '../../ghost/transaction-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { PartitionTransactions } from './partition-transactions.ts';

export const isolation: Invariant = {
  name: 'transactions/isolation',
  // Limits of the check: compares each response with the replicated log; a reader skips aborted records as Kafka's
  // consumer does.
  sentence:
    'A reader with read_committed gets all records of committed transactions and no others, and stops before the first open transaction. A reader with read_uncommitted gets all replicated records.',
  create() {
    const check = violationReporter(isolation.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    return ({ ghost }) => {
      for (const event of events(ghost.transactions)) {
        partitions.note(event);
        if (event.kind !== 'read') continue;
        const reader = `${event.key}: a reader with read_${event.isCommittedOnly ? '' : 'un'}committed`;
        const { visible, open } = expected(partitions, event);
        check(
          open === undefined || !event.isCommittedOnly,
          () => `${reader} passes the open transaction at ${open}, up to ${event.to}`,
        );
        const got = event.records.map(({ offset, value }) => `${offset} ${value}`);
        const wrong = [
          ...got.filter((each) => !visible.has(each)),
          ...[...visible].filter((each) => !got.includes(each)),
        ];
        check(
          wrong.length === 0 && got.length === visible.size,
          () =>
            `${reader} gets [${got.join(', ')}] in [${event.from}, ${event.to}), expected [${[...visible].join(', ')}]`,
        );
      }
    };
  },
};

function expected(
  partitions: PartitionTransactions,
  { key, isCommittedOnly, from, to }: TransactionalRead,
): { readonly visible: ReadonlySet<string>; readonly open: number | undefined } {
  const visible = new Set<string>();
  let open: number | undefined;
  for (const { firstOffset, batches, marker } of partitions.of(key)) {
    if (firstOffset >= to) break;
    if (marker === undefined) open ??= firstOffset;
    if (isCommittedOnly && marker?.outcome !== 'commit') continue;
    for (const { offset, value } of batches.flatMap(({ records }) => records)) {
      if (from <= offset && offset < to) visible.add(`${offset} ${value}`);
    }
  }
  return { visible, open };
}
