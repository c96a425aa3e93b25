import { Findings } from '@moldau/history';
import type { Entry } from '../history-file/entry.ts';

/** Checks the state of a stream application: each output of a key counts one more than the one before it. */
export function checkCounts(entries: Iterable<Entry>): {
  readonly keys: number;
  readonly findings: Findings<'miscounted'>;
} {
  const findings = new Findings({ miscounted: 0 });
  const counts = new Map<string, number>();
  for (const entry of entries) {
    if (entry.kind !== 'output') continue;
    const { key, sequence, count = 0 } = entry;
    const wanted = (counts.get(key) ?? 0) + 1;
    if (count !== wanted) findings.add('miscounted', `${key}#${sequence} has the count ${count} instead of ${wanted}`);
    counts.set(key, count);
  }
  return { keys: counts.size, findings };
}
