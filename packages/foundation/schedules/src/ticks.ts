/** When a schedule ticks, and which of its due ticks make jobs. All times are Unix ms. */
import { unreachable } from '@moldau/base';
import { type CronTiming, cronProblem, cronTickAfter } from './cron.ts';
import type { MissedTicks, SkippedTicks } from './schedule-types.ts';

export type Timing = CronTiming | { readonly everyMs: number };

/** Delay after which a tick counts as missed. Replacing a dead scheduler takes much less time. */
export const LATE_MS_MAX = 60_000;
/** Most ticks that the rule `all` makes up for, so that a long outage does not flood the queue. */
const MISSED_JOBS_MAX = 1_000;
/** Shortest interval, as that of a cron expression. Each tick is a transaction. */
export const EVERY_MS_MIN = 1_000;
/** Longest interval. A higher number is a mistake, such as a time in place of a duration. */
export const EVERY_MS_MAX: number = 366 * 86_400_000;
/** Longest expression. It allows a list of all values in each field. */
const CRON_LENGTH_MAX = 1_000;

/** Divides the ticks from `firstMs` through `nowMs` into those that make jobs, and the skipped ones before them. */
export function dueTicks(
  { timing, missed }: { readonly timing: Timing; readonly missed: MissedTicks },
  { firstMs, nowMs }: { readonly firstMs: number; readonly nowMs: number },
): { readonly ticksMs: readonly number[]; readonly skipped: SkippedTicks | undefined } {
  const due = { startMs: firstMs, endMs: nowMs + 1 };
  const ticksMs = nowMs - firstMs > LATE_MS_MAX ? ticksAfterOutage(timing, missed, due) : ticksIn(timing, due);
  const [lastMs] = latestTicks(timing, { startMs: firstMs, endMs: ticksMs[0] ?? due.endMs }, 1);
  return { ticksMs, skipped: lastMs === undefined ? undefined : { firstMs, lastMs } };
}

/** Returns the first tick after a time; Infinity if there is none. */
export function tickAfter(timing: Timing, afterMs: number): number {
  if ('cron' in timing) return cronTickAfter(timing, afterMs);
  return (Math.floor(afterMs / timing.everyMs) + 1) * timing.everyMs;
}

export function timingProblem(timing: Timing): string | undefined {
  if ('cron' in timing)
    return timing.cron.length > CRON_LENGTH_MAX
      ? `cron has more than ${CRON_LENGTH_MAX} characters`
      : cronProblem(timing);
  const { everyMs } = timing;
  if (Number.isInteger(everyMs) && everyMs >= EVERY_MS_MIN && everyMs <= EVERY_MS_MAX) return undefined;
  return `an interval must be from ${EVERY_MS_MIN} to ${EVERY_MS_MAX} ms`;
}

export function isSameTiming(one: Timing, other: Timing): boolean {
  if ('cron' in one) return 'cron' in other && one.cron === other.cron && one.timeZone === other.timeZone;
  return 'everyMs' in other && one.everyMs === other.everyMs;
}

export function isMissedTicks(given: unknown): given is MissedTicks {
  return given === 'skip' || given === 'once' || given === 'all';
}

interface TimeRange {
  readonly startMs: number;
  readonly endMs: number;
}

function ticksAfterOutage(timing: Timing, missed: MissedTicks, due: TimeRange): readonly number[] {
  switch (missed) {
    case 'skip':
      return ticksIn(timing, { ...due, startMs: due.endMs - 1 - LATE_MS_MAX });
    case 'once':
      return latestTicks(timing, due, 1);
    case 'all':
      return latestTicks(timing, due, MISSED_JOBS_MAX);
    default:
      return unreachable(missed);
  }
}

function ticksIn(timing: Timing, { startMs, endMs }: TimeRange, countMax = Infinity): readonly number[] {
  const ticksMs: number[] = [];
  for (let afterMs = startMs - 1; afterMs + 1 < endMs && ticksMs.length < countMax; ) {
    afterMs = tickAfter(timing, afterMs);
    if (afterMs < endMs) ticksMs.push(afterMs);
  }
  return ticksMs;
}

/** Returns the last `count` ticks of a range. It halves the range, because an outage may span millions of ticks. */
function latestTicks(timing: Timing, range: TimeRange, count: number): readonly number[] {
  if (count === 0) return [];
  const first = ticksIn(timing, range, 2);
  if (first.length < 2) return first;
  const middleMs = Math.floor((range.startMs + range.endMs) / 2);
  const later = latestTicks(timing, { ...range, startMs: middleMs }, count);
  return [...latestTicks(timing, { ...range, endMs: middleMs }, count - later.length), ...later];
}
