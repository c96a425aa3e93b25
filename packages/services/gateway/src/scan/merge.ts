/**
 * Puts the matches of all partitions into the order of their timestamps, and knows what is left to read. Each partition
 * keeps the order of its offsets. A match is taken when no other partition can have an earlier one: each has reached a
 * later match, or was read past that time. A range shrinks only by what was taken or counted, so the cursor is exact.
 */
import type { RecordParts } from '../decode/frame.ts';
import type { Cursor, Range } from './cursor.ts';
import { type FilterResult, VERDICT } from './filter/thread-messages.ts';
import { FILTER_ERRORS_SHOWN_MAX } from './limits.ts';
import type { Chunk } from './range-reader.ts';
import { bytesStartAt, offsetAt, partsAt, releasePack, timestampAt } from './record-pack.ts';
import type { FilterError } from './shapes.ts';

export type JudgedChunk = Chunk & FilterResult;

/** A record that passed the filters. */
export interface Match extends RecordParts {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
}

interface PartitionQueue {
  readonly partition: number;
  start: number;
  end: number;
  /** The current chunk. Its record at `index` is a match. */
  chunk: JudgedChunk | undefined;
  index: number;
  /** The time of that match, or without a chunk that of the last record; negated if the newest come first. */
  rank: number;
}

export class Merge {
  readonly counts = { records: 0, bytes: 0, matches: 0, dropped: 0, errors: 0 };
  readonly #cursor: Cursor;
  readonly #step: 1 | -1;
  readonly #queues = new Map<number, PartitionQueue>();
  #errors: FilterError[] = [];

  constructor(cursor: Cursor) {
    this.#cursor = cursor;
    this.#step = cursor.order === 'newest' ? -1 : 1;
    for (const range of cursor.ranges)
      this.#queues.set(range.partition, { ...range, chunk: undefined, index: 0, rank: -Infinity });
  }

  get cursor(): Cursor {
    const ranges = [...this.#queues.values()].map(({ partition, start, end }): Range => ({ partition, start, end }));
    return { ...this.#cursor, ranges };
  }

  get isDone(): boolean {
    return this.#queues.size === 0;
  }

  /** The partitions whose next chunk is needed to go on. Empty if a match can be taken. */
  get needed(): readonly number[] {
    const first = this.#first();
    if (first !== undefined) return first.chunk === undefined ? [first.partition] : [];
    return [...this.#queues.keys()];
  }

  /** Takes the chunk that follows in its partition. */
  add(chunk: JudgedChunk): void {
    const queue = this.#queues.get(chunk.partition);
    if (queue === undefined) return;
    queue.index = this.#step > 0 ? 0 : chunk.pack.count - 1;
    this.#advance(queue, chunk, 0);
  }

  /** Returns the next match; undefined if a chunk is needed first. */
  take(): Match | undefined {
    const queue = this.#first();
    if (queue?.chunk === undefined) return undefined;
    const { partition, chunk, index } = queue;
    const { pack } = chunk;
    const match = {
      partition,
      offset: offsetAt(pack, index),
      timestamp: timestampAt(pack, index),
      ...partsAt(pack, index, true),
    };
    this.#advance(queue, chunk, 1);
    return match;
  }

  /** Counts the matches of all chunks that it has, instead of returning them. */
  drop(): void {
    const before = this.counts.matches;
    for (const queue of this.#queues.values())
      if (queue.chunk !== undefined) this.#advance(queue, queue.chunk, Infinity);
    this.counts.dropped += this.counts.matches - before;
  }

  /** Returns the descriptions of failures of the filter since the last call. */
  takeErrors(): FilterError[] {
    const errors = this.#errors;
    this.#errors = [];
    return errors;
  }

  /** Returns the partition whose match comes next. A live scan does not wait for partitions that have nothing new. */
  #first(): PartitionQueue | undefined {
    let first: PartitionQueue | undefined;
    for (const queue of this.#queues.values()) {
      if (queue.chunk === undefined && this.#cursor.order === 'live') continue;
      if (first === undefined || queue.rank < first.rank) first = queue;
    }
    return first;
  }

  /** Passes so many matches, and stops before the next one. */
  #advance(queue: PartitionQueue, chunk: JudgedChunk, matches: number): void {
    const { pack, verdicts } = chunk;
    const step = this.#step;
    let passed = 0;
    let index = queue.index;
    for (; index >= 0 && index < pack.count; index += step) {
      const verdict = verdicts[index];
      if (verdict === VERDICT.failed) this.#noteError(chunk, index);
      else if (verdict === VERDICT.match) {
        if (passed === matches) break;
        passed++;
      }
    }
    const edge = step > 0 ? 0 : 1;
    this.counts.matches += passed;
    this.counts.records += Math.abs(index - queue.index);
    this.counts.bytes += Math.abs(bytesStartAt(pack, index + edge) - bytesStartAt(pack, queue.index + edge));
    const isAtMatch = index >= 0 && index < pack.count;
    queue.index = index;
    queue.chunk = isAtMatch ? chunk : undefined;
    if (pack.count > 0) queue.rank = step * timestampAt(pack, isAtMatch ? index : index - step);
    if (step > 0) queue.start = isAtMatch ? offsetAt(pack, index) : chunk.end;
    else queue.end = isAtMatch ? offsetAt(pack, index) + 1 : chunk.start;
    if (!isAtMatch) releasePack(pack);
    if (queue.start >= queue.end) this.#queues.delete(queue.partition);
  }

  #noteError({ partition, pack, errors }: JudgedChunk, index: number): void {
    const message = this.counts.errors++ < FILTER_ERRORS_SHOWN_MAX ? errors.get(index) : undefined;
    if (message !== undefined) this.#errors.push({ partition_id: partition, offset: offsetAt(pack, index), message });
  }
}
