import { assert, type LeaderEpoch, NO_LEADER_EPOCH, type Offset } from '@moldau/base';

/** The leader of this epoch wrote the log from this offset on. */
export interface EpochEntry {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

/**
 * The leader epochs of the log and their start offsets (KIP-101, KIP-279). Two replicas compare them to find where
 * their logs diverge. Epochs and start offsets strictly increase. An epoch without records leaves no entry once the
 * next one begins.
 */
export class EpochHistory {
  /**
   * The entries. The array is replaced and never changed, so a checkpoint needs no copy. It grows with `concat`, which
   * reserves no memory for further entries.
   */
  #entries: readonly EpochEntry[] = [];

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  /** The latest leader epoch; -1 when the log has none. */
  get latest(): LeaderEpoch {
    return this.#entries.at(-1)?.epoch ?? NO_LEADER_EPOCH;
  }

  /** Begins an epoch at this offset. Removes epochs that start at or after it, since they have no records left. */
  begin(epoch: LeaderEpoch, startOffset: Offset): void {
    if (epoch === this.latest) return;
    // Truncate before the comparison: an epoch that began here without appending may be newer than the one that
    // appended.
    this.truncateTo(startOffset);
    if (epoch === this.latest) return;
    assert(epoch > this.latest, 'epochs in a log increase', { epoch, latest: this.latest });
    this.#entries = this.#entries.concat({ epoch, startOffset });
  }

  /** Records the epoch of a batch at this offset. Before the batch, the log ended at `logEnd`. */
  observe(epoch: LeaderEpoch, offset: Offset, logEnd: Offset): void {
    if (this.epochAt(offset) === epoch) return;
    // An epoch that began at the log end and has no records must be removed, even if a gap separates it from the batch.
    this.truncateTo(logEnd);
    this.begin(epoch, offset);
  }

  /**
   * Returns the largest known epoch at or below `epoch` and its end offset: the start of the next epoch, or the log
   * end. undefined when the log has no epoch at or below it, or when `epoch` is newer than the latest one.
   */
  endOffsetFor(epoch: LeaderEpoch, logEnd: Offset): { epoch: LeaderEpoch; endOffset: Offset } | undefined {
    if (epoch > this.latest) return undefined;
    let found: EpochEntry | undefined;
    for (const entry of this.#entries) {
      if (entry.epoch > epoch) {
        // No records of the requested epoch or an older one are left here: the caller's records of it end where this
        // log begins.
        return { epoch: found?.epoch ?? epoch, endOffset: entry.startOffset };
      }
      found = entry;
    }
    return found === undefined ? undefined : { epoch: found.epoch, endOffset: logEnd };
  }

  /** Returns the epoch of the record at this offset; -1 when it is unknown. */
  epochAt(offset: Offset): LeaderEpoch {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? NO_LEADER_EPOCH;
  }

  /** Removes the epochs that start at or after the new log end. */
  truncateTo(endOffset: Offset): void {
    const count = this.#entries.findLastIndex((entry) => entry.startOffset < endOffset) + 1;
    if (count < this.#entries.length) this.#entries = this.#entries.slice(0, count);
  }

  /** Moves the log start. The epoch that covers it stays and now begins there. */
  advanceStart(startOffset: Offset): void {
    const covering = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
    if (covering < 0) return;
    const epoch = this.#entries[covering]?.epoch ?? NO_LEADER_EPOCH;
    this.#entries = this.#entries.toSpliced(0, covering + 1, { epoch, startOffset });
  }

  replaceWith(entries: readonly EpochEntry[]): void {
    this.#entries = [...entries];
  }
}
