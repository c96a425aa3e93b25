import { counted } from '@moldau/base';
import type { TransactionDescription, TransactionListing } from '@moldau/client';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import { partialList } from '../../output/partial-list.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';

export async function listTransactions(context: Context): Promise<number> {
  const errors: JsonError[] = [];
  const items = await (await context.admin()).listTransactions(partialList(context, errors));
  const columns: readonly Column<TransactionListing>[] = [
    { header: 'ID', value: (each) => each.transactionalId },
    { header: 'STATE', value: (each) => each.state },
    { header: 'PRODUCER', value: (each) => each.producerId, right: true },
  ];
  return await context.show({ kind: 'TransactionList', items, columns, errors });
}

/** `TransactionDescription` with null for what is missing, as other lists have it. */
interface DescriptionRow extends Omit<TransactionDescription, 'startedMs'> {
  readonly startedMs: number | null;
}

const DESCRIPTION: readonly Column<DescriptionRow>[] = [
  { header: 'ID', value: (each) => each.transactionalId },
  { header: 'STATE', value: (each) => each.state },
  { header: 'STARTED', value: (each) => (each.startedMs === null ? '-' : timeText(each.startedMs)) },
  { header: 'TIMEOUT', value: (each) => `${each.timeoutMs} ms`, right: true },
  { header: 'PRODUCER', value: (each) => each.producerId, right: true },
  { header: 'EPOCH', value: (each) => each.producerEpoch, right: true },
  { header: 'COORDINATOR', value: (each) => each.coordinatorId, right: true },
  {
    header: 'PARTITIONS',
    value: ({ partitions }) => partitions.map(({ topic, partition }) => `${topic}/${partition}`).join(','),
  },
];

export async function describeTransaction(context: Context, transactionalId: string): Promise<number> {
  const found = await (await context.admin()).describeTransaction(transactionalId, context.call);
  const items = [{ ...found, startedMs: found.startedMs ?? null }];
  return await context.show({ kind: 'TransactionDescriptionList', items, columns: DESCRIPTION });
}

interface AbortedRow {
  readonly transactionalId: string;
}

const ABORTED: readonly Column<AbortedRow>[] = [{ header: 'ID', value: (each) => each.transactionalId }];

export async function abortTransaction(context: Context, transactionalId: string): Promise<number> {
  const kind = 'AbortedTransactionList';
  const admin = await context.admin();
  const { state, partitions } = await admin.describeTransaction(transactionalId, context.call);
  const what = `this aborts the transaction of ${transactionalId} (${state}, ${counted(partitions.length, 'partition')}) and stops its producer`;
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was aborted`);
    return await context.show({ kind, items: [], columns: ABORTED });
  }
  // An id without an open transaction is rejected below, without a question.
  if (state === 'Ongoing') await context.confirm(`${what}. This cannot be undone`);
  await admin.abortTransaction(transactionalId, context.call);
  return await context.show({ kind, items: [{ transactionalId }], columns: ABORTED });
}
