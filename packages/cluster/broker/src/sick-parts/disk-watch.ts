/**
 * Measures the stalls of the data directories. The logs use their disk through {@link DiskWatch.disk}, which counts
 * the operations that wait.
 *
 * Only flushes and reads of records count, because clients wait for them. Other work, such as a checkpoint, may take
 * long on a healthy disk. When it does, a small write tests whether a flush would have to wait too.
 * A query, such as that of the free space, also counts after {@link QUERY_HANG_MS}.
 */
import { type Disk, DiskError, type Logger, LogThrottle, type Ports } from '@moldau/base';
import { DISK_HANG_MS, longWaitMs, type StallReading, worseReading } from '@moldau/metadata';
import { abandonableDisk, DiskWaits } from './abandonable-disk.ts';
import { type Kind, Operations, watchedDisk } from './disk-operations.ts';

const TEST_FILE_NAME = 'disk-test';
const TEST_BYTES = 512;
/** Time between the end of a test and the next one. */
const TEST_PAUSE_MS = 200;
/**
 * Without the free space, checkpoints stop, and appends are rejected once its estimate is used up. The time is long,
 * because a query on a healthy disk may queue behind the removal of many files.
 */
const QUERY_HANG_MS = 60_000;

/** An open data directory. */
export interface OnlineDirectory {
  readonly path: string;
  /** Whether flushes wait for a new file of the journal. That takes several operations, which count as one wait. */
  readonly isRollingJournal: boolean;
}

interface Directory extends Readonly<Record<Kind, Operations>> {
  readonly path: string;
  readonly waits: DiskWaits;
  unansweredMs: number | undefined;
  test: Promise<void> | undefined;
  /** Time since the last test ended. */
  pausedMs: number;
}

export class DiskWatch {
  readonly disk: Disk;
  readonly #stopProcess: Ports['stopProcess'];
  readonly #logger: Logger;
  readonly #throttle: LogThrottle;
  /** Longest path first, because one data directory may lie within another. */
  readonly #directories: readonly Directory[];
  /** As of the last tick. */
  #online: readonly OnlineDirectory[] = [];

