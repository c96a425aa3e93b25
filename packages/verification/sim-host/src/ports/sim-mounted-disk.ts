import {
  assert,
  byteLength,
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskFile,
  type DiskLane,
  type DiskLock,
  type DiskLockOptions,
  type DiskOpenMode,
  type DiskSpace,
} from '@moldau/base';
import { pooledCopy } from './pooled-copy.ts';
import type { DiskOperation, SimDisk } from './sim-disk.ts';
import type { Life } from './sim-process.ts';
import type { FileNode } from './sim-tree.ts';

interface DiskTask<T> {
  readonly operation: DiskOperation;
  readonly path: string;
  /** Performs the whole operation when it completes. */
  readonly perform: () => T;
  /** Called instead when an injected fault hits the operation. Default: no effect. */
  readonly fail?: () => void;
  /** Called when the process dies during the operation. Default: the operation is performed or not, at random. */
  readonly die?: () => void;
}

const READS: ReadonlySet<DiskOperation> = new Set(['read', 'size', 'list', 'space']);

/** The disk as one life of a process sees it. Lanes have no effect here: each operation has its own latency. */
export class MountedDisk implements Disk {
  readonly #disk: SimDisk;
  readonly #life: Life;

  constructor(disk: SimDisk, life: Life) {
    this.#disk = disk;
    this.#life = life;
  }

