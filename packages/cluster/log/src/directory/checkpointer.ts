import { type Offset, yieldToIo } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { FrameSequence } from '../journal/frame.ts';
import type { LogNumber } from '../journal/partition-frames.ts';
import type { LogCapture } from '../partition/log-types.ts';
import type { PartitionLog } from '../partition/partition-log.ts';
import type { SharedCapture } from '../partition/sharing.ts';
import { replaceRedundantFile } from '../redundant-file.ts';
import { CHECKPOINT_FILE_NAME, type CheckpointedLog } from './checkpoint-file.ts';
import { CheckpointTable } from './checkpoint-table.ts';
import type { DirectoryCore } from './directory-core.ts';
import { SharedBudget } from './shared-budget.ts';
import type { SharedFile } from './shared-file.ts';

/**
 * Number of logs that a checkpoint writes at the same time. The disk runs at most two of its operations at once, so a
 * few more keep it busy.
 */
const CONCURRENCY = 8;

/** Number of logs after which a checkpoint returns to the event loop. They take about 2 ms. */
const SLICE_LOGS = 512;

interface Capture {
  readonly log: PartitionLog;
  /** undefined for a log that is not in the shared file after this checkpoint. */
  readonly shared: SharedCapture | undefined;
  /** undefined when the files of the log need no change. */
  readonly changes: LogCapture | undefined;
  readonly startOffset: Offset;
  /** End of the segments after this checkpoint. */
  readonly endOffset: Offset;
  /**
   * Must be captured too: after a later truncation, the high watermark may reach this offset again with other records.
   */
  readonly highWatermark: Offset;
  readonly damagedAt: Offset | undefined;
  readonly epochs: readonly EpochEntry[];
  readonly compactedEnd: Offset;
  readonly hasTransactions: boolean;
}

/**
 * Copies the journal's content to the segments and trims the journal. A checkpoint waits for running flushes, captures
 * the changed logs in one step, waits until the journal holds what was captured, writes and syncs the segments, and then names
 * them in the checkpoint file. Only then is the journal before the capture no longer needed, since the files have also
 * followed its truncations and deletions. The batches of small logs go to the shared file instead of segments.
 *
 * Apart from the direct writes of flushes, only checkpoints change the files of replicas, one at a time. {@link
 * Checkpointer.alone} is for code that removes or moves these files.
 */
export class Checkpointer {
  readonly #core: DirectoryCore;
  readonly #table: CheckpointTable;
  readonly #sharedFile: SharedFile;
  readonly #budget: SharedBudget;
  readonly #nextLogNumber: () => LogNumber;
  #queue: Promise<void> = Promise.resolve();
  #isAsked = false;
  #isStopped = false;
  #count = 0;

