import type { ReadRecord } from './check-history.ts';
import { RecordTable } from './record-table.ts';

interface Place {
  readonly partition: number;
  readonly offset: number;
}

/** Receives violations that the order of the log alone reveals. */
type Report = (kind: 'duplicate' | 'disorder', message: string) => void;

/** The first position of each record in the final read. */
export class LogIndex {
  /** Two tables of numbers instead of objects, because there are millions of records. */
  readonly #partitions = new RecordTable<number>();
  readonly #offsets = new RecordTable<number>();
  readonly #count: number;

  constructor(read: Iterable<ReadRecord>, report: Report) {
    const lastOfKey = new Map<string, number>();
    const lastOffset = new Map<number, bigint>();
    let count = 0;
    for (const { partition, offset, key, sequence } of read) {
      count++;
      const before = lastOffset.get(partition);
      if (before !== undefined && offset <= before) {
        report('disorder', `partition ${partition} has offset ${offset} after ${before}`);
      }
      lastOffset.set(partition, offset);
      const first = this.placeOf(key, sequence);
      if (first) {
        const places = `${first.partition}:${first.offset} and ${partition}:${offset}`;
        report('duplicate', `${key}#${sequence} is at ${places}`);
        continue;
      }
      this.#partitions.set(key, sequence, partition);
      this.#offsets.set(key, sequence, Number(offset));
      const last = lastOfKey.get(key) ?? -1;
      if (sequence < last)
        report('disorder', `${key}#${sequence} at ${partition}:${offset} comes after ${key}#${last}`);
      else lastOfKey.set(key, sequence);
    }
    this.#count = count;
  }

  /** Number of records read, including duplicates. */
  get count(): number {
    return this.#count;
  }

  placeOf(key: string, sequence: number): Place | undefined {
    const partition = this.#partitions.get(key, sequence);
    const offset = this.#offsets.get(key, sequence);
    return partition === undefined || offset === undefined ? undefined : { partition, offset };
  }

  forEach(visit: (key: string, sequence: number, place: Place) => void): void {
    this.#partitions.forEach((key, sequence, partition) => {
      visit(key, sequence, { partition, offset: this.#offsets.get(key, sequence) ?? 0 });
    });
  }
}
