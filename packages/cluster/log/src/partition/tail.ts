import { assert, Fifo, type Offset, release } from '@moldau/base';
import { batchEndOffset, parseBatchHeader, splitBatches } from '@moldau/records';
import type { OffsetRange } from '../segment/aborted-transactions.ts';
import { type AppendTimes, type Chunk, chunkOf } from '../segment/chunk.ts';
import type { ReadResult } from './log-types.ts';
import { type FoundByTimestamp, foundInBatch, type TimestampQuery } from './timestamps.ts';

/**
 * The memory that each append is assumed to take in addition to its bytes: for its {@link Chunk}, buffer object,
 * journal frame and queue entries. Measured: 627 bytes of memory for a batch of 75 bytes. Without this, small appends
 * could use ten times the configured memory.
 */
export const CHUNK_OVERHEAD_BYTES = 512;

/**
 * The buffer of an append of at least this size is freed explicitly when the log drops it from memory. These buffers
 * live long enough to reach V8's old generation. If they were left to the garbage collector, 10 MB/s of them would
 * cause a full collection each second.
 */
const RELEASE_BYTES_MIN = 1024;

/**
 * The end of a log in memory: all batches that are not in segments yet, and the most recent ones that are. Each append
 * is one {@link Chunk}. The chunks are in order and none is missing, so only a read that starts before the first one
 * needs the segments.
 */
export class Tail {
  /** The appends in memory, oldest first. */
  #chunks = new Fifo<Chunk>();
  #bytes = 0;

  /** Memory of the batches, including the overhead of each append. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The number of appends. */
  get count(): number {
    return this.#chunks.length;
  }

  /** The offset from which all batches of the log are in memory; undefined when none is. */
  get startOffset(): Offset | undefined {
    return this.#chunks.first?.baseOffset;
  }

  /** The time of the last append; -1 when the tail is empty. */
  get lastAppendMs(): number {
    return this.#chunks.last?.lastAppendMs ?? -1;
  }

  /** Returns the times of the appends that have offsets of this range. */
  appendTimes({ from, to }: OffsetRange): AppendTimes {
    let firstAppendMs = Infinity;
    let lastAppendMs = -Infinity;
    let index = this.#indexOf(from);
    for (
      let chunk = this.#chunks.at(index);
      chunk !== undefined && chunk.baseOffset < to;
      chunk = this.#chunks.at(++index)
    ) {
      firstAppendMs = Math.min(firstAppendMs, chunk.firstAppendMs);
      lastAppendMs = Math.max(lastAppendMs, chunk.lastAppendMs);
    }
    return { firstAppendMs, lastAppendMs };
  }

  push(chunk: Chunk): void {
    const endOffset = this.#chunks.last?.endOffset ?? 0;
    assert(chunk.baseOffset >= endOffset, 'a chunk follows the previous one', { base: chunk.baseOffset, endOffset });
    this.#chunks.push(chunk);
    this.#bytes += memoryOf(chunk);
  }

  /** Returns the appends at or above `offset`, which must not lie within an append. */
  from(offset: Offset): Chunk[] {
    return this.#chunks.slice(this.#indexOf(offset));
  }

  /**
   * Returns the first appends in the offset range, and stops once they have `bytesMax` or more. The range must not
   * begin within an append.
   */
  within({ from, to }: OffsetRange, bytesMax: number): Chunk[] {
    const chunks: Chunk[] = [];
    for (let index = this.#indexOf(from), bytes = 0; bytes < bytesMax; index++) {
      const chunk = this.#chunks.at(index);
      if (chunk === undefined || chunk.endOffset > to) break;
      chunks.push(chunk);
      bytes += chunk.bytes.length;
    }
    return chunks;
  }

  /**
   * Returns the size and the memory of the appends at or above `offset`. To save time, it sums the earlier appends
   * instead if they are fewer, and subtracts them from the total.
   */
  sizeFrom(offset: Offset): { readonly bytes: number; readonly memory: number } {
    const first = this.#indexOf(offset);
    const count = this.#chunks.length - first;
    const memory = count <= first ? this.#memoryIn(first, this.#chunks.length) : this.#bytes - this.#memoryIn(0, first);
    return { bytes: memory - count * CHUNK_OVERHEAD_BYTES, memory };
  }

  /** Drops the oldest append from memory if it ends at or below `writtenEnd`. Returns the freed bytes. */
  dropOldest(writtenEnd: Offset): number {
    const oldest = this.#chunks.first;
    if (oldest === undefined || oldest.endOffset > writtenEnd) return 0;
    this.#chunks.shift();
    const memory = memoryOf(oldest);
    this.#bytes -= memory;
    oldest.isDropped = true;
    releaseUnread(oldest);
    return memory;
  }

  /**
   * Returns the batch boundary at or below `offset`: the offset itself, or the base offset of the batch that contains
   * it. Returns undefined when the offset lies before the batches in memory.
   */
  boundary(offset: Offset): Offset | undefined {
    const chunk = this.#chunks.slice(0).findLast((each) => each.baseOffset <= offset);
    if (chunk === undefined) return undefined;
    if (chunk.endOffset <= offset) return offset;
    return batchAtOrAfter(chunk, offset)?.baseBelow ?? offset;
  }

  /** Drops the batches that end after the boundary. Returns the freed bytes. */
  truncateTo(boundary: Offset): number {
    const before = this.#bytes;
    for (let last = this.#chunks.last; last !== undefined && last.endOffset > boundary; last = this.#chunks.last) {
      this.#chunks.pop();
      this.#bytes -= memoryOf(last);
      const kept = splitBatches(last.bytes).filter(({ header }) => batchEndOffset(header) <= boundary);
      if (kept.length > 0) this.push(chunkOf(last.bytes, kept, last));
    }
    return before - this.#bytes;
  }

