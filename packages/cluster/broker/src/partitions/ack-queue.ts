import type { Offset } from '@moldau/base';

/** A produce request with acks=all that waits for the high watermark. */
export interface WaitingAck {
  /** The offset that the high watermark must reach before the request gets its response. */
  readonly requiredOffset: Offset;
  /** Monotonic time of the timeout. */
  readonly deadlineMs: number;
}

/**
 * Number of removed entries after which the array is compacted. This gives amortised constant cost without a linked
 * list.
 */
const COMPACT_AT = 1024;

/**
 * The acks=all requests of one partition, ordered by the offset that they wait for. They have no timer or promise of
 * their own: the high watermark removes them from the front, and one periodic sweep checks the deadlines. The size is
 * limited by the in-flight bytes of the producers ({@link InFlightBytes}).
 */
export class AckQueue<T extends WaitingAck> {
  #items: T[] = [];
  #first = 0;
  #earliestDeadlineMs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#items.length - this.#first;
  }

  /** Earliest deadline of all entries. */
  get earliestDeadlineMs(): number {
    return this.#earliestDeadlineMs;
  }

  /** Appends arrive in order. Only a batch that was sent again waits for an offset below the last one. */
  add(item: T): void {
    if (item.deadlineMs < this.#earliestDeadlineMs) this.#earliestDeadlineMs = item.deadlineMs;
    let at = this.#items.length;
    while (at > this.#first && (this.#items[at - 1]?.requiredOffset ?? 0) > item.requiredOffset) at--;
    if (at === this.#items.length) this.#items.push(item);
    else this.#items.splice(at, 0, item);
  }

  /** Removes all entries that the high watermark has reached and passes them to `done`. */
  reached(highWatermark: Offset, done: (item: T) => void): void {
    for (;;) {
      const item = this.#items[this.#first];
      if (item === undefined || item.requiredOffset > highWatermark) break;
      this.#first++;
      done(item);
    }
    if (this.size === 0) this.#clear();
    else if (this.#first >= Math.max(COMPACT_AT, this.size)) this.#compact(this.#items.slice(this.#first));
  }

  /** Removes all entries whose deadline has passed and passes them to `done`. */
  expired(nowMs: number, done: (item: T) => void): void {
    if (nowMs < this.#earliestDeadlineMs) return;
    const staying: T[] = [];
    const leaving: T[] = [];
    for (let at = this.#first; at < this.#items.length; at++) {
      const item = this.#items[at];
      if (item !== undefined) (item.deadlineMs <= nowMs ? leaving : staying).push(item);
    }
    this.#compact(staying);
    this.#earliestDeadlineMs = staying.reduce(
      (least, item) => Math.min(least, item.deadlineMs),
      Number.POSITIVE_INFINITY,
    );
    for (const item of leaving) done(item);
  }

  /** Removes all entries and passes them to `done`, because the leadership has ended or the ISR is too small. */
  drain(done: (item: T) => void): void {
    const leaving = this.#items.slice(this.#first);
    this.#clear();
    for (const item of leaving) done(item);
  }

  #clear(): void {
    this.#compact([]);
    this.#earliestDeadlineMs = Number.POSITIVE_INFINITY;
  }

  #compact(items: T[]): void {
    this.#items = items;
    this.#first = 0;
  }
}
