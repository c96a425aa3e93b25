import type { Clock } from '@moldau/base';
import type { LogDirectoryConfig } from '../log-config.ts';
import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * Maximum number of logs whose appends one flush writes directly to their segments. The logs with the most waiting
 * bytes are chosen. With the journal's own write they fill its disk queue, so a further one would have to wait.
 */
const SEGMENTS_PER_FLUSH_MAX = 7;

/**
 * Number of flushes in a row with large appends from which the load counts as sustained. Until then, a log that has
 * earlier batches only in the journal keeps using the journal. Its appends may be large only because small ones piled
 * up during a pause, and a direct write to the segment would make that pause longer.
 */
const LASTING_FLUSHES_MIN = 4;

/** A load is *bulk* once this much of it, and at least this share, has suited direct writes since the last checkpoint. */
const BULK = { bytesMin: 8 * 1024 * 1024, shareMin: 0.75 } as const;

/**
 * Size at which a background write to a segment takes no more appends. Writes of the journal may have to wait behind it
 * in the device.
 */
const BACKGROUND_BYTES_MAX = 1024 * 1024;

/**
 * A new or small log, or one whose segment is full, needs a checkpoint to give it a segment. That checkpoint starts
 * early, when the log has gathered this many times `backlogBytesMin`, so that it has little to write.
 */
const EARLY_CHECKPOINT_FACTOR = 2;

/** Maximum number of checkpoints per `checkpointMs` that start early to give a growing log its segment. */
const EARLY_CHECKPOINTS_MAX = 10;

export interface SegmentWritesHost {
  readonly config: LogDirectoryConfig;
  readonly clock: Clock;
  /**
   * Whether segments may be extended now: no checkpoint runs, and the directory serves.
   */
  mayWrite(): boolean;
  askForCheckpoint(): void;
  /** Called with the error when a background write to a segment fails. */
  report(error: unknown): void;
}

/**
 * Decides which logs extend their last segments between checkpoints.
 *
 * A *direct write* belongs to a flush. It keeps large appends out of the journal, so that they are written only once.
 *
 * A *background write* copies appends that are durable in the journal. No flush waits for it. Without it a checkpoint would
 * write up to `checkpointBytes` at once, and flushes would wait for the disk for tens of milliseconds. One runs at a time.
 */
export class SegmentWrites {
  readonly #host: SegmentWritesHost;
  /** The logs that wait for a background write, in order. */
  readonly #waiting = new Set<HostedLog>();
  #running: Promise<void> | undefined;
  #largeFlushesInRow = 0;
  /** Bytes flushed since the last checkpoint. */
  #flushedBytes = 0;
  /** Those among them that were written directly, or would have been if no checkpoint had run. */
  #suitedBytes = 0;
  #nextEarlyCheckpointMs = Number.NEGATIVE_INFINITY;

  constructor(host: SegmentWritesHost) {
    this.#host = host;
  }

  /** See {@link BULK}. */
  get isBulk(): boolean {
    return this.#suitedBytes >= Math.max(BULK.bytesMin, BULK.shareMin * this.#flushedBytes);
  }

  /** Called when a checkpoint has captured the logs. */
  checkpointStarts(): void {
    this.#flushedBytes = 0;
    this.#suitedBytes = 0;
  }

  /** Called before a flush of these logs starts. Chooses those that write their appends directly to their segments. */
  flushStarts(logs: readonly HostedLog[]): void {
    const { directBytesMin } = this.#host.config;
    const due = logs.filter((log) => log.pendingBytes >= directBytesMin);
    this.#largeFlushesInRow = due.length === 0 ? 0 : this.#largeFlushesInRow + 1;
    this.#flushedBytes += pendingBytesOf(logs);
    if (due.length === 0) return;
    if (due.length > SEGMENTS_PER_FLUSH_MAX) due.sort((left, right) => right.pendingBytes - left.pendingBytes);
    this.#suitedBytes += this.#host.mayWrite()
      ? this.#writeDirectly(due)
      : pendingBytesOf(due.slice(0, SEGMENTS_PER_FLUSH_MAX));
  }

  /**
   * Called after a flush of these logs. Starts background writes for those with many bytes that only the journal has.
   */
  flushEnded(logs: readonly HostedLog[]): void {
    if (!this.#host.mayWrite()) return;
    const { backlogBytesMin } = this.#host.config;
    for (const log of logs) {
      if (log.writer.backlogBytes - log.pendingBytes < backlogBytesMin) continue;
      if (log.isSharing || log.writer.isRollDue) this.#askForSegment(log);
      else this.#waiting.add(log);
    }
    if (this.#running === undefined && this.#waiting.size > 0) this.#writeNext();
  }

  forget(log: HostedLog): void {
    this.#waiting.delete(log);
  }

  /** Resolves when the running background write has ended, also with an error. The next one may have begun by then. */
  async runningEnded(): Promise<void> {
    await this.#running;
  }

  /** Returns the bytes that bypass the journal. */
  #writeDirectly(due: readonly HostedLog[]): number {
    const isLasting = this.#largeFlushesInRow >= LASTING_FLUSHES_MIN;
    let left = SEGMENTS_PER_FLUSH_MAX;
    let bytes = 0;
    for (const log of due) {
      const { pendingBytes } = log;
      const isWorthIt = isLasting || log.writer.backlogBytes === pendingBytes;
      if (left === 0 || !isWorthIt || !log.writeDirectly()) continue;
      left--;
      bytes += pendingBytes;
    }
    return bytes;
  }

  #writeNext(): void {
    this.#running = undefined;
    const { backlogBytesMin } = this.#host.config;
    for (const log of this.#waiting) {
      this.#waiting.delete(log);
      if (!this.#host.mayWrite() || log.writer.backlogBytes < backlogBytesMin) continue;
      const write = log.writer.writeInBackground(BACKGROUND_BYTES_MAX);
      if (write === undefined) continue;
      this.#waiting.add(log);
      this.#running = write.then(() => this.#writeNext()).catch((error: unknown) => this.#host.report(error));
      return;
    }
  }

  #askForSegment({ writer: { backlogBytes } }: HostedLog): void {
    const { backlogBytesMin, checkpointMs } = this.#host.config;
    const nowMs = this.#host.clock.nowMs();
    if (backlogBytes < backlogBytesMin * EARLY_CHECKPOINT_FACTOR || nowMs < this.#nextEarlyCheckpointMs) return;
    this.#nextEarlyCheckpointMs = nowMs + checkpointMs / EARLY_CHECKPOINTS_MAX;
    this.#host.askForCheckpoint();
  }
}

function pendingBytesOf(logs: readonly HostedLog[]): number {
  return logs.reduce((sum, log) => sum + log.pendingBytes, 0);
}
