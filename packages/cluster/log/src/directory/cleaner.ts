import type { Offset, Timer, TopicPartition } from '@moldau/base';
import {
  Compaction,
  type CompactionHost,
  type CompactionSummary,
  type FinishedReplacement,
} from '../compaction/compaction.ts';
import type { CompactionTarget, Removals } from '../compaction/compaction-target.ts';
import { type CompactionPlan, compareUrgency } from '../compaction/plan.ts';
import { UNCOMPACTABLE_EVENT } from '../compaction/tombstone-guard.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { WorkRate } from './work-rate.ts';

export interface CleanerLimits {
  /** Maximum number of bytes that compaction reads and writes in a second. */
  readonly bytesPerSecondMax: number;
  /** Maximum memory for the map of keys that the compaction of one log builds. */
  readonly mapBytesMax: number;
  /** Time that the cleaner waits after it has found no log to compact. */
  readonly backoffMs: number;
  /** Returns the offset from which a compaction of a partition must use no record. Default: no limit. */
  readonly endOf?: (partition: TopicPartition) => Offset;
}

/** Figures of a compaction for the metrics. */
export interface CompletedCompaction {
  readonly durationMs: number;
  /** Share of the segments' bytes that the compaction kept. */
  readonly keptShare: number;
  /** How full the compaction's map of keys was, from 0 to 1. */
  readonly mapUtilization: number;
}

/** A log with the plan for its next compaction. */
interface Task {
  readonly log: HostedLog;
  readonly plan: CompactionPlan;
}

interface Completed {
  readonly log: HostedLog;
  readonly summary: CompactionSummary;
  readonly durationMs: number;
}

/** Free space that a compaction needs per byte of a segment. A batch that is encoded again may grow a little. */
const COPY_FACTOR = 1.1;

/**
 * Small logs are compacted in rounds of at most this many logs and bytes, which share one search for due logs and one
 * checkpoint. Both take time for every log of the directory, and thousands of quiet logs may become due together.
 */
const ROUND_LOGS_MAX = 500;
const ROUND_BYTES_MAX = 16 * 1024 * 1024;

/** Compactions that run one after the other, and become durable together. */
interface Round {
  /** The logs whose compaction has begun. Nothing else may use their files until the round has ended. */
  readonly logs: Set<HostedLog>;
  /** The segments of the logs that have changed since the round's last checkpoint. */
  readonly unsaved: Set<SegmentStore>;
  /** The completed compactions, which are reported when they are durable. */
  readonly completed: Completed[];
  /** Whether other work waits for the end of the round. */
  isAwaited: boolean;
}

/**
 * Compacts the logs of a data directory, one at a time, the one with the highest share of new bytes first. It removes records for
 * which the log has a later one of the same key.
 *
 * New segments are complete and synced before a checkpoint lists them in place of the old ones, whose files are removed
 * after it. A crash at any time leaves either the old or the new segments. Recovery removes the files of the others.
 */
export class Cleaner {
  readonly #core: DirectoryCore;
  readonly #checkpoints: Checkpointer;
  readonly #rate: WorkRate;
  #limits: (() => CleanerLimits) | undefined;
  #running: Promise<void> = Promise.resolve();
  /** The running round, and a promise that settles when it ends. */
  #current: { readonly round: Round; readonly done: Promise<unknown> } | undefined;
  /** The logs for which no compaction may begin, because other work uses their files; see {@link without}. */
  readonly #held = new Set<HostedLog>();
  #timer: Timer | undefined;
  #wake: () => void = () => undefined;
  #isStopped = false;
  #lacksSpace = false;
  #compactionCount = 0;
  #removedBytes = 0;
  #last: CompletedCompaction = { durationMs: 0, keptShare: 0, mapUtilization: 0 };

  constructor(core: DirectoryCore, checkpoints: Checkpointer) {
    this.#core = core;
    this.#checkpoints = checkpoints;
    this.#rate = new WorkRate(core.ports, () => this.#limits?.().bytesPerSecondMax ?? Number.MAX_SAFE_INTEGER);
  }

