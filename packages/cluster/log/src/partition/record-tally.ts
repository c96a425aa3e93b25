import type { Offset } from '@moldau/base';
import { type BatchHeader, batchEndOffset, isControl } from '@moldau/records';

/**
 * The size of the batches that are counted together as one {@link Stretch}. Counting them again takes one read of this
 * size.
 */
export const STRETCH_BYTES: number = 4 * 1024 * 1024;

/** The number of records in a log. */
export interface RecordCount {
  /** The number of records if `isExact` is true, and otherwise an upper bound. */
  readonly records: number;
  readonly isExact: boolean;
  /** The share of the log's offsets whose batches have yet to be read for the count, from 0 to 1. */
  readonly unreadShare: number;
}

/** A range of offsets, `[start, end)`, in which some offsets may have no record. */
export interface Stretch {
  readonly start: Offset;
  readonly end: Offset;
  /** The number of offsets in the range that have no record; undefined until its batches are read. */
  readonly holes: number | undefined;
}

/**
 * Counts the records of a log, in memory only. Every offset is a record, except for holes: transaction markers, and
 * records that compaction has removed. Only the ranges that may have holes (stretches) are stored, so most logs need
 * none. Appends are counted as they come. A range must be read to count it if it existed when the log was opened, if
 * compaction has rewritten it, or if a part of it is truncated or deleted.
 */
export class RecordTally {
  /** The ranges of the log in which offsets may have no record, in order. They do not overlap. */
  #stretches: Stretch[] = [];
  /** The size of the batches since the start of the last range in `#stretches`; Infinity if that range may not grow. */
  #lastBytes = Infinity;
  /**
   * The end of the batch that contains the log start offset, if records are missing from that batch. Its header does
   * not say whether they lay before or after the start, so the count is not exact while the start is below this offset.
   */
  #unsureEnd = 0;

  /** Counts a batch that is appended to a log which ends at `from`. */
  observe(header: BatchHeader, from: Offset): void {
    this.#lastBytes += header.sizeBytes;
    const holes = holesOf(header, from);
    if (holes === 0) return;
    const last = this.#lastBytes < STRETCH_BYTES ? this.#stretches.pop() : undefined;
    if (last === undefined) this.#lastBytes = 0;
    this.#stretches.push({
      start: last?.start ?? from,
      end: batchEndOffset(header),
      holes: (last?.holes ?? 0) + holes,
    });
  }

  /** Called after a truncation or deletion that leaves the log only the offsets `[start, end)`. */
  keep(start: Offset, end: Offset): void {
    const last = this.#stretches.at(-1);
    this.#stretches = this.#stretches.flatMap((each) =>
      each.start >= start && each.end <= end ? each : unread(Math.max(each.start, start), Math.min(each.end, end)),
    );
    if (this.#stretches.at(-1) !== last) this.#lastBytes = Infinity;
  }

  /** Forgets all counts, and marks the log's offsets `[start, end)` as unread. */
  forget(start: Offset, end: Offset): void {
    this.#stretches = unread(start, end);
    this.#lastBytes = Infinity;
  }

  /** Returns the number of records in a log with these offsets, or an upper bound. */
  count(logStart: Offset, logEnd: Offset): RecordCount {
    const offsets = logEnd - logStart;
    let [records, unreadCount] = [offsets, 0];
    for (const { start, end, holes } of this.#stretches) {
      if (holes === undefined) unreadCount += end - start;
      else records -= holes;
    }
    return {
      records,
      isExact: unreadCount === 0 && logStart >= this.#unsureEnd,
      unreadShare: unreadCount / Math.max(offsets, 1),
    };
  }

  get firstUnread(): Stretch | undefined {
    return this.#stretches.find(({ holes }) => holes === undefined);
  }

  /**
   * Counts the batches that were read from the start of an uncounted range. Does nothing if the range has changed
   * meanwhile.
   */
  read(stretch: Stretch, headers: readonly BatchHeader[]): void {
    const index = this.#stretches.indexOf(stretch);
    if (index < 0) return;
    const { start } = stretch;
    const [first] = headers;
    if (first !== undefined && first.baseOffset < start && holesOf(first, first.baseOffset) > 0)
      this.#unsureEnd = batchEndOffset(first);
    let [end, holes] = headers.length === 0 ? [stretch.end, stretch.end - start] : [start, 0];
    for (const header of headers) [end, holes] = [batchEndOffset(header), holes + holesOf(header, end)];
    this.#stretches.splice(index, 1, ...(holes === 0 ? [] : [{ start, end, holes }]), ...unread(end, stretch.end));
  }
}

/** Returns the number of offsets without a record from `from` to the end of the batch that contains or follows it. */
function holesOf(header: BatchHeader, from: Offset): number {
  return Math.max(0, batchEndOffset(header) - from - (isControl(header) ? 0 : header.recordCount));
}

function unread(start: Offset, end: Offset): Stretch[] {
  return start < end ? [{ start, end, holes: undefined }] : [];
}
