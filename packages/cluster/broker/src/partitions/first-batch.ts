import type { Offset } from '@moldau/base';
import type { PartitionLog } from '@moldau/log';
import { parseBatchHeader } from '@moldau/records';

/**
 * Finds the start of the batch that contains the log start offset. Records can be deleted up to any offset, but batches
 * stay whole. A new replica of this log begins at the start of the batch, since it cannot append a part of one.
 */
export class FirstBatch {
  readonly #log: PartitionLog;
  /** The log start offset of the last search, and its result. */
  #start: Offset = -1;
  #base: Offset = -1;

  constructor(log: PartitionLog) {
    this.#log = log;
  }

  get isKnown(): boolean {
    const { startOffset, endOffset } = this.#log;
    return startOffset === 0 || startOffset === endOffset || startOffset === this.#start;
  }

  /** The start of the first batch if it is known, otherwise the log start offset. */
  get offset(): Offset {
    const { startOffset } = this.#log;
    return startOffset === this.#start ? this.#base : startOffset;
  }

  /** Called when other batches may get the offsets of the known one. */
  forget(): void {
    this.#start = -1;
  }

  /**
   * Finds the first batch, if necessary on the disk. The log start offset may move meanwhile, so the result may be
   * outdated again. @throws RequestError
   */
  async find(): Promise<void> {
    const { startOffset, endOffset } = this.#log;
    const { parts } = await this.#log.read(startOffset, { maxBytes: 1, end: endOffset, minOneBatch: true });
    const [first] = parts;
    this.#base = first === undefined ? startOffset : Math.min(startOffset, parseBatchHeader(first).baseOffset);
    this.#start = startOffset;
  }
}
