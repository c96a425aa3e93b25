/**
 * Checks a compacted log. The latest acknowledged value of each key must exist, or no value at all if the key was
 * deleted. Earlier values may exist. The rules of every log apply to all remaining records.
 */
import { checkHistory, type ReadRecord, type SentRecord, type ViolationKind } from './check-history.ts';
import { type Finding, Findings } from './findings.ts';

export interface SentValue extends SentRecord {
  /** Whether the record deletes its key. */
  readonly isTombstone: boolean;
}

/** `stale`: a key was deleted, and its latest remaining record is older than the deletion. */
export type CompactionViolationKind = ViolationKind | 'stale';

export interface CompactionVerdict {
  readonly keys: number;
  readonly acknowledged: number;
  readonly read: number;
  readonly counts: Readonly<Record<CompactionViolationKind, number>>;
  readonly violations: readonly Finding<CompactionViolationKind>[];
}

/** State of one key. The fields contain record numbers; -1 means none. */
interface LatestOfKey {
  acknowledged: number;
  acknowledgedCount: number;
  isTombstone: boolean;
  /** The latest tombstone with unknown outcome. */
  perhapsDeleted: number;
  read: number;
}

/** Both iterables are read more than once. */
export function checkCompaction(sent: Iterable<SentValue>, read: Iterable<ReadRecord>): CompactionVerdict {
  const latest = latestOfKeys(sent, read);
  const { counts, violations, read: readCount } = checkHistory(requiredRecords(sent, latest), read);
  const findings = new Findings<'stale'>({ stale: 0 });
  for (const [key, { acknowledged, isTombstone, read }] of latest) {
    if (isTombstone && read >= 0 && read < acknowledged) {
      findings.add(
        'stale',
        `${key}#${read} is the latest record of its key, although #${acknowledged} deleted the key`,
      );
    }
  }
  return {
    keys: latest.size,
    acknowledged: [...latest.values()].reduce((sum, { acknowledgedCount }) => sum + acknowledgedCount, 0),
    read: readCount,
    counts: { ...counts, ...findings.counts },
    violations: [...violations, ...findings.violations],
  };
}

function latestOfKeys(sent: Iterable<SentValue>, read: Iterable<ReadRecord>): ReadonlyMap<string, LatestOfKey> {
  const latest = new Map<string, LatestOfKey>();
  const ofKey = (key: string): LatestOfKey => {
    const known = latest.get(key) ?? {
      acknowledged: -1,
      acknowledgedCount: 0,
      isTombstone: false,
      perhapsDeleted: -1,
      read: -1,
    };
    latest.set(key, known);
    return known;
  };
  for (const { key, sequence, outcome, isTombstone } of sent) {
    const known = ofKey(key);
    const isThere = outcome.kind === 'acknowledged' || outcome.kind === 'kept';
    if (isThere) known.acknowledgedCount++;
    if (isThere && sequence > known.acknowledged) Object.assign(known, { acknowledged: sequence, isTombstone });
    if (outcome.kind === 'unknown' && isTombstone) known.perhapsDeleted = Math.max(known.perhapsDeleted, sequence);
  }
  for (const { key, sequence } of read) ofKey(key).read = sequence;
  return latest;
}

/** Yields the same records. Those that compaction may have removed get an unknown outcome, so they need not exist. */
function* requiredRecords(sent: Iterable<SentValue>, latest: ReadonlyMap<string, LatestOfKey>): Iterable<SentRecord> {
  for (const record of sent) {
    const { key, sequence, outcome, isTombstone } = record;
    const of = latest.get(key);
    const isReplaced = of !== undefined && sequence < Math.max(of.acknowledged, of.read, of.perhapsDeleted);
    const mayBeGone = outcome.kind !== 'refused' && (isReplaced || isTombstone);
    yield mayBeGone ? { key, sequence, outcome: { kind: 'unknown' } } : record;
  }
}
