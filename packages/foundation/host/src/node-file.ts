import { constants, writev } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { byteLength, DiskError, type DiskFile } from '@moldau/base';
import { diskError, runInLane } from './disk-errors.ts';
import type { Lane } from './read-lanes.ts';
import { UncachedFile } from './uncached-file.ts';

/** Undefined on Windows, which has no such flag. */
const WRITE_DURABLY = constants.O_DSYNC === undefined ? undefined : constants.O_WRONLY | constants.O_DSYNC;

/** An open file of the machine. Its operations wait in the queue of its lane. */
export class NodeFile implements DiskFile {
  readonly path: string;
  readonly #handle: FileHandle;
  readonly #lane: Lane;
  /**
   * A second handle of the file whose writes are durable when they return: one job on the thread pool instead of two.
   */
  #durable: Promise<FileHandle> | undefined;
  #durableHandle: FileHandle | undefined;
  #uncached: Promise<UncachedFile | undefined> | undefined;
  /** Number of writes in the thread pool. Their handle does not know them, so {@link close} must wait for them. */
  #writeCount = 0;
  #onWritesEnded: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(path: string, handle: FileHandle, lane: Lane) {
    this.path = path;
    this.#handle = handle;
    this.#lane = lane;
  }

  size(): Promise<number> {
    return runInLane(this.#lane, this.path, 'size', async () => (await this.#handle.stat()).size);
  }

  read(position: number, into: Uint8Array): Promise<number> {
    return runInLane(this.#lane, this.path, 'read', async () => {
      let count = 0;
      while (count < into.length) {
        const { bytesRead } = await this.#handle.read(into, count, into.length - count, position + count);
        if (bytesRead === 0) break;
        count += bytesRead;
      }
      return count;
    });
  }

  write(position: number, parts: readonly Uint8Array[]): Promise<void> {
    return this.#lane.run(() => this.#writeAll(this.#handle, position, parts));
  }

  writeDurably(position: number, parts: readonly Uint8Array[], options?: { readonly mayPad: boolean }): Promise<void> {
    if (options?.mayPad) {
      const overwriting = runInLane(this.#lane, this.path, 'durable write', () => this.#writeUncached(position, parts));
      return overwriting.then((isWritten) => (isWritten ? undefined : this.writeDurably(position, parts)));
    }
    const durable = this.#durableHandle;
    if (durable !== undefined) return this.#lane.run(() => this.#writeAll(durable, position, parts));
    return runInLane(this.#lane, this.path, 'durable write', async () => {
      if (WRITE_DURABLY === undefined || this.#closing !== undefined) {
        await this.#writeAll(this.#handle, position, parts);
        await this.#handle.datasync();
        return;
      }
      this.#durable ??= open(this.path, WRITE_DURABLY);
      this.#durableHandle = await this.#durable;
      await this.#writeAll(this.#durableHandle, position, parts);
    });
  }

  sync(): Promise<void> {
    return runInLane(this.#lane, this.path, 'sync', () => this.#handle.datasync());
  }

  truncate(size: number): Promise<void> {
    return runInLane(this.#lane, this.path, 'truncate', () => this.#handle.truncate(size));
  }

  close(): Promise<void> {
    return runInLane(this.#lane, this.path, 'close', () => {
      this.#closing ??= this.#closeHandles();
      return this.#closing;
    });
  }

  async #closeHandles(): Promise<void> {
    // A failure to open a further handle was reported by the write that needed it.
    const durable = await this.#durable?.catch(() => undefined);
    while (this.#writeCount > 0) {
      await new Promise<void>((resolve) => {
        this.#onWritesEnded = resolve;
      });
    }
    const uncached = await this.#uncached?.catch(() => undefined);
    await Promise.all([durable?.close(), uncached?.close(), this.#handle.close()]);
  }

  /** Returns false if these bytes must go through the page cache. */
  async #writeUncached(position: number, parts: readonly Uint8Array[]): Promise<boolean> {
    if (this.#closing !== undefined) return false;
    this.#writeCount++;
    try {
      this.#uncached ??= UncachedFile.open(this.path);
      const file = await this.#uncached;
      const blocks = await file?.blocksOf(position, parts);
      if (file === undefined || blocks === undefined) return false;
      await this.#writeAll(file.handle, blocks.position, [blocks.bytes]);
      return true;
    } finally {
      if (--this.#writeCount === 0) this.#onWritesEnded?.();
    }
  }

  /**
   * Uses the descriptor with a callback. `FileHandle.writev` allocates two buffers and several promises for each call, which
   * takes more time than starting the write.
   */
  #writeAll(handle: FileHandle, position: number, parts: readonly Uint8Array[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const writeFrom = (at: number, left: readonly Uint8Array[]): void => {
        const bytes = byteLength(left);
        if (bytes === 0) resolve();
        else if (handle.fd < 0) reject(new DiskError('EOTHER', this.path, 'write: the file is closed'));
        else {
          writev(handle.fd, left, at, (error, count) => {
            if (error !== null) reject(diskError(error, this.path, 'write'));
            else if (count === bytes) resolve();
            else if (count === 0) reject(new DiskError('EOTHER', this.path, 'write: the system took no bytes'));
            else writeFrom(at + count, afterBytes(left, count));
            if (--this.#writeCount === 0) this.#onWritesEnded?.();
          });
          this.#writeCount++;
        }
      };
      writeFrom(position, parts);
    });
  }
}

/** Returns the parts that a short write did not write. */
function afterBytes(parts: readonly Uint8Array[], count: number): Uint8Array[] {
  let left = count;
  for (const [index, part] of parts.entries()) {
    if (left < part.length) return [part.subarray(left), ...parts.slice(index + 1)];
    left -= part.length;
  }
  return [];
}