  constructor(ports: Pick<Ports, 'disk' | 'timers' | 'stopProcess'>, logger: Logger, paths: readonly string[]) {
    this.#stopProcess = ports.stopProcess;
    this.#logger = logger;
    this.#throttle = new LogThrottle(ports.timers);
    this.#directories = paths
      .toSorted((left, right) => right.length - left.length)
      .map((path) => {
        const operations = {
          flushes: new Operations(() => this.#online.some((each) => each.isRollingJournal && each.path === path)),
          reads: new Operations(),
          queries: new Operations(),
          others: new Operations(),
        };
        const waits = new DiskWaits((err) => {
          if (err instanceof DiskError) logger.warn('a file on an abandoned disk cannot be closed', { path, err });
          else ports.stopProcess(err);
        });
        return { path, ...operations, waits, unansweredMs: undefined, test: undefined, pausedMs: TEST_PAUSE_MS };
      });
    const disk = abandonableDisk(ports.disk, (path) => this.#directoryOf(path)?.waits);
    this.disk = watchedDisk(disk, (path, kind) => this.#directoryOf(path)?.[kind]);
  }

  /**
   * Called periodically. Returns the directory that has stalled most, with the highest burden of all.
   *
   * @param online the directories that count. The replicas of the others are offline already
   * @param tick.tests the directories that are tested: all, those whose other work stalls, or none
   */
  tick(
    online: readonly OnlineDirectory[],
    tick: { readonly elapsedMs: number; readonly limitMs: number; readonly tests: 'all' | 'stalled' | 'none' },
  ): StallReading & { readonly path: string } {
    this.#online = online;
    let worst = { path: '', stalledMs: 0, isOver: true, burdenMs: 0 };
    for (const directory of this.#directories) {
      const { path, flushes, reads, queries, others } = directory;
      for (const operations of [flushes, reads, queries, others]) operations.tick(tick);
      this.#noteWait(directory, tick.limitMs);
      if (!online.some((each) => each.path === path)) continue;
      const reading = readingOf(directory);
      const burdenMs = Math.max(worst.burdenMs, reading.burdenMs);
      worst = { ...(reading.stalledMs > worst.stalledMs ? { ...reading, path } : worst), burdenMs };
      if (directory.test !== undefined || tick.tests === 'none') continue;
      directory.pausedMs += tick.elapsedMs;
      const waitedMs = Math.max(queries.waitedMs, others.waitedMs);
      const isWanted = tick.tests === 'all' || waitedMs >= longWaitMs(tick.limitMs);
      // A test that ends would count as progress of a flush that still waits.
      if (isWanted && !flushes.isWaiting && directory.pausedMs >= TEST_PAUSE_MS)
        directory.test = this.#test(directory).catch(this.#stopProcess);
    }
    return worst;
  }

  /** Returns for how long the data directory with this path has stalled lately. */
  stalledMs(path: string): number {
    const directory = this.#directoryOf(path);
    return directory === undefined ? 0 : readingOf(directory).stalledMs;
  }

  /** Returns the length of the current wait for this data directory, once it has reached the limit. */
  unansweredMs(path: string): number | undefined {
    return this.#directoryOf(path)?.unansweredMs;
  }

  hangs(path: string): boolean {
    return (this.unansweredMs(path) ?? 0) >= DISK_HANG_MS;
  }

  /** Takes a data directory offline until the process ends, and fails all that waits for its disk. */
  abandon(directory: { readonly path: string; fail(reason: DiskError): void }): void {
    const { path } = directory;
    const reason = new DiskError('EIO', path, 'its disk hangs, and was given up');
    this.#directoryOf(path)?.waits.abandon(reason);
    directory.fail(reason);
  }

  isAbandoned(path: string): boolean {
    return this.#directoryOf(path)?.waits.isAbandoned === true;
  }

  /** Resolves when the tests in progress have ended. */
  async close(): Promise<void> {
    await Promise.all(this.#directories.map(({ test }) => test ?? Promise.resolve()));
    this.#throttle.close();
  }

  #noteWait(directory: Directory, limitMs: number): void {
    const { path, waits, unansweredMs: beforeMs } = directory;
    const waitedMs = Math.round(currentWaitMs(directory));
    // The limit grows with the load, which does not end a wait.
    const isLong = waitedMs >= Math.min(limitMs, beforeMs ?? limitMs);
    directory.unansweredMs = isLong ? waitedMs : undefined;
    if (isLong && beforeMs === undefined) this.#logger.warn('a disk does not answer', { path, waitedMs });
    if (!isLong && beforeMs !== undefined && !waits.isAbandoned)
      this.#logger.info('a disk answers again', { path, waitedMs: beforeMs });
  }

  async #test(directory: Directory): Promise<void> {
    const { path } = directory;
    try {
      const file = await this.disk.open(`${path}/${TEST_FILE_NAME}`, { lane: 'journal', mode: 'createOrOpen' });
      try {
        await file.writeDurably(0, [new Uint8Array(TEST_BYTES)]);
        await file.read(0, new Uint8Array(TEST_BYTES));
      } finally {
        await file.close();
      }
      await this.disk.removeFile(file.path);
    } catch (err) {
      // The disk has answered. The next write of a log decides whether the directory has failed.
      if (!(err instanceof DiskError)) throw err;
      this.#throttle.note(path, (count) => this.#logger.warn('test of a data directory failed', { path, count, err }));
    }
    directory.test = undefined;
    directory.pausedMs = 0;
  }

  #directoryOf(path: string): Directory | undefined {
    return this.#directories.find((each) => path === each.path || path.startsWith(`${each.path}/`));
  }
}

function readingOf(directory: Directory): StallReading {
  const hangMs = queryHangMs(directory);
  const query = { stalledMs: hangMs, isOver: hangMs === 0, burdenMs: hangMs };
  return worseReading(worseReading(directory.flushes.meter, directory.reads.meter), query);
}

function currentWaitMs(directory: Directory): number {
  return Math.max(directory.flushes.waitedMs, directory.reads.waitedMs, queryHangMs(directory));
}

function queryHangMs({ queries: { waitedMs } }: Directory): number {
  return waitedMs >= QUERY_HANG_MS ? waitedMs : 0;
}
