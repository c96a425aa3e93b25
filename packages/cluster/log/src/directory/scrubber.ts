import { DiskError, randomFraction, type Timer } from '@moldau/base';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { expireSetAside } from './set-aside.ts';

/**
 * Maximum rate at which the scrub reads segments to find damage. It is low compared with the speed of a disk; one
 * terabyte takes a day and a half.
 */
const BYTES_PER_SECOND = 8 * 1024 * 1024;
/** Minimum delay of the first scrub after the start of a broker, which needs the disk for other work first. */
const START_MS = 60_000;

/**
 * Runs the scrub, which periodically reads all segments of a data directory to find damage. Clients may not read old
 * records for years, while the disks of all replicas deteriorate. The scrub finds damage while another replica still
 * has the records.
 *
 * Damaged records are reported as by any other read ({@link HostedLog.damagedAt}). Files that can be rebuilt from
 * the records are repaired, and damaged files that are no longer needed expire.
 */
export class Scrubber {
  readonly #core: DirectoryCore;
  readonly #logs: ReadonlyMap<string, HostedLog>;
  readonly #checkpoints: Checkpointer;
  /** Repairs the files of the data directory that belong to no log. */
  readonly #repairDirectory: () => Promise<void>;
  #timer: Timer | undefined;
  #wake: () => void = () => undefined;
  #running: Promise<void> = Promise.resolve();
  #isStopped = false;
  #readBytes = 0;
  #passCount = 0;

  constructor(
    core: DirectoryCore,
    logs: ReadonlyMap<string, HostedLog>,
    checkpoints: Checkpointer,
    repairDirectory: () => Promise<void>,
  ) {
    this.#core = core;
    this.#logs = logs;
    this.#checkpoints = checkpoints;
    this.#repairDirectory = repairDirectory;
  }

  get passCount(): number {
    return this.#passCount;
  }

  get readBytes(): number {
    return this.#readBytes;
  }

  start(): void {
    this.#running = this.#run().catch((error: unknown) => this.#core.report(error));
  }

  /** Stops the scrub. Resolves when it has ended. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#wake();
    return this.#running;
  }

  get #isOver(): boolean {
    return this.#isStopped || this.#core.isOffline;
  }

  async #run(): Promise<void> {
    const { clock } = this.#core.ports;
    const { scrubMs } = this.#core.config;
    // Wait for a random time, so that brokers that start together do not scrub together.
    await this.#sleep(Math.min(START_MS * (1 + randomFraction(this.#core.ports.random)), scrubMs));
    while (!this.#isOver) {
      const startedMs = clock.nowMs();
      await this.#pass();
      await this.#sleep(startedMs + scrubMs - clock.nowMs());
    }
  }

  async #pass(): Promise<void> {
    const logs = [...this.#logs.values()].filter((log) => log.hasFiles);
    // Start at a random log. Otherwise a broker that restarts before the end of each pass would never reach the last
    // logs.
    const first = Math.floor(randomFraction(this.#core.ports.random) * logs.length);
    for (const log of [...logs.slice(first), ...logs.slice(0, first)]) {
      // Skip a log that has moved to another data directory, which may happen at any time. Its new directory then
      // handles its files and their errors.
      const isHere = (): boolean => log.isIn(this.#core);
      const check = log.openForCheck();
      const shouldContinue = async (bytes: number): Promise<boolean> => (await this.#paced(bytes)) && isHere();
      const withoutCheckpoint = (work: () => Promise<void>): Promise<void> =>
        this.#withoutCheckpoint(() => (isHere() ? work() : Promise.resolve()));
      try {
        if (isHere()) await check.verify(shouldContinue);
        if (!this.#core.isFull) await check.addParities(shouldContinue, withoutCheckpoint);
      } catch (error) {
        if (isHere() || !(error instanceof DiskError)) throw error;
      }
      await check.repair(withoutCheckpoint);
      await withoutCheckpoint(async () => {
        if (!log.isClosed && log.damagedAt === undefined) await expireSetAside(this.#core, log.directory);
      });
    }
    await this.#withoutCheckpoint(async () => {
      await this.#repairDirectory();
      const isWhole = [...this.#logs.values()].every(({ damagedAt }) => damagedAt === undefined);
      if (isWhole) await expireSetAside(this.#core, this.#core.path);
    });
    if (this.#isOver) return;
    // Request a checkpoint. It rewrites the checkpoint file, the shared file and the files that the scrub found
    // outdated.
    this.#checkpoints.renewSharedFile('always');
    this.#checkpoints.ask();
    this.#passCount++;
  }

  /** Runs the work while no checkpoint writes, unless the scrub has ended. */
  #withoutCheckpoint(work: () => Promise<void>): Promise<void> {
    return this.#isOver ? Promise.resolve() : this.#checkpoints.withoutCheckpoint(work);
  }

  /** Waits after a read of this size, to limit the rate of the scrub. Returns false when the scrub must end. */
  async #paced(bytes: number): Promise<boolean> {
    this.#readBytes += bytes;
    await this.#sleep((bytes / BYTES_PER_SECOND) * 1000);
    return !this.#isOver;
  }

  #sleep(ms: number): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.#timer = this.#core.ports.timers.after(Math.max(0, ms), resolve);
    });
  }
}
