import { isMissing, type Offset, RequestError } from '@moldau/base';
import { hasGaps } from '../segment/offset-parities.ts';
import type { Segment } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { LogOffsets } from './log-offsets.ts';
import type { ReadResult } from './log-types.ts';
import type { LogWriter } from './log-writer.ts';
import type { LogStatus } from './partition-log.ts';
import type { ReadLimits } from './tail.ts';

/** Number of bytes that {@link LogCheck.verify} reads at a time. */
const VERIFY_BYTES = 1024 * 1024;

/** What a {@link LogCheck} needs from the log that it checks. */
export interface CheckedLog extends Pick<LogStatus, 'isClosed' | 'damagedAt'> {
  /** The current segments. A move to another data directory replaces them. */
  readonly segments: SegmentStore;
  /** Reads batches from the segment files, even if they are in memory too. Reports damage to the data directory. */
  readSegments(from: Offset, limits: ReadLimits): Promise<ReadResult>;
}

/**
 * One check of a log's files, for the periodic scrub or during a move to another data directory. It reads the batches
 * to find damage, and repairs the files that can be rebuilt from them. Damaged batches are only reported: the broker
 * fetches them again from another replica.
 */
export class LogCheck {
  readonly #log: CheckedLog;
  readonly #at: Readonly<Pick<LogOffsets, 'start' | 'written'>>;
  readonly #writer: LogWriter;
  /** The batches below this offset are verified. */
  #verifiedEnd: Offset = 0;
  /** The verified segments that may have a batch next to a gap. */
  readonly #gapped = new Set<Segment>();

  constructor(log: CheckedLog, at: LogOffsets, writer: LogWriter) {
    this.#log = log;
    this.#at = at;
    this.#writer = writer;
  }

  /**
   * Reads all segments up to the first damaged batch. Damage is reported as by any other read.
   *
   * @param shouldContinue gets the size of each read; the reading ends when it returns false
   */
  async verify(shouldContinue: (bytes: number) => Promise<boolean>): Promise<void> {
    for (;;) {
      const from = Math.max(this.#verifiedEnd, this.#at.start);
      if (this.#isClosedOrDamaged || from >= this.#at.written) return;
      const { bytes, nextOffset } = await this.#verifyFrom(from);
      this.#verifiedEnd = nextOffset;
      const isEnd = nextOffset === from && this.#at.start <= from;
      if (isEnd || !(await shouldContinue(bytes))) return;
    }
  }

  /**
   * Repairs the files that can be rebuilt from the batches: indexes, lists of aborted transactions and state files.
   *
   * @param withoutCheckpoint runs work while no checkpoint writes. Each call must be short, since appends may have to
   *   wait for the next checkpoint.
   */
  async repair(withoutCheckpoint: (work: () => Promise<void>) => Promise<void>): Promise<void> {
    for (const segment of [...this.#log.segments.segments]) await withoutCheckpoint(() => this.#repairIndexes(segment));
    await withoutCheckpoint(() => this.#writer.repairStateFiles());
  }

  /**
   * Gives parities to the segments in which {@link verify} has found gaps. They lack them if they were written below
   * level 18, or if their file is damaged. The arguments are those of {@link verify} and {@link repair}.
   */
  async addParities(
    shouldContinue: (bytes: number) => Promise<boolean>,
    withoutCheckpoint: (work: () => Promise<void>) => Promise<void>,
  ): Promise<void> {
    const { segments } = this.#log;
    const isCurrent = (): boolean => !this.#isClosedOrDamaged && segments === this.#log.segments;
    try {
      for (const segment of this.#gapped) {
        if (!(await shouldContinue(0)) || !isCurrent()) return;
        const save = await segments.scanParities(
          segment,
          async (bytes) => (await shouldContinue(bytes)) && isCurrent(),
        );
        if (save !== undefined) await withoutCheckpoint(() => (isCurrent() ? save() : Promise.resolve()));
      }
    } catch (error) {
      // The files of a log that was deleted or moved meanwhile may be gone.
      if (!isMissing(error) || isCurrent()) throw error;
    }
  }

  get #isClosedOrDamaged(): boolean {
    return this.#log.isClosed || this.#log.damagedAt !== undefined;
  }

  async #verifyFrom(from: Offset): Promise<Pick<ReadResult, 'bytes' | 'nextOffset'>> {
    try {
      const limits = { maxBytes: VERIFY_BYTES, end: this.#at.written, minOneBatch: true };
      const { parts, bytes, nextOffset, release } = await this.#log.readSegments(from, limits);
      if (hasGaps(parts, from)) this.#noteGaps({ from, to: nextOffset });
      release();
      return { bytes, nextOffset };
    } catch (error) {
      // Treat a rejected read as empty. Either the log is damaged, which the read has reported, or it was closed, or
      // its start offset has risen.
      if (!(error instanceof RequestError)) throw error;
      return { bytes: 0, nextOffset: from };
    }
  }

  /** Includes the batch before the range, which a gap at its start follows. */
  #noteGaps({ from, to }: { readonly from: Offset; readonly to: Offset }): void {
    const { segments } = this.#log;
    for (
      let each = segments.segmentFor(from - 1);
      each !== undefined && each.baseOffset < to;
      each = segments.next(each)
    )
      this.#gapped.add(each);
  }

  async #repairIndexes(segment: Segment): Promise<void> {
    if (this.#isClosedOrDamaged) return;
    if (await this.#log.segments.repairIndex(segment)) this.#writer.markFilesBehind();
    await this.#log.segments.repairAborted(segment);
  }
}
