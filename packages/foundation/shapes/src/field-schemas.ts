/**
 * Schemas with their own phrases for messages. Lists and maps stop at the first wrong item: those of zod would make an
 * issue for each, which lets one large request take the memory of a server.
 */

import { z } from 'zod';
import { wantedText } from './read-shape.ts';

/** A safe integer from `min` to `max`, both included. */
export function wholeNumber(min: number, max: number): z.ZodInt {
  return z.int(`a whole number from ${min} to ${max}`).min(min).max(max);
}

/** A list of at most `lengthMax` items. */
export function list<T>(item: z.ZodType<T>, lengthMax: number = Number.POSITIVE_INFINITY): z.ZodType<T[]> {
  return z
    .custom<readonly unknown[]>(
      (value) => Array.isArray(value) && value.length <= lengthMax,
      Number.isFinite(lengthMax) ? `a list of at most ${lengthMax}` : 'a list',
    )
    .transform((items, context) => readEntries(item, items.entries(), context).map(([, value]) => value));
}

/** An object with any names. Unlike `z.record`, it keeps the name `__proto__`. */
export function record<T>(value: z.ZodType<T>): z.ZodType<Record<string, T>> {
  return z
    .custom<object>((given) => typeof given === 'object' && given !== null && !Array.isArray(given), 'an object')
    .transform((given, context) => Object.fromEntries(readEntries(value, Object.entries(given), context)));
}

function readEntries<K extends string | number, T>(
  schema: z.ZodType<T>,
  entries: Iterable<readonly [K, unknown]>,
  context: z.RefinementCtx,
): [K, T][] {
  const read: [K, T][] = [];
  for (const [key, value] of entries) {
    const result = schema.safeParse(value, { error: wantedText });
    if (!result.success) {
      for (const issue of result.error.issues) context.addIssue({ ...issue, path: [key, ...issue.path] });
      break;
    }
    read.push([key, result.data]);
  }
  return read;
}
