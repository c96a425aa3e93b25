import { Fifo } from '@moldau/base';
import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * The queue of cached appends is cleared of obsolete entries when it has doubled since the last time, but not below
 * this length.
 */
const COMPACT_MIN = 4096;

/**
 * Maximum number of appends that one call of `shrink` skips because no segment has them yet. It continues after them,
 * since later appends of other logs may be in segments already.
 */
const SKIPPED_MAX = 16;

/**
 * Limits the memory that all logs of a data directory use for their latest batches (their tails). The oldest append of
 * any log is dropped first, as soon as a segment has it. Small logs in the shared file have a separate limit, and drop
 * their appends when they leave that file.
 */
export class TailCache {
  readonly #bytesMax: number;
  /** The log of each cached append, oldest first. The entry of a truncated append stands for a later one of its log. */
  readonly #queue = new Fifo<HostedLog>();
  #compactAt = COMPACT_MIN;
  #bytes = 0;
  #sharedBytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The length of the queue of cached appends, including entries whose appends were dropped. */
  get count(): number {
    return this.#queue.length;
  }

  /**
   * Counts an append that a log keeps in memory.
   *
   * @param bytes the memory of the append, including its overhead
   */
  added(log: HostedLog, bytes: number): void {
    if (!log.isSharing) this.#queue.push(log);
    this.#bytes += bytes;
    this.shrink();
    if (this.#queue.length >= this.#compactAt) this.#compact();
  }

  /**
   * Sets the memory that small logs use for their batches in the shared file. It does not count towards `#bytesMax`.
   */
  setSharedBytes(bytes: number): void {
    this.#sharedBytes = bytes;
  }

  released(bytes: number): void {
    this.#bytes -= bytes;
  }

  /** Stops counting a log that moves to another data directory. */
  forget(log: HostedLog): void {
    this.#bytes -= log.memoryBytes;
    this.#queue.remove((each) => each === log);
  }

  shrink(): void {
    let passedCount = 0;
    for (let log = this.#queue.first; log !== undefined; log = this.#queue.first) {
      if (isCached(log)) {
        if (this.#bytes - this.#sharedBytes <= this.#bytesMax || passedCount === SKIPPED_MAX) break;
        const freed = log.dropOldest();
        this.#bytes -= freed;
        if (freed === 0) {
          this.#queue.push(log);
          passedCount++;
        }
      }
      this.#queue.shift();
    }
    if (this.#queue.length === 0) this.#compactAt = COMPACT_MIN;
  }

  /** Removes the entries of appends that their logs have dropped, as after a deletion, retention or compaction. */
  #compact(): void {
    const counts = new Map<HostedLog, number>();
    const isInMemory = (log: HostedLog): boolean => {
      const count = (counts.get(log) ?? 0) + 1;
      counts.set(log, count);
      return isCached(log) && count <= log.memoryAppends;
    };
    // A log keeps its newest entries.
    this.#queue.unshift(this.#queue.remove().reverse().filter(isInMemory).reverse());
    this.#compactAt = Math.max(COMPACT_MIN, this.#queue.length * 2);
  }
}

function isCached(log: HostedLog): boolean {
  return log.memoryBytes > 0 && !log.isSharing;
}
