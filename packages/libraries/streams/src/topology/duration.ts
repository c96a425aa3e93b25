import { parseDurationMs } from '@moldau/base';
import type { DelayText } from '@moldau/client';
import { TopologyError } from '../topology-error.ts';

/** About 9,000 years. A timestamp plus a few such durations is still a safe integer. */
const DURATION_MS_MAX = 2 ** 48;

/** Whole ms, or text such as `500ms`, `30s`, `5m`, `1h30m` or `7d`. */
export type Duration = number | DelayText;

/** Converts a duration to ms. @throws TopologyError */
export function durationMs(what: string, duration: Duration, msMin = 0): number {
  const ms = typeof duration === 'number' ? duration : Math.round(parseDurationMs(String(duration)) ?? Number.NaN);
  if (Number.isInteger(ms) && ms >= msMin && ms <= DURATION_MS_MAX) return ms;
  throw new TopologyError(
    `${what} must be ${msMin} to 2^48 whole ms, or text such as '30s' or '5m', not ${JSON.stringify(duration)}`,
  );
}
