import { resolve, sep } from 'node:path';
import { JobQueue } from '@moldau/base';

/** A queue of jobs for the thread pool. */
export type Lane = Pick<JobQueue, 'run'>;

/** Threads of the pool that reads leave alone: 20 for the other lanes, and 4 for LevelDB, zlib and host names. */
const OTHER_THREADS = 24;
/** Threads for reads in a pool that has none to spare. All lanes together then still fit into 24 threads. */
const READ_THREADS_MIN = 4;
/** Reads of one disk in progress. Eight of 1 MiB fill the queue of a solid-state disk. */
const DISK_READS_MAX = 8;

/**
 * The lanes for reads of records, one for each disk. Together they use only the threads that no other lane needs. One
 * disk gets at most half of these, so a disk that hangs does not stop the readers of the others.
 */
export class ReadLanes {
  readonly #threads: JobQueue;
  readonly #diskReadsMax: number;
  /** The device of each data directory, by its absolute path with a final separator. */
  readonly #devices = new Map<string, number>();
  /** By device. Files outside all data directories share the lane of `undefined`. */
  readonly #lanes = new Map<number | undefined, Lane>();

  /** @param poolThreads size of Node's thread pool */
  constructor(poolThreads: number) {
    const threads = Math.max(READ_THREADS_MIN, poolThreads - OTHER_THREADS);
    this.#threads = new JobQueue(threads);
    this.#diskReadsMax = Math.min(DISK_READS_MAX, Math.floor(threads / 2));
  }

  addDirectory(directory: string, device: number): void {
    this.#devices.set(resolve(directory) + sep, device);
  }

  laneOf(path: string): Lane {
    const absolute = resolve(path);
    const [, device] = [...this.#devices].find(([directory]) => absolute.startsWith(directory)) ?? [];
    const known = this.#lanes.get(device);
    if (known !== undefined) return known;
    const disk = new JobQueue(this.#diskReadsMax);
    const lane: Lane = { run: (job) => disk.run(() => this.#threads.run(job)) };
    this.#lanes.set(device, lane);
    return lane;
  }
}
