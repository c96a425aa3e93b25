import { toBinary } from '../state/binary.ts';
import { pack } from '../stores/layout.ts';
import type { ByteEntry } from '../task/byte-store.ts';
import { bytesOf, EXCERPT_BYTES_MAX, type Excerpt, type Place } from './excerpt.ts';
import { type EncodedRange, isWithin } from './query-keys.ts';

const ZERO = Uint8Array.of(0);

/**
 * One page of a range, merged from the pages of all partitions. Its order is by key, and then by partition, because
 * several partitions of a processor's store may have the same key. It never holds more than it will return.
 */
export class RangePage {
  /** The first place that is not on this page. A partition may have unread rows from there on. */
  next: Place | undefined;
  readonly #range: EncodedRange;
  readonly #from: Place;
  readonly #limit: number;
  #rows: (Place & { readonly value: Uint8Array })[] = [];

  constructor(range: EncodedRange, from: Place, limit: number) {
    this.#range = range;
    this.#from = from;
    this.#limit = limit;
  }

  get entries(): ByteEntry[] {
    return this.#rows.map(({ key, value }) => [key, value]);
  }

  /** Returns the first key to read from a partition. */
  startIn(partition: number): Uint8Array {
    const key = partition < this.#from.partition ? pack(this.#from.key, ZERO) : this.#from.key;
    return toBinary(key) < toBinary(this.#range.start) ? this.#range.start : key;
  }

  add(partition: number, { entries, next }: Pick<Excerpt, 'entries' | 'next'>): void {
    // An instance of 0.3.0 reads past the end of the range.
    const added = entries.flatMap(([key, value]) => (isWithin(key, this.#range) ? { key, partition, value } : []));
    if (next !== undefined && isWithin(next, this.#range)) this.#endAt({ key: next, partition });
    const rows = [...this.#rows, ...added].sort(compare);
    let bytes = 0;
    const excess = rows.find(({ key, value }, index) => {
      bytes += bytesOf([[key, value]]);
      return index === this.#limit || (index > 0 && bytes > EXCERPT_BYTES_MAX);
    });
    if (excess !== undefined) this.#endAt(excess);
    this.#rows = rows.filter((row) => this.next === undefined || compare(row, this.next) < 0);
  }

  #endAt({ key, partition }: Place): void {
    if (this.next === undefined || compare({ key, partition }, this.next) < 0) this.next = { key, partition };
  }
}

function compare(left: Place, right: Place): number {
  return Buffer.compare(left.key, right.key) || left.partition - right.partition;
}
