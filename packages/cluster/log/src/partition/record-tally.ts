import type { Offset } from '@moldau/base';
import { type BatchHeader, batchEndOffset, isControl } from '@moldau/records';

/** The size of the batches in one stretch, and so of the read that counts the stretch again. */
export const STRETCH_BYTES: number = 4 * 1024 * 1024;

/** The number of records in a log. */
export interface RecordCount {
  /** An upper bound, unless `isExact` is true. */
  readonly records: number;
  readonly isExact: boolean;
  /** The share of the log's offsets whose batches have yet to be read for the count, from 0 to 1. */
  readonly unreadShare: number;
}

/** A range of offsets, `[start, end)`, that may have holes. */
export interface Stretch {
  readonly start: Offset;
  readonly end: Offset;
  /** The number of offsets without a record; undefined until the stretch is read. */
  readonly holes: number | undefined;
}

/**
 * Counts the records of a log. The count is kept in memory only. Every offset is a record, except for holes: markers of
 * transactions, and what compaction has removed. Only the ranges with holes (stretches) are kept, so most logs need
 * none. Appends are counted as they come. A stretch must be read if the log had it at its opening, if compaction has
 * rewritten it, or if a part of it is truncated or deleted.
 */
export class RecordTally {
  /** The stretches, in the order of their offsets. They do not overlap. */
  #stretches: Stretch[] = [];
  /**
   * Size of the batches since the start of the last stretch. Infinity if no more batches may be added to that stretch.
   */
  #lastBytes = Infinity;
  /**
   * The end of the batch that contains the log start, if it has holes. Its header does not say whether they lie before
   * or after the start.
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

  /** Called when the log has only the offsets `[start, end)` left. */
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
   * Counts the batches that were read from the start of an unread stretch, unless the stretch has changed meanwhile.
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

/** Returns the number of holes from an offset to the end of the batch that contains or follows it. */
function holesOf(header: BatchHeader, from: Offset): number {
  return Math.max(0, batchEndOffset(header) - from - (isControl(header) ? 0 : header.recordCount));
}

function unread(start: Offset, end: Offset): Stretch[] {
  return start < end ? [{ start, end, holes: undefined }] : [];
}
