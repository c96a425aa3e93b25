/** Such as 20270101 and 202701011430. */
const COMPACT_DATE = /^((?:19|20)\d\d)(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])(?:\d{4}|\d{6})?$/;
/** A time in 1973. */
const DUE_MS_MIN = 1e11;

/**
 * Returns why a number that a user gives as Unix time in ms is most likely something else, and what to write. Seconds
 * since 2001 fall into the first months of 1970, where retention deletes a record and a search finds every record. Small
 * numbers pass as the time of an event, because tests count time from 0. They do not pass as the time at which a job is due.
 */
export function unixMsProblem(time: number, kind: 'event' | 'due' = 'event'): string | undefined {
  // Producers call this for each record.
  if (time >= 1e12 && time < 1e13) return undefined;
  const instead = (unit: string, ms: number): string =>
    `${time} looks like ${unit}, but times are in ms: write ${Math.round(ms)}`;
  if (time >= 1e9 && time < 1e10) return instead('seconds', time * 1000);
  if (kind === 'due') return time > 0 && time < DUE_MS_MIN ? `${time} looks like a duration, not a time` : undefined;
  if (time >= 1e15 && time < 4e15) return instead('microseconds', time / 1000);
  const [, year, month, day] = COMPACT_DATE.exec(String(time)) ?? [];
  return year && `${time} looks like the date ${year}-${month}-${day}, but a number is Unix time in ms`;
}
