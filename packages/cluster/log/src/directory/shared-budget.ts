import type { LogDirectoryConfig } from '../log-config.ts';
import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * Maximum number of small logs whose batches one checkpoint moves from the shared file to segments because of their
 * age. Each log costs a few syncs.
 */
const OVERDUE_LOGS_MAX = 1000;

/**
 * Until checkpoints have moved enough of them to segments, the small logs in the shared file may use this many times
 * their memory limit. So no single checkpoint has to write the segments of thousands of logs.
 */
const EXCESS_FACTOR = 2;
/** The same while the broker starts or stops. It leaves room for the batches that only the journal has. */
const HURRY_FACTOR = 3;

/**
 * Decides which small logs keep their batches in memory and in the directory's shared file, and which write segments.
 */
export class SharedBudget {
  readonly #bytesMax: number;
  readonly #evictedLogsMax: number;
  /** For each small log in the shared file, the memory that its batches there take. */
  readonly #memory = new Map<HostedLog, number>();
  #bytes = 0;
  #isHurried = false;
  /** The logs that the running checkpoint takes out of the shared file because of their age. */
  readonly #overdue = new Set<HostedLog>();

  constructor({ sharedBytesMax, evictedLogsMax }: LogDirectoryConfig) {
    this.#bytesMax = sharedBytesMax;
    this.#evictedLogsMax = evictedLogsMax;
  }

  /** The total memory that the batches in the shared file of small logs take. */
  get bytes(): number {
    return this.#bytes;
  }

  get isExceeded(): boolean {
    return this.#bytes > this.#bytesMax;
  }

  get logCount(): number {
    return this.#memory.size;
  }

  has(log: HostedLog): boolean {
    return this.#memory.has(log);
  }

  /** Sets the memory that a log's batches in the shared file take; 0 for a log that is not in that file. */
  set(log: HostedLog, bytes: number): void {
    this.#bytes += bytes - (this.#memory.get(log) ?? 0);
    if (bytes > 0) this.#memory.set(log, bytes);
    else this.#memory.delete(log);
  }

  /** Called when a checkpoint begins. `isHurried` means that the broker is starting or stopping, and waits for it. */
  begin(isHurried: boolean): void {
    this.#isHurried = isHurried;
    this.#overdue.clear();
  }

  /**
   * Decides whether this checkpoint puts the batches of a changed log into the shared file of small logs, or into
   * segments. A further change of the log, or {@link evict}, may revise the decision.
   */
  decide(log: HostedLog, nowMs: number): void {
    const bytes = log.writer.memoryToShare(nowMs);
    const isOverdue = bytes > 0 && log.writer.sharedUntilMs(nowMs) <= nowMs;
    if (isOverdue && log.isSharing && !this.#isHurried && this.#overdue.size < OVERDUE_LOGS_MAX) this.#overdue.add(log);
    this.set(log, isOverdue && (!log.isSharing || this.#overdue.has(log)) ? 0 : bytes);
  }

  /**
   * Takes small logs out of the shared file until the others fit into the memory limit, or this checkpoint has done its
   * part, and returns those taken out. The largest ones leave first, since they free the most memory per sync.
   */
  evict(): HostedLog[] {
    const [countMax, factor] = this.#isHurried ? [0, HURRY_FACTOR] : [this.#evictedLogsMax, EXCESS_FACTOR];
    const evicted: HostedLog[] = [];
    const isDone = (): boolean => this.#bytes <= this.#bytesMax * (evicted.length < countMax ? 1 : factor);
    if (isDone()) return evicted;
    for (const [log] of [...this.#memory].sort((left, right) => right[1] - left[1])) {
      this.set(log, 0);
      evicted.push(log);
      if (isDone()) break;
    }
    return evicted;
  }
}
