/** The file system of the machine. Its work runs in lanes: see disk-lanes.ts. */
import type { Stats } from 'node:fs';
import { type FileHandle, lstat, mkdir, open, readdir, rename, rm, stat, statfs, unlink } from 'node:fs/promises';
import { dirname, join, parse, relative, resolve, sep } from 'node:path';
import {
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskFile,
  type DiskLane,
  type DiskLock,
  type DiskLockOptions,
  type DiskOpenMode,
  type DiskSpace,
  type FileIdentity,
  type KeyValueStore,
} from '@moldau/base';
import type { Level } from 'level';
import { AlignedMemory } from './aligned-memory.ts';
import { retryWhileBusy } from './busy-files.ts';
import { retryWithoutDescriptors } from './descriptors.ts';
import { diskError } from './disk-errors.ts';
import { DiskLanes, type HangingDisk, type Lane, run } from './disk-lanes.ts';
import { diskSpace } from './disk-space.ts';
import { BLOCK_BYTES, isExt4OrXfs, takesDirectIo } from './file-systems.ts';
import { GradualRemoval, STEP_BYTES } from './gradual-removal.ts';
import { loadLevel, openLevelStore } from './level-store.ts';
import { NodeFile } from './node-file.ts';
import { PLATFORM, type Platform } from './platform.ts';
import { makePrivate } from './private-files.ts';
import { syncDirectory } from './sync-directory.ts';

/** Size of Node's thread pool without UV_THREADPOOL_SIZE. */
const DEFAULT_POOL_THREADS = 4;

const FLAGS = { create: 'wx+', existing: 'r+' } as const;

/** A locked directory on ext4 or XFS. */
interface LockedDirectory {
  /** Its absolute path with a final separator. */
  readonly prefix: string;
  readonly removal: GradualRemoval | undefined;
  readonly aligned: AlignedMemory | undefined;
}

export class NodeDisk implements Disk {
  readonly #lanes = new DiskLanes(Number(process.env['UV_THREADPOOL_SIZE']) || DEFAULT_POOL_THREADS);
  /** Directory syncs that have not started, by directory. They also cover names that change until they start. */
  readonly #nameSyncs = new Map<string, Promise<void>>();
  readonly #platform: Platform;
  /** The longest path comes first, because a disk may be mounted within another. */
  #locked: readonly LockedDirectory[] = [];
  /** How often each file is open, or being opened. */
  readonly #openCounts = new Map<string, number>();
  #aligned: AlignedMemory | undefined;

  constructor(platform: Platform = PLATFORM) {
    this.#platform = platform;
  }

