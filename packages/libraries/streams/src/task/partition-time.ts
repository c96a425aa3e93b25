/**
 * The time of one partition of a source. It never passes the wall clock, so no punctual record is late. Up to there, it
 * follows small steps at once. A **jump** may be a gap in the input or a wrong clock, and only the records after it can
 * tell: after a gap they all have the new time. Until then the record is processed like any other, but closes no window.
 * An error in this direction only delays results. Silence tells nothing, so no record is ever its own witness.
 */
import { FUTURE_MS_MAX, GRACE_MS_DEFAULT, QUIET_AFTER_MS } from './progress.ts';
import type { TaskHost, TimeHost } from './task.ts';
import type { TimeReport } from './time-report.ts';

/** A clock that is less ahead leaves the other half of the default grace to disorder. */
export const STEP_MS_MAX = 30_000;
/** Records that bear a jump out in a backlog. A device that was offline sends many of its own in a row. */
export const WITNESS_COUNT = 1_000;
/** A record of the former time outweighs so many witnesses. */
const OBJECTION_WEIGHT = 10;

export class PartitionTime {
  /** -1 at first. */
  timeMs: number;
  /** Whether further records may be there already. */
  hasBacklog = false;
  readonly #host: TimeHost;
  readonly #wallClockMs: () => number;
  /** Steps are measured from the last record. From the largest time, a fast clock could creep away from the others. */
  #lastMs: number;
  #witnessCount: number;
  /** The time of the last record, if it has not followed that; otherwise -1. */
  #latestMs: number;
  /** How far another record, or the wall clock when it was read, bears that record out; otherwise -1. */
  #secondMs: number;
  /** The time that all witnesses have reached. */
  #commonMs: number;
  /** When it first was at its end after the last record. */
  #endSinceMs: number | undefined;
  /** The same after the first witness to which no record has objected. */
  #agreedSinceMs: number | undefined;
  /** The last reading of the wall clock. Infinity in a test driver. */
  #presentMs = -1;

  constructor(
    host: Pick<TaskHost, 'time' | 'wallClockMs'>,
    { timeMs = -1, jumpMs, secondMs, witnesses }: Pick<TimeReport, 'timeMs' | 'jumpMs' | 'secondMs' | 'witnesses'>,
  ) {
    this.#host = host.time;
    this.#wallClockMs = () => host.wallClockMs();
    this.timeMs = timeMs;
    this.#lastMs = timeMs;
    this.#latestMs = jumpMs ?? -1;
    this.#secondMs = secondMs ?? -1;
    this.#witnessCount = witnesses?.count ?? 0;
    this.#commonMs = witnesses?.commonMs ?? -1;
  }

  /** The target of a jump that is in doubt, or of a step into the future. */
  get jumpMs(): number | undefined {
    return this.#latestMs >= 0 ? this.#latestMs : undefined;
  }

  get secondMs(): number | undefined {
    return this.#secondMs > this.timeMs ? this.#secondMs : undefined;
  }

  /** They are committed, so that a restart does not change which records of a backlog are late. */
  get witnesses(): TimeReport['witnesses'] {
    return this.#witnessCount > 0 ? { count: this.#witnessCount, commonMs: this.#commonMs } : undefined;
  }

