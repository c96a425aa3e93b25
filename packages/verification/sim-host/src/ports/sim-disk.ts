/**
 * The disk of one simulated machine. It outlives processes: {@link SimDisk.mount} returns the {@link Disk} of one life
 * of a process.
 *
 * - A kill loses no completed write. An operation in progress may be complete, partly complete or not done.
 * - {@link SimDisk.losePower} keeps all synced data and an arbitrary part of the rest (sim-file-image, sim-tree).
 * - A failed sync is final: see FileImage.failSync.
 * - Operations take effect when they complete, so concurrent ones happen in any order.
 */
import { type Disk, DiskError, type DiskErrorCode, type DiskSpace } from '@moldau/base';
import { MountedDisk } from './sim-mounted-disk.ts';
import type { Life } from './sim-process.ts';
import type { SimRandom } from './sim-random.ts';
import { Tree, type TreeAttachment } from './sim-tree.ts';

export type DiskOperation =
  | 'open'
  | 'makeDirectory'
  | 'list'
  | 'rename'
  | 'removeFile'
  | 'removeDirectory'
  | 'syncDirectory'
  | 'lock'
  | 'space'
  | 'size'
  | 'read'
  | 'write'
  | 'sync'
  | 'truncate'
  | 'close'
  | 'store';

export interface DiskFault {
  /** Operation that fails. Default: every operation. */
  readonly operation?: DiskOperation;
  /** Only paths that contain this string are affected. Default: all. */
  readonly pathPart?: string;
  readonly code: DiskErrorCode;
  /** Number of operations that fail. Default 1; Infinity for a disk that is gone. */
  readonly count?: number;
  /** Number of matching operations that still succeed first. Default 0. */
  readonly after?: number;
}

export interface DiskHang {
  /** Only this directory and everything in it hangs. Default: the whole disk. */
  readonly path?: string;
  /** Which operations hang. `reads` are `read`, `size`, `list`, `space` and the reads of a store. Default: all. */
  readonly of?: 'reads' | 'writes' | 'all';
}

/** Each operation takes a time in `[startMs, endMs)`, times {@link SimDisk.slownessAt} its path. */
export interface DiskLatency {
  readonly startMs: number;
  readonly endMs: number;
}

const LATENCY_MS_START = 0.02;
const LATENCY_MS_END = 0.3;
/** Factor by which a sync takes longer than other operations. */
const SYNC_FACTOR = 4;

export class SimDisk {
  readonly tree: Tree = new Tree();
  readonly random: SimRandom;
  /** Factor for all latencies. May change at any time. */
  slowness = 1;
  /** Number of syncs in progress: faults use it to cut the power at a bad moment. */
  syncsUnderWay = 0;
  /** Total capacity. May change at any time. */
  capacityBytes: number = Infinity;
  /** Set if the disk takes direct I/O. It may change while no process runs. */
  directIoBlockBytes: number | undefined;
  /** Number of writes with direct I/O so far. */
  directWriteCount = 0;
  readonly #latency: DiskLatency;
  readonly #lives = new Set<Life>();
  readonly #locks = new Map<string, Life>();
  /** Errors that the simulation caused. They excuse a process that ends because of them; other errors do not. */
  readonly #made = new WeakSet<DiskError>();
  #faults: { fault: DiskFault; before: number; left: number }[] = [];
  /** For each unmounted path, the function that mounts it again. */
  readonly #unmounted = new Set<() => void>();
  readonly #slowDirectories = new Set<{ readonly path: string; readonly factor: number }>();
  /** For each hang, the completions that wait for its end. */
  readonly #hangs = new Map<Required<DiskHang>, (() => void)[]>();
  #rotten = false;

  constructor(random: SimRandom, latency: DiskLatency = { startMs: LATENCY_MS_START, endMs: LATENCY_MS_END }) {
    this.random = random;
    this.#latency = latency;
  }