  clear(): number {
    const freed = this.#bytes;
    this.#chunks = new Fifo();
    this.#bytes = 0;
    return freed;
  }

  /**
   * Returns whole batches, starting with the one that contains or follows `from`, up to `maxBytes` and `end`. With
   * `minOneBatch` the first batch may be larger than `maxBytes`.
   */
  read(from: Offset, limits: ReadLimits): ReadResult {
    const lent: Chunk[] = [];
    const parts: Uint8Array[] = [];
    let bytes = 0;
    let nextOffset = from;
    let index = this.#indexOf(from);
    const appendMsMax = (this.#chunks.at(index)?.firstAppendMs ?? 0) + (limits.spanMsMax ?? Infinity);
    for (let chunk = this.#chunks.at(index); chunk !== undefined; chunk = this.#chunks.at(++index)) {
      if (bytes > 0 && chunk.lastAppendMs > appendMsMax) break;
      const room = limits.maxBytes - bytes;
      if (chunk.baseOffset >= from && chunk.endOffset <= limits.end && chunk.bytes.length <= room) {
        lent.push(chunk);
        parts.push(chunk.bytes);
        bytes += chunk.bytes.length;
        nextOffset = chunk.endOffset;
        continue;
      }
      const slice = sliceBatches(chunk.bytes, from, { ...limits, maxBytes: room }, bytes === 0);
      if (slice === undefined) break;
      lent.push(chunk);
      parts.push(slice.bytes);
      bytes += slice.bytes.length;
      nextOffset = slice.endOffset;
      if (slice.endOffset < chunk.endOffset) break;
    }
    for (const chunk of lent) chunk.readers++;
    return { parts, bytes, nextOffset, release: () => releaseChunks(lent) };
  }

  findTimestamp(query: TimestampQuery): FoundByTimestamp | undefined {
    for (const chunk of this.#chunks) {
      if (chunk.maxTimestamp < query.timestampMs || chunk.endOffset <= query.fromOffset) continue;
      for (const { header, position } of splitBatches(chunk.bytes)) {
        if (batchEndOffset(header) <= query.fromOffset) continue;
        const found = foundInBatch(chunk.bytes.subarray(position), header, query);
        if (found !== undefined) return found;
      }
    }
    return undefined;
  }

  #memoryIn(start: number, end: number): number {
    let memory = (end - start) * CHUNK_OVERHEAD_BYTES;
    for (let index = start; index < end; index++) memory += this.#chunks.at(index)?.bytes.length ?? 0;
    return memory;
  }

  /** Returns the index of the first append in `#chunks` that ends after `offset`. */
  #indexOf(offset: Offset): number {
    let low = 0;
    let high = this.#chunks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#chunks.at(middle)?.endOffset ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

export interface ReadLimits {
  /** A read from memory ends before an append that is this much later than its first one. Default: unlimited. */
  readonly spanMsMax?: number;
  readonly maxBytes: number;
  /** Batches that end after this offset are not returned: for a consumer, the high watermark. */
  readonly end: Offset;
  /**
   * Whether the read returns its first batch even if that is larger than `maxBytes`, so that the reader makes progress.
   */
  readonly minOneBatch: boolean;
  /** Whether the read also returns the aborted transactions, for a consumer with `read_committed`. */
  readonly withAborted?: boolean;
}

/** Returns the batches that end after `from`, within the limits; undefined when there are none. */
export function sliceBatches(
  bytes: Uint8Array,
  from: Offset,
  limits: ReadLimits,
  isFirst: boolean,
): { bytes: Uint8Array; endOffset: Offset } | undefined {
  let start = -1;
  let end = 0;
  let endOffset = from;
  for (let position = 0; position < bytes.length; ) {
    const header = parseBatchHeader(bytes, position);
    const batchEnd = batchEndOffset(header);
    const next = position + header.sizeBytes;
    if (batchEnd > from) {
      if (batchEnd > limits.end) break;
      const first = start < 0;
      const isForced = first && isFirst && limits.minOneBatch;
      if (!isForced && next - (first ? position : start) > limits.maxBytes) break;
      if (first) start = position;
      end = next;
      endOffset = batchEnd;
    }
    position = next;
  }
  return start < 0 ? undefined : { bytes: bytes.subarray(start, end), endOffset };
}

function releaseChunks(lent: readonly Chunk[]): void {
  for (const chunk of lent) {
    chunk.readers--;
    releaseUnread(chunk);
  }
}

function releaseUnread(chunk: Chunk): void {
  if (chunk.isDropped && chunk.readers === 0) release(chunk.bytes, RELEASE_BYTES_MIN);
}

export function memoryOf(chunk: Chunk): number {
  return chunk.bytes.length + CHUNK_OVERHEAD_BYTES;
}

/**
 * Finds the first batch that ends after the offset. `baseBelow` is the base offset of the batch that contains the
 * offset, or undefined when the offset is a batch boundary.
 */
function batchAtOrAfter(chunk: Chunk, offset: Offset): { baseBelow: Offset | undefined } | undefined {
  for (let position = 0; position < chunk.bytes.length; ) {
    const header = parseBatchHeader(chunk.bytes, position);
    if (batchEndOffset(header) > offset)
      return { baseBelow: header.baseOffset < offset ? header.baseOffset : undefined };
    position += header.sizeBytes;
  }
  return undefined;
}
