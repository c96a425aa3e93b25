import {
  type AbortSignalLike,
  type Disk,
  type DiskError,
  type DiskFile,
  isFullDisk,
  isMissing,
  type KeyValueStore,
  type Ports,
  PureAbortController,
  sleep,
} from '@moldau/base';
import type { SpaceReserve } from './space-reserve.ts';

// A full disk is sound, so a write that finds no space waits, and is made again with the same bytes. To its caller it is
// only slow: nothing that depends on it is acknowledged meanwhile, and reads go on.
//
// A sync is never made again, because the kernel may have dropped the pages that it could not write. ext4 and XFS reserve
// the space of a write at once, so their syncs lack none.

const RETRY_MS = 500;
/** What a write first draws from the reserve. Each further attempt draws twice as much. */
const DRAW_BYTES_MIN = 64 * 1024;
/** With more free space than this, the cause is something else, such as a quota or a device that has promised too much. */
const FULL_BYTES_MAX = 64 * 1024 * 1024;

type WaitPorts = Pick<Ports, 'disk' | 'timers' | 'logger'>;

/** Lets the writes in one directory wait while its disk is full, and its reserve is used up. */
export class SpaceWaits {
  readonly #ports: WaitPorts;
  readonly #directory: string;
  readonly #reserve: SpaceReserve | undefined;
  readonly #stopped = new PureAbortController();
  #count = 0;

  /** @param options.stop has the effect of {@link stop} */
  constructor(
    ports: WaitPorts,
    directory: string,
    { stop, reserve }: { readonly stop?: AbortSignalLike | undefined; readonly reserve?: SpaceReserve | undefined },
  ) {
    this.#reserve = reserve;
    this.#ports = ports;
    this.#directory = directory;
    if (stop?.aborted) this.stop();
    else stop?.addEventListener('abort', () => this.stop(), { once: true });
  }

  get isWaiting(): boolean {
    return this.#count > 0;
  }

  /** Whether writes wait, or live on the reserve. */
  get isShort(): boolean {
    return this.isWaiting || this.#reserve?.isDrawn === true;
  }

  /** Lets all writes that lack space fail, now and later. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Returns the ports for a writer whose writes are lost at a {@link stop} as in a crash, which must not end the process. */
  losingAtStop<Given extends Pick<Ports, 'stopProcess'>>(ports: Given): Given {
    const stopProcess = (reason: unknown): void => {
      if (!this.#stopped.aborted || !isFullDisk(reason)) ports.stopProcess(reason);
    };
    return { ...ports, stopProcess };
  }

  /** Runs a write that may be made again, until it finds space. @param mayWait false: it fails without a reserve */
  run<T>(write: () => Promise<T>, mayWait = true): Promise<T> {
    return write().catch((error: unknown) => this.#again(write, error, mayWait));
  }

  /** Returns the disk with writes that wait. @param mayWait whether they do so now, or fail */
  disk(mayWait: () => boolean = () => true): Disk {
    const { disk } = this.#ports;
    const run: Run = (write) => this.run(write, mayWait());
    return {
      open: (path, options) => run(() => disk.open(path, options)).then((file) => waitingFile(file, run)),
      makeDirectory: (path) => this.#makeDirectory(path, mayWait()),
      rename: (source, target) => run(() => disk.rename(source, target)),
      lock: (path, options) => run(() => disk.lock(path, options)),
      list: (path) => disk.list(path),
      removeFile: (path) => disk.removeFile(path),
      removeDirectory: (path) => disk.removeDirectory(path),
      syncDirectory: (path) => disk.syncDirectory(path),
      space: (path) => disk.space(path),
      hasOtherNames: async (path) => (await disk.hasOtherNames?.(path)) ?? false,
      identify: async (path) => await disk.identify?.(path),
    };
  }

  /** Returns the store with writes that wait. They keep their order, and none is made after one that has failed for good. */
  store(store: KeyValueStore): KeyValueStore {
    let written: Promise<unknown> = Promise.resolve();
    let lack: DiskError | undefined;
    return {
      write: (changes, options) => {
        const writing = written.then(async () => {
          try {
            if (lack !== undefined) throw lack;
            await this.run(() => store.write(changes, options));
          } catch (error) {
            if (isFullDisk(error)) lack = error;
            throw error;
          }
        });
        written = Promise.allSettled([writing]);
        return writing;
      },
      // A store may be closed between two attempts of a write.
      get: (key) => written.then(() => store.get(key)),
      async *entries(range) {
        await written;
        yield* store.entries(range);
      },
      close: () => written.then(() => store.close()),
    };
  }

  async #again<T>(write: () => Promise<T>, first: unknown, mayWait: boolean): Promise<T> {
    let error = first;
    for (let bytes = DRAW_BYTES_MIN; isFullDisk(error) && this.#reserve !== undefined; bytes *= 2) {
      if (!(await this.#reserve.draw(bytes))) break;
      try {
        return await write();
      } catch (next) {
        error = next;
      }
    }
    if (!mayWait) throw error;
    return await this.#whenFree(write, error);
  }

  async #whenFree<T>(write: () => Promise<T>, first: unknown): Promise<T> {
    const { logger, timers } = this.#ports;
    const path = this.#directory;
    let error = first;
    let isCounted = false;
    try {
      // The space may have been freed just after the failure, so one attempt follows although the disk is not full.
      for (let wasFull = true; isFullDisk(error) && wasFull && !this.#stopped.aborted; ) {
        wasFull = await this.#isFull();
        if (wasFull && !isCounted && this.#count++ === 0) logger.error('a disk is full; writes wait', { path });
        isCounted ||= wasFull;
        if (wasFull) await sleep(timers, RETRY_MS, this.#stopped);
        try {
          const result = await write();
          if (isCounted && this.#count === 1) logger.info('a disk has space again', { path });
          return result;
        } catch (next) {
          error = next;
        }
      }
      throw error;
    } finally {
      if (isCounted) this.#count--;
    }
  }

  async #isFull(): Promise<boolean> {
    try {
      return (await this.#ports.disk.space(this.#directory)).freeBytes < FULL_BYTES_MAX;
    } catch (error) {
      // The directory itself may have found no space.
      if (isMissing(error)) return false;
      throw error;
    }
  }

  /** Making a directory includes the syncs of its new names. */
  async #makeDirectory(path: string, mayWait: boolean): Promise<void> {
    const { disk } = this.#ports;
    try {
      await disk.makeDirectory(path);
    } catch (error) {
      const isMade = (): Promise<boolean> =>
        disk.list(path).then(
          () => true,
          (listing: unknown) => !isMissing(listing),
        );
      if (!isFullDisk(error) || (await isMade())) throw error;
      await this.#again(() => disk.makeDirectory(path), error, mayWait);
      // A failed attempt may have made a parent, whose name the last one has not synced.
      await disk.syncDirectory(this.#directory);
    }
  }
}

type Run = <T>(write: () => Promise<T>) => Promise<T>;

function waitingFile(file: DiskFile, run: Run): DiskFile {
  return {
    path: file.path,
    write: (position, parts) => run(() => file.write(position, parts)),
    writeDurably: (position, parts, io) => run(() => file.writeDurably(position, parts, io)),
    truncate: (size) => run(() => file.truncate(size)),
    size: () => file.size(),
    read: (position, into) => file.read(position, into),
    sync: () => file.sync(),
    close: () => file.close(),
  };
}
