import type { HostedLog } from '../partition/hosted-log.ts';

/**
 * Minimum length at which the queue is compacted. Above it, the limit is twice the length after the last compaction.
 */
const COMPACT_MIN = 4096;

/**
 * Maximum number of appends that one shrink skips because no segment has them yet. It looks past them, since later
 * appends of other logs may be in segments already.
 */
const SKIPPED_MAX = 16;

/**
 * Limits the memory of the tails of all logs in a directory. The oldest append of any log is dropped first, as soon as
 * its segment has it. Logs in the shared file have a budget of their own, and drop their appends when they leave it.
 */
export class TailCache {
  readonly #bytesMax: number;
  /** One entry for each append. The entry of a truncated append counts for a later append of the same log. */
  #queue: HostedLog[] = [];
  #head = 0;
  #compactAt = COMPACT_MIN;
  #bytes = 0;
  #sharedBytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Number of entries, including those of dropped appends. */
  get count(): number {
    return this.#queue.length;
  }

  /** @param bytes additional memory of the tail, including overhead */
  added(log: HostedLog, bytes: number): void {
    if (!log.isSharing) this.#queue.push(log);
    this.#bytes += bytes;
    this.shrink();
    if (this.#queue.length >= this.#compactAt) this.#compact();
  }

  /** Sets the memory of the batches in the shared file, which does not count towards the limit. */
  setSharedBytes(bytes: number): void {
    this.#sharedBytes = bytes;
  }

  released(bytes: number): void {
    this.#bytes -= bytes;
  }

  /** Stops counting a log that moves to another directory. */
  forget(log: HostedLog): void {
    this.#bytes -= log.memoryBytes;
    this.#queue = this.#queue.slice(this.#head).filter((each) => each !== log);
    this.#head = 0;
  }

  shrink(): void {
    let passedCount = 0;
    for (let log = this.#queue[this.#head]; log !== undefined; log = this.#queue[this.#head]) {
      if (isCached(log)) {
        if (this.#bytes - this.#sharedBytes <= this.#bytesMax || passedCount === SKIPPED_MAX) break;
        const freed = log.dropOldest();
        this.#bytes -= freed;
        if (freed === 0) {
          this.#queue.push(log);
          passedCount++;
        }
      }
      this.#head++;
    }
    if (this.#head === this.#queue.length) this.#compact();
  }

  /** Removes the entries of logs that have nothing in memory, including deleted logs. */
  #compact(): void {
    this.#queue = this.#queue.slice(this.#head).filter(isCached);
    this.#head = 0;
    this.#compactAt = Math.max(COMPACT_MIN, this.#queue.length * 2);
  }
}

function isCached(log: HostedLog): boolean {
  return log.memoryBytes > 0 && !log.isSharing;
}
