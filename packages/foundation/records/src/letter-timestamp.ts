import { isValidTimestamp } from './batch-builder.ts';

/** Default of `message.timestamp.after.max.ms`. */
const AHEAD_MS_MAX = 3_600_000;

/**
 * Returns the timestamp for the copy of a record: its own, unless a producer or a topic with default limits would
 * reject it. The copy then gets the time of its sending.
 */
export function letterTimestamp(timestampMs: number | undefined, wallMs: number): number | undefined {
  const isAccepted = timestampMs !== undefined && isValidTimestamp(timestampMs) && timestampMs < wallMs + AHEAD_MS_MAX;
  return isAccepted ? timestampMs : undefined;
}
