import { byteLength, type DiskFile } from '@moldau/base';

/** A file is made longer by this many times the write that has reached its end. */
const AHEAD_FACTOR = 64;
const AHEAD_BYTES_MAX = 16 * 1024 * 1024;
/** An append below this size that needs a new block also writes {@link ZEROED_BLOCKS} of zeros. */
const SMALL_BLOCKS = 4;
const ZEROED_BLOCKS = 16;
/** At least this many zeros follow the content. By them, a dump tells the end of a segment from a torn write. */
export const END_ZEROS_BYTES = 16;
const BLOCK_BYTES_MAX = 4096;
const ZEROS = new Uint8Array((ZEROED_BLOCKS + 2) * BLOCK_BYTES_MAX);

/**
 * Appends to one file in whole blocks. Direct I/O takes nothing else, and in a recycled file the page cache would have to
 * read a block before it changes a part. So each write repeats the bytes of its first block, and ends with zeros.
 *
 * The file is made longer ahead of the writes. Until commit 91562895f803 of Linux 6.7, ext4 could sync a direct write
 * before it recorded the new size of the file, so that a power failure lost the append. For small appends the blocks are
 * allocated ahead too, so that their syncs change no metadata. The end of the content must therefore be recorded elsewhere.
 *
 * While a file has a writer, nothing else may change it.
 */
export class BlockWriter {
  /** The bytes of the block in which the last append ended. */
  readonly #lastBlock: Uint8Array;
  readonly #fileBytesMax: number;
  #allocatedBytes = 0;
  #fileBytes: number | undefined;

  /** @param fileBytesMax size beyond which nothing is prepared ahead */
  constructor(blockBytes: number, fileBytesMax: number) {
    this.#lastBlock = new Uint8Array(blockBytes);
    this.#fileBytesMax = this.#roundUp(fileBytesMax);
  }

  /** Writes the parts at the end of the content, one call at a time. Durable when resolved. @throws DiskError */
  async append(file: DiskFile, position: number, parts: readonly Uint8Array[], io?: 'direct'): Promise<void> {
    const blockBytes = this.#lastBlock.length;
    const before = this.#lastBlock.subarray(0, position % blockBytes);
    const start = position - before.length;
    this.#fileBytes ??= await this.#begin(file, start, before);
    const end = position + byteLength(parts);
    const isAllocating = end + END_ZEROS_BYTES > this.#allocatedBytes && end - position < SMALL_BLOCKS * blockBytes;
    const paddedEnd = this.#ahead(end + END_ZEROS_BYTES, isAllocating ? ZEROED_BLOCKS * blockBytes : 0);
    if (paddedEnd > this.#fileBytes) {
      this.#fileBytes = this.#ahead(paddedEnd, Math.min(AHEAD_FACTOR * (paddedEnd - start), AHEAD_BYTES_MAX));
      await file.truncate(this.#fileBytes);
    }
    await file.writeDurably(start, [before, ...parts, ZEROS.subarray(0, paddedEnd - end)], io);
    this.#allocatedBytes = Math.max(this.#allocatedBytes, paddedEnd);
    this.#keepLastBlock(position - (end - (end % blockBytes)), parts);
  }

  /** Reads the bytes before the first append, and returns the size of the file, which is whole blocks from then on. */
  async #begin(file: DiskFile, start: number, before: Uint8Array): Promise<number> {
    await file.read(start, before);
    const fileBytes = this.#roundUp(await file.size());
    await file.truncate(fileBytes);
    return fileBytes;
  }

  /** @param start where the parts begin in the last block; negative if they begin before it */
  #keepLastBlock(start: number, parts: readonly Uint8Array[]): void {
    let at = start;
    for (const part of parts) {
      if (at >= 0) this.#lastBlock.set(part, at);
      else if (at + part.length > 0) this.#lastBlock.set(part.subarray(-at));
      at += part.length;
    }
  }

  #ahead(end: number, bytes: number): number {
    return this.#roundUp(Math.max(end, Math.min(end + bytes, this.#fileBytesMax)));
  }

  #roundUp(bytes: number): number {
    return Math.ceil(bytes / this.#lastBlock.length) * this.#lastBlock.length;
  }
}
