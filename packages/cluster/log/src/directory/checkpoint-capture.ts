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
 * high watermark is captured now and not read later, because by then the log may have been truncated and have other
 * records below its high watermark.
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
 * Captures the changed logs for one checkpoint, as they are at one point of the journal. Capturing thousands of logs in
 * one step would stall the broker. So logs whose own files need no change are captured ahead, a few at a time. Such a
 * capture stays valid until the log changes, and a log that changes is captured again. {@link finish} captures the
 * remaining logs in one step.
 */
export class CheckpointCapture {
  readonly #core: DirectoryCore;
  readonly #budget: SharedBudget;
  readonly #sharedFile: SharedFile;
  readonly #captured = new Map<HostedLog, CapturedLog>();
  readonly #deleted: LogNumber[] = [];
  /** The logs that {@link finish} still has to capture. */
  readonly #left = new Set<HostedLog>();

  /**
   * @param isHurried whether the broker is starting or stopping, and waits for this checkpoint. To save time, small
   *   logs then keep their batches in the directory's shared file where possible, instead of writing segments.
   */
  constructor(core: DirectoryCore, budget: SharedBudget, sharedFile: SharedFile, isHurried: boolean) {
    this.#core = core;
    this.#budget = budget;
    this.#sharedFile = sharedFile;
    budget.begin(isHurried);
  }

  /**
   * Captures as many logs as possible before {@link finish}, without stalling the event loop. It repeats this for the
   * logs that changed meanwhile, until few are left or a repetition no longer halves their number.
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
   * Captures the remaining logs in one step. At that moment, the captures reflect exactly the frames that the journal
   * has.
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
      lineage: log.lineage,
      hasTransactions: log.hasTransactions,
      epochs: log.epochs.entries,
    });
  }
}
