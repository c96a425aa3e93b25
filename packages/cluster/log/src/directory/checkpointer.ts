import type { FrameSequence } from '../journal/frame.ts';
import type { LogNumber } from '../journal/partition-frames.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import { replaceRedundantFile } from '../redundant-file.ts';
import { type Captured, type CapturedLog, CheckpointCapture } from './checkpoint-capture.ts';
import { CHECKPOINT_FILE_NAME, type CheckpointedLog } from './checkpoint-file.ts';
import { CheckpointTable } from './checkpoint-table.ts';
import type { DirectoryCore } from './directory-core.ts';
import { inSlices } from './in-slices.ts';
import { SharedBudget } from './shared-budget.ts';
import type { SharedFile } from './shared-file.ts';

/**
 * Number of logs that a checkpoint writes at the same time. The disk runs at most two operations of a checkpoint at
 * once, so a few more are enough to keep it busy.
 */
const CONCURRENCY = 8;

/**
 * Copies the journal's content to the segments and trims the journal. A checkpoint waits for running flushes, captures
 * the changed logs, waits until the journal holds what was captured, writes and syncs the segments, and then lists them
 * in the checkpoint file. Only then is the journal before the capture no longer needed, since the files have also
 * followed its truncations and deletions. The batches of small logs go to the shared file instead of segments.
 *
 * Apart from the direct writes of flushes, only checkpoints change the files of replicas, one at a time.
 * {@link Checkpointer.withoutCheckpoint} is for code that removes or moves these files.
 */
export class Checkpointer {
  readonly #core: DirectoryCore;
  readonly #table: CheckpointTable;
  readonly #sharedFile: SharedFile;
  readonly #budget: SharedBudget;
  readonly #nextLogNumber: () => LogNumber;
  #queue: Promise<void> = Promise.resolve();
  #isAsked = false;
  #isJournalRenewalAsked = false;
  #isStopping = false;
  #isStopped = false;
  #count = 0;
  /** Until then, a trim of the journal is early. Rolls and compactions cause bursts of checkpoints. */
  #earlyUntilMs = Number.NEGATIVE_INFINITY;

