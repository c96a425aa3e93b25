/** The file system of the machine. Its work runs in lanes: see disk-lanes.ts. */
import { constants, writev } from 'node:fs';
import { type FileHandle, lstat, mkdir, open, readdir, rename, rm, stat, statfs, unlink } from 'node:fs/promises';
import { dirname, join, parse, relative, resolve, sep } from 'node:path';
import {
  byteLength,
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskFile,
  type DiskLane,
  type DiskLock,
  type DiskOpenMode,
  type DiskSpace,
  type FileIdentity,
  type KeyValueStore,
} from '@moldau/base';
import type { Level } from 'level';
import { retryWhileBusy } from './busy-files.ts';
import { retryWithoutDescriptors } from './descriptors.ts';
import { diskError, lacksDescriptors } from './disk-errors.ts';
import { DiskLanes, type HangingDisk, type Lane } from './disk-lanes.ts';
import { diskSpace } from './disk-space.ts';
import { loadLevel, openLevelStore } from './level-store.ts';
import { PLATFORM, type Platform } from './platform.ts';
import { syncDirectory } from './sync-directory.ts';

/** Size of Node's thread pool without UV_THREADPOOL_SIZE. */
const DEFAULT_POOL_THREADS = 4;

const FLAGS = { create: 'wx+', existing: 'r+' } as const;

export class NodeDisk implements Disk {
  readonly #lanes = new DiskLanes(Number(process.env['UV_THREADPOOL_SIZE']) || DEFAULT_POOL_THREADS);
  /** Directory syncs that have not started, by directory. They also cover names that change until they start. */
  readonly #nameSyncs = new Map<string, Promise<void>>();
  readonly #platform: Platform;

  constructor(platform: Platform = PLATFORM) {
    this.#platform = platform;
  }

