/** Judges the times at which one probe had prompt answers. Pure. */

/** The core has this long to make progress after the faults begin, and never stops for longer. */
export const BOUND_MS = 10_000;
/** A longer time without a prompt answer is an outage. A probe that misses one attempt stays below it. */
const GAP_MS_MAX = 1_500;
/** After the bound, outages may fill this share of the time. A fault may show late, or seem to have ended. */
const OUT_SHARE_MAX = 0.25;

export interface Period {
  /** When the faults began. */
  readonly startMs: number;
  readonly endMs: number;
}

/** Returns the time of the outages within the period. */
export function outMs(promptMs: readonly number[], period: Period): number {
  return outages(promptMs, period).reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0);
}

/**
 * Returns how the probe has made too little progress; undefined if it has made enough.
 *
 * @param slackMs how much longer than usual an attempt may take. The bound stays
 */
export function lackOfProgress(promptMs: readonly number[], period: Period, slackMs = 0): string | undefined {
  const all = outages(promptMs, period);
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  const list = all.map(({ startMs, endMs }) => `${seconds(startMs)} to ${seconds(endMs)}`).join(', ');
  if (all.some(({ startMs, endMs }) => endMs - startMs > BOUND_MS))
    return `stopped for over ${seconds(BOUND_MS)} (${list})`;
  const watchedFromMs = period.startMs + BOUND_MS;
  const lateMs = all
    .filter(({ startMs, endMs }) => endMs - startMs > GAP_MS_MAX + slackMs)
    .reduce((sum, each) => sum + Math.max(0, each.endMs - Math.max(each.startMs, watchedFromMs)), 0);
  return lateMs > OUT_SHARE_MAX * (period.endMs - watchedFromMs) ? `kept stopping (${list})` : undefined;
}

function outages(promptMs: readonly number[], { startMs, endMs }: Period): Period[] {
  const times = [startMs, ...promptMs.filter((ms) => ms > startMs && ms < endMs)];
  return times
    .map((ms, index) => ({ startMs: ms, endMs: times[index + 1] ?? endMs }))
    .filter((each) => each.endMs - each.startMs > GAP_MS_MAX);
}
