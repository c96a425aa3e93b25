/**
 * A file that is overwritten durably without the page cache (O_DIRECT). For a reused file of the journal that takes
 * about half the processor time, and the cache does not fill with bytes that only a recovery reads.
 *
 * The system takes only whole blocks from aligned memory. So each write repeats the start of its first block, as the
 * page cache would, and fills its last block with zeros.
 */
import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { byteLength } from '@moldau/base';
import { pageAlignedBytes } from './wasm.ts';

/** A multiple of the sector size of all usual disks. */
const BLOCK_BYTES = 4096;
/** A larger write goes through the page cache. The system provides only the memory that was used. */
const WRITE_BYTES_MAX = 4 * 1024 * 1024;

/** The buffers of closed files. A journal has at most two files open. */
const freeBuffers: Uint8Array[] = [];

export class UncachedFile {
  readonly handle: FileHandle;
  readonly #buffer: Uint8Array;
  readonly #sizeBytes: number;
  /** The part of the file that the buffer holds. */
  #start = 0;
  #end = 0;

  private constructor(handle: FileHandle, buffer: Uint8Array, sizeBytes: number) {
    this.handle = handle;
    this.#buffer = buffer;
    this.#sizeBytes = sizeBytes;
  }

  /** Returns undefined if the system or the file system has no such writes. */
  static async open(path: string): Promise<UncachedFile | undefined> {
    const buffer =
      constants.O_DIRECT === undefined ? undefined : (freeBuffers.pop() ?? pageAlignedBytes(WRITE_BYTES_MAX));
    if (buffer === undefined) return undefined;
    let handle: FileHandle | undefined;
    try {
      handle = await open(path, constants.O_RDWR | constants.O_DSYNC | constants.O_DIRECT);
      // A device with larger blocks rejects this read.
      await handle.read(buffer, 0, BLOCK_BYTES, 0);
      return new UncachedFile(handle, buffer, (await handle.stat()).size);
    } catch (error) {
      freeBuffers.push(buffer);
      await handle?.close();
      if ((error as NodeJS.ErrnoException).code === 'EINVAL') return undefined;
      throw error;
    }
  }

  /**
   * Returns the whole blocks that put the parts at this position. They must be written before the next call. Returns
   * undefined if they are too large, or would make the file longer.
   */
  async blocksOf(
    position: number,
    parts: readonly Uint8Array[],
  ): Promise<{ readonly position: number; readonly bytes: Uint8Array } | undefined> {
    const buffer = this.#buffer;
    let count = position % BLOCK_BYTES;
    const start = position - count;
    const paddedBytes = Math.ceil((count + byteLength(parts)) / BLOCK_BYTES) * BLOCK_BYTES;
    if (paddedBytes > buffer.length || start + paddedBytes > this.#sizeBytes) return undefined;
    if (position === this.#end) buffer.copyWithin(0, start - this.#start, position - this.#start);
    else if ((await this.handle.read(buffer, 0, BLOCK_BYTES, start)).bytesRead < count)
      throw new Error('the file has become shorter');
    for (const part of parts) {
      buffer.set(part, count);
      count += part.length;
    }
    this.#start = start;
    this.#end = start + count;
    return { position: start, bytes: buffer.subarray(0, paddedBytes).fill(0, count) };
  }

  /** No write may be running. */
  close(): Promise<void> {
    freeBuffers.push(this.#buffer);
    return this.handle.close();
  }
}
