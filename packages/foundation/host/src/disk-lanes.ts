/**
 * Shares Node's thread pool among the disks. Every operation occupies a thread until the device responds, and with four
 * busy threads an fdatasync was delayed by seconds. So each kind of work has a lane with its own threads. One disk gets
 * at most half of a lane, 28 threads in all: a disk that hangs leaves the others about as much as it has taken.
 * Each disk also has one thread of each lane for itself, which several hanging disks cannot take.
 *
 * The launcher sets UV_THREADPOOL_SIZE to 64: 56 for the lanes, and 8 for LevelDB, zlib, crypto and host names.
 */
import { resolve, sep } from 'node:path';
import { type DiskLane, getOrCreate, Semaphore, TransientSet } from '@moldau/base';
import { diskError } from './disk-errors.ts';
import { LaneThreads } from './lane-threads.ts';

/** A queue of tasks for the thread pool. A task uses one thread at a time. */
export type Lane = Pick<Semaphore, 'run'>;

type LaneName = DiskLane | 'names';

/** Tasks of one disk in progress. */
const DISK_TASKS_MAX: Readonly<Record<LaneName, number>> = {
  // A write and a sync of each journal, and direct writes to segments.
  journal: 8,
  // A file system makes several files durable in one transaction. With 1,000 files of 64 KiB, two tasks at a time reached
  // 400 files a second, eight tasks 600 to 800.
  checkpoint: 8,
  // Eight reads of 1 MiB fill the queue of a solid-state disk.
  read: 8,
  // Bulk work and changes of names are never urgent, and two tasks keep a device busy.
  bulk: 2,
  names: 2,
};
/** Threads that reads leave alone, in a pool that has enough for all lanes. */
const OTHER_THREADS = 48;
/** The same in a smaller pool: what one disk needs beside reads, and four more. */
const OTHER_THREADS_MIN = 24;
/** Threads for reads in a pool that has none to spare. */
const READ_THREADS_MIN = 4;

/** A directory whose disk has a task that does not end. */
export interface HangingDisk {
  readonly path: string;
  readonly waitedMs: number;
}

interface Device {
  /** The first directory that was found on it; empty for files outside all known directories. */
  readonly path: string;
  readonly lanes: Map<LaneName, Lane>;
  /** Tasks in the pool, oldest first. */
  readonly running: TransientSet<{ readonly startedMs: number }>;
}

export class DiskLanes {
  readonly #readThreads: number;
  readonly #threads = new Map<LaneName, LaneThreads>();
  /** By absolute path with a final separator. The longest comes first, because a disk may be mounted within another. */
  readonly #directories: { readonly prefix: string; readonly device: Device }[] = [];
  readonly #devices = new Map<number, Device>();
  readonly #watched = new Map<string, Device>();
  readonly #elsewhere = newDevice('');

  /** @param poolThreads size of Node's thread pool */
  constructor(poolThreads: number) {
    const ofSmallPool = Math.min(2 * DISK_TASKS_MAX.read, poolThreads - OTHER_THREADS_MIN);
    this.#readThreads = Math.max(READ_THREADS_MIN, ofSmallPool, poolThreads - OTHER_THREADS);
  }

  addDirectory(directory: string, deviceNumber: number): void {
    const prefix = resolve(directory) + sep;
    const device = getOrCreate(this.#devices, deviceNumber, () => newDevice(directory));
    const known = this.#directories.findIndex((each) => each.prefix === prefix);
    if (known >= 0) this.#directories.splice(known, 1);
    this.#directories.push({ prefix, device });
    this.#directories.sort((left, right) => right.prefix.length - left.prefix.length);
  }

  laneOf(path: string, name: LaneName): Lane {
    const absolute = resolve(path) + sep;
    const device = this.#directories.find(({ prefix }) => absolute.startsWith(prefix))?.device ?? this.#elsewhere;
    return getOrCreate(device.lanes, name, () => this.#newLane(device, name));
  }

  /** Returns a lane of one thread, for a store. Its tasks count for {@link hanging}. */
  watched(directory: string): Lane {
    const { running } = getOrCreate(this.#watched, directory, () => newDevice(directory));
    const queue = new Semaphore(1);
    return { run: (task) => queue.run(() => timed(running, task)) };
  }

  /** Returns the disks whose oldest task has run for at least this time. */
  hanging(msMin: number): HangingDisk[] {
    const nowMs = performance.now();
    return [...this.#devices.values(), ...this.#watched.values(), this.#elsewhere].flatMap(
      ({ path, running: [oldest] }) => {
        const waitedMs = Math.round(nowMs - (oldest?.startedMs ?? nowMs));
        return oldest !== undefined && waitedMs >= msMin ? [{ path, waitedMs }] : [];
      },
    );
  }

  #newLane({ running }: Device, name: LaneName): Lane {
    const threadsMax = name === 'read' ? this.#readThreads : 2 * DISK_TASKS_MAX[name];
    const diskTasksMax = Math.min(DISK_TASKS_MAX[name], Math.floor(threadsMax / 2));
    // Among many disks, one that is busy alone still gets all its tasks.
    const borrowedMax = (): number => Math.max(threadsMax - this.#devices.size, diskTasksMax - 1);
    const own = getOrCreate(this.#threads, name, () => new LaneThreads(diskTasksMax, borrowedMax)).addDisk();
    return { run: (task) => own.run(() => timed(running, task)) };
  }
}

function timed<T>(running: Device['running'], task: () => Promise<T>): Promise<T> {
  const entry = { startedMs: performance.now() };
  const result = task();
  running.add(entry);
  const ended = (): void => running.delete(entry);
  result.then(ended, ended);
  return result;
}

function newDevice(path: string): Device {
  return { path, lanes: new Map(), running: new TransientSet() };
}

/** Runs a task in a lane. @throws DiskError */
export async function run<T>(queue: Lane, path: string, what: string, task: () => Promise<T>): Promise<T> {
  try {
    return await queue.run(task);
  } catch (error) {
    throw diskError(error, path, what);
  }
}
