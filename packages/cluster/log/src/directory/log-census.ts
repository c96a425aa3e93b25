import type { Timer, Timers } from '@moldau/base';
import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * When `UPDATE_LOGS` logs have changed, the census updates its lists after `UPDATE_DELAY_MS`. Otherwise the next pass
 * would stall for all logs that changed since the last one. The delay limits the updates of a busy log.
 */
const UPDATE_LOGS = 256;
const UPDATE_DELAY_MS = 250;

/** Sums over the logs of a directory. */
export interface LogTotals {
  sizeBytes: number;
  producerCount: number;
}

/**
 * Tracks which logs of a data directory have work for each periodic pass (checkpoints, retention, compaction and
 * metrics), so that no pass visits an idle log. A log reports each change of its own, which costs one insertion into a
 * set. The lists are updated when a pass asks for one, and soon after many changes.
 */
export class LogCensus {
  readonly #timers: Timers;
  #updateTimer: Timer | undefined;
  readonly #changed = new Set<HostedLog>();
  #unsaved = new Set<HostedLog>();
  readonly #compactable = new Set<HostedLog>();
  /** Time of the age clock from which retention has work, for each log that holds anything that can expire. */
  readonly #retentionDueMs = new Map<HostedLog, number>();
  #retentionDueMsMin = Number.POSITIVE_INFINITY;
  #lastRetentionMs = Number.NEGATIVE_INFINITY;
  /** The amounts that each non-empty log has added to the totals. */
  readonly #counted = new Map<HostedLog, LogTotals>();
  readonly #totals: LogTotals = { sizeBytes: 0, producerCount: 0 };

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  changed(log: HostedLog): void {
    this.#changed.add(log);
    if (this.#changed.size >= UPDATE_LOGS)
      this.#updateTimer ??= this.#timers.after(UPDATE_DELAY_MS, () => this.#update());
  }

  /** Stops counting a log that moves to another directory. */
  forget(log: HostedLog): void {
    const { sizeBytes, producerCount } = this.#counted.get(log) ?? NOTHING;
    this.#totals.sizeBytes -= sizeBytes;
    this.#totals.producerCount -= producerCount;
    for (const logs of [this.#changed, this.#unsaved, this.#compactable, this.#retentionDueMs, this.#counted])
      logs.delete(log);
  }

  /** Cancels the timer. Call this after the last change. */
  close(): void {
    this.#updateTimer?.cancel();
  }

  /** Number of logs that {@link takeUnsaved} would return. */
  get unsavedCount(): number {
    this.#update();
    return this.#unsaved.size;
  }

  /** Returns the logs that have changed since the last call, including those that were closed. */
  takeUnsaved(): Set<HostedLog> {
    this.#update();
    const unsaved = this.#unsaved;
    this.#unsaved = new Set();
    return unsaved;
  }

  /** The compacted logs that have closed segments with new records. */
  get compactable(): ReadonlySet<HostedLog> {
    this.#update();
    return this.#compactable;
  }

  get totals(): Readonly<LogTotals> {
    this.#update();
    return this.#totals;
  }

  /**
   * Returns the logs that need retention: those that have changed since retention last visited them, and those whose
   * time has come. The caller must {@link schedule} each of them again.
   */
  takeDueForRetention(nowMs: number): HostedLog[] {
    this.#update();
    // After a step back of the clock, any log may have times in the future.
    const reachedMs = nowMs < this.#lastRetentionMs ? Number.POSITIVE_INFINITY : nowMs;
    this.#lastRetentionMs = nowMs;
    const due: HostedLog[] = [];
    if (reachedMs < this.#retentionDueMsMin) return due;
    this.#retentionDueMsMin = Number.POSITIVE_INFINITY;
    for (const [log, dueMs] of this.#retentionDueMs) {
      if (dueMs <= reachedMs) due.push(log);
      else this.#retentionDueMsMin = Math.min(this.#retentionDueMsMin, dueMs);
    }
    return due;
  }

  /** Sets the time of the age clock from which retention has work for an open log. */
  schedule(log: HostedLog, dueMs: number): void {
    this.#retentionDueMs.set(log, dueMs);
    this.#retentionDueMsMin = Math.min(this.#retentionDueMsMin, dueMs);
  }

  #update(): void {
    this.#updateTimer?.cancel();
    this.#updateTimer = undefined;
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
        this.schedule(log, Number.NEGATIVE_INFINITY);
      } else {
        this.#counted.delete(log);
        this.#retentionDueMs.delete(log);
      }
    }
    this.#changed.clear();
  }
}

const NOTHING: Readonly<LogTotals> = { sizeBytes: 0, producerCount: 0 };
