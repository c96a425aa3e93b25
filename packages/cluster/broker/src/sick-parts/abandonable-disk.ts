/**
 * Turns a disk that hangs into one that has failed. No system call can be cancelled, so only the wait for it ends. The
 * callers then free what they hold, such as memory and places in queues, as after any other error of a disk.
 *
 * An abandoned operation may still take effect. So the process never uses the path again, and keeps its lock until the
 * last operation has ended.
 */
import { type Disk, DiskError, type DiskFile, TransientSet } from '@moldau/base';

interface Wait {
  /** Resolves when the disk has answered. */
  readonly ended: Promise<void>;
  readonly reject: (reason: DiskError) => void;
}

/** The operations that wait for the disk of one data directory. */
export class DiskWaits {
  readonly #waiting = new TransientSet<Wait>();
  readonly #onLateFailure: (error: unknown) => void;
  #abandoned: { readonly reason: DiskError; readonly ended: Promise<unknown> } | undefined;

  /** @param onLateFailure gets the failure of a release for which nobody waits */
  constructor(onLateFailure: (error: unknown) => void) {
    this.#onLateFailure = onLateFailure;
  }

  get isAbandoned(): boolean {
    return this.#abandoned !== undefined;
  }

  /** Fails the operations that wait, and all later ones. */
  abandon(reason: DiskError): void {
    this.#abandoned ??= { reason, ended: Promise.allSettled(Array.from(this.#waiting, ({ ended }) => ended)) };
    for (const { reject } of this.#waiting) reject(reason);
  }

  /** @param releaseLate frees a result that arrives after the disk was abandoned */
  run<T>(start: () => Promise<T>, releaseLate?: (result: T) => Promise<void>): Promise<T> {
    if (this.#abandoned !== undefined) return Promise.reject(this.#abandoned.reason);
    return new Promise((resolve, reject) => {
      const ended = start().then(
        (result) => {
          this.#waiting.delete(wait);
          if (this.isAbandoned) releaseLate?.(result).catch(this.#onLateFailure);
          else resolve(result);
        },
        (error: unknown) => {
          this.#waiting.delete(wait);
          reject(error);
        },
      );
      const wait: Wait = { ended, reject };
      this.#waiting.add(wait);
    });
  }

  /** Closes a file or a lock. On an abandoned disk it resolves at once, and closes when the disk has answered. */
  async release(start: () => Promise<void>): Promise<void> {
    this.#abandoned?.ended.then(start).catch(this.#onLateFailure);
    try {
      await this.run(start);
    } catch (error) {
      if (!(error instanceof DiskError && this.isAbandoned)) throw error;
    }
  }
}

export function abandonableDisk(disk: Disk, waitsOf: (path: string) => DiskWaits | undefined): Disk {
  const run = <T>(path: string, start: () => Promise<T>): Promise<T> => waitsOf(path)?.run(start) ?? start();
  return {
    open(path, options) {
      const waits = waitsOf(path);
      const open = (): Promise<DiskFile> => disk.open(path, options);
      return waits?.run(open, (file) => file.close()).then((file) => abandonableFile(file, waits)) ?? open();
    },
    async lock(path, options) {
      const lock = await disk.lock(path, options);
      const waits = waitsOf(path);
      return waits === undefined ? lock : { ...lock, release: () => waits.release(() => lock.release()) };
    },
    makeDirectory: (path) => run(path, () => disk.makeDirectory(path)),
    list: (path) => run(path, () => disk.list(path)),
    rename: (source, target) => run(target, () => disk.rename(source, target)),
    removeFile: (path) => run(path, () => disk.removeFile(path)),
    removeDirectory: (path) => run(path, () => disk.removeDirectory(path)),
    syncDirectory: (path) => run(path, () => disk.syncDirectory(path)),
    space: (path) => run(path, () => disk.space(path)),
    hasOtherNames: (path) => run(path, () => disk.hasOtherNames?.(path) ?? Promise.resolve(false)),
    identify: (path) => run(path, () => disk.identify?.(path) ?? Promise.resolve(undefined)),
  };
}

function abandonableFile(file: DiskFile, waits: DiskWaits): DiskFile {
  return {
    path: file.path,
    size: () => waits.run(() => file.size()),
    read: (position, into) => waits.run(() => file.read(position, into)),
    write: (position, parts) => waits.run(() => file.write(position, parts)),
    sync: () => waits.run(() => file.sync()),
    writeDurably: (position, parts, io) => waits.run(() => file.writeDurably(position, parts, io)),
    truncate: (size) => waits.run(() => file.truncate(size)),
    close: () => waits.release(() => file.close()),
  };
}
