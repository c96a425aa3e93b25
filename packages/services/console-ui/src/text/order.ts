/** A value by which a table's column is sorted. */
export type SortKey = string | number | bigint | null | undefined;

const NATURAL = new Intl.Collator('en', { numeric: true });

/**
 * Compares two values for sorting: numbers exactly, texts with `topic-2` before `topic-10`, and unknown values first.
 */
export function compareKeys(a: SortKey, b: SortKey): number {
  if (a === null || a === undefined) return b === null || b === undefined ? 0 : -1;
  if (b === null || b === undefined) return 1;
  if (typeof a === 'string' || typeof b === 'string') return NATURAL.compare(String(a), String(b));
  return a < b ? -1 : a > b ? 1 : 0;
}
