import type { PartitionLog } from '../partition/partition-log.ts';

/** Maximum number of logs that one checkpoint takes out of the shared file for their age. Each costs a few syncs. */
const OVERDUE_LOGS_MAX = 1000;

/** A start or a stop may exceed the budget by this factor, so that it does not wait for the segments of many logs. */
const HURRY_FACTOR = 2;

/** Decides which logs keep their batches in memory and in the shared file, and which ones write them to segments. */
export class SharedBudget {
  readonly #bytesMax: number;
  /** Memory of the batches that each log has in the shared file. */
  readonly #memory = new Map<PartitionLog, number>();
  #bytes = 0;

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

  has(log: PartitionLog): boolean {
    return this.#memory.has(log);
  }

  /** @param bytes 0 for a log that is not in the shared file */
  set(log: PartitionLog, bytes: number): void {
    this.#bytes += bytes - (this.#memory.get(log) ?? 0);
    if (bytes > 0) this.#memory.set(log, bytes);
    else this.#memory.delete(log);
  }

  /**
   * Decides for the logs of a checkpoint. Above the budget the largest logs leave, since they free the most memory for
   * a sync. Those that have not changed are added to `logs`.
   */
  decide(logs: Set<PartitionLog>, nowMs: number, isHurried: boolean): void {
    let overdueLeft = isHurried ? 0 : OVERDUE_LOGS_MAX;
    for (const log of logs) {
      const bytes = log.memoryToShare(nowMs);
      const isOverdue = bytes > 0 && log.sharedUntilMs(nowMs) <= nowMs && (!log.isSharing || overdueLeft-- > 0);
      this.set(log, isOverdue ? 0 : bytes);
    }
    const bytesMax = this.#bytesMax * (isHurried ? HURRY_FACTOR : 1);
    if (this.#bytes <= bytesMax) return;
    for (const [log] of [...this.#memory].sort(([, left], [, right]) => right - left)) {
      this.set(log, 0);
      logs.add(log);
      if (this.#bytes <= bytesMax) return;
    }
  }
}
