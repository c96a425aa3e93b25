/**
 * The rule for all limits of age, on a disk and in the bucket: a record's age counts from its append, or from its
 * timestamp if that is later. A timestamp may be as old as its producer likes, so it never shortens a record's life.
 */

/** A timestamp that is further ahead is taken to be wrong, such as one in nanoseconds. It would stop retention for ever. */
const AHEAD_MS_MAX = 365 * 24 * 3_600_000;

/** The times of adjacent records. */
export interface RecordTimes {
  /** When the last of them was appended. */
  readonly newestMs: number;
  readonly maxTimestamp: number;
}

/** Bounds of the time since some records were appended by their leader. They do not depend on any broker's clock. */
export interface AppendAges {
  readonly ageMsMin: number;
  readonly ageMsMax: number;
}

/** The current time by the clock of the appends, and by the wall clock, to which timestamps belong. */
export interface AgeNow {
  readonly nowMs: number;
  readonly wallMs: number;
}

/** Returns the time from which the records age, by the clock of their appends. */
export function agesFromMs({ newestMs, maxTimestamp }: RecordTimes, { nowMs, wallMs }: AgeNow): number {
  return isFarAhead(maxTimestamp, wallMs) ? newestMs : Math.max(newestMs, maxTimestamp - (wallMs - nowMs));
}

export function isFarAhead(timestamp: number, wallMs: number): boolean {
  return timestamp > wallMs + AHEAD_MS_MAX;
}