  mount(life: Life): Disk {
    this.#lives.add(life);
    life.onEnd(() => {
      this.#lives.delete(life);
      for (const [path, holder] of this.#locks) if (holder === life) this.#locks.delete(path);
    });
    return new MountedDisk(this, life);
  }

  /** Cuts the power. All processes of the machine must have been killed before. */
  losePower(): void {
    this.#expectNoProcess('a loss of power');
    this.tree.losePower(this.random);
  }

  /** Replaces the disk with a new, empty one. */
  wipe(): void {
    this.#expectNoProcess('a new disk');
    this.tree.wipe();
    this.#unmounted.clear();
    this.#rotten = false;
  }

  /** Whether a bit of this disk was flipped since it was new. */
  get isRotten(): boolean {
    return this.#rotten;
  }

  /**
   * Unmounts the file system at `path`, which leaves an empty directory. Returns the function that mounts it again,
   * over anything written there meanwhile. No process may run at either time.
   */
  unmount(path: string): () => void {
    this.#expectNoProcess('an unmount');
    const mount = this.tree.unmount(path);
    this.#unmounted.add(mount);
    return () => {
      this.#expectNoProcess('a mount');
      if (this.#unmounted.delete(mount)) mount();
    };
  }

  /** Whether an injected fault is still active, or something is unmounted. */
  get isFailing(): boolean {
    return this.#unmounted.size > 0 || this.#faults.some(({ left }) => left > 0);
  }

  /** Whether this error was injected, or caused by a lack of space. */
  hasMade(error: DiskError): boolean {
    return this.#made.has(error);
  }

  /** Injects a fault. Returns the function that ends it. */
  inject(fault: DiskFault): () => void {
    const entry = { fault, before: fault.after ?? 0, left: fault.count ?? 1 };
    this.#faults.push(entry);
    return () => {
      entry.left = 0;
    };
  }

  /** Multiplies the latencies of this directory and of everything in it. Returns the function that ends this. */
  slowDown(path: string, factor: number): () => void {
    const entry = { path, factor };
    this.#slowDirectories.add(entry);
    return () => void this.#slowDirectories.delete(entry);
  }

  /** Returns the factor for latencies at this path. Of several slow directories around it, the slowest counts. */
  slownessAt(path: string): number {
    let factor = 1;
    for (const slow of this.#slowDirectories) if (isWithin(path, slow.path)) factor = Math.max(factor, slow.factor);
    return factor * this.slowness;
  }

  /**
   * Lets operations neither complete nor fail, also those in progress. Returns the function that ends this, after which
   * they complete. A hang outlives processes, and does not keep them from being killed.
   */
  hang({ path = '', of = 'all' }: DiskHang = {}): () => void {
    const hang = { path, of };
    const waiting: (() => void)[] = [];
    this.#hangs.set(hang, waiting);
    return () => {
      this.#hangs.delete(hang);
      for (const retry of waiting.splice(0)) retry();
    };
  }

  /** Whether this operation hangs. If so, `retry` is called when that hang ends. Used by mounted disks and stores. */
  holds(access: 'reads' | 'writes', path: string, retry: () => void): boolean {
    for (const [hang, waiting] of this.#hangs) {
      if ((hang.of !== 'all' && hang.of !== access) || !isWithin(path, hang.path)) continue;
      waiting.push(retry);
      return true;
    }
    return false;
  }

  flipBit(path: string, position: number, bit = 0): void {
    const node = this.tree.find(path);
    if (node?.kind !== 'file') throw new DiskError('ENOENT', path, 'no such file to damage');
    node.image.flipBit(position, bit);
    this.#rotten = true;
  }

  /** Returns the paths and sizes of all files, for faults and checkers. */
  files(): { readonly path: string; readonly size: number }[] {
    const files: { path: string; size: number }[] = [];
    for (const [path, node] of this.tree.entries())
      if (node.kind === 'file') files.push({ path, size: node.image.size });
    return files;
  }

  /** Returns what a process would read now; undefined if there is no such file. */
  contents(path: string): Uint8Array | undefined {
    const node = this.tree.find(path);
    if (node?.kind !== 'file') return undefined;
    const bytes = new Uint8Array(node.image.size);
    node.image.read(0, bytes);
    return bytes;
  }

  usedBytes(): number {
    let sum = 0;
    for (const [, node] of this.tree.entries())
      sum += node.kind === 'file' ? node.image.size : (node.attachment?.sizeBytes ?? 0);
    return sum;
  }

  freeBytes(): number {
    return this.space().freeBytes;
  }

  space(): DiskSpace {
    const totalBytes = Math.min(this.capacityBytes, Number.MAX_SAFE_INTEGER);
    const isEndless = this.capacityBytes === Infinity;
    return { freeBytes: isEndless ? totalBytes : Math.max(0, totalBytes - this.usedBytes()), totalBytes };
  }

  /** Used by mounted disks and stores. */
  noSpace(path: string): DiskError {
    return this.#make('ENOSPC', path, 'no space left');
  }

  #make(code: DiskErrorCode, path: string, message: string): DiskError {
    const error = new DiskError(code, path, message);
    this.#made.add(error);
    return error;
  }

  /** Draws how long the next operation takes, in ms. Used by mounted disks. */
  delayMs(operation: DiskOperation, path: string): number {
    const factor = operation === 'sync' || operation === 'syncDirectory' ? SYNC_FACTOR : 1;
    return this.random.between(this.#latency.startMs, this.#latency.endMs) * factor * this.slownessAt(path);
  }

  /** Returns the injected error for this operation, if any, and counts it. Used by mounted disks. */
  takeFault(operation: DiskOperation, path: string): DiskError | undefined {
    this.#faults = this.#faults.filter(({ left }) => left > 0);
    const entry = this.#faults.find(
      ({ fault }) => (fault.operation ?? operation) === operation && path.includes(fault.pathPart ?? ''),
    );
    if (entry === undefined || entry.before-- > 0) return undefined;
    entry.left--;
    return this.#make(entry.fault.code, path, `injected ${operation} fault`);
  }

  /** Used by mounted disks. @throws DiskError ELOCKED */
  takeLock(directory: string, life: Life): void {
    this.tree.directory(directory);
    if (this.#locks.has(directory)) {
      throw new DiskError('ELOCKED', directory, 'another process uses this directory');
    }
    this.tree.makeDirectory(`${directory}/lock`);
    this.#locks.set(directory, life);
  }

  /** Used by mounted disks. */
  freeLock(directory: string, life: Life): void {
    if (this.#locks.get(directory) === life) this.#locks.delete(directory);
  }

  /** Returns the non-file content of a directory, such as a store. Creates it on first use. */
  attachment<T extends TreeAttachment>(directory: string, isOne: (value: unknown) => value is T, make: () => T): T {
    const node = this.tree.makeDirectory(directory);
    node.attachment ??= make();
    if (!isOne(node.attachment)) throw new DiskError('EOTHER', directory, 'the directory has other content');
    return node.attachment;
  }

  #expectNoProcess(what: string): void {
    if (this.#lives.size === 0) return;
    const alive = [...this.#lives].map((life) => life.process.name).join(', ');
    throw new Error(`${what} needs a machine without processes: kill ${alive} first`);
  }
}

function isWithin(path: string, directory: string): boolean {
  return directory === '' || `${path}/`.startsWith(`${directory}/`);
}
