import { TopologyError } from './topology-error.ts';

const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** About 9,000 years. A timestamp plus a few such durations is still a safe integer. */
const DURATION_MS_MAX = 2 ** 48;

/** Whole ms, or text such as `500ms`, `30s`, `5m`, `2h` or `7d`. */
export type Duration = number | `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

/** Converts a duration to ms. @throws TopologyError */
export function durationMs(what: string, duration: Duration, msMin = 0): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/.exec(String(duration)) ?? [];
  const ms = typeof duration === 'number' ? duration : Math.round(Number(amount) * (UNITS_MS[unit] ?? 0));
  if (Number.isInteger(ms) && ms >= msMin && ms <= DURATION_MS_MAX) return ms;
  throw new TopologyError(
    `${what} must be ${msMin} to 2^48 whole ms, or text such as '30s' or '5m', not ${JSON.stringify(duration)}`,
  );
}