  async open(path: string, options: { readonly lane: DiskLane; readonly mode: DiskOpenMode }): Promise<DiskFile> {
    const lane = this.#lanes.laneOf(path, options.lane);
    const absolute = resolve(path);
    const onClosed = (): void => this.#countOpen(absolute, -1);
    this.#countOpen(absolute, 1);
    try {
      const handle = await run(this.#retrying(lane), path, 'open', () => openHandle(path, options.mode));
      return new NodeFile(path, handle, {
        lane,
        platform: this.#platform,
        aligned: this.#lockedAt(absolute)?.aligned,
        onClosed,
      });
    } catch (error) {
      onClosed();
      throw error;
    }
  }

  async makeDirectory(path: string): Promise<void> {
    const topmost = await this.#names(path, 'make directory', () => makeWithParents(path));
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

  async removeFile(path: string): Promise<void> {
    const found = await this.#names(path, 'remove file', () => lstat(path));
    // A flush that starts a file of the journal needs the lane of names, and must not wait for a large file.
    const lane = this.#lanes.laneOf(path, found.size > STEP_BYTES ? 'bulk' : 'names');
    await run(this.#retrying(lane), path, 'remove file', () => this.#unlink(path, found));
  }

  removeDirectory(path: string): Promise<void> {
    return run(this.#retrying(this.#lanes.laneOf(path, 'bulk')), path, 'remove directory', async () =>
      this.#removeTree(path, await lstat(path)),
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
  lock(directory: string, options: DiskLockOptions = {}): Promise<DiskLock> {
    return this.#names(directory, 'lock', async () => {
      this.#lanes.addDirectory(directory, (await stat(directory)).dev);
      if (options.isPrivate) await makePrivate(directory, this.#platform);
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
      const locked = await this.#examine(directory, options).catch(async (error: unknown) => {
        await holder.close();
        throw error;
      });
      const release = async (): Promise<void> => {
        this.#locked = this.#locked.filter((each) => each !== locked);
        await locked?.removal?.close();
        await this.#names(directory, 'release', () => holder.close());
      };
      return { directIoBlockBytes: locked?.aligned && BLOCK_BYTES, release };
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

  async hasOtherNames(path: string): Promise<boolean> {
    const found = await this.#names(path, 'count names', () => lstat(path));
    return found.nlink > 1 || found.isSymbolicLink();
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

  async #examine(directory: string, options: DiskLockOptions): Promise<LockedDirectory | undefined> {
    if (!(await isExt4OrXfs(directory, this.#platform))) return undefined;
    const { usesDirectIo, onRemovalFailed } = options;
    const locked = {
      prefix: resolve(directory) + sep,
      removal: onRemovalFailed && new GradualRemoval(directory, this.#lanes.laneOf(directory, 'bulk'), onRemovalFailed),
      aligned: usesDirectIo ? await this.#alignedFor(directory) : undefined,
    };
    this.#locked = [...this.#locked, locked].sort((left, right) => right.prefix.length - left.prefix.length);
    return locked;
  }

  /** Returns undefined if the directory takes no direct I/O. */
  async #alignedFor(directory: string): Promise<AlignedMemory | undefined> {
    this.#aligned ??= AlignedMemory.create();
    const isDirect = this.#aligned !== undefined && (await takesDirectIo(resolve(directory, 'lock'), this.#aligned));
    return isDirect ? this.#aligned : undefined;
  }

  #lockedAt(absolute: string): LockedDirectory | undefined {
    return this.#locked.find(({ prefix }) => absolute.startsWith(prefix));
  }

  #countOpen(absolute: string, change: number): void {
    const count = (this.#openCounts.get(absolute) ?? 0) + change;
    if (count === 0) this.#openCounts.delete(absolute);
    else this.#openCounts.set(absolute, count);
  }

  #unlink(path: string, found: Stats): Promise<void> {
    const absolute = resolve(path);
    const removal = found.isFile() && found.size > STEP_BYTES ? this.#lockedAt(absolute)?.removal : undefined;
    return removal?.remove(path, found.size, () => this.#openCounts.has(absolute)) ?? unlink(path);
  }

  /** Removes one file at a time. Node's recursive `rm` gives each file of a directory a thread. */
  async #removeTree(path: string, found: Stats): Promise<void> {
    if (!found.isDirectory()) return await this.#unlink(path, found);
    for (const name of await readdir(path)) {
      const child = join(path, name);
      try {
        await this.#removeTree(child, await lstat(child));
      } catch (error) {
        if (diskError(error, child, 'remove').code !== 'ENOENT') throw error;
      }
    }
    await rm(path, { recursive: true });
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

/**
 * Returns the topmost directory that it has made. Node's recursive mkdir reports a read-only or full file system as
 * ENOENT, so a plain one finds the cause.
 */
async function makeWithParents(path: string): Promise<string | undefined> {
  try {
    return await mkdir(path, { recursive: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || dirname(path) === path) throw error;
    const topmost = await makeWithParents(dirname(path));
    await mkdir(path).catch((cause: NodeJS.ErrnoException) => {
      // For a link without its target, ENOENT is right.
      throw cause.code === 'EEXIST' ? error : cause;
    });
    return topmost ?? path;
  }
}
