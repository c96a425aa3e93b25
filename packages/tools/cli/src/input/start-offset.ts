import { usageError } from '../cli-error.ts';
import { parseTime, TIME_HELP } from './time.ts';

/** Start position, the value of `-O`. */
export type StartOffset =
  | { readonly kind: 'start'; readonly plus: bigint }
  | { readonly kind: 'end'; readonly minus: bigint }
  | { readonly kind: 'offset'; readonly offset: bigint }
  /** Unix ms. */
  | { readonly kind: 'time'; readonly timestamp: number };

/** Help text. */
export const OFFSET_HELP: string = `start, end, an offset, +N (N after the start), -N (the last N), @-15m (15 minutes ago), or @TIME (${TIME_HELP})`;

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
