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

/** Returns the time of the next record for 0, and then those of the records after it that are there. */
type TimeAt = (index: number) => number | undefined;

/** A step that its voters decide. */
interface Step {
  readonly fromMs: number;
  readonly toMs: number;
  /** The votes for it so far, with its own, less those against it. */
  readonly lead: number;
  /** The time that counts at least. */
  readonly leastMs: number;
}

export class PartitionOrder {
  /** The latest time that has counted. */
  largestMs: number;
  readonly #source: SourceOrder;
  readonly #readClock: () => number;
  #presentMs = -1;
  /** The last step, if the end of the partition has cut its vote short. The records that come later go on with it. */
  #open: Step | undefined;

  constructor(source: SourceOrder, largestMs: number, readClock: () => number) {
    this.#source = source;
    this.largestMs = largestMs;
    this.#readClock = readClock;
  }

  /** The time that counts at least, while the last step may still be outvoted. */
  get settledMs(): number | undefined {
    return this.#open?.leastMs;
  }

  /** Moves on to the next record. Returns false instead if it should wait for more voters. */
  advance(timeAt: TimeAt, { isFetching }: { readonly isFetching: boolean }): boolean {
    const { aheadMs, slackMs } = this.#source;
    const ownMs = this.#possibleMs(timeAt(0) ?? -1);
    const open = this.#open;
    const isAgainst = open !== undefined && ownMs < open.toMs - slackMs && ownMs >= open.fromMs - aheadMs;
    if (!isAgainst && ownMs - this.largestMs <= slackMs) {
      this.largestMs = Math.max(this.largestMs, ownMs);
      if (ownMs >= this.largestMs - slackMs) this.#open = undefined;
      return true;
    }
    const step = isAgainst ? open : { fromMs: this.largestMs, toMs: ownMs, lead: 1, leastMs: this.largestMs };
    const { timeMs, isShort } = this.#vote(step, timeAt, isAgainst ? 0 : 1);
    if (isShort && isFetching) return false;
    this.largestMs = timeMs;
    // The wall clock bears out a step to the present.
    if (!isShort || timeMs < step.toMs || timeMs >= this.#readClock() - STEP_MS_MAX) this.#open = undefined;
    else this.#open = isAgainst ? { ...step, lead: step.lead - 1, leastMs: Math.max(step.leastMs, ownMs) } : step;
    return true;
  }

  /** Returns the time that counts for a step, and whether voters were missing. */
  #vote(
    { fromMs, toMs, lead, leastMs }: Step,
    timeAt: TimeAt,
    firstIndex: number,
  ): { timeMs: number; isShort: boolean } {
    const { aheadMs, slackMs } = this.#source;
    const end = firstIndex + (toMs - fromMs <= STEP_MS_MAX ? VOTER_COUNT : WITNESS_COUNT);
    let [index, earliestMs, isOutvoted] = [firstIndex, toMs, false];
    for (; index < end; index++) {
      const nextMs = timeAt(index);
      if (nextMs === undefined) break;
      if (nextMs >= toMs - slackMs) lead++;
      else if (nextMs >= Math.max(0, fromMs - aheadMs)) {
        earliestMs = Math.min(earliestMs, nextMs);
        // A source that is read ahead cannot come too early, so one record that would wait is enough.
        if (--lead < 0 || aheadMs > 0) isOutvoted = true;
      }
    }
    return { timeMs: Math.max(leastMs, isOutvoted ? earliestMs : toMs), isShort: index < end };
  }

  /** A time in the near future counts as the present, or a slow clock here would stop the order. Later ones say nothing. */
  #possibleMs(timeMs: number): number {
    if (timeMs > this.#presentMs + SKEW_MS_MAX) this.#presentMs = Math.floor(this.#readClock());
    if (timeMs <= this.#presentMs + SKEW_MS_MAX) return timeMs;
    return timeMs <= this.#presentMs + GRACE_MS_DEFAULT ? this.#presentMs : -1;
  }
}