  constructor(
    core: DirectoryCore,
    recovered: { readonly sharedFile: SharedFile; readonly logs: readonly HostedLog[] },
    nextLogNumber: () => LogNumber,
  ) {
    this.#core = core;
    this.#table = new CheckpointTable(core.ports.timers);
    this.#nextLogNumber = nextLogNumber;
    this.#sharedFile = recovered.sharedFile;
    this.#budget = new SharedBudget(core.config);
    for (const log of recovered.logs) this.#budget.set(log, log.writer.sharedMemoryBytes);
    core.tails.setSharedBytes(this.#budget.bytes);
  }

  /** The number of small logs that keep batches in the shared file, and the size of that file. */
  get shared(): { readonly logCount: number; readonly sizeBytes: number } {
    return { logCount: this.#budget.logCount, sizeBytes: this.#sharedFile.id.sizeBytes };
  }

  /**
   * Makes the next checkpoint rewrite the shared file of small logs: always, or only if it holds batches that are no
   * longer needed. Does nothing while the disk is full.
   */
  renewSharedFile(when: 'always' | 'garbage'): void {
    if (this.#core.isFull) return;
    if (when === 'always' || this.#sharedFile.garbageBytes > 0) this.#sharedFile.askForRenewal();
  }

  /**
   * Makes the next checkpoint remove all files of the journal that have earlier batches. A quiet directory would keep
   * them in its current file, and a busy one in a spare file, long after the logs have deleted their records. Does
   * nothing while the disk is full.
   */
  renewJournal(): void {
    if (!this.#core.isFull) this.#isJournalRenewalAsked = true;
  }

  get count(): number {
    return this.#count;
  }

  /** Requests a checkpoint. A failure takes the directory offline. */
  ask(): void {
    if (this.#isAsked || this.#core.isOffline) return;
    this.#isAsked = true;
    this.#core.ports.timers.endOfTurn(() => {
      this.run().catch((error: unknown) => this.#core.report(error));
    });
  }

  /**
   * Runs a checkpoint of everything that was appended before the call.
   *
   * @param options `isHurried`: the broker is starting or stopping, and waits for this checkpoint. To save time, small
   *   logs then keep their batches in the shared file where possible, instead of writing segments.
   */
  run(options: { readonly isHurried: boolean } = { isHurried: false }): Promise<void> {
    return this.withoutCheckpoint(() => this.runLocked(options));
  }

  /** Runs a checkpoint as {@link run} does, for a caller that is already inside {@link withoutCheckpoint}. */
  async runLocked(options: { readonly isHurried: boolean } = { isHurried: false }): Promise<void> {
    if (this.#core.isOffline || this.#isStopped) return;
    const renewsJournal = this.#isJournalRenewalAsked && !this.#isStopping;
    this.#isJournalRenewalAsked = false;
    if (renewsJournal) await this.#core.frames.renew();
    await this.#core.checkpointPrepares();
    const isHurried = options.isHurried || this.#isStopping;
    const capture = this.#newCapture(isHurried);
    await capture.ahead();
    // Clear the request only now, because this checkpoint also serves requests that came while it was being prepared.
    this.#isAsked = false;
    const captured = capture.finish();
    const sequence = this.#core.frames.nextSequence;
    await this.#core.settled();
    await this.#write(captured, sequence);
    this.#core.resumeRetention();
    const nowMs = this.#core.ports.clock.nowMs();
    const isEarly = nowMs < this.#earlyUntilMs;
    if (!isEarly) this.#earlyUntilMs = nowMs + this.#core.config.checkpointMs / 2;
    // Do not keep trimmed journal files for reuse on a full disk, which needs their space.
    const reuse = !this.#core.isFull && !renewsJournal;
    await this.#core.frames.trim(sequence, { reuse, isEarly });
    // Measure the free space again, because other programs write to the disk too.
    await this.#core.space.measure();
    if (this.#budget.isExceeded && !isHurried && !this.#isStopping) this.ask();
  }

  /** Makes all further checkpoints hurried, including those that wait already, because the broker stops. */
  prepareStop(): void {
    this.#isStopping = true;
  }

  /** Returns the log's entry in the last checkpoint. */
  entryOf(log: HostedLog): CheckpointedLog | undefined {
    return this.#table.get(log.number);
  }

  /** Adds the entry of a log that moves to this data directory to the next checkpoint. No checkpoint may be running. */
  addMovedLog(entry: CheckpointedLog): void {
    this.#table.set(entry);
  }

  /**
   * Records the deletion of this data directory's copy of a log, at the end of a move between two directories. The log
   * must have no batches in the shared file, and no checkpoint may be running.
   */
  removeMovedLog(number: LogNumber): void {
    this.#table.delete(number);
    if (!this.#core.isOffline) this.#core.put({ kind: 'delete', log: number });
  }

  /** Runs a checkpoint when the journal is corrupt and not open. Recovery has applied its intact part to the logs. */
  runWithoutJournal(sequence: FrameSequence): Promise<void> {
    return this.withoutCheckpoint(() => this.#write(this.#newCapture(true).finish(), sequence));
  }

  /**
   * Stops checkpoints, and resolves when the queued work has ended. No checkpoint runs after that, not even one that
   * was requested before: it would find closed logs, and treat them as deleted.
   */
  stop(): Promise<void> {
    return this.withoutCheckpoint(async () => {
      this.#isStopped = true;
    });
  }

  /** Runs the work while no checkpoint runs, in the order of the calls. */
  withoutCheckpoint(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => this.#core.orFail(work()));
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #newCapture(isHurried: boolean): CheckpointCapture {
    return new CheckpointCapture(this.#core, this.#budget, this.#sharedFile, isHurried);
  }

  async #write({ logs, deleted }: Captured, sequence: FrameSequence): Promise<void> {
    const waiting = logs.filter(({ changes }) => changes !== undefined);
    const writeNext = async (): Promise<void> => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        if (next.changes !== undefined) await next.log.writer.write(next.changes);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, writeNext));
    const moved = new Set(await this.#sharedFile.write());
    for (const number of deleted) this.#table.delete(number);
    await inSlices(this.#core, logs, (captured) => {
      this.#table.set(this.#entryOf(captured));
      moved.delete(captured.log.number);
    });
    await inSlices(this.#core, moved, (number) => this.#table.setShared(number, this.#sharedFile.recordsOf(number)));
    const { ageClock, ports } = this.#core;
    const header = {
      sequence,
      nextLogNumber: this.#nextLogNumber(),
      writtenMs: ageClock.nowMs(),
      sharedFile: this.#sharedFile.id,
    };
    const payload = await this.#table.encode(header, ports.clock.wallMs());
    const target = { directory: this.#core.path, name: CHECKPOINT_FILE_NAME };
    await replaceRedundantFile(ports, target, 'checkpoint', payload);
    await this.#sharedFile.removeReplaced();
    this.#count++;
    this.#core.tails.setSharedBytes(this.#budget.bytes);
    this.#core.checkpointEnds();
  }

  #entryOf(captured: CapturedLog): CheckpointedLog {
    const { log, startOffset, endOffset, highWatermark, damagedAt, epochs, compactedEnd, hasTransactions } = captured;
    const { number, name } = log;
    const [segments, shared] = [log.segmentFacts(), this.#sharedFile.recordsOf(number)];
    return {
      number,
      name,
      startOffset,
      endOffset,
      highWatermark,
      damagedAt,
      epochs,
      compactedEnd,
      lineage: captured.lineage,
      hasTransactions,
      segments,
      shared,
    };
  }
}
