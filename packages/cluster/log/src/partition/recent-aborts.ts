import type { Offset } from '@moldau/base';
import { type AbortedTransaction, addTouching, countBelow, type OffsetRange } from '../segment/aborted-transactions.ts';

/**
 * The transactions that were aborted most recently: those that no `.aborted` file lists yet, and those whose markers
 * are among the log's batches in memory. So a read from memory needs no file to find its aborted transactions.
 */
export class RecentAborts {
  /** The aborted transactions, in the order of their markers. */
  #transactions: AbortedTransaction[];
  /** This object has all aborted transactions whose markers are at or above this offset. */
  #startOffset: Offset;
  /** The `.aborted` files list all aborted transactions whose markers are below this offset. */
  #savedEnd: Offset;

  /** @param savedEnd the `.aborted` files list all aborted transactions whose markers are below this offset */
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

  /** Adds the recently aborted transactions that may have records in the range to `found`. */
  addTouching(range: OffsetRange, found: AbortedTransaction[]): void {
    if (this.#transactions.length > 0) addTouching(this.#transactions, range, found);
  }

  /** Returns the aborted transactions that no `.aborted` file lists yet. */
  unsaved(): readonly AbortedTransaction[] {
    return this.#transactions.slice(countBelow(this.#transactions, this.#savedEnd));
  }

  /**
   * Called when the `.aborted` files list all aborted transactions with markers below `endOffset`. Forgets those of
   * them whose markers are no longer in the log's memory, which begins at `memoryStart`.
   */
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
