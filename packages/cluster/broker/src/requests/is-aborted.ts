import type { AbortedTransaction } from '@moldau/log';
import { type BatchHeader, isTransactional } from '@moldau/records';

/** Whether a batch belongs to one of these aborted transactions. */
export function isAborted(header: BatchHeader, transactions: readonly AbortedTransaction[]): boolean {
  if (!isTransactional(header)) return false;
  const { producerId, baseOffset } = header;
  return transactions.some((each) => {
    return each.producerId === producerId && each.firstOffset <= baseOffset && baseOffset < each.markerOffset;
  });
}
