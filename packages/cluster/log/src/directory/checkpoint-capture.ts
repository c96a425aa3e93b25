import type { LogNumber } from '../journal/partition-frames.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { LogCapture } from '../partition/log-types.ts';
import type { CheckpointedLog } from './checkpoint-file.ts';
import type { DirectoryCore } from './directory-core.ts';
import { inSlices } from './in-slices.ts';
import type { SharedBudget } from './shared-budget.ts';
import type { SharedFile } from './shared-file.ts';

/**
 * The entry of a log in the checkpoint file, without the fields that are known only after its files are written. The
 * high watermark must be captured too: after a later truncation, it may reach the same offset again with other records.
 */
export interface CapturedLog extends Omit<CheckpointedLog, 'number' | 'name' | 'segments' | 'shared'> {
  readonly log: HostedLog;
  /** What to write to the files of the log; undefined when they need no change. */
  readonly changes: LogCapture | undefined;
}

export interface Captured {
  readonly logs: readonly CapturedLog[];
  readonly deleted: readonly LogNumber[];
}

/**
 * Captures the changed logs for one checkpoint, as they are at one point of the journal. Thousands of logs in one step
 * would stall the broker. So those whose own files need no change are captured ahead, in slices. Such a capture stays
 * valid until the log changes, and the census then reports the log again. The last step captures the rest.
 */
export class CheckpointCapture {
  readonly #core: DirectoryCore;
  readonly #budget: SharedBudget;
  readonly #sharedFile: SharedFile;
  readonly #captured = new Map<HostedLog, CapturedLog>();
  readonly #deleted: LogNumber[] = [];
  /** The logs for the last step. */
  readonly #left = new Set<HostedLog>();

  /**
   * @param isHurried the broker's start or stop waits for the checkpoint, so logs stay in the shared file if they can
   */
  constructor(core: DirectoryCore, budget: SharedBudget, sharedFile: SharedFile, isHurried: boolean) {
    this.#core = core;
    this.#budget = budget;
    this.#sharedFile = sharedFile;
    budget.begin(isHurried);
  }

  /**
   * Captures logs ahead of the last step, in rounds. Each round takes the logs that changed during the previous one.
   * The rounds end when one no longer halves the number of changed logs.
   */
  async ahead(): Promise<void> {
    const { census, config, ageClock } = this.#core;
    let countMax = Number.POSITIVE_INFINITY;
    while (census.unsavedCount > config.sliceLogs && census.unsavedCount <= countMax) {
      const logs = census.takeUnsaved();
      countMax = logs.size / 2;
      await inSlices(this.#core, logs, (log) => {
        const nowMs = ageClock.nowMs();
        this.#budget.decide(log, nowMs);
        if (this.#budget.has(log) || !(log.isClosed || log.writer.hasChangesForFiles)) this.#capture(log, nowMs);
        else this.#left.add(log);
      });
    }
  }

  /**
   * Captures the remaining logs in one step. The journal then has the frames of everything that is captured, and no
   * others.
   */
  finish(): Captured {
    const nowMs = this.#core.ageClock.nowMs();
    for (const log of this.#core.census.takeUnsaved()) {
      this.#budget.decide(log, nowMs);
      this.#left.add(log);
    }
    for (const log of this.#budget.evict()) this.#left.add(log);
    for (const log of this.#left) this.#capture(log, nowMs);
    this.#core.checkpointStarts();
    return { logs: [...this.#captured.values()], deleted: this.#deleted };
  }

  #capture(log: HostedLog, nowMs: number): void {
    this.#left.delete(log);
    log.journalAppends();
    const shared = this.#budget.has(log) ? log.writer.share(nowMs) : undefined;
    if (shared === undefined) this.#sharedFile.remove(log.number);
    else this.#sharedFile.add(log.number, shared);
    if (log.isClosed) {
      this.#captured.delete(log);
      this.#deleted.push(log.number);
      return;
    }
    this.#captured.set(log, {
      log,
      changes: shared === undefined ? log.writer.capture() : undefined,
      startOffset: log.startOffset,
      endOffset: shared?.segmentsEnd ?? log.endOffset,
      highWatermark: log.highWatermark,
      damagedAt: log.damagedAt,
      compactedEnd: log.compactedEnd,
      hasTransactions: log.hasTransactions,
      epochs: log.epochs.entries,
    });
  }
}
