/**
 * Frees the space of large removed files a little at a time. To free a gigabyte at once takes the file system up to a
 * second, in which flushes are slow, and all replicas of a partition delete at about the same time.
 *
 * A file loses its name at once, and is shortened through a handle that stays open. If the process ends, the system frees
 * the rest.
 */
import { type FileHandle, open, statfs, unlink } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { DiskError } from '@moldau/base';
import { diskError } from './disk-errors.ts';
import type { Lane } from './disk-lanes.ts';
import { diskSpace } from './disk-space.ts';

export const STEP_BYTES: number = 4 * 1024 * 1024;
/** A pause is this many times as long as the step before it. */
const PAUSE_FACTOR = 4;
const PAUSE_MS_MAX = 20;
/** Beyond these limits a file is freed at once, so that neither descriptors nor space run short. */
const FILES_MAX = 16;
const FREE_SHARE_MAX = 1 / 4;

/** The removed files of one data directory. */
export class GradualRemoval {
  readonly #directory: string;
  readonly #lane: Lane;
  readonly #onFailed: (error: DiskError) => void;
  #queue: Promise<void> = Promise.resolve();
  #fileCount = 0;
  #bytes = 0;
  #isClosed = false;

  constructor(directory: string, lane: Lane, onFailed: (error: DiskError) => void) {
    this.#directory = directory;
    this.#lane = lane;
    this.#onFailed = onFailed;
  }

  /**
   * Removes a file. Call it in a lane.
   *
   * @param isOpen whether this process uses the file, which must then keep its content
   * @throws an error of the system
   */
  async remove(path: string, bytes: number, isOpen: () => boolean): Promise<void> {
    const { freeBytes } = diskSpace(await statfs(this.#directory));
    if (this.#fileCount >= FILES_MAX || this.#bytes + bytes > freeBytes * FREE_SHARE_MAX) return await unlink(path);
    // A file that cannot be opened for writing may still be removed. Otherwise the removal reports the error.
    const handle = await open(path, 'r+').catch(() => undefined);
    if (handle === undefined) return await unlink(path);
    let isQueued = false;
    try {
      await unlink(path);
      // Another name of the file may be somebody's backup.
      isQueued = (await handle.stat()).nlink === 0 && !isOpen() && !this.#isClosed;
    } finally {
      if (!isQueued) await handle.close();
    }
    if (!isQueued) return;
    this.#fileCount++;
    this.#bytes += bytes;
    this.#queue = this.#queue
      .then(() => this.#free(handle, bytes))
      .catch((error: unknown) => this.#onFailed(diskError(error, path, 'free the space of a removed file')))
      .finally(() => {
        this.#fileCount--;
        this.#bytes -= bytes;
      });
  }

  /** Frees the rest at once. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#queue;
  }

  async #free(handle: FileHandle, bytes: number): Promise<void> {
    try {
      for (let steps = Math.ceil(bytes / STEP_BYTES) - 1; steps > 0 && !this.#isClosed; steps--) {
        const startMs = performance.now();
        await this.#lane.run(() => handle.truncate(steps * STEP_BYTES));
        await delay(Math.min(PAUSE_FACTOR * (performance.now() - startMs), PAUSE_MS_MAX));
      }
    } finally {
      await this.#lane.run(() => handle.close());
    }
  }
}
