import type { Finding } from '@moldau/history';
import type { SumEntry } from '../history-file/entry.ts';

/**
 * - `changed`: a sum differs from the reader's previous one, or the first one from the sum at the start
 * - `half`: a reader that got only one record of some transfers until the end
 */
type SumViolationKind = 'changed' | 'half';

export interface SumVerdict {
  /** Number of sums. */
  readonly count: number;
  /** Number of transfers in the last sum. */
  readonly transfers: number;
  readonly counts: Readonly<Record<SumViolationKind, number>>;
  readonly violations: readonly Finding<SumViolationKind>[];
}

/** Findings that one check shows. */
const TOLD_MAX = 20;

/** Checks the sums that the readers of a bank computed. No transfer changes the sum of all accounts. */
export function checkSums(sums: Iterable<SumEntry>, wanted: number): SumVerdict {
  const last = new Map<string, SumEntry>();
  const violations: Finding<SumViolationKind>[] = [];
  const counts = { changed: 0, half: 0 };
  const add = (kind: SumViolationKind, message: string): void => {
    counts[kind]++;
    if (violations.length < TOLD_MAX) violations.push({ kind, message });
  };
  let count = 0;
  let transfers = 0;
  for (const entry of sums) {
    count++;
    const { reader, sum, atMs } = entry;
    const before = last.get(reader)?.sum ?? wanted;
    if (sum !== before) {
      add('changed', `${reader} got the sum ${sum} instead of ${before} at ${(atMs / 1000).toFixed(1)} s`);
    }
    last.set(reader, entry);
    ({ transfers } = entry);
  }
  for (const { reader, half } of last.values()) {
    if (half > 0) add('half', `${reader} got only one record of ${half} transfers`);
  }
  return { count, transfers, counts, violations };
}
