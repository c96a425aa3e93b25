import { isValidTimestamp } from './batch-builder.ts';

/** Default of `message.timestamp.after.max.ms`. */
const AHEAD_MS_MAX = 3_600_000;

/**
 * Returns the timestamp for a dead letter: that of its record, unless a producer or a topic with default limits would
 * reject it. The letter then gets the time of its sending.
 */
export function letterTimestamp(timestampMs: number | undefined, wallMs: number): number | undefined {
  const isAccepted = timestampMs !== undefined && isValidTimestamp(timestampMs) && timestampMs < wallMs + AHEAD_MS_MAX;
  return isAccepted ? timestampMs : undefined;
}
