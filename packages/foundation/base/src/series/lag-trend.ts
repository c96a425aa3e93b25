/** The newest steps that {@link lagTrend} looks at: two minutes by default. */
export const TREND_STEPS = 12;
/** Two for each third. */
const KNOWN_MIN = 6;

/** Whether the lag of a group falls or rises, and how fast. */
export interface LagTrend {
  readonly direction: 'caught-up' | 'falling' | 'steady' | 'rising';
  /** Change of the lag. It is 0 unless the lag falls or rises. */
  readonly perSecond: number;
  /** Time until a falling lag is 0 at this pace. */
  readonly catchUpSeconds: number | undefined;
}

/**
 * Tells where a lag is heading; undefined if the newest value or too many others are unknown.
 *
 * It compares the thirds of the time, and takes the smaller of the two changes. A fitted line would take one reset of
 * offsets, or the saw teeth of commits, for a trend.
 */
export function lagTrend(
  values: readonly (number | null | undefined)[],
  stepMs: number,
  steps: number = TREND_STEPS,
): LagTrend | undefined {
  const latest = values.at(-1);
  if (typeof latest !== 'number') return undefined;
  if (latest === 0) return { direction: 'caught-up', perSecond: 0, catchUpSeconds: undefined };
  const known = values
    .slice(-steps)
    .flatMap((lag, index) => (typeof lag === 'number' ? [{ lag, seconds: (index * stepMs) / 1000 }] : []));
  if (known.length < KNOWN_MIN) return undefined;
  const size = Math.floor(known.length / 3);
  const first = summary(known.slice(0, size));
  const middle = summary(known.slice(size, -size));
  const last = summary(known.slice(-size));
  const early = (middle.lag - first.lag) / (middle.seconds - first.seconds);
  const late = (last.lag - middle.lag) / (last.seconds - middle.seconds);
  if (early > 0 && late > 0 && last.min > first.max)
    return { direction: 'rising', perSecond: Math.min(early, late), catchUpSeconds: undefined };
  if (early < 0 && late < 0 && last.max < first.min) {
    const perSecond = Math.max(early, late);
    return { direction: 'falling', perSecond, catchUpSeconds: latest / -perSecond };
  }
  return { direction: 'steady', perSecond: 0, catchUpSeconds: undefined };
}

interface Point {
  readonly lag: number;
  readonly seconds: number;
}

/** Returns the point with the median lag, and the range. */
function summary(points: readonly Point[]): Point & { readonly min: number; readonly max: number } {
  const sorted = [...points].sort((left, right) => left.lag - right.lag);
  const { lag = 0, seconds = 0 } = sorted[sorted.length >> 1] ?? {};
  return { lag, seconds, min: sorted[0]?.lag ?? 0, max: sorted.at(-1)?.lag ?? 0 };
}
