/**
 * The time of one partition of a source. It follows small steps at once. A **jump** may be a gap in the input or a wrong
 * clock, and only the records after it can tell: after a gap they all have the new time. Until then the record is
 * processed like any other, but closes no window. An error in this direction only delays results.
 */
import { FUTURE_MS_MAX, QUIET_AFTER_MS } from './progress.ts';
import type { TimeHost } from './task.ts';

/** A clock that is less ahead leaves the other half of the default grace to disorder. */
export const STEP_MS_MAX = 30_000;
/** Records that bear a jump out. A device that was offline sends many of its own in a row. */
export const WITNESS_COUNT = 1_000;
/** A record of the former time outweighs so many witnesses. */
const OBJECTION_WEIGHT = 10;

export class PartitionTime {
  /** -1 at first. */
  timeMs: number;
  /** Whether further records may be there already. */
  hasBacklog = false;
  readonly #host: TimeHost;
  /** Steps are measured from the last record. From the largest time, a fast clock could creep away from the others. */
  #lastMs: number;
  #witnessCount: number;
  /** The time of the last witness; -1 if a record has objected since. */
  #latestMs: number;
  /** The time that all witnesses have reached. */
  #commonMs = -1;
  #endSinceMs: number | undefined;

  constructor(host: TimeHost, { timeMs, jumpMs }: { readonly timeMs: number; readonly jumpMs: number | undefined }) {
    this.#host = host;
    this.timeMs = timeMs;
    this.#lastMs = timeMs;
    this.#witnessCount = jumpMs === undefined ? 0 : 1;
    this.#latestMs = jumpMs ?? -1;
  }

  /** The target of a jump that is in doubt. */
  get jumpMs(): number | undefined {
    return this.#latestMs >= 0 ? this.#latestMs : undefined;
  }

  /** Notes the time of its next record, which waits while other sources go first. */
  noteWaiting(timeMs: number): void {
    this.hasBacklog = true;
    if (timeMs <= this.#lastMs + STEP_MS_MAX) this.raise(timeMs);
  }

  /** @param sentMs the timestamp of the record, which the broker has checked, also if its time comes from the value */
  note(timeMs: number, sentMs: number): void {
    this.hasBacklog = true;
    this.#endSinceMs = undefined;
    // A clock that is far behind says nothing about the others.
    if (timeMs < this.timeMs - 2 * STEP_MS_MAX) return;
    if (timeMs <= this.timeMs || timeMs <= this.#lastMs + STEP_MS_MAX) {
      this.#lastMs = timeMs;
      if (timeMs > this.timeMs) this.timeMs = timeMs;
      this.#latestMs = -1;
      this.#witnessCount = Math.max(0, this.#witnessCount - OBJECTION_WEIGHT);
      return;
    }
    const isFirst = this.#witnessCount++ === 0;
    if (timeMs > this.#latestMs || timeMs < this.#latestMs - STEP_MS_MAX) this.#latestMs = timeMs;
    // No event happens after its record is sent. Test drivers leave the timestamp at 0.
    const possibleMs = sentMs > 0 ? Math.min(timeMs, sentMs) : timeMs;
    const stepMs = possibleMs - this.#commonMs;
    if (isFirst || this.#commonMs < 0 || stepMs < -STEP_MS_MAX || (stepMs > 0 && stepMs <= STEP_MS_MAX))
      this.#commonMs = possibleMs;
    if (this.#witnessCount < WITNESS_COUNT) return;
    this.raise(Math.min(this.#commonMs, this.#presentMs()));
    this.#witnessCount = 1;
    this.#commonMs = -1;
  }

  /**
   * Notes that no record follows for now, so that none can object to a jump. The jump counts if it agrees with the wall
   * clock, or when the partition has become quiet. Returns whether the time has advanced.
   */
  noteEnd(): boolean {
    this.hasBacklog = false;
    if (this.#latestMs < 0) return false;
    const { quietAfterMs } = this.#host;
    const [beforeMs, nowMs, presentMs] = [this.timeMs, this.#host.nowMs(), this.#presentMs()];
    this.#endSinceMs ??= nowMs;
    const isQuiet = nowMs - this.#endSinceMs >= (Number.isFinite(quietAfterMs) ? quietAfterMs : QUIET_AFTER_MS);
    const isPresent = Math.abs(this.#latestMs - presentMs) <= STEP_MS_MAX;
    if (isPresent || isQuiet) this.raise(isPresent ? this.#latestMs : Math.min(this.#latestMs, presentMs));
    if (this.timeMs >= this.#latestMs) [this.#witnessCount, this.#latestMs] = [0, -1];
    return this.timeMs > beforeMs;
  }

  /** Takes a time that is known to be reached. */
  raise(timeMs: number): void {
    if (timeMs <= this.timeMs) return;
    this.timeMs = timeMs;
    this.#lastMs = timeMs;
  }

  #presentMs(): number {
    return Math.floor(this.#host.horizonMs() - FUTURE_MS_MAX);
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