  open(path: string, options: { readonly lane: DiskLane; readonly mode: DiskOpenMode }): Promise<DiskFile> {
    return this.submit({ operation: 'open', path, perform: () => this.#open(path, options.mode) });
  }

  makeDirectory(path: string): Promise<void> {
    return this.submit({ operation: 'makeDirectory', path, perform: () => void this.#disk.tree.makeDirectory(path) });
  }

  list(path: string): Promise<DiskEntry[]> {
    const perform = (): DiskEntry[] => {
      const entries = [...this.#disk.tree.directory(path).seen].map(([name, { kind }]) => ({ name, kind }));
      return entries.sort((left, right) => (left.name < right.name ? -1 : 1));
    };
    return this.submit({ operation: 'list', path, perform });
  }

  rename(source: string, target: string): Promise<void> {
    return this.submit({ operation: 'rename', path: target, perform: () => this.#disk.tree.rename(source, target) });
  }

  removeFile(path: string): Promise<void> {
    return this.submit({ operation: 'removeFile', path, perform: () => this.#disk.tree.removeFile(path) });
  }

  removeDirectory(path: string): Promise<void> {
    return this.submit({ operation: 'removeDirectory', path, perform: () => this.#disk.tree.removeDirectory(path) });
  }

  syncDirectory(path: string): Promise<void> {
    return this.submit({ operation: 'syncDirectory', path, perform: () => this.#disk.tree.syncDirectory(path) });
  }

  lock(directory: string, { usesDirectIo }: DiskLockOptions = {}): Promise<DiskLock> {
    const perform = (): DiskLock => {
      this.#disk.takeLock(directory, this.#life);
      const directIoBlockBytes = usesDirectIo ? this.#disk.directIoBlockBytes : undefined;
      return { directIoBlockBytes, release: () => this.#release(directory) };
    };
    return this.submit({ operation: 'lock', path: directory, perform, die: () => undefined });
  }

  space(path: string): Promise<DiskSpace> {
    return this.submit({ operation: 'space', path, perform: () => this.#disk.space() });
  }

  /** Runs the task after the disk's latency. The promise never settles if the process is dead. */
  submit<T>(task: DiskTask<T>): Promise<T> {
    const life = this.#life;
    if (!life.alive) return new Promise(() => undefined);
    const isSync = task.operation === 'sync' ? 1 : 0;
    this.#disk.syncsUnderWay += isSync;
    return new Promise<T>((resolve, reject) => {
      const forget = life.onEnd(() => {
        this.#disk.syncsUnderWay -= isSync;
        if (task.die !== undefined) task.die();
        else this.#performByChance(task);
      });
      const begin = (): void => void life.scheduler.after(this.#disk.delayMs(task.operation, task.path), complete);
      const complete = (): void => {
        if (!life.alive || this.#disk.holds(READS.has(task.operation) ? 'reads' : 'writes', task.path, begin)) return;
        forget();
        this.#disk.syncsUnderWay -= isSync;
        const settle = this.#outcome(task, resolve, reject);
        // The kernel also completes the operation while the process is paused. The process learns of it later.
        if (life.process.paused) life.after(0, 'io', settle);
        else life.process.enter(settle);
      };
      begin();
    });
  }

  #outcome<T>(task: DiskTask<T>, resolve: (value: T) => void, reject: (error: unknown) => void): () => void {
    const fault = this.#disk.takeFault(task.operation, task.path);
    if (fault !== undefined) {
      task.fail?.();
      return () => reject(fault);
    }
    try {
      const value = task.perform();
      return () => resolve(value);
    } catch (error) {
      return () => reject(error);
    }
  }

  #performByChance<T>(task: DiskTask<T>): void {
    if (!this.#disk.random.chance(0.5)) return;
    try {
      task.perform();
    } catch (error) {
      // The operation failed, and the dead process cannot be told.
      if (!(error instanceof DiskError)) throw error;
    }
  }

  #open(path: string, mode: DiskOpenMode): DiskFile {
    const { tree } = this.#disk;
    const found = tree.find(path);
    if (found === undefined) {
      if (mode === 'existing') throw new DiskError('ENOENT', path, 'no such file');
      return new MountedFile(this.#disk, this, path, tree.createFile(path));
    }
    if (mode === 'create') throw new DiskError('EEXIST', path, 'the file exists');
    if (found.kind !== 'file') throw new DiskError('EOTHER', path, 'not a file');
    return new MountedFile(this.#disk, this, path, found);
  }

  #release(directory: string): Promise<void> {
    return this.submit({
      operation: 'close',
      path: directory,
      perform: () => this.#disk.freeLock(directory, this.#life),
    });
  }
}

class MountedFile implements DiskFile {
  readonly path: string;
  readonly #disk: SimDisk;
  readonly #mounted: MountedDisk;
  readonly #node: FileNode;
  /** The sync of a durable write has failed, and has dropped earlier writes too. */
  #durableFailure: unknown;
  #open = true;

  constructor(disk: SimDisk, mounted: MountedDisk, path: string, node: FileNode) {
    this.#disk = disk;
    this.#mounted = mounted;
    this.path = path;
    this.#node = node;
  }

  size(): Promise<number> {
    return this.#submit({ operation: 'size', path: this.path, perform: () => this.#node.image.size });
  }

  read(position: number, into: Uint8Array): Promise<number> {
    assert(position >= 0, 'a position must not be negative', { position });
    return this.#submit({ operation: 'read', path: this.path, perform: () => this.#node.image.read(position, into) });
  }

  write(position: number, parts: readonly Uint8Array[]): Promise<void> {
    assert(position >= 0, 'a position must not be negative', { position });
    const { image } = this.#node;
    // The parts are copied when the write takes effect. A caller that changes them earlier writes wrong bytes, which
    // tests notice.
    const some = (): void => image.writePrefix(position, pooledCopy(parts), this.#disk.random);
    return this.#submit({
      operation: 'write',
      path: this.path,
      perform: () => this.#write(position, pooledCopy(parts)),
      fail: some,
      die: some,
    });
  }

  sync(): Promise<void> {
    const { image } = this.#node;
    const changeCount = image.changeCount;
    return this.#submit({
      operation: 'sync',
      path: this.path,
      perform: () => image.sync(changeCount),
      fail: () => image.failSync(changeCount, this.#disk.random),
    });
  }

  /** Direct I/O is torn and reordered like any write: until its sync, the cache of the device holds it. */
  async writeDurably(position: number, parts: readonly Uint8Array[], io?: 'direct'): Promise<void> {
    if (io === 'direct') {
      const [end, blockBytes = Number.NaN] = [position + byteLength(parts), this.#disk.directIoBlockBytes];
      const isAllowed = position % blockBytes === 0 && end % blockBytes === 0 && end <= this.#node.image.size;
      assert(isAllowed, 'direct I/O writes whole blocks within the file', { path: this.path, position, end });
      this.#disk.directWriteCount++;
    }
    await this.write(position, parts);
    if (this.#durableFailure !== undefined) throw this.#durableFailure;
    await this.sync().catch((error: unknown) => {
      this.#durableFailure = error;
      throw error;
    });
  }

  truncate(size: number): Promise<void> {
    return this.#submit({ operation: 'truncate', path: this.path, perform: () => this.#node.image.truncate(size) });
  }

  close(): Promise<void> {
    const closed = this.#submit({ operation: 'close', path: this.path, perform: () => undefined });
    this.#open = false;
    return closed;
  }

  #write(position: number, bytes: Uint8Array): void {
    const { image } = this.#node;
    const room = image.size + this.#disk.freeBytes() - position;
    if (position + bytes.length > image.size && bytes.length > room) {
      image.write(position, bytes.subarray(0, Math.max(0, room)));
      throw this.#disk.noSpace(this.path);
    }
    image.write(position, bytes);
  }

  #submit<T>(task: DiskTask<T>): Promise<T> {
    assert(this.#open, 'a closed file must not be used', { path: this.path });
    return this.#mounted.submit(task);
  }
}
