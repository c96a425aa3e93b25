/**
 * The ticks of a cron expression. croner parses it, searches the calendar and tells the local time of a zone. This file
 * decides what happens when the clocks change:
 *
 * - A fixed time (no `*` or `/` in second, minute and hour) that is skipped ticks at the change. One that is repeated ticks
 *   the first time.
 * - Other expressions tick whenever the local time matches, so they keep their pace.
 *
 * A local time is a number here: Unix time plus the offset of the zone. No zone changes its offset twice within a day.
 */
import { DAY_MS, RecentlyUsed } from '@moldau/base';
import { CronDate, CronPattern } from 'croner';

export interface CronTiming {
  readonly cron: string;
  readonly timeZone: string;
}

const SECOND_MS = 1_000;
/** Number of parsed expressions that are kept. Each takes about 80 KB. */
const PATTERNS_MAX = 64;
/** Most steps of one search. A tick takes about five; only an expression whose times are skipped each year takes more. */
const STEPS_MAX = 1_000;

/** The start of Unix time. It is parsed at its first use, because that loads the data of time zones. */
let unixEpoch: CronDate | undefined;
const patterns = new RecentlyUsed<string, CronPattern>({ entriesMax: PATTERNS_MAX });

/** Returns the first tick after a time; Infinity if there is none. The timing must have no {@link cronProblem}. */
export function cronTickAfter({ cron, timeZone }: CronTiming, afterMs: number): number {
  const pattern = patternOf(cron);
  let fromMs = Math.floor(afterMs / SECOND_MS) * SECOND_MS;
  let offsetMs = offsetAt(timeZone, fromMs);
  for (let step = 0; step < STEPS_MAX; step++) {
    const localMs = dateIn(0, fromMs + offsetMs)
      .increment(pattern, {}, false)
      ?.getTime();
    if (localMs === undefined) break;
    const tickMs = localMs - offsetMs;
    const untilMs = Math.min(tickMs, fromMs + DAY_MS);
    const laterOffsetMs = offsetAt(timeZone, untilMs);
    if (laterOffsetMs !== offsetMs) {
      const changeMs = changeWithin(timeZone, { fromMs, untilMs });
      if (pattern.isFixedTime && localMs < changeMs + laterOffsetMs) return changeMs;
      fromMs = changeMs - SECOND_MS;
      offsetMs = laterOffsetMs;
    } else if (untilMs < tickMs) {
      // Only a change near the start or near the match affects the result.
      fromMs = Math.max(untilMs, tickMs - 2 * DAY_MS);
      offsetMs = offsetAt(timeZone, fromMs);
    } else if (pattern.isFixedTime && isRepeated(timeZone, tickMs)) fromMs = tickMs;
    else return tickMs;
  }
  return Infinity;
}

/** Returns what is wrong with the expression or the zone. */
export function cronProblem({ cron, timeZone }: CronTiming): string | undefined {
  try {
    offsetAt(timeZone, 0);
  } catch {
    return `the time zone ${JSON.stringify(timeZone)} is unknown: write a name such as Europe/Prague`;
  }
  try {
    patternOf(cron);
    return undefined;
  } catch (error) {
    const reason = String(error).replace(/^.*?CronPattern: /, '');
    return `cron ${JSON.stringify(cron)} is invalid (${reason}): write minute, hour, day, month and weekday, such as "0 2 * * *"`;
  }
}

function patternOf(cron: string): CronPattern {
  const known = patterns.get(cron);
  if (known !== undefined) return known;
  const pattern = new CronPattern(cron, undefined, { mode: '5-or-6-parts', fixedTimeRule: 'no-wildcard' });
  patterns.set(cron, pattern);
  return pattern;
}

/** Returns how many ms the zone is ahead of UTC at a whole second. */
function offsetAt(timeZone: string, unixMs: number): number {
  if (timeZone === 'UTC') return 0;
  const local = dateIn(timeZone, unixMs);
  // The same fields, read as a time of UTC.
  local.tz = 0;
  return local.getTime() - unixMs;
}

/** Returns the calendar date and time in a zone; 0 is UTC. */
function dateIn(timeZone: string | 0, unixMs: number): CronDate {
  unixEpoch ??= new CronDate('1970-01-01T00:00:00Z', 0);
  // croner takes no number, and carries the excess of a field over to the others.
  const utc = new CronDate(unixEpoch, 0);
  utc.ms = unixMs;
  return new CronDate(utc.getDate(), timeZone);
}

/** Returns the first second that has the offset of `untilMs`. */
function changeWithin(timeZone: string, range: { readonly fromMs: number; readonly untilMs: number }): number {
  let { fromMs, untilMs } = range;
  const offsetMs = offsetAt(timeZone, untilMs);
  while (untilMs - fromMs > SECOND_MS) {
    const middleMs = Math.floor((fromMs + untilMs) / 2 / SECOND_MS) * SECOND_MS;
    if (offsetAt(timeZone, middleMs) === offsetMs) untilMs = middleMs;
    else fromMs = middleMs;
  }
  return untilMs;
}

/** Whether the clocks have shown this local time before, and were then set back. */
function isRepeated(timeZone: string, unixMs: number): boolean {
  const earlierOffsetMs = offsetAt(timeZone, unixMs - DAY_MS);
  const setBackMs = earlierOffsetMs - offsetAt(timeZone, unixMs);
  return setBackMs > 0 && offsetAt(timeZone, unixMs - setBackMs) === earlierOffsetMs;
}
