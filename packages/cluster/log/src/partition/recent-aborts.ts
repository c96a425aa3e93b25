import type { Offset } from '@moldau/base';
import { type AbortedTransaction, addTouching, countBelow, type OffsetRange } from '../segment/aborted-transactions.ts';

/**
 * The transactions that were aborted most recently: those that no file contains yet, and those whose markers are in the
 * tail. So a read from memory finds all that it needs here.
 */
export class RecentAborts {
  /** The aborted transactions, in the order of their markers. */
  #transactions: AbortedTransaction[];
  /** All transactions with a marker at or above this offset are here. */
  #startOffset: Offset;
  /** The files contain all transactions with a marker below this offset. */
  #savedEnd: Offset;

  /** @param savedEnd the files contain all transactions with a marker below this offset */
  constructor(transactions: readonly AbortedTransaction[], savedEnd: Offset) {
    this.#transactions = [...transactions];
    this.#startOffset = savedEnd;
    this.#savedEnd = savedEnd;
  }

  get startOffset(): Offset {
    return this.#startOffset;
  }

  add(transaction: AbortedTransaction): void {
    this.#transactions.push(transaction);
  }

  /** See {@link addTouching}. */
  addTouching(range: OffsetRange, found: AbortedTransaction[]): void {
    if (this.#transactions.length > 0) addTouching(this.#transactions, range, found);
  }

  /** Returns the transactions that no file contains. */
  unsaved(): readonly AbortedTransaction[] {
    return this.#transactions.slice(countBelow(this.#transactions, this.#savedEnd));
  }

  /** Called when the files contain all markers below `endOffset`. Forgets those that are not in the tail. */
  saved(endOffset: Offset, memoryStart: Offset): void {
    this.#savedEnd = endOffset;
    const start = Math.min(endOffset, memoryStart);
    if (start <= this.#startOffset) return;
    this.#startOffset = start;
    this.#transactions.splice(0, countBelow(this.#transactions, start));
  }

  /** Forgets all transactions, because the log is emptied and starts at this offset. */
  reset(offset: Offset): void {
    this.#transactions = [];
    this.#startOffset = offset;
    this.#savedEnd = offset;
  }

  truncateTo(endOffset: Offset): void {
    this.#transactions.length = countBelow(this.#transactions, endOffset);
    this.#startOffset = Math.min(this.#startOffset, endOffset);
    this.#savedEnd = Math.min(this.#savedEnd, endOffset);
  }
}
