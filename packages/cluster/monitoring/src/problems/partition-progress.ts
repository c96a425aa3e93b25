/**
 * Follows one group in one partition. Waits are measured by the broker's clock: if the log ended at an offset ten
 * minutes ago and the group has not reached it, a record has waited for ten minutes. Timestamps of records would
 * raise alarms for every import of old data. They only tell about the time before the broker began to watch.
 */
import { type LagTrend, lagTrend, type Offset, TREND_STEPS } from '@moldau/base';

/** Marks within one wait. Their distance grows with the wait, so a year needs about a hundred. */
const MARKS_PER_WAIT = 8;
/** A group that reads old records may take this long to catch up. */
const REPLAY_MS_MAX = 6 * 3_600_000;
/** Time in which the members of a group find their new coordinator and commit. */
const SETTLE_MS = 20_000;

export interface Sighting {
  readonly nowMs: number;
  readonly offset: Offset;
  /** In offsets; 0 if no committed record can be read. */
  readonly lag: number;
  /** In records. Unless the number is exact, it is an upper bound. */
  readonly waiting: { readonly count: number; readonly isExact: boolean };
  /** Whether only a count of the records has shown that none waits. */
  readonly isCounted?: boolean;
  /** The start of the open transaction, if the group has read all before it. */
  readonly blockedAt?: Offset | undefined;
  /** By the timestamp of the next record; 0 if it is unknown. */
  readonly recordAgeMs: number;
}

export type Verdict =
  | { readonly kind: 'well' | 'undecided' }
  | { readonly kind: 'stalled' | 'blocked'; readonly forMs: number }
  | { readonly kind: 'behind'; readonly forMs: number; readonly waitMs: number; readonly trend: LagTrend };

export class PartitionProgress {
  #last: Sighting;
  readonly #firstMs: number;
  /** Since when records have waited at this offset. */
  #stillMs: number;
  /** Since when the group has not caught up with the step before. */
  #behindMs: number;
  /** Since when it has stood before the same open transaction. */
  #blockedMs: number;
  /** Whether its backlog comes from a start or a reset, and not from falling behind. */
  #isReplay = true;
  /** Ends of the log that the group has not reached, the oldest first. */
  #marks: Sighting[] = [];
  /** The latest sightings just after a commit. Those in between would show the saw teeth of rare commits. */
  #moves: Sighting[] = [];

  constructor(first: Sighting, commitAgeMs: number) {
    this.#last = first;
    this.#firstMs = first.nowMs;
    this.#behindMs = first.nowMs;
    this.#blockedMs = first.nowMs;
    this.#stillMs = first.nowMs - Math.min(commitAgeMs, first.recordAgeMs);
    if (first.lag > 0) this.#marks.push(first);
  }

  get last(): Sighting {
    return this.#last;
  }

  /** Whether a verdict is near, so that the records at its offset should be counted. */
  needsCount(normalMs: number): boolean {
    const { nowMs, lag } = this.#last;
    return lag > 0 && (nowMs - this.#stillMs >= normalMs / 2 || this.verdict(normalMs).kind === 'behind');
  }

  see(seen: Sighting, normalMs: number): void {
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
