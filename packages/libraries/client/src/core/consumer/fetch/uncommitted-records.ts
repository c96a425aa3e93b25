import type { LeaderEpoch, Offset } from '@moldau/base';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import type { PartitionReader, Place } from './partition-reader.ts';

interface Span {
  /** Position before the first record; undefined after a seek, which the consumer never undoes. */
  start: Place | undefined;
  end: Offset;
  /** Whether the open transaction has an offset after all of the records. */
  isStaged: boolean;
}

/** Uncommitted records of a partition that the member has lost or given up. Whoever gets it reads them again. */
export interface LostRecords extends PartitionName {
  /** Whether the partition has come back, and the application has got a record or has set the position since. */
  isResumed: boolean;
  isStaged: boolean;
}

/**
 * Records that the application has received by iterating over the consumer, and that are not committed. The application
 * may have results of any of them, so a commit is complete only if it covers them all. A reader lives as long as the
 * member has its partition without a break.
 */
export class UncommittedRecords {
  readonly #spans = new Map<PartitionReader, Span>();
  /** By partition. */
  readonly #orphans = new Map<string, LostRecords>();

  /** Uncommitted records that no commit can cover any more. */
  get orphans(): readonly LostRecords[] {
    return [...this.#orphans.values()].filter(({ isStaged }) => !isStaged);
  }

  get isEmpty(): boolean {
    return this.#spans.size === 0;
  }

  has(reader: PartitionReader): boolean {
    return this.#spans.has(reader);
  }

  /** The loop has got the records from this position up to that of the reader. */
  handedOut(reader: PartitionReader, offset: Offset, leaderEpoch: LeaderEpoch): void {
    const span = this.#spans.get(reader);
    if (span?.start === undefined) {
      this.#spans.set(reader, { start: { offset, leaderEpoch }, end: reader.position, isStaged: false });
      this.#resumed(reader);
    } else {
      span.end = reader.position;
      span.isStaged = false;
    }
  }

  /** The loop gets the records from this offset on again. */
  putBack(reader: PartitionReader, offset: Offset): void {
    const span = this.#spans.get(reader);
    if (span?.start === undefined) return;
    if (span.start.offset < offset) span.end = offset;
    else this.#spans.delete(reader);
  }

  sought(reader: PartitionReader): void {
    const span = this.#spans.get(reader);
    if (span !== undefined) span.start = undefined;
    this.#resumed(reader);
  }

  removed(reader: PartitionReader): void {
    const span = this.#spans.get(reader);
    if (span === undefined) return;
    this.#spans.delete(reader);
    const { topic, partition } = reader;
    const key = partitionKey(reader);
    const isStaged = span.isStaged && this.#orphans.get(key)?.isStaged !== false;
    this.#orphans.set(key, { topic, partition, isResumed: false, isStaged });
  }

  /** The open transaction gets this offset. */
  staged(reader: PartitionReader, place: Place): void {
    const span = this.#spans.get(reader);
    if (span !== undefined) span.isStaged = isCovered(span, place);
  }

  transactionEnded(isCommitted: boolean): void {
    for (const span of this.#spans.values()) span.isStaged = false;
    for (const [key, orphans] of this.#orphans) {
      if (isCommitted && orphans.isStaged) this.#orphans.delete(key);
      orphans.isStaged = false;
    }
  }

  committed(reader: PartitionReader, place: Place): void {
    const span = this.#spans.get(reader);
    if (span === undefined) return;
    if (isCovered(span, place)) this.#spans.delete(reader);
    else if (place.offset > (span.start?.offset ?? Infinity)) span.start = place;
  }

  forgetOrphans(): void {
    this.#orphans.clear();
  }

  /** Forgets all records. Returns the position before them in each partition. */
  clear(): ReadonlyMap<PartitionReader, Place> {
    const starts = new Map<PartitionReader, Place>();
    for (const [reader, { start }] of this.#spans) if (start !== undefined) starts.set(reader, start);
    this.#spans.clear();
    this.#orphans.clear();
    return starts;
  }

  #resumed(reader: PartitionReader): void {
    const orphans = this.#orphans.size > 0 ? this.#orphans.get(partitionKey(reader)) : undefined;
    if (orphans !== undefined) orphans.isResumed = true;
  }
}

function isCovered({ start, end }: Span, { offset }: Place): boolean {
  return start === undefined || offset >= end;
}
