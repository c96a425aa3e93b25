import { assert, type ControllerEpoch, type MetadataOffset } from '@moldau/base';
import { type Entry, entryBytes, type LogPosition } from './entry.ts';

/**
 * Log entries in memory. Snapshots bound their number.
 *
 *          base          base + 1 ... handedOut     handedOut + 1 ... last
 *     position only      given to storage           waiting for the next persist
 *
 * The base is the position of a compacted entry, or (0, 0), the position before the first entry.
 */
export class RaftLog {
  #base: LogPosition;
  #entries: Entry[] = [];
  #handedOutIndex: MetadataOffset;
  #truncatedFrom: MetadataOffset | undefined;

  constructor(base: LogPosition, entries: readonly Entry[]) {
    this.#base = base;
    for (const entry of entries) this.append(entry);
    this.#handedOutIndex = this.lastIndex;
  }

  get base(): LogPosition {
    return this.#base;
  }

  get lastIndex(): MetadataOffset {
    return this.#base.index + this.#entries.length;
  }

  get last(): LogPosition {
    return this.#entries.at(-1) ?? this.#base;
  }

  /** Returns undefined before the base and after the last entry. */
  termAt(index: MetadataOffset): ControllerEpoch | undefined {
    return index === this.#base.index ? this.#base.term : this.#entries[index - this.#base.index - 1]?.term;
  }

  entryAt(index: MetadataOffset): Entry | undefined {
    return this.#entries[index - this.#base.index - 1];
  }

  /** Returns entries `[from, to)`, limited to `bytesMax`; returns at least one if the range is not empty. */
  slice(from: MetadataOffset, to: MetadataOffset, bytesMax: number): Entry[] {
    assert(from > this.#base.index, 'the requested entries are in the log', { from, base: this.#base.index });
    const picked: Entry[] = [];
    let bytes = 0;
    for (let index = from; index < to && index <= this.lastIndex; index++) {
      const entry = this.#entries[index - this.#base.index - 1];
      assert(entry !== undefined, 'the log has no gaps', { index });
      bytes += entryBytes(entry);
      if (picked.length > 0 && bytes > bytesMax) break;
      picked.push(entry);
    }
    return picked;
  }

  append(entry: Entry): void {
    assert(entry.index === this.lastIndex + 1, 'entries are appended without a gap', {
      index: entry.index,
      last: this.lastIndex,
    });
    assert(entry.term >= this.last.term, 'terms do not decrease along the log', {
      term: entry.term,
      last: this.last.term,
    });
    this.#entries.push(entry);
  }

  /** Drops the entry at `index` and all after it. */
  truncateFrom(index: MetadataOffset): void {
    assert(index > this.#base.index && index <= this.lastIndex, 'a truncation starts within the log', {
      index,
      last: this.lastIndex,
    });
    this.#entries.length = index - this.#base.index - 1;
    if (index > this.#handedOutIndex) return;
    this.#handedOutIndex = index - 1;
    this.#truncatedFrom = Math.min(index, this.#truncatedFrom ?? index);
  }

  /** Returns the truncation and the entries that storage has not received yet, and marks them as handed out. */
  takeUnpersisted(): { readonly truncateFrom: MetadataOffset | undefined; readonly append: readonly Entry[] } {
    const truncateFrom = this.#truncatedFrom;
    const append = this.#entries.slice(this.#handedOutIndex - this.#base.index);
    this.#truncatedFrom = undefined;
    this.#handedOutIndex = this.lastIndex;
    return { truncateFrom, append };
  }

  /** Removes the entries up to and including `index`, which a snapshot covers. */
  compactTo(index: MetadataOffset): void {
    const term = this.termAt(index);
    assert(term !== undefined && index <= this.#handedOutIndex, 'compacted entries are in the log and in storage', {
      index,
    });
    this.#entries.splice(0, index - this.#base.index);
    this.#base = { index, term };
  }

  /** Returns the lowest base that keeps at most `entriesMax` entries and `bytesMax` bytes up to `index`. */
  baseFor(index: MetadataOffset, kept: { readonly entriesMax: number; readonly bytesMax: number }): MetadataOffset {
    const lowest = Math.max(this.#base.index, index - kept.entriesMax);
    let bytes = 0;
    for (let at = index; at > lowest; at--) {
      const entry = this.entryAt(at);
      assert(entry !== undefined, 'the log has no gaps', { at });
      bytes += entryBytes(entry);
      if (bytes > kept.bytesMax) return at;
    }
    return lowest;
  }

  /** Replaces the log by a snapshot that ends at this position. */
  reset({ index, term }: LogPosition): void {
    this.#base = { index, term };
    this.#entries = [];
    this.#handedOutIndex = index;
    this.#truncatedFrom = undefined;
  }

  /**
   * Returns the last position at or before `index` whose term is at most `term`: the last one at which this log may
   * agree with a log that has (`index`, `term`). Leader and follower skip whole terms this way.
   */
  lastPositionWithin(index: MetadataOffset, term: ControllerEpoch): LogPosition {
    for (let at = Math.min(index, this.lastIndex); at > this.#base.index; at--) {
      const found = this.termAt(at);
      if (found !== undefined && found <= term) return { index: at, term: found };
    }
    return this.#base;
  }
}
