import { shortened } from '@moldau/base';
import type { JsonBytes } from '../../output/record-json.ts';

/** Characters of a key or value that a table shows. */
const SHOWN_LENGTH_MAX = 60;
const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1000],
] as const;

/** Returns a key or value for a table. */
export function bytesCell(bytes: JsonBytes): string {
  return shortened(typeof bytes === 'string' ? bytes : (bytes?.base64 ?? ''), SHOWN_LENGTH_MAX);
}

/** Returns an interval without rounding, as a declaration has it: `90s`. */
export function intervalCell(intervalMs: number): string {
  const [unit, unitMs] = UNITS.find(([, ms]) => intervalMs % ms === 0) ?? ['ms', 1];
  return `${intervalMs / unitMs}${unit}`;
}
