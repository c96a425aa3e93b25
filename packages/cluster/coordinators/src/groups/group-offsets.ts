import type { Offset, ProducerId } from '@moldau/base';
import { textBytes } from '@moldau/metadata';
import type { OffsetEntry } from './records.ts';

/** Heap that an offset takes beside its metadata. */
const OFFSET_BYTES = 400;
/** Metadata up to this length is no growth. It often has a number, and a consumer must not stop when that gains a digit. */
const SHORT_METADATA_LENGTH_MAX = 128;

/** Returns the bytes that a commit adds to a partition. @param oldBytes see {@link GroupOffsets.bytesAt} */
export function offsetGrowth(oldBytes: number, metadata: string): number {
  if (oldBytes > 0 && metadata.length <= SHORT_METADATA_LENGTH_MAX) return 0;
  return Math.max(0, offsetBytes(metadata) - oldBytes);
}

function offsetBytes(metadata: string): number {
  return OFFSET_BYTES + textBytes(metadata);
}

/** A partition by topic name, which is how offsets are stored. */
export interface NamedPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Records of a partition that are in the log but not replicated yet. */
interface Appended {
  /** Number of such records. */
  count: number;
  /** The last of them; null for a deletion. */
  last: OffsetEntry | null;
}

/** An offset that a transaction has written for a partition. */
interface Pending {
  /** Number of its records that are not replicated yet. */
  appended: number;
  /** The last replicated record. */
  last: { readonly entry: OffsetEntry; readonly recordOffset: Offset } | undefined;
}

interface Place extends NamedPartition {
  committed: OffsetEntry | undefined;
  /** Offset of the last record in the log that took effect. Later ones replace it, also if they deleted the offset. */
  recordOffset: Offset;
  appended: Appended | undefined;
  /** Offsets of open transactions by producer. Most places never have one. */
  pending: Map<ProducerId, Pending> | undefined;
  /** What it adds to {@link GroupOffsets.bytes}. */
  bytes: number;
}

/** The rule by which the offsets of a group expire, see {@link GroupOffsets.expired}. */
export type ExpiryRule =
  /** Counted from the time at which the group became empty, or from a later commit. */
  | { readonly kind: 'since'; readonly sinceMs: number }
  /** Counted from the commit. Topics that the members read do not expire. */
  | { readonly kind: 'unread'; readonly topics: ReadonlySet<string> }
  | { readonly kind: 'since-commit' }
  | { readonly kind: 'never' };

/**
 * The offsets of one group. Clients get only replicated offsets, which are final. Offsets that are only appended are
 * kept too, since they may still be replicated. Until then, their partitions do not expire.
 *
 * Offsets of a transaction are pending until it ends. The record with the highest offset in the log counts, also if an
 * earlier record's transaction commits after it. Compaction keeps the same record.
 */
export class GroupOffsets {
  readonly #topics = new Map<string, Map<number, Place>>();
  /** Places with an offset of the producer's open transaction. */
  readonly #transactions = new Map<ProducerId, Set<Place>>();
  #size = 0;
  #bytes = 0;
  #isTransactional = false;

  /**
   * Whether a transaction has written one of these offsets, whatever its outcome. Loading restores that for as long as
   * compaction keeps such a record.
   */
  get isTransactional(): boolean {
    return this.#isTransactional;
  }

  /** Number of partitions with a replicated, an appended or a pending offset. */
  get size(): number {
    return this.#size;
  }

  /** An estimate of the memory of all offsets. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the part of {@link bytes} that belongs to a partition: 0 if it has no offset. */
  bytesAt(topic: string, partition: number): number {
    return this.#topics.get(topic)?.get(partition)?.bytes ?? 0;
  }

  /** Whether any offset belongs to an open transaction. */
  get hasPending(): boolean {
    return this.#transactions.size > 0;
  }

  committed(topic: string, partition: number): OffsetEntry | undefined {
    return this.#topics.get(topic)?.get(partition)?.committed;
  }

  /** Returns the last offset outside of transactions, replicated or not, unless it is of an earlier topic of that name. */
  last({ topic, partition }: NamedPartition, topicId: string): OffsetEntry | undefined {
    const place = this.#topics.get(topic)?.get(partition);
    const entry = place?.appended === undefined ? place?.committed : (place.appended.last ?? undefined);
    return entry?.topicId === topicId || entry?.topicId === '' ? entry : undefined;
  }

