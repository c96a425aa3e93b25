/**
 * Tracks the progress of one group in one partition. Waiting times are measured with the broker's clock: if the log
 * ended at some offset ten minutes ago and the group has not reached it, a record has waited for ten minutes.
 * Timestamps of records would raise an alarm at every import of old data. They are used only for the time before the
 * broker began to watch.
 */
import { type LagTrend, lagTrend, type Offset, TREND_STEPS } from '@moldau/base';

/**
 * How often the end offset of the log is noted, to measure how long records wait: this many times within the current
 * waiting time. The notes get rarer as the wait grows, so a wait of a year needs about a hundred.
 */
const MARKS_PER_WAIT = 8;
/** A group that reads old records may take this long to catch up. */
const REPLAY_MS_MAX = 6 * 3_600_000;
/**
 * Time for which a broker watches a group before it may report the group as stalled. The members need this time to find
 * a new coordinator and commit.
 */
const SETTLE_MS = 20_000;

/** The state of a group in one partition at one periodic check. */
export interface Observation {
  readonly nowMs: number;
  readonly offset: Offset;
  /** The lag in offsets; 0 if no committed record can be read. */
  readonly lag: number;
  /** The number of records that wait. Unless it is exact, it is an upper bound. */
  readonly waiting: { readonly count: number; readonly isExact: boolean };
  /** Whether the group has lag in offsets, but the leader's count has shown that no record waits. */
  readonly isCounted?: boolean;
  /** The first offset of an open transaction, if the group has read all records before that offset. */
  readonly blockedAt?: Offset | undefined;
  /** The age of the next record, by its timestamp; 0 if it is unknown. */
  readonly recordAgeMs: number;
}

/**
 * How a group does in one partition. `stalled`: records wait and its offset does not move. `blocked`: it waits behind
 * an open transaction. `behind`: it moves, but does not catch up in time. `forMs` is how long this has lasted.
 */
export type Verdict =
  | { readonly kind: 'well' | 'undecided' }
  | { readonly kind: 'stalled' | 'blocked'; readonly forMs: number }
  | { readonly kind: 'behind'; readonly forMs: number; readonly waitMs: number; readonly trend: LagTrend };

export class PartitionProgress {
  #last: Observation;
  readonly #firstMs: number;
  /** Since when records have waited at this offset. */
  #stillMs: number;
  /**
   * Since when the group has been behind. It counts as caught up when it reaches the log end of the previous check, or
   * when its offset is reset.
   */
  #behindMs: number;
  /** Since when the group has waited behind the same open transaction. */
  #blockedMs: number;
  /** Whether the backlog comes from the group's start or from a reset of its offsets, and not from falling behind. */
  #isReplay = true;
  /** Earlier observations whose log end the group has not reached yet, the oldest first. */
  #marks: Observation[] = [];
  /**
   * The latest observations in which the group's offset had just advanced. Only these give the trend of the lag,
   * because between rare commits the lag always rises.
   */
  #moves: Observation[] = [];

  constructor(first: Observation, commitAgeMs: number) {
    this.#last = first;
    this.#firstMs = first.nowMs;
    this.#behindMs = first.nowMs;
    this.#blockedMs = first.nowMs;
    this.#stillMs = first.nowMs - Math.min(commitAgeMs, first.recordAgeMs);
    if (first.lag > 0) this.#marks.push(first);
  }

  get last(): Observation {
    return this.#last;
  }

  /** Whether the group is about to count as late, so that the records after its offset should be counted. */
  needsCount(normalMs: number): boolean {
    const { nowMs, lag } = this.#last;
    return lag > 0 && (nowMs - this.#stillMs >= normalMs / 2 || this.verdict(normalMs).kind === 'behind');
  }

  see(seen: Observation, normalMs: number): void {
    const { nowMs, offset, lag } = seen;
    const before = this.#last;
    const isReset = offset < before.offset;
    this.#last = seen;
    if (seen.blockedAt !== before.blockedAt)
      this.#blockedMs = offset === before.offset && before.lag > 0 ? this.#stillMs : nowMs;
    if (offset !== before.offset || before.lag === 0) this.#stillMs = nowMs;
    this.#marks = isReset || lag === 0 ? [] : this.#marks.filter((mark) => mark.offset + mark.lag > offset);
    if (isReset || lag === 0 || offset >= before.offset + before.lag) {
      this.#isReplay = isReset;
      this.#behindMs = nowMs;
      this.#moves = [];
    } else if (offset > before.offset) this.#moves = [...this.#moves.slice(1 - TREND_STEPS), seen];
    const sinceMarkMs = nowMs - (this.#marks.at(-1)?.nowMs ?? Number.NEGATIVE_INFINITY);
    if (lag > 0 && sinceMarkMs >= Math.max(normalMs, this.#waitMs) / MARKS_PER_WAIT) this.#marks.push(seen);
  }

  verdict(normalMs: number): Verdict {
    const { nowMs, lag, recordAgeMs, blockedAt } = this.#last;
    if (blockedAt !== undefined && nowMs - this.#blockedMs >= normalMs)
      return { kind: 'blocked', forMs: nowMs - this.#blockedMs };
    if (lag === 0) return { kind: 'well' };
    if (nowMs - this.#stillMs >= normalMs && nowMs - this.#firstMs >= Math.min(normalMs, SETTLE_MS))
      return { kind: 'stalled', forMs: nowMs - this.#stillMs };
    const trend = this.#trend();
    const catchUpMs = (trend?.catchUpSeconds ?? Number.POSITIVE_INFINITY) * 1000;
    if (catchUpMs <= Math.max(normalMs, this.#isReplay ? REPLAY_MS_MAX : 0)) return { kind: 'well' };
    const waitMs = this.#waitMs;
    if (waitMs < normalMs) return { kind: this.#isReplay && recordAgeMs >= normalMs ? 'undecided' : 'well' };
    return trend === undefined
      ? { kind: 'undecided' }
      : { kind: 'behind', forMs: nowMs - this.#behindMs, waitMs, trend };
  }

  get #waitMs(): number {
    return this.#last.nowMs - (this.#marks[0] ?? this.#last).nowMs;
  }

  #trend(): LagTrend | undefined {
    const moves = this.#moves;
    const spanMs = (moves.at(-1)?.nowMs ?? 0) - (moves[0]?.nowMs ?? 0);
    return lagTrend(
      moves.map(({ lag }) => lag),
      spanMs / (moves.length - 1),
    );
  }
}
