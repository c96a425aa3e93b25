import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * Maximum number of logs that one checkpoint takes out of the shared file because of their age. Each costs a few syncs.
 */
const OVERDUE_LOGS_MAX = 1000;

/**
 * The checkpoint of the broker's start or stop may exceed the budget by this factor, so that it does not wait for the
 * segments of many logs.
 */
const HURRY_FACTOR = 2;

/** Decides which logs keep their batches in memory and in the shared file, and which ones write them to segments. */
export class SharedBudget {
  readonly #bytesMax: number;
  /** Memory of the batches that each log has in the shared file. */
  readonly #memory = new Map<HostedLog, number>();
  #bytes = 0;
  #isHurried = false;
  /** The logs that the running checkpoint takes out of the shared file because of their age. */
  readonly #overdue = new Set<HostedLog>();

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Memory of the batches in the shared file. */
  get bytes(): number {
    return this.#bytes;
  }

  get logCount(): number {
    return this.#memory.size;
  }

  has(log: HostedLog): boolean {
    return this.#memory.has(log);
  }

  /** @param bytes 0 for a log that is not in the shared file */
  set(log: HostedLog, bytes: number): void {
    this.#bytes += bytes - (this.#memory.get(log) ?? 0);
    if (bytes > 0) this.#memory.set(log, bytes);
    else this.#memory.delete(log);
  }

  /** Begins the decisions of a checkpoint. */
  begin(isHurried: boolean): void {
    this.#isHurried = isHurried;
    this.#overdue.clear();
  }

  /** Decides whether a changed log is in the shared file after this checkpoint, unless it changes again or is evicted. */
  decide(log: HostedLog, nowMs: number): void {
    const bytes = log.writer.memoryToShare(nowMs);
    const isOverdue = bytes > 0 && log.writer.sharedUntilMs(nowMs) <= nowMs;
    if (isOverdue && log.isSharing && !this.#isHurried && this.#overdue.size < OVERDUE_LOGS_MAX) this.#overdue.add(log);
    this.set(log, isOverdue && (!log.isSharing || this.#overdue.has(log)) ? 0 : bytes);
  }

  /**
   * Takes logs out of the shared file until the budget is met, and returns them. The largest ones leave first, since
   * they free the most memory per sync.
   */
  evict(): HostedLog[] {
    const bytesMax = this.#bytesMax * (this.#isHurried ? HURRY_FACTOR : 1);
    const evicted: HostedLog[] = [];
    if (this.#bytes <= bytesMax) return evicted;
    for (const [log] of [...this.#memory].sort((left, right) => right[1] - left[1])) {
      this.set(log, 0);
      evicted.push(log);
      if (this.#bytes <= bytesMax) break;
    }
    return evicted;
  }
}
