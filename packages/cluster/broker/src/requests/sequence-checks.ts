import type { Offset } from '@moldau/base';
import { type BatchHeader, isTransactional, type RecordBatches } from '@moldau/records';
import type { Partition } from '../partitions/partition.ts';
import { duplicateRejection } from './foreign-duplicates.ts';
import { aheadOfDeposed } from './leadership.ts';
import type { ProduceRejection } from './record-rules.ts';
import type { RequestContext } from './request-context.ts';
import { foreignTransactionRejection, type TransactionAsk } from './transaction-starts.ts';

// The log judges a batch by its producer's id and sequence alone. That can mislead in two cases: this leader may be
// deposed, or a mirror may have copied the batches of another cluster's producer with the same id.

/** Returns what the producer is told of a batch that the log has rejected. */
export function explainRejection(
  context: RequestContext,
  ask: TransactionAsk,
  partition: Partition,
  header: BatchHeader | undefined,
  rejection: ProduceRejection,
): ProduceRejection | Promise<ProduceRejection> {
  if (rejection.code !== 'OUT_OF_ORDER_SEQUENCE_NUMBER') return rejection;
  const outOfOrder = { ...rejection, ...aheadOfDeposed(partition) };
  if (!mayBeForeign(partition, header) || !isTransactional(header)) return outOfOrder;
  return foreignTransactionRejection(context, partition, header, ask).then((foreign) => foreign ?? outOfOrder);
}

/** Checks that a batch which the log takes for a duplicate is one. Returns no promise if there is no doubt. */
export function verifyDuplicate(
  context: RequestContext,
  partition: Partition,
  { batches, bytes }: RecordBatches,
  stored: { readonly baseOffset: Offset; readonly endOffset: Offset },
): Promise<ProduceRejection | undefined> | undefined {
  if (!mayBeForeign(partition, batches[0]?.header)) return undefined;
  return duplicateRejection(context, partition, bytes, stored);
}

function mayBeForeign({ foreignIdEnd }: Partition, header: BatchHeader | undefined): header is BatchHeader {
  return header !== undefined && header.producerId < foreignIdEnd;
}
