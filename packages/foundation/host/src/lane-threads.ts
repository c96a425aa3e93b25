import type { Semaphore } from '@moldau/base';

/** The tasks of one disk in a lane. */
interface DiskTasks {
  running: number;
  readonly waiting: (() => void)[];
  readonly ended: () => void;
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
    const ended = (): void => {
      if (--disk.running > 0) this.#borrowed--;
      if (this.#turns.size > 0) this.#startWaiting();
    };
    const disk: DiskTasks = { running: 0, waiting: [], ended };
    return { run: (task) => this.#run(disk, task) };
  }

  #run<T>(disk: DiskTasks, task: () => Promise<T>): Promise<T> {
    if (disk.waiting.length === 0 && this.#take(disk)) return start(disk, task);
    this.#turns.add(disk);
    return new Promise<void>((resolve) => disk.waiting.push(resolve)).then(() => start(disk, task));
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

/** Returns the task's own promise. Every flush passes here, and each further promise would delay it. */
function start<T>({ ended }: DiskTasks, task: () => Promise<T>): Promise<T> {
  try {
    const result = task();
    result.then(ended, ended);
    return result;
  } catch (error) {
    ended();
    return Promise.reject(error);
  }
}
