/** Schemas for the parameters of paths and queries, which arrive as text. */

import { z } from '@hono/zod-openapi';
import { INT32_MAX, unixMsProblem } from '@moldau/base';

/** A whole number in decimal digits. */
export function wholeNumber(min = 0, max = Number.MAX_SAFE_INTEGER) {
  const message = `must be a whole number from ${min} to ${max}`;
  const number = z.number(message).min(min, message).max(max, message);
  return z
    .preprocess((text) => (/^-?\d+$/.test(String(text)) ? Number(text) : text), number)
    .openapi({ type: 'integer', minimum: min, maximum: max });
}

/** Rejects a number that is not in ms, although it stands for a time. */
export function checkUnixMs(time: number, context: z.RefinementCtx): void {
  const message = unixMsProblem(time);
  if (message !== undefined) context.addIssue({ code: 'custom', message });
}

/** `true` or `false`. */
export function flag() {
  return z.stringbool({ truthy: ['true'], falsy: ['false'] }).openapi({ type: 'boolean' });
}

export const partitionParameter = wholeNumber(0, INT32_MAX);