  /** Returns the partitions with a replicated, an appended or a pending offset. */
  *places(): Iterable<NamedPartition> {
    for (const partitions of this.#topics.values()) yield* partitions.values();
  }

  /** Whether an offset in one of the topics waits for its replication or its transaction. */
  isChangingIn(topics: ReadonlySet<string>): boolean {
    return [...this.#topics].some(
      ([topic, places]) =>
        topics.has(topic) && [...places.values()].some((it) => (it.appended ?? it.pending) !== undefined),
    );
  }

  /** Whether an open transaction may still change the offset of the partition. */
  isPending(topic: string, partition: number): boolean {
    return this.#topics.get(topic)?.get(partition)?.pending !== undefined;
  }

  /** Returns the producers whose open transactions have offsets in the topic. */
  *pendingProducers(topic: string): Iterable<ProducerId> {
    for (const { pending } of this.#topics.get(topic)?.values() ?? []) yield* pending?.keys() ?? [];
  }

  has(topic: string, partition: number): boolean {
    return this.#topics.get(topic)?.has(partition) ?? false;
  }

  topics(): Iterable<string> {
    return this.#topics.keys();
  }

  /** Returns the partitions of the topic with a committed or a pending offset. */
  *partitionsOf(topic: string): Iterable<number> {
    for (const [partition, { committed, pending }] of this.#topics.get(topic) ?? []) {
      if (committed !== undefined || pending !== undefined) yield partition;
    }
  }

  /** Registers a record that was appended. {@link apply} follows for each record, in order. */
  append({ topic, partition }: NamedPartition, entry: OffsetEntry | null): void {
    const place = this.#place(topic, partition);
    place.appended ??= { count: 0, last: null };
    place.appended.count++;
    place.appended.last = entry;
    this.#changed(place);
  }

  /** Applies a record that is replicated or was read from the log. */
  apply({ topic, partition }: NamedPartition, entry: OffsetEntry | null, recordOffset: Offset): void {
    const place = this.#place(topic, partition);
    place.committed = entry ?? undefined;
    place.recordOffset = recordOffset;
    if (place.appended !== undefined && --place.appended.count === 0) place.appended = undefined;
    this.#changed(place);
  }

  /** Registers a record of a transaction that was appended. {@link applyPending} follows for each record, in order. */
  appendPending({ topic, partition }: NamedPartition, producerId: ProducerId): void {
    const place = this.#place(topic, partition);
    this.#pending(place, producerId).appended++;
    this.#changed(place);
  }

  /** Applies a record of a transaction that is replicated or was read from the log. */
  applyPending(
    { topic, partition }: NamedPartition,
    producerId: ProducerId,
    entry: OffsetEntry,
    recordOffset: Offset,
  ): void {
    const place = this.#place(topic, partition);
    const pending = this.#pending(place, producerId);
    this.#isTransactional = true;
    pending.last = { entry, recordOffset };
    pending.appended = Math.max(0, pending.appended - 1);
    this.#changed(place);
  }

  /**
   * Ends the producer's transaction. Records that follow its marker belong to the next one. Returns whether there are
   * such records.
   */
  endTransaction(producerId: ProducerId, outcome: 'abort' | 'commit'): boolean {
    for (const place of [...(this.#transactions.get(producerId) ?? [])]) {
      const pending = this.#pending(place, producerId);
      const { last } = pending;
      pending.last = undefined;
      if (outcome === 'commit' && last !== undefined && last.recordOffset > place.recordOffset) {
        place.committed = last.entry;
        place.recordOffset = last.recordOffset;
      }
      if (pending.appended === 0) this.#dropPending(place, producerId);
      this.#changed(place);
    }
    return this.#transactions.has(producerId);
  }

  /** Returns the offsets at the end of the log outside of transactions, including those that are not replicated yet. */
  *latest(): Iterable<NamedPartition & { readonly entry: OffsetEntry }> {
    for (const [topic, partitions] of this.#topics) {
      for (const [partition, { committed, appended }] of partitions) {
        const entry = appended === undefined ? committed : (appended.last ?? undefined);
        if (entry !== undefined) yield { topic, partition, entry };
      }
    }
  }

  /** Returns the partitions whose offsets have expired. */
  expired(rule: ExpiryRule, of: { readonly nowMs: number; readonly retentionMs: number }): NamedPartition[] {
    const found: NamedPartition[] = [];
    if (rule.kind === 'never') return found;
    for (const [topic, partitions] of this.#topics) {
      if (rule.kind === 'unread' && rule.topics.has(topic)) continue;
      for (const [partition, { committed, appended, pending }] of partitions) {
        if (committed === undefined || appended !== undefined || pending !== undefined) continue;
        const sinceMs = Math.max(committed.committedMs, rule.kind === 'since' ? rule.sinceMs : 0);
        const endsMs = committed.expiresMs ?? sinceMs + of.retentionMs;
        if (of.nowMs >= endsMs) found.push({ topic, partition });
      }
    }
    return found;
  }

  #place(topic: string, partition: number): Place {
    let partitions = this.#topics.get(topic);
    if (partitions === undefined) {
      partitions = new Map();
      this.#topics.set(topic, partitions);
    }
    let place = partitions.get(partition);
    if (place === undefined) {
      place = {
        topic,
        partition,
        committed: undefined,
        recordOffset: -1,
        appended: undefined,
        pending: undefined,
        bytes: 0,
      };
      partitions.set(partition, place);
      this.#size++;
    }
    return place;
  }

  #pending(place: Place, producerId: ProducerId): Pending {
    place.pending ??= new Map();
    let pending = place.pending.get(producerId);
    if (pending === undefined) {
      pending = { appended: 0, last: undefined };
      place.pending.set(producerId, pending);
      const places = this.#transactions.get(producerId) ?? new Set();
      this.#transactions.set(producerId, places.add(place));
    }
    return pending;
  }

  #dropPending(place: Place, producerId: ProducerId): void {
    place.pending?.delete(producerId);
    if (place.pending?.size === 0) place.pending = undefined;
    const places = this.#transactions.get(producerId);
    places?.delete(place);
    if (places?.size === 0) this.#transactions.delete(producerId);
  }

  /** Counts the place again, and drops it if it is empty. */
  #changed(place: Place): void {
    const { topic, partition, committed, appended, pending } = place;
    // An appended offset replaces the committed one in a moment. Those of transactions may stay beside it for long.
    let bytes = (committed ?? appended) === undefined ? 0 : offsetBytes((appended?.last ?? committed)?.metadata ?? '');
    for (const { last } of pending?.values() ?? []) bytes += offsetBytes(last?.entry.metadata ?? '');
    this.#bytes += bytes - place.bytes;
    place.bytes = bytes;
    if (bytes > 0) return;
    const partitions = this.#topics.get(topic);
    if (partitions?.delete(partition)) this.#size--;
    if (partitions?.size === 0) this.#topics.delete(topic);
  }
}
