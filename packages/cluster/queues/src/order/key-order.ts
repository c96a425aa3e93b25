import { crc32c, type Offset } from '@moldau/base';
import { xxhash32 } from '@moldau/records';
import { withHeldRecords } from '../delays/delayed-runs.ts';
import type { RecordRuns } from '../runs/record-runs.ts';
import { isFinished, type RecordState } from '../runs/record-state.ts';
import { countBelow, hasOffset } from '../runs/waiting-records.ts';

// `share.order=key`. The unfinished records of each key form a list, and all but its first record are held in their runs.
// A record leaves the list when its end is stored: before that, a failover would deliver it again, after its successor.
//
// The lists are not stored. A new leader reads the keys of all unfinished records again, in order, and delivers only as
// far as it has read.

/**
 * Number of held records at which a partition stops reading. It bounds how far the partition looks past keys with a
 * backlog.
 */
const HELD_MAX = 250_000;
/** Estimated memory of a {@link Link} with its entries in both maps. */
export const LINK_BYTES = 170;

/** A record that has a key. */
export interface KeyedRecord {
  readonly offset: Offset;
  /** See {@link keyHash}. */
  readonly key: number;
}

/** An unfinished record in the list of its key. */
interface Link extends KeyedRecord {
  earlier: Link | undefined;
  later: Link | undefined;
}

/** Records `[first, end)` that are finished, and the number of the change that will store this. */
interface FinishedRange {
  readonly first: Offset;
  readonly end: Offset;
  readonly change: number;
}

/** Returns a hash of 53 bits. A collision is harmless: the records of both keys then wait for each other. */
export function keyHash(key: Uint8Array): number {
  return (xxhash32(key) >>> 0) * 2 ** 21 + (crc32c(key) >>> 11);
}

export class KeyOrder {
  readonly #runs: RecordRuns<RecordState>;
  /** The unfinished records with keys, in the order of their offsets. */
  readonly #links = new Map<Offset, Link>();
  readonly #lastOfKey = new Map<number, Link>();
  #unsaved: FinishedRange[] = [];
  /** The finished records whose keys were not read, until they are stored. Any later record may have such a key. */
  #unsavedWithoutKeys: FinishedRange[] = [];
  #end: Offset = 0;

  constructor(runs: RecordRuns<RecordState>) {
    this.#runs = runs;
  }

  /** The offset below which the keys of all unfinished records are known. */
  get end(): Offset {
    this.#end = Math.max(this.#end, this.#runs.startOffset);
    for (const run of this.#runs.within(this.#end)) {
      if (!isFinished(run.state)) break;
      this.#end = run.end;
    }
    return this.#end;
  }

  /** The offset from which no record may be delivered, because it is unknown whether it is the first of its key. */
  get deliverableEnd(): Offset {
    return this.#unsavedWithoutKeys.reduce((end, { first }) => Math.min(end, first), this.end);
  }

  get isFull(): boolean {
    return this.#links.size - this.#lastOfKey.size >= HELD_MAX;
  }

  get bytes(): number {
    return this.#links.size * LINK_BYTES;
  }

  /** Returns the record to deliver or to read next. @param ready the record that would be next without an order */
  next(ready: Offset | undefined): Offset | undefined {
    const { end, deliverableEnd } = this;
    if (ready !== undefined && ready < deliverableEnd) return ready;
    if (deliverableEnd < end || this.isFull) return undefined;
    return end < this.#runs.endOffset ? end : ready;
  }

  /**
   * Adds the keys of `[first, end)`, which the runs know already. Ignores them if there are unknown keys before them.
   *
   * @param change the number of the change that stores the runs of held records
   */
  read({ first, end }: Pick<FinishedRange, 'first' | 'end'>, records: readonly KeyedRecord[], change: number): void {
    const from = this.end;
    if (first > from || end <= from) return;
    const held: Offset[] = [];
    let at = 0;
    for (const { end: runEnd, state } of this.#runs.within(from, end)) {
      for (let each = records[at]; each !== undefined && each.offset < runEnd; each = records[++at]) {
        const isOpen = state.waiting === undefined ? !isFinished(state) : hasOffset(state.waiting.offsets, each.offset);
        if (each.offset >= from && isOpen && this.#append(each).earlier !== undefined) held.push(each.offset);
      }
    }
    this.#end = end;
    this.#mark(held, { isHeld: true, change });
  }

  /** Notes records that will not be delivered again once their change is stored. */
  finished(ending: FinishedRange): void {
    this.#unsaved.push(ending);
    if (ending.end > this.#end) this.#unsavedWithoutKeys.push(ending);
  }

  /** Frees the records whose predecessors have ended with this change or an earlier one. */
  stored(change: number): void {
    const ended: Offset[] = [];
    for (const { first, end } of this.#unsaved.filter((each) => each.change <= change)) {
      // A purge can finish far more records than there are links.
      if (end - first <= this.#links.size) for (let offset = first; offset < end; offset++) ended.push(offset);
      else for (const offset of this.#links.keys()) if (first <= offset && offset < end) ended.push(offset);
    }
    this.#unsaved = this.#unsaved.filter((each) => each.change > change);
    this.#unsavedWithoutKeys = this.#unsavedWithoutKeys.filter((each) => each.change > change);
    this.#remove(ended);
  }

  /** Forgets the records below the start of the log, except those that members still have. */
  logStartsAt(start: Offset): void {
    this.#end = Math.max(this.#end, start);
    const deleted: Offset[] = [];
    for (const offset of this.#links.keys()) {
      if (offset >= start) break;
      if (this.#runs.at(offset)?.state.kind !== 'acquired') deleted.push(offset);
    }
    this.#remove(deleted);
  }

  /** Frees all records, when the group gives up its order. */
  freeAll(): void {
    this.#mark([...this.#links.keys()], { isHeld: false, change: 0 });
  }

  #append({ offset, key }: KeyedRecord): Link {
    const earlier = this.#lastOfKey.get(key);
    const link: Link = { offset, key, earlier, later: undefined };
    if (earlier !== undefined) earlier.later = link;
    this.#lastOfKey.set(key, link);
    this.#links.set(offset, link);
    return link;
  }

  #remove(offsets: readonly Offset[]): void {
    const freed: Offset[] = [];
    for (const offset of offsets) {
      const link = this.#links.get(offset);
      if (link === undefined) continue;
      const { key, earlier, later } = link;
      this.#links.delete(offset);
      if (earlier !== undefined) earlier.later = later;
      if (later !== undefined) later.earlier = earlier;
      else if (earlier !== undefined) this.#lastOfKey.set(key, earlier);
      else this.#lastOfKey.delete(key);
      if (earlier === undefined && later !== undefined) freed.push(later.offset);
    }
    freed.sort((left, right) => left - right);
    this.#mark(freed, { isHeld: false, change: 0 });
  }

  /** Holds or frees records in their runs. @param offsets in order */
  #mark(offsets: readonly Offset[], to: { readonly isHeld: boolean; readonly change: number }): void {
    for (let at = countBelow(offsets, this.#runs.startOffset); at < offsets.length; ) {
      // Each change may join runs, so the next one is looked up again.
      const run = this.#runs.at(offsets[at] ?? 0);
      if (run === undefined) return;
      const { runs, count } = withHeldRecords(run, offsets, { ...to, at });
      this.#runs.set(runs);
      at += count;
    }
  }
}
