import { assert, type LeaderEpoch, NO_LEADER_EPOCH, type Offset } from '@moldau/base';

/** A leader epoch, and the offset from which its leader wrote the log. */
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
   * The leader epochs with their start offsets. The array is replaced and never changed, so a checkpoint needs no copy.
   * It grows with `concat`, which reserves no memory for further entries.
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
    // Remove epochs without records before the order is checked: such an epoch may be newer than the one that begins
    // now.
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
   * end. If all known epochs are newer, returns `epoch` with the start of the oldest one. Returns undefined when the
   * log has no epochs, or when `epoch` is newer than the latest one.
   */
  endOffsetFor(epoch: LeaderEpoch, logEnd: Offset): { epoch: LeaderEpoch; endOffset: Offset } | undefined {
    if (epoch > this.latest) return undefined;
    let found: EpochEntry | undefined;
    for (const entry of this.#entries) {
      if (entry.epoch > epoch) {
        // If this log has no records of the requested epoch or an older one, the caller's records of that epoch end
        // where this log begins.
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

  /** Drops the epochs below a new log start offset. The epoch that contains that offset stays, and now begins there. */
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
