import { type BatchHeader, isTransactional } from '@moldau/records';
import type { AbortedTransaction } from './aborted-transactions.ts';

/** Whether a batch belongs to one of these aborted transactions. */
export function isAborted(header: BatchHeader, transactions: readonly AbortedTransaction[]): boolean {
  if (!isTransactional(header)) return false;
  const { producerId, baseOffset } = header;
  return transactions.some((each) => {
    return each.producerId === producerId && each.firstOffset <= baseOffset && baseOffset < each.markerOffset;
  });
}
