import type { ProducerId } from '@moldau/base';
import { type BatchHeader, isControl, isTransactional } from '@moldau/records';
import type { AbortedTransaction } from '../segment/aborted-transactions.ts';

/** Tells which batches of one segment belong to aborted transactions. Batches must be looked up in the log's order. */
export class AbortedBatches {
  /** The aborted transactions of each producer, from the newest to the oldest. */
  readonly #transactions = new Map<ProducerId, AbortedTransaction[]>();

  constructor(transactions: readonly AbortedTransaction[]) {
    // Store the transactions in reverse order, so that `has` can pop the oldest one.
    for (const each of [...transactions].reverse()) {
      const same = this.#transactions.get(each.producerId);
      if (same === undefined) this.#transactions.set(each.producerId, [each]);
      else same.push(each);
    }
  }

  has(header: BatchHeader): boolean {
    if (!isTransactional(header) || isControl(header)) return false;
    const transactions = this.#transactions.get(header.producerId) ?? [];
    let next = transactions.at(-1);
    for (; next !== undefined && next.markerOffset < header.baseOffset; next = transactions.at(-1)) transactions.pop();
    return next !== undefined && next.firstOffset <= header.baseOffset;
  }
}

/**
 * Finds the markers whose transactions have no batch left. A batch without its marker would look like an open
 * transaction, so a compaction removes a marker only after all batches of its transaction. The caller must pass the
 * batches in the order of the log.
 */
export class EmptiedTransactions {
  /** The producers that have a kept transactional batch whose marker the compaction has not reached yet. */
  readonly #remaining = new Set<ProducerId>();

  /** Records a batch that the compaction keeps. */
  keep(header: BatchHeader): void {
    if (isTransactional(header) && !isControl(header)) this.#remaining.add(header.producerId);
  }

  /** Returns whether the transaction that this marker ends has no batch left. */
  isEmptied({ producerId }: BatchHeader): boolean {
    return !this.#remaining.delete(producerId);
  }
}
