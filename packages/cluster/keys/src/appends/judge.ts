import { type KeyVersion, NO_VERSION, VERSION_OF_PREVIOUS } from '@moldau/records';
import type { Digest, Entry } from '../indexing/entry.ts';
import { RecentEntries } from '../indexing/recent-entries.ts';
import type { SentRecord } from './conditions.ts';

/** A record of a batch, and the last entry that its key has in the log. */
export interface Judged extends Pick<SentRecord, 'condition' | 'isTombstone'> {
  readonly digest: Digest;
  readonly stored: Entry | undefined;
}

/**
 * Returns the indexes of the records whose conditions fail. Each sees the records before it that are kept.
 *
 * @param isOfThisLog whether a version names the record that the log has at its offset
 */
export function conflictsIn(records: readonly Judged[], isOfThisLog: (version: KeyVersion) => boolean): number[] {
  const kept = new RecentEntries({ keepsHistories: false });
  const conflicts: number[] = [];
  const holds = ({ condition, digest, stored }: Judged, index: number): boolean => {
    if (condition === undefined) return true;
    if (condition === VERSION_OF_PREVIOUS) return conflicts.at(-1) !== index - 1;
    const inBatch = kept.last(digest);
    const last = inBatch ?? stored;
    if (last === undefined || last.isTombstone) return condition === NO_VERSION;
    // Nobody can have read a record of this batch.
    if (inBatch !== undefined || typeof condition === 'string') return false;
    return condition.offset === last.offset && isOfThisLog(condition);
  };
  for (const [index, record] of records.entries()) {
    if (holds(record, index)) kept.add(record.digest, { offset: index, isTombstone: record.isTombstone });
    else conflicts.push(index);
  }
  return conflicts;
}
