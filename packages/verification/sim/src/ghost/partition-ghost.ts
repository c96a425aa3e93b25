import type { LeaderEpoch, NodeId, Offset, ProducerId } from '@moldau/base';
import type { KeyIndexKind } from '@moldau/settings';
import type { BucketCopy } from './bucket-ghost.ts';
import { outcomesOf } from './outcomes.ts';
import type { GhostRecord, PlacedRecord, ReplicaLog } from './replica-log.ts';

/** One record that a client was told is safe, or was shown. */
export interface Witnessed {
  readonly offset: Offset;
  readonly value: string;
}

/** The configuration of a compacted topic. */
export interface GhostCompaction {
  /** See `delete.retention.ms`. */
  readonly tombstoneMs: number;
  /** See `key.index`. In a history, only a tombstone replaces the earlier records of its key. */
  readonly keyIndex?: KeyIndexKind;
}

/** Clocks of brokers may run fast by this share. */
const CLOCK_TOLERANCE = 0.02;

interface KeyedRecord {
  readonly key: string;
  /** Time from which compaction may remove the record, although its key has no later one. */
  readonly removableMs: number;
  /** Whether it stays for `delete.retention.ms` after that time. The config may be lowered in the meantime. */
  readonly isRetained?: boolean;
}

/** A record with the true time of its replication. */
interface PastRecord extends PlacedRecord {
  readonly atMs: number;
}

export type WitnessKind = 'acknowledged' | 'consumed' | 'committed';

/** The true state of one partition, tracked outside the nodes. */
export class PartitionGhost {
  /** Records acknowledged with acks=all, by offset. */
  readonly acknowledged: Map<Offset, string> = new Map();
  /** Records shown to a consumer, by offset. */
  readonly consumed: Map<Offset, string> = new Map();
  /** Records below the high watermark of some leader, by offset. They may be acknowledged and shown at any time. */
  readonly committed: Map<Offset, string> = new Map();
  /** The same records in full. Retention and compaction remove none. */
  readonly past: Map<Offset, PastRecord> = new Map();
  /** End of the manifest with which a restored, forked or undeleted partition began. */
  inheritedEnd: Offset = 0;
  /**
   * True time until which it recovered from that manifest. A point from before may have the manifest without its
   * truncation.
   */
  bornMs = 0;
  /** Every record below was acknowledged or shown, or may have been: no correct leader lacks it. */
  trueHighWatermark: Offset = 0;
  /** The highest high watermark of any leader so far. */
  committedEnd: Offset = 0;
  /** Offsets in the order in which they were witnessed, so that a checker can continue where it stopped. */
  readonly witnessed: Offset[] = [];
  /** Offsets that were witnessed with two values. */
  readonly conflicts: string[] = [];
  /**
   * Durability of the topic. A `replicated` partition may stay without a leader when too many replicas crash at once.
   */
  flushed: boolean;
  /** Whether retention may delete old records, or ever could: some brokers may learn late that it was disabled. */
  hasRetention: boolean;
  /** Undefined if the topic is not compacted. */
  compaction: GhostCompaction | undefined;
  /** Only for the topic of declared queues: whether a record has expired, and no queue needs it any more. */
  isDispensable: ((record: PlacedRecord) => boolean) | undefined;
  /** Offsets of such a topic whose records a replica has removed from between the others. */
  readonly thinned: Set<Offset> = new Set();
  /** Replicated records of a compacted topic, and the last one of each key. */
  readonly #keyed = new Map<Offset, KeyedRecord>();
  readonly #lastOfKey = new Map<string, Offset>();
  /** Records of open transactions in a compacted topic, by producer. */
  readonly #open = new Map<ProducerId, Map<Offset, GhostRecord>>();
  /** Offset of the run's first record. Below it lies the past of the aged topic, which has gaps and is not judged. */
  firstOffset: Offset = 0;
  /** Highest offset below which a leader has confirmed a requested deletion; 0 if none. */
  deletedStart: Offset = 0;
  /** Whether the partition was ever exempt. */
  wasExempt = false;
  /** Leader epoch of the last unclean election; 0 if none. Leaders of earlier epochs are ignored. */
  uncleanEpoch: LeaderEpoch = 0;
  /** The highest end that an unclean election has cut back. Groups may have read up to it. */
  lostEnd: Offset = 0;
  /** Brokers that have not been in the ISR since the last unclean election: they may have records that it lost. */
  readonly outdated: Set<NodeId> = new Set();
  /**
   * Values of records that an unclean election has left without the marker of their transaction. The next marker of their
   * producer decides them, whatever their outcome was.
   */
  readonly torn: Set<string> = new Set();
  /** Empty while the topic is not tiered. */
  tierId = '';
  /** The copies in the bucket, by the last committed manifest and by the saved cluster manifest. */
  uploaded: BucketCopy | undefined;
  saved: BucketCopy | undefined;
  /** The highest start of any log while the topic was tiered. */
  evictedEnd: Offset = 0;
  /** The same, also for logs that began there. */
  shortEnd: Offset = 0;
  /** The lowest `local.retention.*` that the topic ever had: some brokers may learn late of a higher one. */
  readonly localRetention: { ms: number; bytes: number } = { ms: Infinity, bytes: Infinity };
  /** Log of the uncleanly elected leader, as its epoch started. */
  #elected: ReplicaLog | undefined;
  /** Records that this log lacked. */
  readonly #lost = new Set<string>();
  /**
   * Lost records with their offsets. An earlier attempt to append the same record may be in the elected log, at another
   * offset.
   */
  readonly #lostPlaces = new Set<string>();
  /** The places of lost records that have come back since the last unclean election. */
  readonly #regained = new Set<string>();
  #exempt: string | undefined;
  #movedStart: Offset = 0;
  #givenUpEnd: Offset = 0;
  readonly #deletions: { readonly beforeOffset: Offset; readonly askedMs: number }[] = [];

