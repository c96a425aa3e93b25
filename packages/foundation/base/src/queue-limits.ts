/** The limits of declared queues, on which clients and controllers must agree. */

import { DAY_MS } from './duration.ts';

/** Room for the headers and the error of a dead letter. */
const LETTER_EXTRA_BYTES = 16_384;
/** The highest value of `max.message.bytes`. */
const MESSAGE_BYTES_MAX = 31 * 1024 * 1024;

type NumericRule =
  'deliveries' | 'timeoutMs' | 'rateLimit' | 'rateWindowMs' | 'idWindowMs' | 'maxBytes' | 'maxFailed' | 'fateWindowMs';

/** The values that a declaration may state. Both bounds are included. */
export const QUEUE_RULE_RANGES: Readonly<Record<NumericRule, Readonly<Record<'min' | 'max', number>>>> = {
  deliveries: { min: 1, max: 1_000 },
  timeoutMs: { min: 1, max: 24 * DAY_MS },
  rateLimit: { min: 1, max: 100_000_000 },
  rateWindowMs: { min: 100, max: DAY_MS },
  idWindowMs: { min: 1_000, max: 30 * DAY_MS },
  maxBytes: { min: 1, max: Number.MAX_SAFE_INTEGER },
  maxFailed: { min: 1, max: 100_000_000 },
  fateWindowMs: { min: 1_000, max: 30 * DAY_MS },
};

/** Returns the `max.message.bytes` that a dead-letter topic needs for the jobs of a topic with the given one. */
export function letterBytesMax(jobBytesMax: number): number {
  return Math.min(jobBytesMax + LETTER_EXTRA_BYTES, MESSAGE_BYTES_MAX);
}
