import { parseDurationMs } from '@moldau/base';
import { usageError } from '../cli-error.ts';

/** Converts `500ms`, `30s`, `15m`, `1h30m` or `7d` to ms. @throws CliError */
export function durationMs(text: string): number {
  const ms = parseDurationMs(text);
  if (ms === undefined) {
    throw usageError(`${JSON.stringify(text)} is not a duration`, 'write 500ms, 30s, 15m, 1h30m or 7d');
  }
  return ms;
}
