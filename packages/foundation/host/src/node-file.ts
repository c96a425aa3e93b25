/** An open file of the machine. */
import { constants, writev } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { byteLength, DiskError, type DiskFile } from '@moldau/base';
import type { AlignedMemory } from './aligned-memory.ts';
import { diskError, lacksDescriptors } from './disk-errors.ts';
import { type Lane, run } from './disk-lanes.ts';
import type { Platform } from './platform.ts';

export const DIRECT_IO_FLAGS: number = constants.O_WRONLY | constants.O_DSYNC | constants.O_DIRECT;

export interface FileContext {
  readonly lane: Lane;
  readonly platform: Platform;
  /** Set if the file takes direct I/O. */
  readonly aligned: AlignedMemory | undefined;
  readonly onClosed: () => void;
}

/** A further handle of a file, whose writes are durable when they return: one task on the thread pool instead of two. */
interface SyncingHandle {
  readonly flags: number;
  opening: Promise<FileHandle> | undefined;
  handle: FileHandle | undefined;
}

export class NodeFile implements DiskFile {
  readonly path: string;
  readonly #handle: FileHandle;
  readonly #lane: Lane;
  readonly #platform: Platform;
  readonly #aligned: AlignedMemory | undefined;
  readonly #onClosed: () => void;
  readonly #cached: SyncingHandle = {
    flags: constants.O_WRONLY | constants.O_DSYNC,
    opening: undefined,
    handle: undefined,
  };
  readonly #direct: SyncingHandle = { flags: DIRECT_IO_FLAGS, opening: undefined, handle: undefined };
  /** Number of writes in the thread pool. Their handle does not know them, so {@link close} must wait for them. */
  #writeCount = 0;
  #onWritesEnded: (() => void) | undefined;
  #closing: Promise<void> | undefined;
  /** A sync has failed, and may have dropped earlier writes. The kernel tells that only once. */
  #syncFailure: unknown;

  constructor(path: string, handle: FileHandle, { lane, platform, aligned, onClosed }: FileContext) {
    this.path = path;
    this.#handle = handle;
    this.#lane = lane;
    this.#platform = platform;
    this.#aligned = aligned;
    this.#onClosed = onClosed;
  }

  size(): Promise<number> {
    return run(this.#lane, this.path, 'size', async () => (await this.#handle.stat()).size);
  }

  read(position: number, into: Uint8Array): Promise<number> {
    return run(this.#lane, this.path, 'read', async () => {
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

  writeDurably(position: number, parts: readonly Uint8Array[], io?: 'direct'): Promise<void> {
    return this.#lane.run(() => {
      const pieces = io === 'direct' ? this.#aligned?.copy(parts, byteLength(parts)) : undefined;
      if (pieces === undefined) return this.#writeWith(this.#cached, position, parts);
      const written = this.#writeWith(this.#direct, position, pieces);
      const give = (): void => this.#aligned?.give(pieces);
      written.then(give, give);
      return written;
    });
  }

  sync(): Promise<void> {
    return run(this.#lane, this.path, 'sync', () => this.#datasync());
  }

  truncate(size: number): Promise<void> {
    return run(this.#lane, this.path, 'truncate', () => this.#handle.truncate(size));
  }

  close(): Promise<void> {
    return run(this.#lane, this.path, 'close', () => {
      this.#closing ??= this.#closeHandles().finally(this.#onClosed);
      return this.#closing;
    });
  }

  #writeWith(syncing: SyncingHandle, position: number, parts: readonly Uint8Array[]): Promise<void> {
    if (syncing.handle !== undefined) return this.#writeAll(syncing.handle, position, parts);
    return this.#openAndWrite(syncing, position, parts).catch((error: unknown) => {
      throw diskError(error, this.path, 'durable write');
    });
  }

  async #openAndWrite(syncing: SyncingHandle, position: number, parts: readonly Uint8Array[]): Promise<void> {
    if (!this.#platform.hasDurableWriteFlag || this.#closing !== undefined)
      return await this.#writeAndSync(position, parts);
    syncing.opening ??= this.#openSyncing(syncing);
    try {
      syncing.handle = await syncing.opening;
    } catch (error) {
      if (!lacksDescriptors(error)) throw error;
      syncing.opening = undefined;
      return await this.#writeAndSync(position, parts);
    }
    await this.#writeAll(syncing.handle, position, parts);
  }

  /** First closes the other such handle if it is idle, because descriptors are limited. */
  async #openSyncing(syncing: SyncingHandle): Promise<FileHandle> {
    const other = syncing === this.#direct ? this.#cached : this.#direct;
    const { handle } = other;
    if (handle !== undefined && this.#writeCount === 0) {
      other.handle = undefined;
      other.opening = undefined;
      await handle.close();
    }
    return await open(this.path, syncing.flags);
  }

  /** libuv syncs with F_FULLFSYNC on macOS, and with FlushFileBuffers on Windows. Both flush the drive's cache. */
  async #writeAndSync(position: number, parts: readonly Uint8Array[]): Promise<void> {
    // Both steps count as one write, so that a close cannot come between them.
    this.#writeCount++;
    try {
      await this.#writeAll(this.#handle, position, parts);
      await this.#datasync();
    } finally {
      if (--this.#writeCount === 0) this.#onWritesEnded?.();
    }
  }

  async #datasync(): Promise<void> {
    if (this.#syncFailure !== undefined) throw this.#syncFailure;
    try {
      await this.#handle.datasync();
    } catch (error) {
      this.#syncFailure = error;
      throw error;
    }
  }

  async #closeHandles(): Promise<void> {
    // A failure to open such a handle was reported by the write that needed it.
    const cached = await this.#cached.opening?.catch(() => undefined);
    const direct = await this.#direct.opening?.catch(() => undefined);
    while (this.#writeCount > 0) {
      await new Promise<void>((resolve) => {
        this.#onWritesEnded = resolve;
      });
    }
    await Promise.all([cached?.close(), direct?.close(), this.#handle.close()]);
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
