import { Fifo, type Offset } from '@moldau/base';

/** A produce request with acks=all that waits for the high watermark. */
export interface WaitingAck {
  /** The offset that the high watermark must reach before the request gets its response. */
  readonly requiredOffset: Offset;
  /** Monotonic time of the timeout. */
  readonly deadlineMs: number;
}

/**
 * The acks=all requests of one partition, ordered by the offset that they wait for. They have no timer or promise of
 * their own: the high watermark removes them from the front, and one periodic sweep checks the deadlines. The size is
 * limited by the in-flight bytes of the producers ({@link InFlightBytes}).
 */
export class AckQueue<T extends WaitingAck> {
  readonly #items = new Fifo<T>();
  #earliestDeadlineMs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#items.length;
  }

  /** Earliest deadline of all entries. */
  get earliestDeadlineMs(): number {
    return this.#earliestDeadlineMs;
  }

  /** Appends arrive in order. Only a batch that was sent again waits for an offset below the last one. */
  add(item: T): void {
    if (item.deadlineMs < this.#earliestDeadlineMs) this.#earliestDeadlineMs = item.deadlineMs;
    let at = this.#items.length;
    while (at > 0 && (this.#items.at(at - 1)?.requiredOffset ?? 0) > item.requiredOffset) at--;
    this.#items.insert(at, item);
  }

  /** Removes all entries that the high watermark has reached and passes them to `done`. */
  reached(highWatermark: Offset, done: (item: T) => void): void {
    for (let item = this.#items.first; item && item.requiredOffset <= highWatermark; item = this.#items.first) {
      this.#items.shift();
      done(item);
    }
    if (this.size === 0) this.#earliestDeadlineMs = Number.POSITIVE_INFINITY;
  }

  /** Removes all entries whose deadline has passed and passes them to `done`. */
  expired(nowMs: number, done: (item: T) => void): void {
    if (nowMs < this.#earliestDeadlineMs) return;
    const leaving = this.#items.remove(({ deadlineMs }) => deadlineMs <= nowMs);
    this.#earliestDeadlineMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#items) this.#earliestDeadlineMs = Math.min(this.#earliestDeadlineMs, deadlineMs);
    for (const item of leaving) done(item);
  }

  /** Removes all entries and passes them to `done`, because the leadership has ended or the ISR is too small. */
  drain(done: (item: T) => void): void {
    this.expired(Number.POSITIVE_INFINITY, done);
  }
}
