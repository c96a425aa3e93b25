import type { Offset } from '@moldau/base';
import type { ReadRecord, SendOutcome, SentValue } from '@moldau/history';

/** A record's position in its producer's sequence, encoded in its value as `producer/topic/partition#sequence`. */
export interface RecordName {
  readonly key: string;
  readonly sequence: number;
}

export function recordValue({ key, sequence }: RecordName): string {
  return `${key}#${sequence}`;
}

/** Text after the sequence is ignored. */
function parseRecordValue(value: string): RecordName {
  const at = value.lastIndexOf('#');
  return { key: value.slice(0, at), sequence: Number.parseInt(value.slice(at + 1), 10) };
}

interface Sent {
  readonly name: RecordName;
  readonly topic: string;
  readonly partition: number;
  readonly isTombstone: boolean;
  outcome: SendOutcome;
}

/** What is known of the cluster at the end of a run. */
export interface Judgement {
  /** Whether the partition must be complete and readable. */
  readonly isPromised: (topic: string, partition: number) => boolean;
  /** Whether retention has passed this offset, or an unclean election has lost the record. */
  readonly isDeleted: (topic: string, partition: number, offset: bigint, value: string) => boolean;
  /** Partition numbers, the same as in the records read back. */
  readonly numbers: ReadonlyMap<string, number>;
}

/**
 * What producers sent, and how it was answered, over a whole run. The outcome of an unanswered record is unknown. So is
 * that of every record of a non-idempotent producer, whose retries may duplicate or reorder records.
 */
export class History {
  readonly #sent: Sent[] = [];
  readonly #unpromising = new Set<string>();

  /** Registers a producer whose records may appear in the log any number of times. */
  addUnpromising(producer: string): void {
    this.#unpromising.add(producer);
  }

  /** Records a sent record. Returns the function that records its outcome. */
  sent(name: RecordName, topic: string, partition: number, isTombstone = false): (outcome: SendOutcome) => void {
    const sent: Sent = { name, topic, partition, isTombstone, outcome: { kind: 'unknown' } };
    this.#sent.push(sent);
    return (outcome) => {
      sent.outcome = outcome;
    };
  }

  /** Returns the records whose producer and partition are judged. */
  *judged({ isPromised, isDeleted, numbers }: Judgement): Iterable<SentValue> {
    for (const { name: of, topic, partition, isTombstone, outcome } of this.#sent) {
      const name = { ...of, isTombstone };
      if (this.#isUnpromising(name) || !isPromised(topic, partition)) continue;
      const number = numbers.get(placeName(topic, partition)) ?? UNREAD;
      const value = recordValue(name);
      // The record's offset is unknown, so it may lie in the deleted range.
      if (outcome.kind === 'kept' && isDeleted(topic, partition, 0n, value))
        yield { ...name, outcome: { kind: 'unknown' } };
      else if (outcome.kind !== 'acknowledged') yield { ...name, outcome };
      // The record may still exist: retention deletes whole segments, at a different time on each replica.
      else if (isDeleted(topic, partition, outcome.offset, value)) yield { ...name, outcome: { kind: 'unknown' } };
      else yield { ...name, outcome: { ...outcome, partition: number } };
    }
  }

  isJudged(name: RecordName): boolean {
    return !this.#isUnpromising(name);
  }

  #isUnpromising({ key }: RecordName): boolean {
    return this.#unpromising.has(key.slice(0, key.indexOf('/')));
  }
}

/** A record that the final read found. */
export interface FinalRead {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  readonly key: string;
  /** Undefined for a record that deletes its key. */
  readonly value: string | undefined;
}

/** Number of a partition in which no record was found. */
const UNREAD = -1;

function placeName(topic: string, partition: number): string {
  return `${topic}/${partition}`;
}

/**
 * Converts the final read to the history checker's form, which numbers the partitions of all topics in one sequence
 * (`numbers`).
 */
export function readRecords(
  reads: Iterable<FinalRead>,
  history: History,
): { readonly numbers: ReadonlyMap<string, number>; readonly records: readonly ReadRecord[] } {
  const numbers = new Map<string, number>();
  let records: ReadRecord[] = [];
  for (const { topic, partition, offset, key, value } of reads) {
    if (value === undefined) {
      // To a reader, the earlier values are gone.
      records = records.filter((each) => each.key !== key);
      continue;
    }
    const name = parseRecordValue(value);
    if (!history.isJudged(name)) continue;
    const place = placeName(topic, partition);
    const number = numbers.get(place) ?? numbers.size;
    numbers.set(place, number);
    records.push({ ...name, partition: number, offset: BigInt(offset) });
  }
  return { numbers, records };
}
