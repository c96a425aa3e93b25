/**
 * Measures where the time of a group member goes, so that `moldau why` can say what makes a slow group slow. Each moment
 * counts once, however many handlers run. The meter reads no clock: its callers have the time already.
 */
import type { TimeSpent } from '@moldau/proto';

/** A report covers the current period and the one before, so it follows a change within half a minute. */
const PERIOD_MS = 15_000;
/** What a field of the report can hold. A member that was out of its group for months has more. */
const PART_MS_MAX = 2 ** 32 - 1;

export class TimeMeter {
  #before = noTime();
  #current = noTime();
  #periodStartMs: number;
  #countedUntilMs: number;
  /** Time without a record since the last report. Only the report says what the member has waited for. */
  #waitMs = 0;
  #hasRecords = false;
  /** The commits that are under way. */
  readonly #commits = new Set<symbol>();
  /** Whether the application has got further records since its last commit began. Then it does not wait for that. */
  #hasGoneOn = false;

  constructor(nowMs: number) {
    this.#periodStartMs = nowMs;
    this.#countedUntilMs = nowMs;
  }

  /** Says whether the application has records from now on. */
  holds(hasRecords: boolean, nowMs: number): void {
    this.#count(nowMs);
    this.#hasRecords = hasRecords;
  }

  /** The application has other records than before. Must directly follow {@link holds}. */
  wentOn(): void {
    this.#hasGoneOn = true;
  }

  /** A commit that the application or its run has asked for. Automatic ones hold nothing up. */
  commitBegan(nowMs: number): symbol {
    this.#count(nowMs);
    const commit = Symbol();
    this.#commits.add(commit);
    this.#hasGoneOn = false;
    return commit;
  }

  commitEnded(commit: symbol, nowMs: number): void {
    this.#count(nowMs);
    this.#commits.delete(commit);
  }

  /**
   * Must be called for each heartbeat.
   *
   * @param isFetching whether a wait is one for fetches, and not due to a pause or a rebalance. To ask that for each
   * record would cost a look at all partitions.
   */
  report(isFetching: boolean, nowMs: number): TimeSpent {
    this.#count(nowMs);
    const [before, current] = [this.#before, this.#current];
    current[isFetching ? 'fetchMs' : 'otherMs'] += this.#waitMs;
    this.#waitMs = 0;
    if (nowMs - this.#periodStartMs >= PERIOD_MS) {
      this.#periodStartMs = nowMs;
      this.#before = current;
      this.#current = noTime();
    }
    const sum = (part: keyof TimeSpent): number => Math.min(Math.round(before[part] + current[part]), PART_MS_MAX);
    return { handlerMs: sum('handlerMs'), commitMs: sum('commitMs'), fetchMs: sum('fetchMs'), otherMs: sum('otherMs') };
  }

  #count(nowMs: number): void {
    const passedMs = nowMs - this.#countedUntilMs;
    this.#countedUntilMs = nowMs;
    if (this.#commits.size > 0 && !(this.#hasRecords && this.#hasGoneOn)) this.#current.commitMs += passedMs;
    else if (this.#hasRecords) this.#current.handlerMs += passedMs;
    else this.#waitMs += passedMs;
  }
}

function noTime(): Record<keyof TimeSpent, number> {
  return { handlerMs: 0, commitMs: 0, fetchMs: 0, otherMs: 0 };
}
