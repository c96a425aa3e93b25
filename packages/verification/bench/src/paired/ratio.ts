/** An estimate of the ratio of B to A. */
export interface Ratio {
  readonly estimate: number;
  /** The 95 % confidence interval. One round has none. */
  readonly interval?: { readonly low: number; readonly high: number };
}

/** The 97.5th percentile of Student's t for 1 to 10 degrees of freedom. */
const STUDENT_T = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228];

/**
 * Returns the geometric mean of the ratios of several rounds; undefined if one is zero or infinite.
 *
 * A round is one observation. Its slices are not independent: two starts of the same code differ for as long as they run.
 */
export function meanRatio(ratios: readonly number[]): Ratio | undefined {
  const logs = ratios.map(Math.log);
  const centre = mean(logs);
  if (!Number.isFinite(centre)) return undefined;
  const estimate = Math.exp(centre);
  const freedom = logs.length - 1;
  if (freedom === 0) return { estimate };
  const standardError = Math.sqrt(mean(logs.map((log) => (log - centre) ** 2)) / freedom);
  // Beyond the table, the series in 1 / freedom is right to two decimals.
  const t = STUDENT_T[freedom - 1] ?? 1.96 + 2.372 / freedom + 2.823 / freedom ** 2;
  const factor = Math.exp(t * standardError);
  return { estimate, interval: { low: estimate / factor, high: estimate * factor } };
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
