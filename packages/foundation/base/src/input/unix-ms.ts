/** Such as 20270101 and 202701011430. */
const COMPACT_DATE = /^((?:19|20)\d\d)(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])(?:\d{4}|\d{6})?$/;

/**
 * Returns why a number that a user gives as Unix time in ms is most likely something else, and what to write. Seconds
 * since 2001 fall into the first months of 1970, where retention deletes a record and a search finds every record. Small
 * numbers pass, because tests count time from 0.
 */
export function unixMsProblem(time: number): string | undefined {
  const instead = (unit: string, ms: number): string =>
    `${time} looks like ${unit}, but times are in ms: write ${Math.round(ms)}`;
  if (time >= 1e9 && time < 1e10) return instead('seconds', time * 1000);
  if (time >= 1e15 && time < 4e15) return instead('microseconds', time / 1000);
  const [, year, month, day] = COMPACT_DATE.exec(String(time)) ?? [];
  return year && `${time} looks like the date ${year}-${month}-${day}, but a number is Unix time in ms`;
}
