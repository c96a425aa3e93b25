import { assert, type ControllerEpoch, type MetadataOffset, present } from '@moldau/base';

/** One committed entry as sent to followers. `bytes` is empty for an entry of the quorum itself. */
export interface CommittedEntry {
  readonly offset: MetadataOffset;
  readonly epoch: ControllerEpoch;
  readonly bytes: Uint8Array;
}

/** Entries kept for a broker that was briefly away. After a longer absence the broker takes a snapshot. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 16 * 1024 * 1024;

/** The newest committed entries, kept in memory for followers. Limited by count and bytes. */
export class CommittedLog {
  #entries: CommittedEntry[] = [];
  #bytes = 0;
  /** Position before the first entry. A follower at this position can continue from here. */
  #before: { readonly offset: MetadataOffset; readonly epoch: ControllerEpoch } = { offset: 0, epoch: 0 };

  /** Offset after the last entry. */
  get endOffset(): MetadataOffset {
    return this.#before.offset + this.#entries.length + 1;
  }

  append(entry: CommittedEntry): void {
    assert(entry.offset === this.endOffset, 'entries are appended without a gap', {
      offset: entry.offset,
      endOffset: this.endOffset,
    });
    this.#entries.push(entry);
    this.#bytes += entry.bytes.length;
    // Remove half at once, so that trimming costs little per entry.
    if (this.#entries.length > ENTRIES_MAX || this.#bytes > BYTES_MAX) this.#trim(Math.ceil(this.#entries.length / 2));
  }

  /** Empties the log after a snapshot replaced the image. */
  reset(before: { readonly offset: MetadataOffset; readonly epoch: ControllerEpoch }): void {
    this.#entries = [];
    this.#bytes = 0;
    this.#before = { offset: before.offset, epoch: before.epoch };
  }

  /** Returns the epoch of the entry at `offset`; undefined before the first position kept and after the last entry. */
  epochAt(offset: MetadataOffset): ControllerEpoch | undefined {
    if (offset === this.#before.offset) return this.#before.epoch;
    return this.#entries[offset - this.#before.offset - 1]?.epoch;
  }

  /** Returns the entry at `offset`, which must be held. */
  at(offset: MetadataOffset): CommittedEntry {
    return present(this.#entries[offset - this.#before.offset - 1], 'a committed entry');
  }

  #trim(count: number): void {
    const dropped = this.#entries.slice(0, count);
    this.#entries = this.#entries.slice(count);
    for (const { bytes } of dropped) this.#bytes -= bytes.length;
    this.#before = present(dropped.at(-1), 'a trimmed entry');
  }
}
