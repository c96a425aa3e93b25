import type { Offset, Timer } from '@moldau/base';
import {
  Compaction,
  type CompactionHost,
  type CompactionSummary,
  type FinishedReplacement,
} from '../compaction/compaction.ts';
import type { CompactionTarget } from '../compaction/compaction-target.ts';
import { type CompactionPlan, compareUrgency } from '../compaction/plan.ts';
import { UNCOMPACTABLE_EVENT } from '../compaction/tombstone-guard.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { Segment } from '../segment/segment.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { WorkRate } from './work-rate.ts';

export interface CleanerLimits {
  /** Maximum number of bytes that are read and written in a second. */
  readonly bytesPerSecondMax: number;
  /** Memory for the keys of one log. */
  readonly mapBytesMax: number;
  /** Time between two searches for a log to compact, when the first one found none. */
  readonly backoffMs: number;
}

/** Figures of a compaction for the metrics. */
export interface CompletedCompaction {
  readonly durationMs: number;
  /** Share of the bytes that were kept. */
  readonly keptShare: number;
  /** Used share of the memory for keys. */
  readonly mapUtilization: number;
}

/** A log with its next compaction. */
interface Job {
  readonly log: HostedLog;
  readonly plan: CompactionPlan;
}

/** Free space that a compaction needs per byte of a segment. A batch that is encoded again may grow a little. */
const COPY_FACTOR = 1.1;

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
  /** The log that is being compacted, and a promise that settles when this compaction ends. */
  #current: { readonly log: HostedLog; readonly done: Promise<unknown> } | undefined;
  /** Logs whose next compaction must wait. */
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

  /** Resolves when no compaction uses the files of this log, which must be closed or moving. */
  async leave(log: HostedLog): Promise<void> {
    if (this.#current?.log !== log) return;
    this.#rate.endPause();
    // The loop in `#run` handles a failure of the compaction.
    await this.#current.done.catch(() => undefined);
  }

  /**
   * Runs the work, and begins no compaction of the log meanwhile. Returns undefined, without running the work, if the
   * log is being compacted.
   */
  without<T>(log: HostedLog, work: () => Promise<T>): Promise<T> | undefined {
    if (this.#current?.log === log) return undefined;
    this.#held.add(log);
    return work().finally(() => this.#held.delete(log));
  }

  /** Highest share of new bytes in a log. */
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
    // A cancelled compaction may be cancelled again for the same reason, so the other logs come first.
    const cancelled = new Set<HostedLog>();
    while (!this.#isOver) {
      const [job] = this.#plans()
        .filter(({ log, plan }) => plan.isDue && !cancelled.has(log) && !this.#held.has(log))
        .sort((left, right) => compareUrgency(left.plan, right.plan));
      if (job === undefined || this.#core.isFull) {
        cancelled.clear();
        await this.#sleep(limits().backoffMs);
      } else if (!(await this.#compact(job, limits()))) cancelled.add(job.log);
    }
  }

  #plans(): Job[] {
    return [...this.#core.census.compactable].flatMap((log) => {
      const plan = log.planCompaction();
      return plan === undefined ? [] : [{ log, plan }];
    });
  }

  /** Compacts one log. Returns false when the compaction was cancelled. */
  async #compact({ log, plan }: Job, limits: CleanerLimits): Promise<boolean> {
    const target = this.#withStickyCancel(log.openForCompaction());
    const host: CompactionHost = {
      nowMs: () => this.#core.ageClock.nowMs(),
      mapBytesMax: limits.mapBytesMax,
      throttle: (bytes) => this.#rate.throttle(bytes),
      hasSpace: (bytes) => this.#hasSpace(log, bytes * COPY_FACTOR),
      swap: (replacements, compactedEnd) => this.#swap(log, target, replacements, compactedEnd),
    };
    const startedMs = this.#core.ports.clock.nowMs();
    const done = new Compaction(this.#core.ports, host, target, plan).run();
    this.#current = { log, done };
    const summary = await done.finally(() => {
      this.#current = undefined;
    });
    const durationMs = this.#core.ports.clock.nowMs() - startedMs;
    if (summary === undefined)
      this.#core.logger.debug('compaction cancelled', { directory: log.directory, durationMs });
    else this.#report(log, summary, durationMs);
    return summary !== undefined;
  }

  /**
   * Returns a target that is also cancelled when the cleaner stops, and when appends have filled the disk. It then stays
   * cancelled: an interrupted copy of a segment must never replace the segment.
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
    log: HostedLog,
    target: CompactionTarget,
    replacements: readonly FinishedReplacement[],
    compactedEnd: Offset | undefined,
  ): Promise<boolean> {
    const replaced: Segment[] = [];
    let isCancelled = false;
    await this.#checkpoints.withoutCheckpoint(async () => {
      isCancelled = !target.isCurrent();
      if (isCancelled) return;
      for (const { sources, compacted } of replacements) replaced.push(...target.replace(sources, compacted));
      if (compactedEnd !== undefined) target.compactedTo(compactedEnd);
      this.#core.observer?.compacted(log);
    });
    if (isCancelled) return false;
    await this.#checkpoints.run();
    // The files stay until the checkpoint is durable. If that failed, recovery decides which ones are needed.
    if (!this.#core.isOffline) await target.segments.discard(replaced);
    return true;
  }

  #report(log: HostedLog, summary: CompactionSummary, durationMs: number): void {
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
