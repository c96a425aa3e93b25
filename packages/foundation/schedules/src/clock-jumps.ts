/**
 * What a schedule does when its clock is set back. Either the clock was ahead before, or it is behind now, and no record
 * tells which. But a clock that was ahead has jumped over the true time, so it comes back to a time at which the schedule did
 * not run: before its start, or in a gap. There the schedule goes on. Anywhere else it waits, and repeats no tick.
 */
import type { Definition, Progress } from './schedule-records.ts';
import type { SkippedTicks } from './schedule-types.ts';
import { LATE_MS_MAX, tickAfter } from './ticks.ts';

/** Shortest gap whose jobs may be made again. Short outages are frequent, and so are clocks that are a little behind. */
const GAP_MS_MIN = 3_600_000;
/** Number of the latest gaps that are stored. Outages may follow a jump before it is corrected. */
const GAPS_MAX = 8;

type Started = Pick<Definition, 'timing'> & { readonly sinceMs: number };

/** Returns the time after which the next tick lies. */
export function doneThroughMs({ sinceMs }: Started, progress: Progress | undefined): number {
  return Math.max(sinceMs === progress?.ignoredSinceMs ? 0 : sinceMs, progress?.throughMs ?? 0);
}

/** Returns the progress with which a schedule goes on after a jump of the clock; undefined if its own is right. */
export function progressAfterJump(
  schedule: Started,
  progress: Progress | undefined,
  clockMs: number,
): Progress | undefined {
  const { timing, sinceMs } = schedule;
  const doneMs = doneThroughMs(schedule, progress);
  const { leftMs = 0, skipped, gaps = [] } = progress ?? {};
  if (doneMs < leftMs && leftMs <= clockMs) {
    // The clock has returned from the past, so the ticks up to where it left were not missed.
    const gap = { firstMs: tickAfter(timing, doneMs), lastMs: leftMs };
    if (clockMs - gap.firstMs > LATE_MS_MAX)
      return { ...progress, throughMs: leftMs, gaps: [...gaps, gap].slice(-GAPS_MAX) };
  }
  if (doneMs <= clockMs + LATE_MS_MAX) return undefined;
  const backTo = (throughMs: number): Progress => ({
    throughMs,
    lastTickMs: progress?.lastTickMs,
    gaps: gaps.filter(({ lastMs }) => lastMs < throughMs),
    leftMs: doneMs,
    ignoredSinceMs: sinceMs > throughMs ? sinceMs : undefined,
  });
  if (clockMs + GAP_MS_MIN < sinceMs && sinceMs !== progress?.ignoredSinceMs) return backTo(clockMs);
  const nextMs = tickAfter(timing, clockMs);
  const isWithin = ({ firstMs, lastMs }: SkippedTicks): boolean => firstMs <= nextMs && clockMs <= lastMs + LATE_MS_MAX;
  // Skipped ticks have made no jobs, so none of them is lost.
  if (skipped !== undefined && isWithin(skipped)) return backTo(skipped.firstMs - 1);
  // A single tick that was made early is not worth its repetition.
  return nextMs < doneMs && gaps.some(isWithin) ? backTo(clockMs) : undefined;
}

/** Returns the gaps after a round at `nowMs`, whose oldest due tick is `firstMs`. */
export function gapsAfterRound(
  gaps: readonly SkippedTicks[] | undefined,
  { firstMs, nowMs }: { readonly firstMs: number; readonly nowMs: number },
): readonly SkippedTicks[] | undefined {
  const isNew = nowMs - firstMs > GAP_MS_MIN && firstMs > (gaps?.at(-1)?.lastMs ?? 0);
  return isNew ? [...(gaps ?? []), { firstMs, lastMs: nowMs }].slice(-GAPS_MAX) : gaps;
}
