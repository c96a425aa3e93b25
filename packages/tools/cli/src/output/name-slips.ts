import type { Context } from '../context.ts';

/** Warns of the stored names in a list that match nothing. */
export function warnOfSlips(context: Context, slips: readonly (string | undefined)[]): void {
  for (const slip of new Set(slips)) if (slip !== undefined) context.warn(slip);
}
