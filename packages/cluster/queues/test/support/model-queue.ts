import { present } from '@moldau/base';
import { SHARE_RECORDS, ShareState } from '@moldau/coordinators';
import { alterJob } from '../../src/state/job-actions.ts';
import { QueueTally } from '../../src/state/queue-tally.ts';
import { type JobAction, SharePartition, type ShareRules } from '../../src/state/share-partition.ts';

export const KEY = { groupId: 'g', topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partition: 0 };
const RULES: ShareRules = {
  lockMs: 1e9,
  deliveriesMax: 1000,
  locksMax: 500,
  hasDeadLetters: false,
};
export const EMPTY = { snapshotEpoch: 0, stateEpoch: 7, leaderEpoch: 1, sequence: 0, startOffset: 0, batches: [] };

/** A leader and a coordinator on a log, which is a list of due times in batches of one size. */
export class Queue {
  readonly log: (number | 'absent')[] = [];
  /** The key of each record that has one. */
  readonly keys: (number | undefined)[] = [];
  readonly stored = new ShareState(EMPTY);
  /** What a compaction would leave of the coordinator's log, by key. */
  readonly compacted = new Map<string, ReturnType<typeof SHARE_RECORDS.encode>>();
  leader: SharePartition;
  wallMs = 1000;
  recordsRead = 0;
  bytesWritten = 0;
  readonly #batchSize: number;
  #sequence = 0;

  constructor(batchSize: number, rules: Partial<ShareRules> = {}) {
    this.leader = new SharePartition({ ...RULES, ...rules }, EMPTY);
    this.#batchSize = batchSize;
  }

  get now(): { readonly ms: number; readonly wallMs: number } {
    return { ms: 0, wallMs: this.wallMs };
  }

  /** Reads one batch as a leader does. Returns the acquired offsets; undefined if there is nothing to read. */
  take(recordsMax: number, prefersRestored = false): number[] | undefined {
    const starts = [this.leader.next(this.now), this.leader.nextRestored(this.now)];
    const first = (prefersRestored ? starts.reverse() : starts).find((each) => (each ?? Infinity) < this.log.length);
    if (first === undefined) return undefined;
    const end = this.#read(first);
    const acquired = this.leader.acquire('m', { first, end, recordsMax }, this.now);
    return acquired.flatMap((each) => Array.from({ length: each.end - each.first }, (_, index) => each.first + index));
  }

  alter(offset: number, action: JobAction): string {
    for (let range = this.leader.toRead(offset); range !== undefined; range = this.leader.toRead(offset))
      this.#read(range.first);
    return alterJob(this.leader, { offset, action, deliveredUntilMs: -1 }).outcome;
  }

  purge(end: number): void {
    for (let first = 0; first < end; ) {
      const { next, unread } = this.leader.purge({ first, end });
      if (unread !== undefined) this.#read(unread.first);
      first = next;
    }
  }

  /** Reads the batch of a record, and returns its end. */
  #read(first: number): number {
    const base = first - (first % this.#batchSize);
    const end = Math.min(base + this.#batchSize, this.log.length);
    if (!this.leader.hasRead(base, end)) {
      this.recordsRead += end - base;
      const records = this.log.slice(base, end).map((due, index) => ({ end: base + index + 1, due }));
      this.leader.read(
        base,
        records.filter(({ due }, index) => records[index + 1]?.due !== due),
      );
      const keyed = this.keys
        .slice(base, end)
        .flatMap((key, index) => (key === undefined ? [] : { offset: base + index, key }));
      this.leader.readKeys({ first: base, end }, keyed);
    }
    return end;
  }

  finish(offset: number, type: 'accept' | 'release' | 'reject' = 'accept', dueMs = 0): void {
    const { error } = this.leader.acknowledge('m', [{ first: offset, end: offset + 1, type, dueMs }], this.now);
    if (error !== undefined) throw new Error(error);
  }

  /** Accepts all records that are due, and returns them. */
  drain(): number[] {
    const done: number[] = [];
    for (let taken = this.take(100); taken !== undefined; taken = this.take(100)) {
      for (const offset of taken) this.finish(offset);
      done.push(...taken);
    }
    return done;
  }

  store(): void {
    this.leader.touch();
    const changes = present(this.leader.changes(), 'a change');
    const change = this.stored.change({ ...EMPTY, sequence: ++this.#sequence }, changes);
    const { key, value } = SHARE_RECORDS.encode({ ...change, key: KEY });
    this.compacted.delete(key.join());
    this.compacted.set(key.join(), { key, value });
    this.bytesWritten = value?.length ?? 0;
    this.stored.apply({ ...change, value: present(SHARE_RECORDS.decode(key, value)?.value ?? undefined, 'a value') });
    this.leader.stored(changes);
  }

  failOver(): void {
    this.leader = new SharePartition(this.leader.rules, this.stored.value);
    this.recordsRead = 0;
  }

  /** Number of records below the end offset that are neither done nor acquired, read from the log where necessary. */
  open(): number {
    const tally = new QueueTally(this.wallMs);
    const uncounted = this.leader.count(tally).flatMap(({ first, end, dueMsMin, listed }) => {
      return this.log
        .slice(first, end)
        .filter((due, index) => due !== 'absent' && due >= dueMsMin && (listed?.includes(first + index) ?? true));
    });
    return tally.waiting + tally.delayed + uncounted.length;
  }
}