  constructor(
    core: DirectoryCore,
    recovered: { readonly sharedFile: SharedFile; readonly logs: readonly PartitionLog[] },
    nextLogNumber: () => LogNumber,
  ) {
    this.#core = core;
    this.#table = new CheckpointTable(core.ports.timers);
    this.#nextLogNumber = nextLogNumber;
    this.#sharedFile = recovered.sharedFile;
    this.#budget = new SharedBudget(core.config.sharedBytesMax);
    for (const log of recovered.logs) this.#budget.set(log, log.sharedMemoryBytes);
    core.tails.setSharedBytes(this.#budget.bytes);
  }

  /** Number of logs in the shared file, and its size. */
  get shared(): { readonly logCount: number; readonly sizeBytes: number } {
    return { logCount: this.#budget.logCount, sizeBytes: this.#sharedFile.id.sizeBytes };
  }

  /** Lets the next checkpoint write the shared file anew: in any case, or only if it holds garbage. That needs free space. */
  renewSharedFile(when: 'always' | 'garbage'): void {
    if (this.#core.isFull) return;
    if (when === 'always' || this.#sharedFile.garbageBytes > 0) this.#sharedFile.askForRenewal();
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
   * @param options `isHurried`: a start or a stop waits for it, so logs stay in the shared file if they can
   */
  run(options: { readonly isHurried: boolean } = { isHurried: false }): Promise<void> {
    return this.withoutCheckpoint(async () => {
      this.#isAsked = false;
      if (this.#core.isOffline || this.#isStopped) return;
      await this.#core.checkpointPrepares();
      const logs = this.#core.census.takeUnsaved();
      for (const log of logs) log.journalAppends();
      const sequence = this.#core.frames.nextSequence;
      const captures = this.#capture(logs, options.isHurried);
      await this.#core.settled();
      await this.#write(captures, sequence);
      this.#core.resumeRetention();
      // A full disk needs the space of the trimmed files.
      await this.#core.frames.trim(sequence, { reuse: this.#core.isPoolingAllowed && !this.#core.isFull });
      // Other programs write to the disk too.
      await this.#core.space.measure();
    });
  }

  /** Runs a checkpoint without a journal, because the journal was corrupt. The logs hold its intact part. */
  runWithoutJournal(sequence: FrameSequence): Promise<void> {
    return this.withoutCheckpoint(() => this.#write(this.#capture(this.#core.census.takeUnsaved(), true), sequence));
  }

  /**
   * Resolves when the queued work has ended. No checkpoint runs after that, not even one that was requested before: it
   * would find closed logs, and take them for deleted.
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

  #capture(logs: Set<PartitionLog>, isHurried: boolean): Capture[] {
    this.#core.checkpointStarts();
    const nowMs = this.#core.ageClock.nowMs();
    this.#budget.decide(logs, nowMs, isHurried);
    const captures: Capture[] = [];
    for (const log of logs) {
      const shared = this.#budget.has(log) ? log.share(nowMs) : undefined;
      if (shared === undefined) this.#sharedFile.remove(log.number);
      if (log.isClosed) {
        this.#table.delete(log.number);
        continue;
      }
      const changes = shared === undefined ? log.capture() : undefined;
      const endOffset = shared?.segmentsEnd ?? log.endOffset;
      const { startOffset, highWatermark, damagedAt, compactedEnd, hasTransactions } = log;
      const epochs = [...log.epochs.entries];
      captures.push({
        log,
        shared,
        changes,
        startOffset,
        endOffset,
        highWatermark,
        damagedAt,
        compactedEnd,
        hasTransactions,
        epochs,
      });
    }
    return captures;
  }

  async #write(captures: readonly Capture[], sequence: FrameSequence): Promise<void> {
    const waiting = captures.filter((capture) => capture.changes !== undefined);
    const writeNext = async (): Promise<void> => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        if (next.changes !== undefined) await next.log.write(next.changes);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, writeNext));
    await this.#inSlices(captures, ({ log, shared }) => {
      if (shared !== undefined) this.#sharedFile.add(log.number, shared);
    });
    const moved = await this.#sharedFile.write();
    await this.#inSlices(captures, (capture) => this.#table.set(this.#entryOf(capture)));
    await this.#inSlices(moved, (number) => this.#table.setShared(number, this.#sharedFile.recordsOf(number)));
    const { ageClock, ports } = this.#core;
    const sharedFile = this.#core.isSharingAllowed ? this.#sharedFile.id : undefined;
    const head = { sequence, nextLogNumber: this.#nextLogNumber(), writtenMs: ageClock.nowMs(), sharedFile };
    const { kind, payload } = await this.#table.encode(head, ports.clock.wallMs());
    const target = { directory: this.#core.path, name: CHECKPOINT_FILE_NAME };
    await replaceRedundantFile(ports, target, kind, payload);
    await this.#sharedFile.removeReplaced();
    this.#count++;
    this.#core.tails.setSharedBytes(this.#budget.bytes);
    this.#core.checkpointEnds();
  }

  async #inSlices<T>(items: readonly T[], visit: (item: T) => void): Promise<void> {
    for (const [index, item] of items.entries()) {
      if (index > 0 && index % SLICE_LOGS === 0) await yieldToIo(this.#core.ports.timers);
      visit(item);
    }
  }

  #entryOf(capture: Capture): CheckpointedLog {
    const { log, startOffset, endOffset, highWatermark, damagedAt, epochs, compactedEnd, hasTransactions } = capture;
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
      hasTransactions,
      segments,
      shared,
    };
  }
}
