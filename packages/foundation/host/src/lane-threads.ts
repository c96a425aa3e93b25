import type { Semaphore } from '@moldau/base';

/** The tasks of one disk in a lane. */
interface DiskTasks {
  running: number;
  readonly waiting: (() => void)[];
}

/**
 * The threads of one lane. Each disk has one of its own, so it goes on however many others hang. Its further tasks borrow
 * from the rest, up to `diskTasksMax` in all. The tasks of a disk start in the order of the calls.
 */
export class LaneThreads {
  readonly #diskTasksMax: number;
  readonly #borrowedMax: () => number;
  /** Disks with waiting tasks, in the order of their turns. */
  readonly #turns = new Set<DiskTasks>();
  #borrowed = 0;

  constructor(diskTasksMax: number, borrowedMax: () => number) {
    this.#diskTasksMax = diskTasksMax;
    this.#borrowedMax = borrowedMax;
  }

  /** Returns the queue of one more disk. Callers limit the number of waiting tasks. */
  addDisk(): Pick<Semaphore, 'run'> {
    const disk: DiskTasks = { running: 0, waiting: [] };
    return { run: (task) => this.#run(disk, task) };
  }

  async #run<T>(disk: DiskTasks, task: () => Promise<T>): Promise<T> {
    if (disk.waiting.length > 0 || !this.#take(disk)) {
      this.#turns.add(disk);
      await new Promise<void>((resolve) => disk.waiting.push(resolve));
    }
    try {
      return await task();
    } finally {
      if (--disk.running > 0) this.#borrowed--;
      this.#startWaiting();
    }
  }

  #take(disk: DiskTasks): boolean {
    if (disk.running > 0) {
      if (disk.running >= this.#diskTasksMax || this.#borrowed >= this.#borrowedMax()) return false;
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
