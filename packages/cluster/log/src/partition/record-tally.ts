import type { Offset } from '@moldau/base';
import { type BatchHeader, batchEndOffset, isControl } from '@moldau/records';

/** Size of the batches of one stretch, and so of the read that counts it again. */
export const STRETCH_BYTES: number = 4 * 1024 * 1024;

/** The number of records in a log. */
export interface RecordCount {
  /** An upper bound, unless `isExact` is true. */
  readonly records: number;
  readonly isExact: boolean;
  /** The share of the log's offsets whose batches have yet to be read for the count, from 0 to 1. */
  readonly unreadShare: number;
}

/** The offsets `[start, end)`. */
export interface Stretch {
  readonly start: Offset;
  readonly end: Offset;
  /** Offsets without a record; undefined until the stretch is read. */
  readonly holes: number | undefined;
}

/**
 * Counts the records of a log in memory. Every offset is a record, except for holes: markers of transactions, and what
 * compaction has removed. Only stretches with holes are kept, so most logs need none. Appends are counted as they come. A
 * stretch must be read if the log had it at its opening, if compaction has rewritten it, or if a part of it is cut off.
 */
export class RecordTally {
  /** Ascending and disjoint. */
  #stretches: Stretch[] = [];
  /** Size of the batches since the start of the last stretch. Infinity if that takes no more. */
  #lastBytes = Infinity;
  /** End of a batch with holes in which the log starts. Its header does not tell on which side they are. */
  #unsureEnd = 0;

  /** Notes a batch that is appended to a log which ends at `from`. */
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

  /** The log has only these offsets left. */
  keep(start: Offset, end: Offset): void {
    const last = this.#stretches.at(-1);
    this.#stretches = this.#stretches.flatMap((each) =>
      each.start >= start && each.end <= end ? each : unread(Math.max(each.start, start), Math.min(each.end, end)),
    );
    if (this.#stretches.at(-1) !== last) this.#lastBytes = Infinity;
  }

  /** The log has these offsets, and nothing is known of them. */
  forget(start: Offset, end: Offset): void {
    this.#stretches = unread(start, end);
    this.#lastBytes = Infinity;
  }

  /** Returns the records of a log with these offsets, or an upper bound. */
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

  /** Takes the batches of a read from the start of an unread stretch, unless that has changed meanwhile. */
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

/** Returns the holes from an offset to the end of the batch that contains or follows it. */
function holesOf(header: BatchHeader, from: Offset): number {
  return Math.max(0, batchEndOffset(header) - from - (isControl(header) ? 0 : header.recordCount));
}

function unread(start: Offset, end: Offset): Stretch[] {
  return start < end ? [{ start, end, holes: undefined }] : [];
}
