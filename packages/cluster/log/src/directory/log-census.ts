import { type Timer, type Timers, type TopicId, TransientSet } from '@moldau/base';
import type { HostedLog } from '../partition/hosted-log.ts';
import { isNewCopy } from './replica-directory.ts';
import { type TopicSize, TopicSizes } from './topic-sizes.ts';

/**
 * When `UPDATE_LOGS` logs have changed, {@link LogCensus} updates its lists of logs after `UPDATE_DELAY_MS`. Otherwise
 * the next checkpoint or retention check would stall on all logs that changed since the last one. The delay limits how
 * often a busy log is processed.
 */
const UPDATE_LOGS = 256;
const UPDATE_DELAY_MS = 250;

/** Sums over the logs of a directory. */
export interface LogTotals {
  sizeBytes: number;
  producerCount: number;
}

/**
 * Tracks which logs of a data directory have work for checkpoints, retention, compaction and monitoring, so that none of
 * these tasks visits an idle log. Each log reports its changes, which costs one insertion into a set. The lists of logs
 * are updated when a task asks for one, and soon after many logs have changed.
 */
export class LogCensus {
  readonly #timers: Timers;
  #updateTimer: Timer | undefined;
  readonly #changed = new TransientSet<HostedLog>();
  #unsaved = new Set<HostedLog>();
  readonly #compactable = new Set<HostedLog>();
  /** For each log with anything that can expire: the time, by the age clock, at which retention must next visit it. */
  readonly #retentionDueMs = new Map<HostedLog, number>();
  #retentionDueMsMin = Number.POSITIVE_INFINITY;
  #lastRetentionMs = Number.NEGATIVE_INFINITY;
  /** The size and the producer count that each non-empty log has added to `#totals`. */
  readonly #counted = new Map<HostedLog, LogTotals>();
  readonly #totals: LogTotals = { sizeBytes: 0, producerCount: 0 };
  readonly #topicSizes = new TopicSizes();
  readonly #unstable = new Set<HostedLog>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  changed(log: HostedLog): void {
    this.#changed.add(log);
    if (this.#changed.size >= UPDATE_LOGS)
      this.#updateTimer ??= this.#timers.after(UPDATE_DELAY_MS, () => this.#update());
  }

  /** Stops tracking a log that moves to another data directory. */
  forget(log: HostedLog): void {
    const { sizeBytes, producerCount } = this.#counted.get(log) ?? NOTHING;
    this.#totals.sizeBytes -= sizeBytes;
    this.#totals.producerCount -= producerCount;
    for (const logs of [this.#changed, this.#unsaved, this.#compactable, this.#unstable]) logs.delete(log);
    for (const values of [this.#retentionDueMs, this.#counted, this.#topicSizes]) values.delete(log);
  }

  /** Cancels the pending update of the lists. Call this after the last change of a log. */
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

  /** The logs that use compaction and have segments that the cleaner may compact. */
  get compactable(): ReadonlySet<HostedLog> {
    this.#update();
    return this.#compactable;
  }

  get totals(): Readonly<LogTotals> {
    this.#update();
    return this.#totals;
  }

  /** The sizes of the topics, without new copies. */
  get topics(): ReadonlyMap<TopicId, TopicSize> {
    this.#update();
    return this.#topicSizes.topics;
  }

  /** The logs whose last stable offset lies below their high watermark. */
  get unstable(): ReadonlySet<HostedLog> {
    this.#update();
    return this.#unstable;
  }

  /**
   * Returns the logs that need retention: those that have changed since retention last visited them, and those whose
   * scheduled time has come. The caller must {@link schedule} each of them again.
   */
  takeDueForRetention(nowMs: number): HostedLog[] {
    this.#update();
    // If the clock has gone back, visit all logs: any of them may have times in the future.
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

  /** Sets the time, by the age clock, at which retention must next visit this open log. */
  schedule(log: HostedLog, dueMs: number): void {
    this.#retentionDueMs.set(log, dueMs);
    this.#retentionDueMsMin = Math.min(this.#retentionDueMsMin, dueMs);
  }

  /** Updates {@link compactable} for a log, which may join it by its age alone. */
  checkCompactable(log: HostedLog): void {
    if (log.hasUncompactedSegments) this.#compactable.add(log);
    else this.#compactable.delete(log);
  }

  #update(): void {
    this.#updateTimer?.cancel();
    this.#updateTimer = undefined;
    for (const log of this.#changed) {
      this.#unsaved.add(log);
      this.checkCompactable(log);
      const { sizeBytes, producerCount } = log.isClosed ? NOTHING : log;
      const before = this.#counted.get(log) ?? NOTHING;
      this.#totals.sizeBytes += sizeBytes - before.sizeBytes;
      this.#totals.producerCount += producerCount - before.producerCount;
      const isServed = !log.isClosed && !isNewCopy(log);
      if (isServed) this.#topicSizes.set(log, sizeBytes);
      else this.#topicSizes.delete(log);
      if (isServed && log.forBroker.lastStableOffset < log.highWatermark) this.#unstable.add(log);
      else this.#unstable.delete(log);
      if (sizeBytes > 0 || producerCount > 0) {
        // A new object for each change would live long enough to need a full garbage collection.
        if (before === NOTHING) this.#counted.set(log, { sizeBytes, producerCount });
        else Object.assign(before, { sizeBytes, producerCount });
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