  start(limits: () => CleanerLimits): void {
    if (this.#limits !== undefined || this.#isStopped) return;
    this.#limits = limits;
    this.#running = this.#run(limits).catch((error: unknown) => this.#core.report(error));
  }

  /** Cancels the running compaction. Resolves when it has ended. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#wake();
    this.#rate.endPause();
    return this.#running;
  }

  /**
   * Resolves when no compaction uses the files of this log. The log must be closed, or moving to another data
   * directory.
   */
  async leave(log: HostedLog): Promise<void> {
    if (this.#current?.round.logs.has(log) !== true) return;
    this.#current.round.isAwaited = true;
    this.#rate.endPause();
    // Ignore a failure of the compaction here, because `#run` handles it.
    await this.#current.done.catch(() => undefined);
  }

  /**
   * Runs the work, and begins no compaction of the log meanwhile. Returns undefined, without running the work, if the
   * log is being compacted.
   */
  without<T>(log: HostedLog, work: () => Promise<T>): Promise<T> | undefined {
    if (this.#current?.round.logs.has(log)) return undefined;
    this.#held.add(log);
    return work().finally(() => this.#held.delete(log));
  }

  /** The highest share of uncompacted bytes among the logs that can be compacted. */
  get dirtyRatioMax(): number {
    return this.#plans().reduce((max, { plan }) => Math.max(max, plan.dirtyRatio), 0);
  }

  get compactionCount(): number {
    return this.#compactionCount;
  }

  get removedBytes(): number {
    return this.#removedBytes;
  }

  /** The last completed compaction. */
  get last(): CompletedCompaction {
    return this.#last;
  }

  get #isOver(): boolean {
    return this.#isStopped || this.#core.isOffline;
  }

  async #run(limits: () => CleanerLimits): Promise<void> {
    // Skip logs whose compaction was cancelled until the others are done, because it may be cancelled again for the
    // same reason.
    const cancelled = new Set<HostedLog>();
    while (!this.#isOver) {
      const due = this.#plans()
        .filter(({ log, plan }) => plan.isDue && !cancelled.has(log) && !this.#held.has(log))
        .sort((left, right) => compareUrgency(left.plan, right.plan));
      if (due.length === 0 || this.#core.isFull) {
        cancelled.clear();
        await this.#sleep(limits().backoffMs);
        continue;
      }
      const round: Round = { logs: new Set(), unsaved: new Set(), completed: [], isAwaited: false };
      const done = this.#compactAll(round, due.slice(0, ROUND_LOGS_MAX), limits());
      this.#current = { round, done };
      const unfinished = await done.finally(() => {
        this.#current = undefined;
      });
      for (const log of unfinished) cancelled.add(log);
    }
  }

  /** Compacts the first log, and the next ones as far as they fit into the round. Returns those that were cancelled. */
  async #compactAll(round: Round, due: readonly Task[], limits: CleanerLimits): Promise<HostedLog[]> {
    const cancelled: HostedLog[] = [];
    let bytes = 0;
    for (const { log } of due) {
      bytes += log.sizeBytes;
      if (this.#isOver || round.isAwaited || (round.logs.size > 0 && bytes > ROUND_BYTES_MAX)) break;
      // Plan again, since the log may have changed during the earlier compactions.
      const plan = log.isIn(this.#core) && !this.#held.has(log) ? this.#planOf(log, limits) : undefined;
      round.logs.add(log);
      if (plan?.isDue !== true || !(await this.#compact(round, { log, plan }, limits))) cancelled.push(log);
    }
    await this.#save(round);
    for (const completed of round.completed) this.#report(completed);
    return cancelled;
  }

  #plans(): Task[] {
    const limits = this.#limits?.();
    return [...this.#core.census.compactable].flatMap((log) => {
      const plan = this.#planOf(log, limits);
      return plan === undefined ? [] : [{ log, plan }];
    });
  }

  #planOf(log: HostedLog, limits: CleanerLimits | undefined): CompactionPlan | undefined {
    return log.planCompaction(limits?.endOf?.(log.name) ?? Infinity);
  }

  /** Compacts one log. Returns false when the compaction was cancelled. */
  async #compact(round: Round, { log, plan }: Task, limits: CleanerLimits): Promise<boolean> {
    const target = this.#withStickyCancel(log.openForCompaction(plan.end));
    const host: CompactionHost = {
      nowMs: () => this.#core.ageClock.nowMs(),
      mapBytesMax: limits.mapBytesMax,
      throttle: (bytes) => this.#rate.throttle(bytes),
      hasSpace: (bytes) => this.#hasSpace(log, bytes * COPY_FACTOR),
      swap: (...swapped) => this.#swap(round, { log, target }, ...swapped),
    };
    const startedMs = this.#core.ports.clock.nowMs();
    const summary = await new Compaction(this.#core.ports, host, target, plan).run();
    const durationMs = this.#core.ports.clock.nowMs() - startedMs;
    if (summary === undefined)
      this.#core.logger.debug('compaction cancelled', { directory: log.directory, durationMs });
    else round.completed.push({ log, summary, durationMs });
    return summary !== undefined;
  }

  /**
   * Wraps a compaction's access to its log, so that the compaction is also cancelled when the cleaner stops or appends
   * have filled the disk. A cancellation is final, because an interrupted copy of a segment must never replace the
   * segment.
   */
  #withStickyCancel(target: CompactionTarget): CompactionTarget {
    let isCancelled = false;
    return {
      ...target,
      isCurrent: () => {
        isCancelled ||= this.#isOver || this.#core.isFull || !target.isCurrent();
        return !isCancelled;
      },
      damaged: (offset) => {
        isCancelled = true;
        target.damaged(offset);
      },
    };
  }

  async #hasSpace({ directory }: HostedLog, neededBytes: number): Promise<boolean> {
    const { space, logger } = this.#core;
    await space.measure();
    const hasSpace = space.leftBytes >= neededBytes;
    if (!hasSpace && !this.#lacksSpace)
      logger.warn('disk has too little space to compact a log', { directory, neededBytes, freeBytes: space.leftBytes });
    this.#lacksSpace = !hasSpace;
    return hasSpace;
  }

  async #swap(
    round: Round,
    { log, target }: { readonly log: HostedLog; readonly target: CompactionTarget },
    replacements: readonly FinishedReplacement[],
    compactedEnd: Offset | undefined,
    removals: Removals,
  ): Promise<boolean> {
    let isCancelled = false;
    await this.#checkpoints.withoutCheckpoint(async () => {
      isCancelled = !target.isCurrent();
      if (isCancelled) return;
      target.removed(removals);
      for (const { sources, compacted } of replacements) target.replace(sources, compacted);
      round.unsaved.add(target.segments);
      if (compactedEnd !== undefined) target.compactedTo(compactedEnd, removals.isTombstoneLeft);
      this.#core.observer?.compacted(log);
    });
    // A compaction that goes on needs the space of the replaced segments.
    if (!isCancelled && compactedEnd === undefined) await this.#save(round);
    return !isCancelled;
  }

  /** Makes the swaps of the round durable, and removes the files of the replaced segments. */
  async #save({ unsaved }: Round): Promise<void> {
    if (unsaved.size === 0) return;
    await this.#checkpoints.run();
    // If the checkpoint failed, the next recovery decides which files are needed.
    for (const segments of unsaved)
      await this.#checkpoints.withoutCheckpoint(async () => {
        if (!this.#core.isOffline) await segments.discardReplaced();
      });
    unsaved.clear();
  }

  #report({ log, summary, durationMs }: Completed): void {
    const { endOffset, sourceBytes, keptBytes, mapUtilization, uncompactable } = summary;
    this.#compactionCount++;
    this.#removedBytes += Math.max(0, sourceBytes - keptBytes);
    this.#last = { durationMs, keptShare: sourceBytes === 0 ? 0 : keptBytes / sourceBytes, mapUtilization };
    const { directory } = log;
    this.#core.logger.info('log compacted', { directory, endOffset, sourceBytes, keptBytes, durationMs });
    if (uncompactable !== undefined) this.#core.logger.warn(UNCOMPACTABLE_EVENT, { directory, offset: uncompactable });
  }

  #sleep(ms: number): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.#timer = this.#core.ports.timers.after(ms, resolve);
    });
  }
}