  constructor(options: {
    readonly flushed: boolean;
    readonly hasRetention: boolean;
    readonly compaction?: GhostCompaction | undefined;
  }) {
    this.compaction = options.compaction;
    this.flushed = options.flushed;
    this.hasRetention = options.hasRetention;
  }

  /**
   * Why the partition need not have a leader or keep every record: it has lost more replicas to crashes or harmed disks
   * than it can bear. Any leader that it gets must still be complete, since no other replica may be elected.
   */
  get exempt(): string | undefined {
    return this.#exempt;
  }

  markExempt(why: string): void {
    this.#exempt ??= why;
    this.wasExempt = true;
  }

  /** Ends the exemption: the partition has a leader and all its replicas again. */
  promiseAgain(): void {
    this.#exempt = undefined;
  }

  /**
   * Highest offset at which a log may start: as far as retention or a request has deleted, but never above what was
   * replicated.
   */
  get legalStart(): Offset {
    return Math.min(Math.max(this.#movedStart, this.#givenUpEnd), this.committedEnd);
  }

  /** Disks may evict the records below this offset. */
  get safeEnd(): Offset {
    return this.saved?.manifest.stableEnd ?? 0;
  }

  /** Returns the record that a replica has. Below the start of its log, it has those of the saved manifest. */
  recordAt(log: ReplicaLog, offset: Offset): GhostRecord | undefined {
    return log.at(offset) ?? (offset < log.startOffset ? this.saved?.log.at(offset) : undefined);
  }

  /** Records that tiering was switched off, which deletes what the disks may have evicted. */
  giveUpBelow(offset: Offset): void {
    this.#givenUpEnd = Math.max(this.#givenUpEnd, offset);
  }

  /** Records a request to delete everything below `beforeOffset`. From now on any log may start there. */
  deletionAsked(beforeOffset: Offset, askedMs = 0): void {
    this.#deletions.push({ beforeOffset, askedMs });
  }

  /** Returns when the request was sent that alone explains this start; otherwise 0. */
  deletionAskedMs(start: Offset): number {
    if (this.hasRetention || start <= this.#givenUpEnd) return 0;
    return this.#deletions.find(({ beforeOffset }) => beforeOffset >= start)?.askedMs ?? 0;
  }

  /** Takes the records of another partition as its past. */
  inherit({ manifest, log }: BucketCopy): void {
    for (let offset = manifest.start; offset < manifest.end; offset++) {
      const record = log.at(offset);
      if (record === undefined) this.#keyed.set(offset, { key: '', removableMs: 0 });
      else this.replicated(offset, record, 0);
    }
    [this.firstOffset, this.committedEnd, this.inheritedEnd] = [manifest.start, manifest.end, manifest.end];
    this.giveUpBelow(manifest.start);
  }

  /** Returns the past below `end` of a new partition that is still recovering from the bucket. */
  downloadedBelow(end: Offset): PartitionGhost {
    const downloaded = new PartitionGhost(this);
    const copy = this.uploaded;
    if (copy !== undefined)
      downloaded.inherit({ ...copy, manifest: { ...copy.manifest, end: Math.min(end, copy.manifest.end) } });
    return downloaded;
  }

  pastWithin({ start, end = Infinity }: { readonly start: Offset; readonly end?: Offset }): PastRecord[] {
    return [...this.past.values()].filter(({ offset }) => offset >= start && offset < end);
  }

  /** Returns the end of the records that were replicated before this true time. */
  endAt(timeMs: number): Offset {
    return ([...this.past.values()].findLast(({ atMs }) => atMs < timeMs)?.offset ?? -1) + 1;
  }

  /**
   * Records that retention or a requested deletion has moved the start of a log. A later start for any other reason is
   * a loss.
   */
  retained(startOffset: Offset): void {
    if (this.#isDeletable(startOffset) && startOffset > this.#movedStart) this.#movedStart = startOffset;
  }

  /** Returns whether the records below this offset are gone, or may go, also from the bucket. */
  mayDeleteBelow(offset: Offset): boolean {
    return offset <= Math.max(this.legalStart, this.firstOffset) || this.#isDeletable(offset);
  }

  #isDeletable(startOffset: Offset): boolean {
    if (this.isDispensable !== undefined)
      return this.pastWithin({ start: this.legalStart, end: startOffset }).every(this.isDispensable);
    return this.hasRetention || this.#deletions.some(({ beforeOffset }) => beforeOffset >= startOffset);
  }

  /** An uncleanly elected leader starts its epoch. Only the records that its log lacks are lost. */
  beginUncleanEpoch(
    leaderEpoch: LeaderEpoch,
    elected: ReplicaLog,
    others: Iterable<readonly [NodeId, ReplicaLog]>,
  ): void {
    this.uncleanEpoch = leaderEpoch;
    this.#regained.clear();
    if (elected.endOffset < this.committedEnd) this.lostEnd = Math.max(this.lostEnd, this.committedEnd);
    this.#elected = elected.copy();
    if (this.saved !== undefined) this.#elected.recall(this.saved.log, 0, elected.startOffset);
    for (const record of this.#elected.records()) this.#keeps(record);
    const known = this.witnessed.splice(0);
    this.trueHighWatermark = 0;
    for (const offset of known) {
      const value = this.valueAt(offset);
      const record = this.#elected.at(offset);
      const found = record?.value;
      const past = this.past.get(offset);
      // A producer that retries can write a record to the same offset under two leaders. The elected attempt remains.
      if (record !== undefined && past !== undefined && record.value === past.value && record.epoch !== past.epoch)
        this.past.set(offset, { ...record, offset, atMs: past.atMs });
      const isCompacted = this.compaction !== undefined && found === undefined && offset < elected.endOffset;
      if (value !== undefined && (found === value || isCompacted || offset < this.legalStart)) {
        this.witnessed.push(offset);
        this.trueHighWatermark = Math.max(this.trueHighWatermark, offset + 1);
        continue;
      }
      if (value !== undefined) this.#loses({ offset, value });
      for (const kind of ['acknowledged', 'consumed', 'committed', 'past'] as const) this[kind].delete(offset);
    }
    this.committedEnd = Math.min(this.committedEnd, this.trueHighWatermark);
    this.#recountKeys();
    const inOrder = [...this.#elected.records()].sort((left, right) => left.offset - right.offset);
    for (const { value } of outcomesOf(inOrder).undecided) this.torn.add(value);
    this.outdated.clear();
    for (const [brokerId, log] of others) {
      if (log === elected) continue;
      this.outdated.add(brokerId);
      for (const record of log.records()) this.appended(record);
    }
  }

  /**
   * The recovery of a quorum elects the longest log. If nothing was written since an unclean election, that log may still have
   * the lost records. They count again, and so does every record that was witnessed.
   */
  regain(elected: ReplicaLog): void {
    for (const record of elected.records()) {
      if (!this.isLostAt(record)) continue;
      this.#regained.add(placeOf(record));
      this.#keeps(record);
    }
  }

  /** Lost records replace no earlier ones of their keys, and a lost marker ends no transaction. */
  #recountKeys(): void {
    if (this.compaction === undefined) return;
    this.#lastOfKey.clear();
    this.#open.clear();
    for (const offset of this.#keyed.keys()) if (offset >= this.committedEnd) this.#keyed.delete(offset);
    for (const record of this.past.values()) this.#noteKey(record.offset, record, record.atMs);
  }

  /**
   * Records an append to any log. A record of an older epoch that the uncleanly elected leader did not have counts as
   * lost.
   */
  appended({ offset, epoch, value }: Omit<GhostRecord, 'key'> & { readonly offset: Offset }): void {
    if (this.#elected === undefined || this.#regained.has(placeOf({ offset, value }))) return;
    if (epoch < this.uncleanEpoch && this.#elected.at(offset)?.value !== value) this.#loses({ offset, value });
    else this.#keeps({ offset, value });
  }

  /** Returns whether an unclean election has lost the record. */
  isLost(value: string): boolean {
    return this.#lost.has(value);
  }

  /** Returns whether an unclean election has lost the record at this offset. It may still be at another one. */
  isLostAt(record: Witnessed): boolean {
    return this.#lostPlaces.has(placeOf(record));
  }

  #loses(record: Witnessed): void {
    this.#lost.add(record.value);
    this.#lostPlaces.add(placeOf(record));
  }

  #keeps(record: Witnessed): void {
    this.#lost.delete(record.value);
    this.#lostPlaces.delete(placeOf(record));
  }

  witness(kind: WitnessKind, { offset, value }: Witnessed): void {
    // The sender was a leader that did not know of the unclean election yet.
    if (this.isLost(value) || this.isLostAt({ offset, value })) return;
    const known = this.valueAt(offset);
    if (known === undefined) this.witnessed.push(offset);
    else if (known !== value) this.conflicts.push(`offset ${offset} was ${known}, ${kind} is ${value}`);
    this[kind].set(offset, value);
    this.trueHighWatermark = Math.max(this.trueHighWatermark, offset + 1);
  }

  /** Records that a record is replicated. Only then may compaction remove earlier ones of its key. */
  replicated(offset: Offset, record: GhostRecord, nowMs: number): void {
    this.witness('committed', { offset, value: record.value });
    this.past.set(offset, { ...record, offset, atMs: nowMs });
    this.#noteKey(offset, record, nowMs);
  }

  #noteKey(offset: Offset, record: GhostRecord, nowMs: number): void {
    const { transaction } = record;
    if (this.compaction === undefined) return;
    if (transaction === undefined) this.#keep(offset, record, nowMs);
    else if (transaction.outcome === undefined) {
      const open = this.#open.get(transaction.producerId) ?? new Map<Offset, GhostRecord>();
      this.#open.set(transaction.producerId, open.set(offset, record));
    } else {
      // Compaction removes the records of aborted transactions. A marker stays at least as long as a tombstone.
      for (const [at, each] of this.#open.get(transaction.producerId) ?? []) {
        if (transaction.outcome === 'commit') this.#keep(at, each, nowMs);
        else this.#keyed.set(at, { key: '', removableMs: nowMs });
      }
      this.#open.delete(transaction.producerId);
      this.#keyed.set(offset, { key: '', removableMs: nowMs, isRetained: true });
    }
  }

  #keep(offset: Offset, { key, value }: GhostRecord, nowMs: number): void {
    if (this.compaction === undefined || key === undefined) return;
    const removableMs = value === '' ? nowMs : Number.POSITIVE_INFINITY;
    this.#keyed.set(offset, { key, removableMs, isRetained: true });
    if (value === '' || this.compaction.keyIndex !== 'history')
      this.#lastOfKey.set(key, Math.max(offset, this.#lastOfKey.get(key) ?? 0));
  }

  /**
   * Returns whether compaction or the thinning of a queue may have removed the record at this offset. A queue also has
   * offsets that were replicated without a record, which `jobs/one-job-per-id` judges. So have the conflicts of a topic with
   * `key.index`, which `mixed/keys-are-linearizable` judges.
   */
  mayLack(offset: Offset, nowMs: number): boolean {
    if (this.isDispensable !== undefined) {
      const job = this.past.get(offset);
      return job === undefined ? offset < this.committedEnd : this.tierId === '' && this.isDispensable(job);
    }
    const record = this.#keyed.get(offset);
    if (record === undefined) return (this.compaction?.keyIndex ?? 'none') !== 'none' && offset < this.committedEnd;
    const retainedMs = record.isRetained ? (this.compaction?.tombstoneMs ?? Infinity) * (1 - CLOCK_TOLERANCE) : 0;
    return (this.#lastOfKey.get(record.key) ?? offset) > offset || nowMs >= record.removableMs + retainedMs;
  }

  /** Returns the offset of the last replicated record that replaces the earlier ones of its key. */
  lastOf(key: string): Offset | undefined {
    return this.#lastOfKey.get(key);
  }

  valueAt(offset: Offset): string | undefined {
    return this.committed.get(offset) ?? this.acknowledged.get(offset) ?? this.consumed.get(offset);
  }
}

function placeOf({ offset, value }: Witnessed): string {
  return `${offset} ${value}`;
}
