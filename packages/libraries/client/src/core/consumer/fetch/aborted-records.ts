import type { AbortedTransaction } from '@moldau/proto';
import {
  type BatchHeader,
  batchEndOffset,
  isAbortMarker,
  isControl,
  isTransactional,
  readBatchRecords,
} from '@moldau/records';

/**
 * Finds the records of aborted transactions in a response. A transaction begins at its first offset, and ends with the
 * next marker of its producer.
 */
export class AbortedRecords {
  readonly #begins: readonly AbortedTransaction[];
  readonly #open = new Set<number>();
  #next = 0;

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#begins = [...aborted].sort((left, right) => left.firstOffset - right.firstOffset);
  }

  /**
   * Whether the batch belongs to an aborted transaction. Must be called for each batch of the response, in order.
   *
   * @throws MalformedBytesError
   */
  include(batch: Uint8Array, header: BatchHeader): boolean {
    if (this.#begins.length === 0) return false;
    for (let begun = this.#begins[this.#next]; begun !== undefined && begun.firstOffset < batchEndOffset(header); ) {
      this.#open.add(begun.producerId);
      begun = this.#begins[++this.#next];
    }
    if (!this.#open.has(header.producerId)) return false;
    if (isControl(header) && isAbort(batch, header)) this.#open.delete(header.producerId);
    return isTransactional(header) && !isControl(header);
  }
}

function isAbort(batch: Uint8Array, header: BatchHeader): boolean {
  const [marker] = readBatchRecords(batch, header);
  return marker !== undefined && isAbortMarker(marker);
}
