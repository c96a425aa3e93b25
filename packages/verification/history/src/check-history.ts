/**
 * Checks the guarantees of a log from the view of its clients: every acknowledged record is in the log exactly once, at
 * its acknowledged offset, and the records of one key are in the order in which they were sent. A record with unknown
 * outcome may be there once or not at all. A rejected record must not be there.
 *
 * Pure, for real and simulated processes. Senders number the records of each key 0, 1, 2 ...
 */
import { type Finding, Findings } from './findings.ts';
import { LogIndex } from './log-index.ts';
import { RecordTable } from './record-table.ts';

/** The outcome of one record, as its sender knows it. */
export type SendOutcome =
  | { readonly kind: 'acknowledged'; readonly partition: number; readonly offset: bigint }
  /** Acknowledged without an offset: the response to a repetition of an old batch. */
  | { readonly kind: 'kept' }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'refused' };

export interface SentRecord {
  readonly key: string;
  readonly sequence: number;
  readonly outcome: SendOutcome;
}

/** One record of the final read of all partitions. Records of one partition are in reading order. */
export interface ReadRecord {
  readonly partition: number;
  readonly offset: bigint;
  readonly key: string;
  readonly sequence: number;
}

/**
 * - `lost`: acknowledged, but missing
 * - `duplicate`: there twice
 * - `moved`: at another offset than the acknowledged one
 * - `disorder`: after a later record of its key, or at an offset that did not increase
 * - `phantom`: never sent, or sent and rejected
 */
export type ViolationKind = 'lost' | 'duplicate' | 'moved' | 'disorder' | 'phantom';

export type Violation = Finding<ViolationKind>;

export interface HistoryVerdict {
  readonly acknowledged: number;
  /** Number of records with unknown outcome, and how many of them are in the log. */
  readonly unknown: number;
  readonly unknownFound: number;
  readonly read: number;
  /** Number of violations of each kind; all zero when all guarantees hold. */
  readonly counts: Readonly<Record<ViolationKind, number>>;
  /** The first violations, as many as are readable. */
  readonly violations: readonly Violation[];
}

export function checkHistory(sent: Iterable<SentRecord>, read: Iterable<ReadRecord>): HistoryVerdict {
  const findings = new Findings<ViolationKind>({ lost: 0, duplicate: 0, moved: 0, disorder: 0, phantom: 0 });
  const log = new LogIndex(read, (kind, message) => findings.add(kind, message));
  const known = new RecordTable<true>();
  let acknowledged = 0;
  let unknown = 0;
  let unknownFound = 0;
  for (const { key, sequence, outcome } of sent) {
    const place = log.placeOf(key, sequence);
    if (outcome.kind !== 'refused') known.set(key, sequence, true);
    if (outcome.kind === 'unknown') {
      unknown++;
      if (place) unknownFound++;
    }
    if (outcome.kind === 'kept') {
      acknowledged++;
      if (!place) findings.add('lost', `${key}#${sequence}, acknowledged without an offset, is not in the log`);
    }
    if (outcome.kind !== 'acknowledged') continue;
    acknowledged++;
    const { partition, offset } = outcome;
    if (!place) findings.add('lost', `${key}#${sequence}, acknowledged at ${partition}:${offset}, is not in the log`);
    else if (place.partition !== partition || BigInt(place.offset) !== offset) {
      findings.add(
        'moved',
        `${key}#${sequence}: acknowledged at ${partition}:${offset}, found at ${place.partition}:${place.offset}`,
      );
    }
  }
  log.forEach((key, sequence) => {
    if (known.get(key, sequence) === undefined)
      findings.add('phantom', `${key}#${sequence} is in the log, but was not sent or was rejected`);
  });
  const { counts, violations } = findings;
  return { acknowledged, unknown, unknownFound, read: log.count, counts, violations };
}
