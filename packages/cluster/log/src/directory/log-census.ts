import type { PartitionLog } from '../partition/partition-log.ts';

/** Sums over the logs of a directory. */
export interface LogTotals {
  sizeBytes: number;
  producerCount: number;
}

/**
 * Tells each periodic pass of a data directory which logs have work for it, so that no pass visits an idle log. A log
 * reports each change of its own, which costs one insertion into a set. The lists are updated when a pass asks for one.
 */
export class LogCensus {
  readonly #changed = new Set<PartitionLog>();
  #unsaved = new Set<PartitionLog>();
  readonly #compactable = new Set<PartitionLog>();
  /** Time of the age clock from which retention has work, for each log that holds anything that can expire. */
  readonly #retentionDueMs = new Map<PartitionLog, number>();
  #retentionDueMsMin = Number.POSITIVE_INFINITY;
  #lastRetentionMs = Number.NEGATIVE_INFINITY;
  /** What each log that is not empty has added to the totals. */
  readonly #counted = new Map<PartitionLog, LogTotals>();
  readonly #totals: LogTotals = { sizeBytes: 0, producerCount: 0 };

  changed(log: PartitionLog): void {
    this.#changed.add(log);
  }

  /** Returns the logs that have changed since the last call, including those that were closed. */
  takeUnsaved(): Set<PartitionLog> {
    this.#update();
    const unsaved = this.#unsaved;
    this.#unsaved = new Set();
    return unsaved;
  }

  /** The compacted logs that have closed segments with new records. */
  get compactable(): ReadonlySet<PartitionLog> {
    this.#update();
    return this.#compactable;
  }

  get totals(): Readonly<LogTotals> {
    this.#update();
    return this.#totals;
  }

  /** Applies retention to the logs that have changed since the last call, and to those whose time has come. */
  applyRetention(nowMs: number): void {
    this.#update();
    // After a step back of the clock, any log may have times in the future.
    const reachedMs = nowMs < this.#lastRetentionMs ? Number.POSITIVE_INFINITY : nowMs;
    this.#lastRetentionMs = nowMs;
    if (reachedMs < this.#retentionDueMsMin) return;
    this.#retentionDueMsMin = Number.POSITIVE_INFINITY;
    for (const [log, dueMs] of this.#retentionDueMs) {
      if (dueMs <= reachedMs) log.applyRetention();
      this.#schedule(log, dueMs <= reachedMs ? log.retentionDueMs : dueMs);
    }
  }

  #update(): void {
    for (const log of this.#changed) {
      this.#unsaved.add(log);
      if (log.hasUncompactedSegments) this.#compactable.add(log);
      else this.#compactable.delete(log);
      const { sizeBytes, producerCount } = log.isClosed ? NOTHING : log;
      const before = this.#counted.get(log) ?? NOTHING;
      this.#totals.sizeBytes += sizeBytes - before.sizeBytes;
      this.#totals.producerCount += producerCount - before.producerCount;
      if (sizeBytes > 0 || producerCount > 0) {
        this.#counted.set(log, { sizeBytes, producerCount });
        this.#schedule(log, Number.NEGATIVE_INFINITY);
      } else {
        this.#counted.delete(log);
        this.#retentionDueMs.delete(log);
      }
    }
    this.#changed.clear();
  }

  #schedule(log: PartitionLog, dueMs: number): void {
    this.#retentionDueMs.set(log, dueMs);
    this.#retentionDueMsMin = Math.min(this.#retentionDueMsMin, dueMs);
  }
}

const NOTHING: Readonly<LogTotals> = { sizeBytes: 0, producerCount: 0 };
