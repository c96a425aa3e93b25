import type { Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { FrameSequence } from '../journal/frame.ts';
import type { LogNumber } from '../journal/partition-frames.ts';
import type { LogCapture } from '../partition/log-types.ts';
import type { PartitionLog } from '../partition/partition-log.ts';
import { replaceRedundantFile } from '../redundant-file.ts';
import { CHECKPOINT_FILE_NAME } from './checkpoint-file.ts';
import { CheckpointTable } from './checkpoint-table.ts';
import type { DirectoryCore } from './directory-core.ts';

/**
 * Number of logs that a checkpoint writes at the same time. The disk runs at most two of its operations at once, so a
 * few more keep it busy.
 */
const CONCURRENCY = 8;

interface Capture {
  readonly log: PartitionLog;
  /** undefined when the files of the log need no change. */
  readonly changes: LogCapture | undefined;
  readonly startOffset: Offset;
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
 * followed its truncations and deletions.
 *
 * Apart from the direct writes of flushes, only checkpoints change the files of replicas, one at a time. {@link
 * Checkpointer.alone} is for code that removes or moves these files.
 */
export class Checkpointer {
  readonly #core: DirectoryCore;
  readonly #table: CheckpointTable;
  readonly #nextLogNumber: () => LogNumber;
  #queue: Promise<void> = Promise.resolve();
  #isAsked = false;
  #isStopped = false;
  #count = 0;

  constructor(core: DirectoryCore, nextLogNumber: () => LogNumber) {
    this.#core = core;
    this.#table = new CheckpointTable(core.ports.timers);
    this.#nextLogNumber = nextLogNumber;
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

  /** Runs a checkpoint of everything that was appended before the call. */
  run(): Promise<void> {
    return this.withoutCheckpoint(async () => {
      this.#isAsked = false;
      if (this.#core.isOffline || this.#isStopped) return;
      await this.#core.checkpointPrepares();
      const logs = this.#core.census.takeUnsaved();
      for (const log of logs) log.journalAppends();
      const sequence = this.#core.frames.nextSequence;
      const captures = this.#capture(logs);
      await this.#core.settled();
      await this.#write(captures, sequence);
      await this.#core.frames.trim(sequence);
      // Other programs write to the disk too.
      await this.#core.space.measure();
    });
  }

  /** Runs a checkpoint without a journal, because the journal was corrupt. The logs hold its intact part. */
  runWithoutJournal(sequence: FrameSequence): Promise<void> {
    return this.withoutCheckpoint(() => this.#write(this.#capture(this.#core.census.takeUnsaved()), sequence));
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

  #capture(logs: ReadonlySet<PartitionLog>): Capture[] {
    this.#core.checkpointStarts();
    const captures: Capture[] = [];
    for (const log of logs) {
      if (log.isClosed) {
        this.#table.delete(log.number);
        continue;
      }
      const changes = log.capture();
      const { startOffset, endOffset, highWatermark, damagedAt, compactedEnd, hasTransactions } = log;
      const epochs = [...log.epochs.entries];
      captures.push({
        log,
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
    for (const { log, changes: _, ...captured } of captures)
      this.#table.set({ number: log.number, name: log.name, ...captured, segments: log.segmentFacts() });
    const { ageClock, ports } = this.#core;
    const head = { sequence, nextLogNumber: this.#nextLogNumber(), writtenMs: ageClock.nowMs() };
    const { kind, payload } = await this.#table.encode(head, ports.clock.wallMs());
    const target = { directory: this.#core.path, name: CHECKPOINT_FILE_NAME };
    await replaceRedundantFile(ports, target, kind, payload);
    this.#count++;
    this.#core.checkpointEnds();
  }
}
