import { z } from 'zod';

/** Also reads a whole number in quotes, as templates and spreadsheets write it. */
export function quotable<T>(schema: z.ZodType<T>): z.ZodType<T> {
  return z.preprocess((value) => (typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value), schema);
}