  async open(path: string, options: { readonly lane: DiskLane; readonly mode: DiskOpenMode }): Promise<DiskFile> {
    const lane = this.#lanes.laneOf(path, options.lane);
    const handle = await run(this.#retrying(lane), path, 'open', () => openHandle(path, options.mode));
    return new NodeFile(path, handle, lane, this.#platform);
  }

  async makeDirectory(path: string): Promise<void> {
    const topmost = await this.#names(path, 'make directory', () => mkdir(path, { recursive: true }));
    if (topmost === undefined) return;
    // On Windows a user may create a directory in C:\, but may not open C:\ for a sync.
    if (this.#platform.syncsParentDirectories) return await this.syncDirectory(path);
    let parent = dirname(resolve(topmost));
    const made = relative(parent, resolve(path)).split(sep);
    for (const name of made) {
      await this.syncDirectory(parent);
      parent = resolve(parent, name);
    }
  }

  list(path: string): Promise<DiskEntry[]> {
    return run(opening(this.#lanes.laneOf(path, 'bulk')), path, 'list', async () => {
      const entries = await readdir(path, { withFileTypes: true });
      return entries
        .map((entry): DiskEntry => ({ name: entry.name, kind: entry.isDirectory() ? 'directory' : 'file' }))
        .sort((left, right) => (left.name < right.name ? -1 : 1));
    });
  }

  rename(source: string, target: string): Promise<void> {
    return run(this.#retrying(this.#lanes.laneOf(target, 'names')), target, `rename from ${source}`, () =>
      rename(source, target),
    );
  }

  removeFile(path: string): Promise<void> {
    return run(this.#retrying(this.#lanes.laneOf(path, 'names')), path, 'remove file', () => unlink(path));
  }

  removeDirectory(path: string): Promise<void> {
    return run(this.#retrying(this.#lanes.laneOf(path, 'bulk')), path, 'remove directory', async () =>
      removeTree(path, await lstat(path)),
    );
  }

  /**
   * Shares one sync among concurrent callers: a thousand new logs in one directory need a few syncs, not a thousand.
   */
  syncDirectory(path: string): Promise<void> {
    const waiting = this.#nameSyncs.get(path);
    if (waiting !== undefined) return waiting;
    // Queue the sync only after it is in the map, because with a free slot it starts immediately.
    const sync = Promise.resolve().then(() =>
      this.#names(path, 'sync directory', () => {
        this.#nameSyncs.delete(path);
        return syncDirectory(path, this.#platform);
      }),
    );
    this.#nameSyncs.set(path, sync);
    return sync;
  }

  /**
   * An open LevelDB holds a system lock on its files, which ends with the process, however that ends. A file with a
   * process id would survive a kill, and process ids are reused.
   */
  lock(directory: string): Promise<DiskLock> {
    return this.#names(directory, 'lock', async () => {
      this.#lanes.addDirectory(directory, (await stat(directory)).dev);
      const path = resolve(directory, 'lock');
      const Level = await loadLevel(directory);
      const holder = new Level(path);
      try {
        await openAnew(holder, path);
      } catch (error) {
        const reason = diskError(error, directory, 'lock');
        if (reason.code !== 'ELOCKED') throw reason;
        const message = 'another process uses this directory: stop it first, or give this one a directory of its own';
        throw new DiskError('ELOCKED', directory, message, { cause: error });
      }
      return { release: () => this.#names(directory, 'release', () => holder.close()) };
    });
  }

  async space(path: string): Promise<DiskSpace> {
    const [space, { dev }] = await this.#names(
      path,
      'space',
      async () => [await statfs(path), await stat(path)] as const,
    );
    return { ...diskSpace(space), fileSystem: String(dev) };
  }

  async identify(path: string): Promise<FileIdentity> {
    const both = async () =>
      [await stat(path, { bigint: true }), await stat(parse(resolve(path)).root, { bigint: true })] as const;
    const [own, root] = await this.#names(path, 'identify', both);
    // A file system without times of creation returns 0. Where Node cannot ask for them, it returns the last change.
    const isKnown = own.birthtimeNs !== 0n && [own, root].some(({ birthtimeNs, ctimeNs }) => birthtimeNs !== ctimeNs);
    return { created: isKnown ? String(own.birthtimeNs) : '', inode: String(own.ino) };
  }

  /** Opens a store whose operations count for {@link hanging}. */
  openStore(directory: string): Promise<KeyValueStore> {
    const lane = this.#lanes.watched(directory);
    return lane.run(() => openLevelStore(directory, this.#platform, lane));
  }

  /** Returns the disks that have not answered for at least this time. */
  hanging(msMin: number): HangingDisk[] {
    return this.#lanes.hanging(msMin);
  }

  /** Returns a lane that also repeats a task while its file is busy. Other tasks run in between. */
  #retrying(lane: Lane): Lane {
    return opening({ run: (task) => retryWhileBusy(() => lane.run(task), this.#platform) });
  }

  #names<T>(path: string, what: string, task: () => Promise<T>): Promise<T> {
    return run(opening(this.#lanes.laneOf(path, 'names')), path, what, task);
  }
}

/** Returns a lane whose tasks wait for a descriptor. Other tasks run in between, and may close files. */
function opening(lane: Lane): Lane {
  return { run: (task) => retryWithoutDescriptors(() => lane.run(task)) };
}

/** Removes one file at a time. Node's recursive `rm` gives each file of a directory a thread. */
async function removeTree(path: string, entry: { isDirectory(): boolean }): Promise<void> {
  if (!entry.isDirectory()) return await rm(path, { force: true });
  for (const child of await readdir(path, { withFileTypes: true })) await removeTree(join(path, child.name), child);
  await rm(path, { recursive: true });
}

/**
 * Opens the LevelDB of a lock, and recreates it if it is corrupt. It holds no data, and otherwise one flipped bit in
 * its files would make the whole directory unusable. Keeps the LOCK file, which another process may have locked
 * meanwhile.
 */
async function openAnew(level: Level, path: string): Promise<void> {
  try {
    await level.open();
  } catch (error) {
    if (diskError(error, path, 'lock').code !== 'EIO') throw error;
    for (const name of await readdir(path)) if (name !== 'LOCK') await rm(resolve(path, name));
    await level.open();
  }
}

class NodeFile implements DiskFile {
  readonly path: string;
  readonly #handle: FileHandle;
  readonly #lane: Lane;
  readonly #platform: Platform;
  /**
   * A second handle of the file whose writes are durable when they return: one task on the thread pool instead of two.
   */
  #durable: Promise<FileHandle> | undefined;
  #durableHandle: FileHandle | undefined;
  /** Number of writes in the thread pool. Their handle does not know them, so {@link close} must wait for them. */
  #writeCount = 0;
  #onWritesEnded: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(path: string, handle: FileHandle, lane: Lane, platform: Platform) {
    this.path = path;
    this.#handle = handle;
    this.#lane = lane;
    this.#platform = platform;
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

  writeDurably(position: number, parts: readonly Uint8Array[]): Promise<void> {
    const durable = this.#durableHandle;
    if (durable !== undefined) return this.#lane.run(() => this.#writeAll(durable, position, parts));
    return run(this.#lane, this.path, 'durable write', async () => {
      if (!this.#platform.hasDurableWriteFlag || this.#closing !== undefined)
        return await this.#writeAndSync(position, parts);
      this.#durable ??= open(this.path, constants.O_WRONLY | constants.O_DSYNC);
      try {
        this.#durableHandle = await this.#durable;
      } catch (error) {
        if (!lacksDescriptors(error)) throw error;
        this.#durable = undefined;
        return await this.#writeAndSync(position, parts);
      }
      await this.#writeAll(this.#durableHandle, position, parts);
    });
  }

  sync(): Promise<void> {
    return run(this.#lane, this.path, 'sync', () => this.#handle.datasync());
  }

  truncate(size: number): Promise<void> {
    return run(this.#lane, this.path, 'truncate', () => this.#handle.truncate(size));
  }

  close(): Promise<void> {
    return run(this.#lane, this.path, 'close', () => {
      this.#closing ??= this.#closeHandles();
      return this.#closing;
    });
  }

  /** libuv syncs with F_FULLFSYNC on macOS, and with FlushFileBuffers on Windows. Both flush the drive's cache. */
  async #writeAndSync(position: number, parts: readonly Uint8Array[]): Promise<void> {
    // Both steps count as one write, so that a close cannot come between them.
    this.#writeCount++;
    try {
      await this.#writeAll(this.#handle, position, parts);
      await this.#handle.datasync();
    } finally {
      if (--this.#writeCount === 0) this.#onWritesEnded?.();
    }
  }

  async #closeHandles(): Promise<void> {
    // A failure to open this handle was reported by the write that needed it.
    const durable = await this.#durable?.catch(() => undefined);
    while (this.#writeCount > 0) {
      await new Promise<void>((resolve) => {
        this.#onWritesEnded = resolve;
      });
    }
    await Promise.all([durable?.close(), this.#handle.close()]);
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

async function openHandle(path: string, mode: DiskOpenMode): Promise<FileHandle> {
  if (mode !== 'createOrOpen') return open(path, FLAGS[mode]);
  // Node has no flag for "create, do not truncate, and write at any position": a+ only appends.
  try {
    return await open(path, FLAGS.existing);
  } catch (error) {
    if (diskError(error, path, 'open').code !== 'ENOENT') throw error;
    return open(path, FLAGS.create);
  }
}

async function run<T>(queue: Lane, path: string, what: string, task: () => Promise<T>): Promise<T> {
  try {
    return await queue.run(task);
  } catch (error) {
    throw diskError(error, path, what);
  }
}
