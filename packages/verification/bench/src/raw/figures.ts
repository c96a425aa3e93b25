/** A measured figure. `name` describes it, and `value` is in `unit`. */
export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: 'MB/s' | 'ms';
}

export const KIB = 1024;

/** Returns decimal megabytes per second, the usual unit for disks and networks. */
export function megabytesPerSecond(bytes: number, elapsedMs: number): number {
  return bytes / 1e6 / (elapsedMs / 1000);
}

/** Returns the percentile of sorted samples by the nearest-rank method. `share` is between 0 and 1. */
export function percentile(sorted: Float64Array, share: number): number {
  if (sorted.length === 0) return Number.NaN;
  return sorted[Math.min(sorted.length - 1, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN;
}
