import { DAY_MS, parseIsoTime, parsePrintedTime, unixMsProblem } from '@moldau/base';
import { usageError } from '../cli-error.ts';
import { durationMs } from './duration.ts';

/** Help text. */
export const TIME_HELP = 'ISO 8601 such as 2026-05-12 or 2026-05-12T14:30+02:00, UTC if it has no zone; or Unix ms';

/**
 * Converts a time to Unix ms: ISO 8601, Unix ms, or `-15m` for 15 minutes ago. Other forms are rejected and not guessed:
 * `12.05.2026` may be in May or in December, and the command may delete all records before that time.
 *
 * @throws CliError
 */
export function parseTime(given: string, nowMs: number): number {
  const text = withoutAt(given);
  if (text.startsWith('-')) return Math.max(Math.floor(nowMs - durationMs(text.slice(1))), 0);
  const timestamp = /^\d+$/.test(text) ? Number(text) : parsePrintedTime(text)?.unixMs;
  const problem = /^\d+$/.test(text) ? unixMsProblem(Number(text)) : undefined;
  if (problem !== undefined) throw usageError(problem, `write ${TIME_HELP}`);
  if (timestamp !== undefined && Number.isSafeInteger(timestamp) && timestamp >= 0) return timestamp;
  throw usageError(`${JSON.stringify(text)} is not a time`, `write ${TIME_HELP}`);
}

/**
 * Returns the last moment at which clocks showed a time such as `10:42`: that of this machine, or those of a zone as in
 * `10:42Z`. Returns undefined for other text. The caller must tell the user the result.
 */
export function parseTimeOfDay(text: string, nowMs: number): number | undefined {
  const time = parseIsoTime(`1970-01-01T${withoutAt(text).replace(/^\d:/, '0$&')}`);
  if (time === undefined) return undefined;
  if (time.hasZone) return nowMs - ((nowMs - time.unixMs) % DAY_MS);
  const now = new Date(nowMs);
  // A local day may have 23 or 25 hours.
  const on = (day: number): number => new Date(now.getFullYear(), now.getMonth(), day, 0, 0, 0, time.unixMs).getTime();
  const todayMs = on(now.getDate());
  return todayMs <= nowMs ? todayMs : on(now.getDate() - 1);
}

/** A position marks a time with `@`, so people also write it where only a time can stand. */
function withoutAt(text: string): string {
  return text.replace(/^@/, '');
}
