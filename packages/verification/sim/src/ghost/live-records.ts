import type { GhostCompaction } from './partition-ghost.ts';
import type { GhostRecord } from './replica-log.ts';

/** Returns those of the committed records that have a value, and that no later one lets compaction remove. */
export function liveRecords<Record extends Pick<GhostRecord, 'key' | 'value'>>(
  records: readonly Record[],
  compaction: GhostCompaction | undefined,
): Record[] {
  const firstKept = new Map<string | undefined, number>();
  for (const [index, { key, value }] of records.entries())
    if (compaction !== undefined && (value === '' || compaction.keyIndex !== 'history')) firstKept.set(key, index);
  return records.filter(({ key, value }, index) => value !== '' && index >= (firstKept.get(key) ?? 0));
}
