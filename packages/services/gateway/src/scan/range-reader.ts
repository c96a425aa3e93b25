import type { Message } from '@moldau/client';
import type { Range } from './cursor.ts';
import { PackBuilder, type RecordPack } from './record-pack.ts';

/** All records that a range of offsets has. Compaction and markers of transactions leave offsets without one. */
export interface Chunk extends Range {
  readonly pack: RecordPack;
}

/** The first window is small, so that the newest records come at once. */
const WINDOW_OFFSETS_FIRST = 256;
const WINDOW_GROWTH_MAX = 8;
/** A window is given up for a smaller one when it has so many times the bytes that were expected. */
const WINDOW_EXCESS_MAX = 4;
/** The usual limit of a batch. A window must have room for one, however small the chunks are. */
const BATCH_BYTES = 1024 * 1024;

/**
 * Cuts the range of one partition into chunks, from its start or from its end. A log can only be read forwards, so the way
 * back is a series of windows, each sized by the bytes that the one before it had.
 */
export class RangeReader {
  readonly #range: Range;
  readonly #isBackward: boolean;
  readonly #chunkBytes: number;
  /** The window is `[#start, #end)`. It is read up to `#position`. */
  #start = 0;
  #end = 0;
  #position = 0;
  #builder = new PackBuilder();
  #batchRecordsMax = 0;
  #seek: number | undefined;

  constructor(range: Range, options: { readonly isBackward: boolean; readonly chunkBytes: number }) {
    this.#range = range;
    this.#isBackward = options.isBackward;
    this.#chunkBytes = options.chunkBytes;
    this.#open(range.end, options.isBackward ? WINDOW_OFFSETS_FIRST : undefined);
  }

  get position(): number {
    return this.#position;
  }

  get wantsRecords(): boolean {
    return this.#position < this.#end && (this.#isBackward || this.#builder.sizeBytes < this.#chunkBytes);
  }

  get hasChunk(): boolean {
    return this.#position > this.#start && (!this.#isBackward || this.#position >= this.#end);
  }

  /** Returns the offset at which the consumer must go on, once after each change. */
  takeSeek(): number | undefined {
    const seek = this.#seek;
    this.#seek = undefined;
    return seek;
  }

  /** Takes the next batch of the partition. */
  receive(messages: readonly Message[]): void {
    if (this.#isBackward && this.#builder.sizeBytes > WINDOW_EXCESS_MAX * Math.max(this.#chunkBytes, BATCH_BYTES)) {
      const offsets = Math.min(this.#position - this.#start, this.#end - this.#start - 1);
      this.#builder = new PackBuilder();
      this.#batchRecordsMax = 0;
      this.#open(this.#end, Math.ceil(offsets / WINDOW_EXCESS_MAX));
      return;
    }
    this.#batchRecordsMax = Math.max(this.#batchRecordsMax, messages.length);
    for (const message of messages) {
      const offset = Number(message.offset);
      if (offset >= this.#position && offset < this.#end) this.#builder.add(message, offset);
      this.reach(offset + 1);
    }
  }

  /** Notes that no more records lie before an offset. */
  reach(offset: number): void {
    this.#position = Math.min(Math.max(this.#position, offset), this.#end);
  }

  /** Returns the next chunk. Call it only if {@link hasChunk}. */
  take(): Chunk {
    const { sizeBytes } = this.#builder;
    const pack = this.#builder.finish();
    const chunk = { partition: this.#range.partition, start: this.#start, end: this.#position, pack };
    if (this.#isBackward) {
      const growth = Math.min(this.#chunkBytes / sizeBytes, WINDOW_GROWTH_MAX);
      // Each window that lies in a batch fetches the whole batch again.
      this.#open(chunk.start, Math.max(Math.ceil((chunk.end - chunk.start) * growth), this.#batchRecordsMax));
    } else this.#start = this.#position;
    this.#builder = new PackBuilder(this.#start < this.#end ? pack : undefined);
    return chunk;
  }

  #open(end: number, offsets = Infinity): void {
    this.#end = end;
    this.#start = offsets === Infinity ? this.#range.start : Math.max(end - offsets, this.#range.start);
    this.#position = this.#start;
    this.#seek = this.#start < end ? this.#start : undefined;
  }
}
