import type { PartitionReader, Place } from './partition-reader.ts';

/** A record that a run has taken from its partition. */
export interface TakenRecord {
  readonly reader: PartitionReader;
  /** Position before the record. */
  readonly before: Place;
  /** Whether commits may include it. */
  isProcessed: boolean;
  /** Whether the handler needs the partition. The member gives it up only afterwards. */
  isBusy: boolean;
  /** Whether the partition was lost or has another position since. */
  isDropped: boolean;
}

/**
 * Records of one partition that `consumer.run` has taken, in order. Handlers may finish in any order, but a group
 * commits one offset per partition. So the records after the first unprocessed one stay here until that one is
 * processed.
 */
export class TakenRecords {
  readonly #records: TakenRecord[] = [];

  get count(): number {
    return this.#records.length;
  }

  /** Position below which all records are processed; undefined if all taken ones are. */
  get place(): Place | undefined {
    return this.#records.find(({ isProcessed }) => !isProcessed)?.before;
  }

  get isBusy(): boolean {
    return this.#records.some(({ isBusy }) => isBusy);
  }

  add(record: TakenRecord): void {
    this.#records.push(record);
  }

  /** Removes the records that need no attention. Must be called after a record has changed. */
  trim(): void {
    for (let first = this.#records[0]; first?.isProcessed && !first.isBusy; first = this.#records[0]) {
      this.#records.shift();
    }
  }

  /** The partition was lost or has another position. */
  drop(): void {
    for (const record of this.#records) record.isDropped = true;
  }

  /** The application has committed this offset itself, so the records below count as processed. */
  processedUpTo({ offset }: Place): void {
    for (const record of this.#records) if (record.before.offset < offset) record.isProcessed = true;
    this.trim();
  }
}