  /** Notes the time of its next record, which waits while other sources go first. */
  noteWaiting(timeMs: number): void {
    this.hasBacklog = true;
    if (timeMs <= this.#lastMs + STEP_MS_MAX) this.raise(this.#possibleMs(timeMs, -1));
  }

  /** @param sentMs the timestamp of the record, which the broker has checked, also if its time comes from the value */
  note(timeMs: number, sentMs: number): void {
    this.hasBacklog = true;
    this.#endSinceMs = undefined;
    // A clock that is far behind says nothing about the others.
    if (timeMs < this.timeMs - 2 * STEP_MS_MAX) return;
    if (timeMs <= this.timeMs || timeMs <= this.#lastMs + STEP_MS_MAX) {
      this.#lastMs = this.#possibleMs(timeMs, sentMs);
      this.raise(this.#lastMs);
      this.#latestMs = timeMs > this.timeMs ? timeMs : -1;
      this.#secondMs = -1;
      this.#witnessCount = Math.max(0, this.#witnessCount - OBJECTION_WEIGHT);
      this.#agreedSinceMs = undefined;
      if (this.#witnessCount === 0) this.#commonMs = -1;
      return;
    }
    const isPresent = Math.abs(timeMs - this.#wallClockMs()) <= STEP_MS_MAX;
    this.#secondMs = isPresent ? timeMs : Math.min(timeMs, this.#latestMs);
    if (timeMs > this.#latestMs || timeMs < this.#latestMs - STEP_MS_MAX) this.#latestMs = timeMs;
    const stepMs = timeMs - this.#commonMs;
    if (this.#commonMs < 0 || stepMs < -STEP_MS_MAX || (stepMs > 0 && stepMs <= STEP_MS_MAX)) this.#commonMs = timeMs;
    if (++this.#witnessCount >= WITNESS_COUNT) this.#believe(this.#possibleMs(this.#commonMs, sentMs));
  }

  /**
   * Notes that no record follows for now. The last record counts as far as it is borne out: at once if it is of the
   * present, and otherwise when the partition has become quiet. If records have kept coming for as long without an
   * objection, the time that all have reached counts. Returns whether the time has advanced.
   */
  noteEnd(): boolean {
    this.hasBacklog = false;
    if (this.#latestMs < 0) return false;
    const { quietAfterMs } = this.#host;
    const waitMs = Number.isFinite(quietAfterMs) ? quietAfterMs : QUIET_AFTER_MS;
    const [beforeMs, nowMs, presentMs] = [this.timeMs, this.#host.nowMs(), this.#readClock()];
    const secondMs = Math.max(this.#secondMs, this.timeMs);
    // A lead within the default grace makes no record late that is in order.
    const lastMs = Math.min(this.#latestMs <= secondMs + GRACE_MS_DEFAULT ? this.#latestMs : secondMs, presentMs);
    this.#endSinceMs ??= nowMs;
    if (this.#commonMs >= 0) this.#agreedSinceMs ??= nowMs;
    if (Math.abs(this.#latestMs - presentMs) <= STEP_MS_MAX || nowMs - this.#endSinceMs >= waitMs)
      this.#believe(lastMs);
    else if (nowMs - (this.#agreedSinceMs ?? nowMs) >= waitMs) this.#believe(Math.min(this.#commonMs, lastMs));
    if (this.timeMs >= this.#latestMs) this.#latestMs = -1;
    return this.timeMs > beforeMs;
  }

  /** Stands in for the witness of its last record. */
  vouch(): void {
    this.#secondMs = this.#latestMs;
  }

  /** Takes a time that is known to be reached. */
  raise(timeMs: number): void {
    if (timeMs <= this.timeMs) return;
    this.timeMs = timeMs;
    this.#lastMs = timeMs;
  }

  /** Ends a doubt. A further jump needs new witnesses. */
  #believe(timeMs: number): void {
    this.raise(timeMs);
    this.#witnessCount = 0;
    this.#commonMs = -1;
    this.#agreedSinceMs = undefined;
  }

  /** No event happens after the present, or after its record is sent. In a test driver, neither says anything. */
  #possibleMs(timeMs: number, sentMs: number): number {
    const presentMs = timeMs > this.#presentMs ? this.#readClock() : this.#presentMs;
    return Math.min(timeMs, presentMs, sentMs > 0 && Number.isFinite(presentMs) ? sentMs : timeMs);
  }

  #readClock(): number {
    this.#presentMs = Math.floor(this.#host.horizonMs() - FUTURE_MS_MAX);
    return this.#presentMs;
  }
}

/**
 * Returns the time up to which records of these sources may close windows. A wrong time can keep a record waiting, and
 * right ones behind it, so the other sources must not get beyond its partition.
 */
export function trustedMs(sources: readonly PartitionTime[]): number {
  let reachedMs = -1;
  let heldMs = Number.POSITIVE_INFINITY;
  for (const { timeMs, hasBacklog } of sources) {
    reachedMs = Math.max(reachedMs, timeMs);
    if (hasBacklog) heldMs = Math.min(heldMs, timeMs);
  }
  return Math.min(reachedMs, heldMs);
}
