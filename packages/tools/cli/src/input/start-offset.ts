import { usageError } from '../cli-error.ts';
import { parseTime, TIME_HELP } from './time.ts';

/** Start position, the value of `-O`. */
export type StartOffset =
  | { readonly kind: 'start'; readonly plus: bigint }
  | { readonly kind: 'end'; readonly minus: bigint }
  | { readonly kind: 'offset'; readonly offset: bigint }
  /** Unix ms. */
  | { readonly kind: 'time'; readonly timestamp: number };

const helpWith = (minus: string): string =>
  `start, end, an offset, +N (N after the start), -N (${minus}), @-15m (15 minutes ago), or @TIME (${TIME_HELP})`;

/** Help text of the commands that read no records. */
export const OFFSET_HELP: string = helpWith('N offsets before the end');
/** Help text of those that do. */
export const READ_OFFSET_HELP: string = helpWith('the last N of each partition');

/** @throws CliError */
export function parseStartOffset(text: string, nowMs: number): StartOffset {
  // Kafka's tools call them earliest and latest.
  if (text === 'start' || text === 'earliest') return { kind: 'start', plus: 0n };
  if (text === 'end' || text === 'latest') return { kind: 'end', minus: 0n };
  if (/^\d+$/.test(text)) return { kind: 'offset', offset: BigInt(text) };
  if (/^\+\d+$/.test(text)) return { kind: 'start', plus: BigInt(text.slice(1)) };
  if (/^-\d+$/.test(text)) return { kind: 'end', minus: BigInt(text.slice(1)) };
  if (text.startsWith('@')) return { kind: 'time', timestamp: parseTime(text.slice(1), nowMs) };
  throw usageError(`${JSON.stringify(text)} is not a position`, OFFSET_HELP);
}
