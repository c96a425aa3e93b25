/**
 * Gives the records of one partition the times of their places: the latest time so far. One record that is ahead would
 * delay all after it, so these vote. Those whose times lie between the partition's and its own are against it, and later
 * ones are for it. It then counts as the earliest of them: after a night, two stragglers must not move it to the evening.
 * Input that is in order has no votes against, and a swap of two neighbours is a tie.
 */
import { STEP_MS_MAX, WITNESS_COUNT } from './partition-time.ts';
import { GRACE_MS_DEFAULT, SKEW_MS_MAX } from './progress.ts';

/** Records that vote on a step. On a jump as many vote as for stream time. */
const VOTER_COUNT = 10;

/** What a topology needs of the order of a source. */
export interface SourceOrder {
  /** Its records go before those of other sources that are up to so much older. */
  readonly aheadMs: number;
  /** A record is against another only if it is older by more than this. Lesser disorder merges as in Kafka Streams. */
  readonly slackMs: number;
}

export class PartitionOrder {
  /** The latest time that has counted. */
  largestMs: number;
  readonly #source: SourceOrder;
  readonly #readClock: () => number;
  #presentMs = -1;

  constructor(source: SourceOrder, largestMs: number, readClock: () => number) {
    this.#source = source;
    this.largestMs = largestMs;
    this.#readClock = readClock;
  }

  /** The time of the last record's place. */
  get timeMs(): number {
    return Math.max(0, this.largestMs - this.#source.aheadMs);
  }

  /**
   * Moves on to the next record. Returns false instead if it should wait for more voters.
   *
   * @param timeAt returns the time of that record for 0, and then those of the records after it that are there
   */
  advance(timeAt: (index: number) => number | undefined, { isFetching }: { readonly isFetching: boolean }): boolean {
    const { aheadMs, slackMs } = this.#source;
    const ownMs = this.#possibleMs(timeAt(0) ?? -1);
    const stepMs = ownMs - this.largestMs;
    const count = stepMs <= slackMs ? 0 : stepMs <= STEP_MS_MAX ? VOTER_COUNT : WITNESS_COUNT;
    let [lead, earliestMs, isOutvoted] = [1, ownMs, false];
    for (let index = 1; index <= count; index++) {
      const nextMs = timeAt(index);
      if (nextMs === undefined && isFetching) return false;
      if (nextMs === undefined) break;
      if (nextMs >= ownMs - slackMs) lead++;
      else if (nextMs >= this.timeMs) {
        earliestMs = Math.min(earliestMs, nextMs);
        // A source that is read ahead cannot come too early, so one record that would wait is enough.
        if (--lead < 0 || aheadMs > 0) isOutvoted = true;
      }
    }
    this.largestMs = Math.max(this.largestMs, isOutvoted ? earliestMs : ownMs);
    return true;
  }

  /** A time in the near future counts as the present, or a slow clock here would stop the order. Later ones say nothing. */
  #possibleMs(timeMs: number): number {
    if (timeMs > this.#presentMs + SKEW_MS_MAX) this.#presentMs = Math.floor(this.#readClock());
    if (timeMs <= this.#presentMs + SKEW_MS_MAX) return timeMs;
    return timeMs <= this.#presentMs + GRACE_MS_DEFAULT ? this.#presentMs : -1;
  }
}
