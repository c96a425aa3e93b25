import type { JobQueue } from '@moldau/base';

/** The jobs of one disk in a lane. */
interface DiskJobs {
  running: number;
  readonly waiting: (() => void)[];
}

/**
 * The threads of one lane. Each disk has one of its own, so it goes on however many others hang. Its further jobs borrow
 * from the rest, up to `diskJobsMax` in all. The jobs of a disk start in the order of the calls.
 */
export class LaneThreads {
  readonly #diskJobsMax: number;
  readonly #borrowedMax: () => number;
  /** Disks with waiting jobs, in the order of their turns. */
  readonly #turns = new Set<DiskJobs>();
  #borrowed = 0;

  constructor(diskJobsMax: number, borrowedMax: () => number) {
    this.#diskJobsMax = diskJobsMax;
    this.#borrowedMax = borrowedMax;
  }

  /** Returns the queue of one more disk. Callers limit the number of waiting jobs. */
  addDisk(): Pick<JobQueue, 'run'> {
    const disk: DiskJobs = { running: 0, waiting: [] };
    return { run: (job) => this.#run(disk, job) };
  }

  async #run<T>(disk: DiskJobs, job: () => Promise<T>): Promise<T> {
    if (disk.waiting.length > 0 || !this.#take(disk)) {
      this.#turns.add(disk);
      await new Promise<void>((resolve) => disk.waiting.push(resolve));
    }
    try {
      return await job();
    } finally {
      if (--disk.running > 0) this.#borrowed--;
      this.#startWaiting();
    }
  }

  #take(disk: DiskJobs): boolean {
    if (disk.running > 0) {
      if (disk.running >= this.#diskJobsMax || this.#borrowed >= this.#borrowedMax()) return false;
      this.#borrowed++;
    }
    disk.running++;
    return true;
  }

  #startWaiting(): void {
    for (const disk of this.#turns) {
      if (!this.#take(disk)) continue;
      disk.waiting.shift()?.();
      this.#turns.delete(disk);
      if (disk.waiting.length > 0) this.#turns.add(disk);
    }
  }
}
