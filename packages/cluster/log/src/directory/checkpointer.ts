import type { Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { FrameSequence } from '../journal/frame.ts';
import type { LogNumber } from '../journal/partition-frames.ts';
import type { LogCapture } from '../partition/log-types.ts';
import type { PartitionLog } from '../partition/partition-log.ts';
import { replaceRedundantFile } from '../redundant-file.ts';
import { CHECKPOINT_FILE_NAME, type CheckpointedLog, encodeCheckpoint } from './checkpoint-file.ts';
import type { DirectoryCore } from './directory-core.ts';

/**
 * Number of logs that a checkpoint writes at the same time. The disk runs at most two of its operations at once, so a
 * few more keep it busy.
 */
const CONCURRENCY = 8;

interface Capture {
  readonly log: PartitionLog;
  /** undefined for a log that has not changed since the last checkpoint. */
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
 * all logs in one step, waits until the journal holds what was captured, writes and syncs the segments, and then names
 * them in the checkpoint file. Only then is the journal before the capture no longer needed, since the files have also
 * followed its truncations and deletions.
 *
 * Apart from the direct writes of flushes, only checkpoints change the files of replicas, one at a time. {@link
 * Checkpointer.alone} is for code that removes or moves these files.
 */
export class Checkpointer {
  readonly #core: DirectoryCore;
  readonly #logs: ReadonlyMap<string, PartitionLog>;
  readonly #nextLogNumber: () => LogNumber;
  #queue: Promise<void> = Promise.resolve();
  #isAsked = false;
  #count = 0;

  constructor(core: DirectoryCore, logs: ReadonlyMap<string, PartitionLog>, nextLogNumber: () => LogNumber) {
    this.#core = core;
    this.#logs = logs;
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
      this.run({ forceState: false }).catch((error: unknown) => this.#core.report(error));
    });
  }

  /** Runs a checkpoint of everything that was appended before the call. */
  run(options: { readonly forceState: boolean }): Promise<void> {
    return this.withoutCheckpoint(async () => {
      this.#isAsked = false;
      if (this.#core.isOffline) return;
      await this.#core.checkpointPrepares();
      for (const log of this.#logs.values()) log.journalAppends();
      const sequence = this.#core.frames.nextSequence;
      const captures = this.#capture(options.forceState);
      await this.#core.settled();
      await this.#write(captures, sequence);
      await this.#core.frames.trim(sequence);
      // Other programs write to the disk too.
      await this.#core.space.measure();
    });
  }

  /** Runs a checkpoint without a journal, because the journal was corrupt. The logs hold its intact part. */
  runWithoutJournal(sequence: FrameSequence): Promise<void> {
    return this.withoutCheckpoint(() => this.#write(this.#capture(true), sequence));
  }

  /** Runs the work while no checkpoint runs, in the order of the calls. */
  withoutCheckpoint(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => this.#core.orFail(work()));
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #capture(forceState: boolean): Capture[] {
    this.#core.checkpointStarts();
    return [...this.#logs.values()].map((log) => {
      const changes = log.isDirty || forceState ? log.capture(forceState) : undefined;
      const { startOffset, endOffset, highWatermark, damagedAt, compactedEnd, hasTransactions } = log;
      const epochs = [...log.epochs.entries];
      return { log, changes, startOffset, endOffset, highWatermark, damagedAt, compactedEnd, hasTransactions, epochs };
    });
  }

  async #write(captures: readonly Capture[], sequence: FrameSequence): Promise<void> {
    const waiting = captures.filter((capture) => capture.changes !== undefined);
    const writeNext = async (): Promise<void> => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        if (next.changes !== undefined) await next.log.write(next.changes);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, writeNext));
    const logs: CheckpointedLog[] = captures.map(({ log, ...captured }) => {
      return { number: log.number, name: log.name, ...captured, segments: log.segmentFacts() };
    });
    const { ageClock, ports } = this.#core;
    const checkpoint = { sequence, nextLogNumber: this.#nextLogNumber(), logs, writtenMs: ageClock.nowMs() };
    const { kind, payload } = encodeCheckpoint(checkpoint, ports.clock.wallMs());
    const target = { directory: this.#core.path, name: CHECKPOINT_FILE_NAME };
    await replaceRedundantFile(ports, target, kind, payload);
    this.#count++;
    this.#core.checkpointEnds();
  }
}
