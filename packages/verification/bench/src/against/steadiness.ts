/**
 * Decides whether a warm-up is over.
 *
 * Java's compiler improves a broker for minutes, by less in each second than the noise of that second. So neighbouring
 * values prove nothing. The rule looks at the last third of the curve, which grows with the warm-up, and it counts a
 * small change too if that change keeps its direction. The compiler can also work for long without any gain, so its own
 * processor time must have fallen as well.
 */
import { summarize } from './statistics.ts';

/** One interval of a warm-up, usually a second. */
export interface Point {
  /** Seconds of load until the end of the interval. */
  readonly atSeconds: number;
  readonly megabytesPerSecond: number;
  /** Processor time of the servers. */
  readonly secondsPerGigabyte: number;
  /** Share of Java's compilers in the processor time of servers and client. */
  readonly compilerPercent: number;
}

const POINTS_MIN = 3;
/** A larger change over the judged points counts, however noisy they are. */
const CHANGE_MAX = 0.05;
/** A larger change counts if it keeps its direction. */
const DRIFT_MAX = 0.01;
/** Score of the Mann-Kendall test that noise without a direction exceeds once in twenty times. */
const DIRECTION_SCORE_MIN = 1.96;
const COMPILER_PERCENT_MAX = 3;
/** The compiler is judged by the last points only: what it did before them shows in the other values. */
const COMPILER_POINTS = 10;

/** Returns what still changes at the end of the curve, or undefined if nothing has for `secondsMin` or longer. */
export function stillChanging(curve: readonly Point[], secondsMin: number): string | undefined {
  const endSeconds = curve.at(-1)?.atSeconds ?? 0;
  const judged = curve.filter(({ atSeconds }) => atSeconds > endSeconds - Math.max(secondsMin, endSeconds / 3));
  if (Math.round(endSeconds) < secondsMin || judged.length < POINTS_MIN) return 'too short to tell';
  const last = judged.slice(-COMPILER_POINTS);
  const compilerPercent = last.reduce((sum, point) => sum + point.compilerPercent, 0) / last.length;
  const reasons = [
    trendText('throughput', judged, 'megabytesPerSecond'),
    trendText('s/GB', judged, 'secondsPerGigabyte'),
    compilerPercent > COMPILER_PERCENT_MAX ? `Java compiles ${compilerPercent.toFixed(0)} % of the time` : undefined,
  ].filter((reason) => reason !== undefined);
  return reasons.length === 0 ? undefined : reasons.join(', ');
}

/** The slope is the median of the slopes between all pairs of points (Theil-Sen), which a stall does not move. */
function trendText(what: string, points: readonly Point[], key: keyof Point): string | undefined {
  const slopes = points.flatMap((from, index) =>
    points.slice(index + 1).map((to) => (to[key] - from[key]) / (to.atSeconds - from.atSeconds)),
  );
  const seconds = (points.at(-1)?.atSeconds ?? 0) - (points[0]?.atSeconds ?? 0);
  // A level of zero has no relative change: processor time is counted in ticks, and a light load may show none.
  const level = median(points.map((point) => point[key]));
  const change = level === 0 ? 0 : (median(slopes) * seconds) / level;
  const count = points.length;
  const direction = slopes.reduce((sum, slope) => sum + Math.sign(slope), 0);
  const score = Math.abs(direction) / Math.sqrt((count * (count - 1) * (2 * count + 5)) / 18);
  if (Math.abs(change) <= (score > DIRECTION_SCORE_MIN ? DRIFT_MAX : CHANGE_MAX)) return undefined;
  return `${what} ${change > 0 ? 'rises' : 'falls'} by ${Math.abs(100 * change).toFixed(0)} %`;
}

function median(values: readonly number[]): number {
  return summarize(values)?.median ?? Number.NaN;
}
