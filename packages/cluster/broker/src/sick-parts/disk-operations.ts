import type { Disk, DiskFile, DiskLane } from '@moldau/base';
import { StallMeter } from '@moldau/metadata';

/** Queries are kept apart: a frozen file system still answers them, which is no progress of the other work. */
export type Kind = 'flushes' | 'reads' | 'queries' | 'others';

/** Operations that began at about the same time. */
interface Cohort {
  count: number;
  readonly ended: () => void;
}

/**
 * The operations of one kind in one directory. The end of any of them is progress, because a busy disk has a queue.
 * That does not hold while one has waited for a whole limit, as the read of a bad sector does.
 */
export class Operations {
  readonly meter: StallMeter = new StallMeter();
  readonly #isHeld: () => boolean;
  #newer = this.#cohort();
  #older = this.#cohort();
  /** The least age of the older operations. */
  #olderMs = 0;
  #isOverdue = false;
  #waitedMs = 0;

  /** @param isHeld whether the work waits for more than these operations, so that the meter sees no progress in their ends */
  constructor(isHeld: () => boolean = () => false) {
    this.#isHeld = isHeld;
  }

  get isWaiting(): boolean {
    return this.#newer.count + this.#older.count > 0 || this.#isHeld();
  }

  /** The time since the disk last answered; 0 if nothing waits. */
  get waitedMs(): number {
    return this.#waitedMs;
  }

  /** Returns the same promise. Its caller handles a failure. */
  watch<T>(operation: Promise<T>): Promise<T> {
    this.#newer.count++;
    operation.then(this.#newer.ended, this.#newer.ended);
    return operation;
  }

  tick(tick: { readonly elapsedMs: number; readonly limitMs: number }): void {
    this.#olderMs += tick.elapsedMs;
    if (this.#older.count === 0) {
      [this.#older, this.#newer] = [this.#newer, this.#older];
      this.#olderMs = 0;
    }
    this.#isOverdue = this.#olderMs >= tick.limitMs;
    const { isWaiting } = this;
    this.#waitedMs = isWaiting ? this.#waitedMs + tick.elapsedMs : 0;
    this.meter.tick(isWaiting, tick);
  }

  #cohort(): Cohort {
    const ended = (): void => {
      cohort.count--;
      if (this.#isOverdue && this.#older.count > 0) return;
      this.#waitedMs = 0;
      if (this.#isHeld()) this.meter.answered();
      else this.meter.progressed();
    };
    const cohort = { count: 0, ended };
    return cohort;
  }
}

function kindOf(lane: DiskLane): Kind {
  return lane === 'journal' ? 'flushes' : lane === 'read' ? 'reads' : 'others';
}

/** Returns a disk that counts its operations. */
export function watchedDisk(disk: Disk, operationsOf: (path: string, kind: Kind) => Operations | undefined): Disk {
  const watch = <T>(path: string, operation: Promise<T>, kind: Kind = 'others'): Promise<T> =>
    operationsOf(path, kind)?.watch(operation) ?? operation;
  return {
    open(path, options) {
      const operations = operationsOf(path, kindOf(options.lane));
      const opening = disk.open(path, options);
      return operations?.watch(opening).then((file) => watchedFile(file, operations)) ?? opening;
    },
    makeDirectory: (path) => watch(path, disk.makeDirectory(path)),
    list: (path) => watch(path, disk.list(path)),
    rename: (source, target) => watch(target, disk.rename(source, target)),
    removeFile: (path) => watch(path, disk.removeFile(path)),
    removeDirectory: (path) => watch(path, disk.removeDirectory(path)),
    syncDirectory: (path) => watch(path, disk.syncDirectory(path)),
    lock: (path, options) => disk.lock(path, options),
    space: (path) => watch(path, disk.space(path), 'queries'),
    hasOtherNames: (path) => watch(path, disk.hasOtherNames?.(path) ?? Promise.resolve(false), 'queries'),
    identify: (path) => watch(path, disk.identify?.(path) ?? Promise.resolve(undefined), 'queries'),
  };
}

function watchedFile(file: DiskFile, operations: Operations): DiskFile {
  return {
    path: file.path,
    size: () => operations.watch(file.size()),
    read: (position, into) => operations.watch(file.read(position, into)),
    write: (position, parts) => operations.watch(file.write(position, parts)),
    sync: () => operations.watch(file.sync()),
    writeDurably: (position, parts, io) => operations.watch(file.writeDurably(position, parts, io)),
    truncate: (size) => operations.watch(file.truncate(size)),
    close: () => operations.watch(file.close()),
  };
}
