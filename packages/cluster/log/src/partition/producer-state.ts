import {
  ByteReader,
  ByteWriter,
  type ErrorCode,
  MalformedBytesError,
  NO_PRODUCER_ID,
  type Offset,
  type ProducerEpoch,
  type ProducerId,
} from '@moldau/base';
import {
  type BatchHeader,
  type BatchProducer,
  batchEndOffset,
  type EndTransactionMarker,
  isControl,
  isProducerReset,
  isTransactional,
  type MarkedTransaction,
  RESET_PRODUCER_ID,
  sequenceAfter,
} from '@moldau/records';
import type { Rejection } from './log-host.ts';
import { type EndedTransaction, OpenTransactions } from './open-transactions.ts';

/** A batch that a producer may send again because the response was lost. */
interface RememberedBatch {
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
}

/** The end of a producer's last transaction. */
interface LastMarker {
  readonly coordinatorEpoch: number;
  readonly endOffset: Offset;
}

interface ProducerEntry {
  epoch: ProducerEpoch;
  /**
   * The time of the producer's last append by the age clock, from which its expiry is counted. With the timestamp of
   * the batch instead, a producer that replays old data would expire at once.
   */
  lastAppendMs: number;
  /** The producer's last {@link BATCHES_REMEMBERED} batches in its current epoch, oldest first. */
  batches: RememberedBatch[];
  /**
   * The base sequences of up to {@link EARLIER_BATCHES_MAX} batches right before `batches`, oldest first. They are kept
   * in memory only.
   */
  earlier: number[];
  /**
   * The producer's batch right before `batches`. If none of `batches` is replicated yet, this is the last one that is.
   * It is kept in memory only.
   */
  previous: RememberedBatch | undefined;
  marker: LastMarker | undefined;
}

/** A marker that a transaction coordinator wants to append, to commit or abort a producer's transaction. */
export interface TransactionEnd extends Pick<EndTransactionMarker, 'outcome' | 'coordinatorEpoch'> {
  readonly producer: Omit<BatchProducer, 'baseSequence'>;
  /**
   * Whether the marker has a higher producer epoch than the transaction's records (KIP-1228). False only for
   * coordinators that use the old protocol, in which both epochs are equal.
   */
  readonly raisesEpoch: boolean;
}

/** The state of one producer, for operators. */
export interface ProducerDescription {
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
  /** The sequence number of the producer's last record; -1 when it has sent nothing in this epoch. */
  readonly lastSequence: number;
  /** The time of the producer's last append, by the age clock that retention uses. */
  readonly lastAppendMs: number;
  /** The coordinator epoch in the producer's last transaction marker; -1 when none of its transactions has ended. */
  readonly coordinatorEpoch: number;
  /** First offset of the open transaction; -1 when there is none. */
  readonly transactionStart: Offset;
}

/**
 * Number of batches per producer whose offsets the log remembers. A producer has at most this many in flight
 * (KAFKA-5494). It retries an older batch only if the responses to it were lost repeatedly while later batches were
 * acknowledged.
 */
const BATCHES_REMEMBERED = 5;

/**
 * Number of batches per producer, before the last {@link BATCHES_REMEMBERED}, whose retry is still recognised as a
 * duplicate. Each time the response to a batch is lost, four later batches may overtake its retry.
 */
const EARLIER_BATCHES_MAX = 100;

/**
 * Maximum number of producers that a partition remembers. Each takes 300 bytes to 1.5 KB. The least recently active one
 * is forgotten first.
 */
const PRODUCERS_MAX = 20_000;

/**
 * Maximum number of open transactions per partition. It must be below {@link PRODUCERS_MAX}, because a producer with an
 * open transaction is never forgotten.
 */
export const TRANSACTIONS_MAX = 10_000;

/**
 * The placeholder for a base sequence that this log has forgotten. Batches from coordinators have it too, since they
 * have no sequence.
 */
const SEQUENCE_UNKNOWN = -1;

/**
 * The base offset that is returned for a duplicate batch when the log no longer remembers its first append's offset.
 */
const OFFSET_FORGOTTEN = -1;

export type SequenceVerdict =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'duplicate'; readonly baseOffset: Offset; readonly endOffset: Offset }
  | { readonly kind: 'rejected'; readonly code: ErrorCode; readonly message: string };

const ACCEPTED: SequenceVerdict = { kind: 'accepted' };

/**
 * State of the idempotent producers of a partition and of their transactions (KIP-98). Sequence numbers are contiguous
 * within a producer epoch, and wrap to 0 after 2^31 - 1. A batch that is sent again gets the offsets of its first append.
 *
 * A producer that this log may have forgotten continues with whatever sequence it has reached. A producer that never
 * wrote to this log must start at sequence 0: otherwise, after a failover, the second of two batches in flight could be
 * appended before the first.
 *
 * A client treats a duplicate as a success. So a batch is a duplicate only if a known batch has its first and its last
 * sequence. Any other batch with old sequences may or may not be in the log, and is rejected.
 */
export class ProducerState {
  /** The producers, in the order of their last appends. */
  #producers = new Map<ProducerId, ProducerEntry>();
  /** Highest id of a producer that was, or may have been, forgotten. Ids are never reused, so one number is enough. */
  #forgottenMax: ProducerId = NO_PRODUCER_ID;
  readonly #transactions = new OpenTransactions();
  /** Whether any producer has had a transaction marker in this log. */
  #hasMarkers = false;

  get count(): number {
    return this.#producers.size;
  }

  /** The time of the last append of the producer that expires first; Infinity when there are no producers. */
  get oldestAppendMs(): number {
    return this.#producers.values().next().value?.lastAppendMs ?? Number.POSITIVE_INFINITY;
  }

  get openTransactions(): { readonly producerId: ProducerId; readonly firstOffset: Offset }[] {
    return this.#transactions.open;
  }

  /** Whether the state may contain open transactions or markers. */
  get hasTransactions(): boolean {
    return this.#transactions.size > 0 || this.#hasMarkers;
  }

  /**
   * The lowest first offset of the transactions that are open or whose marker may still be truncated; Infinity if none.
   */
  get firstUnstable(): Offset {
    return this.#transactions.firstOffset;
  }

  /** Whether the producer has an open transaction in this epoch. Its next batches belong to it. */
  isInTransaction({ producerId, producerEpoch }: Pick<BatchHeader, 'producerId' | 'producerEpoch'>): boolean {
    const isOpen = this.#transactions.firstOffsetOf(producerId) !== undefined;
    return isOpen && this.#producers.get(producerId)?.epoch === producerEpoch;
  }

  /** Returns how many of a producer's last batches it certainly knows; Infinity if it cannot have forgotten any. */
  certainBatchCount(producerId: ProducerId, foreignIdEnd: ProducerId): number {
    if (producerId > this.#forgottenMax && producerId >= foreignIdEnd) return Number.POSITIVE_INFINITY;
    return this.#producers.get(producerId)?.batches.length ?? 0;
  }

  /** Returns the end offset of the producer's last marker; -1 when there is none. */
  lastMarkerEnd(producerId: ProducerId): Offset {
    return this.#producers.get(producerId)?.marker?.endOffset ?? -1;
  }

  /**
   * Returns the transaction that a marker at this offset would end; undefined when the producer has no open
   * transaction.
   */
  transactionToEnd(producerId: ProducerId, markerOffset: Offset): MarkedTransaction | undefined {
    const firstOffset = this.#transactions.firstOffsetOf(producerId);
    if (firstOffset === undefined) return undefined;
    return { firstOffset, stableOffset: Math.min(this.#transactions.firstOpenExcept(producerId), markerOffset + 1) };
  }

  describe(): ProducerDescription[] {
    const producers = [...this.#producers].filter(([id]) => id >= 0 && id !== RESET_PRODUCER_ID);
    return producers.map(([producerId, { epoch, batches, lastAppendMs, marker }]) => ({
      producerId,
      producerEpoch: epoch,
      lastSequence: batches.at(-1)?.lastSequence ?? -1,
      lastAppendMs,
      coordinatorEpoch: marker?.coordinatorEpoch ?? -1,
      transactionStart: this.#transactions.firstOffsetOf(producerId) ?? -1,
    }));
  }

  /**
   * Checks the sequence, epoch and transaction state of a batch's producer before the batch is appended. Changes
   * nothing.
   *
   * @param foreignIdEnd producers with lower ids may have begun their sequences in another cluster. Two of them may have
   * the same id, so the caller must compare the records of a duplicate
   */
  check(header: BatchHeader, foreignIdEnd: ProducerId = 0): SequenceVerdict {
    if (header.producerId === NO_PRODUCER_ID || isControl(header)) return ACCEPTED;
    const verdict = this.#checkProducer(header, foreignIdEnd);
    const copied = header.producerId < foreignIdEnd && verdict.kind !== 'duplicate' && this.#mirroredBatch(header);
    if (copied) return duplicateOf(copied);
    if (verdict.kind !== 'accepted' || (this.#transactions.size === 0 && !isTransactional(header))) return verdict;
    const isOpen = this.#transactions.firstOffsetOf(header.producerId) !== undefined;
    if (isOpen && !isTransactional(header))
      return reject('INVALID_TXN_STATE', header, 'has an open transaction: end it before other batches are sent');
    if (isOpen || this.#transactions.size < TRANSACTIONS_MAX) return ACCEPTED;
    const fault = `cannot begin a transaction: this partition has ${TRANSACTIONS_MAX} open ones; try again`;
    return reject('NOT_ENOUGH_REPLICAS', header, fault);
  }

  /** Checks a transaction marker before it is appended. Returns why it is rejected, or undefined. Changes nothing. */
  checkEnd({ producer, coordinatorEpoch, raisesEpoch }: TransactionEnd): Rejection | undefined {
    const { producerId, producerEpoch } = producer;
    const known = this.#producers.get(producerId);
    if (known === undefined) return undefined;
    const rejected = (code: ErrorCode, fault: string): Rejection => {
      return {
        kind: 'rejected',
        code,
        message: `a marker of producer ${producerId}, epoch ${producerEpoch}, ${fault}`,
      };
    };
    // Reject a repeated marker if the producer has begun its next transaction, which the marker must not end. A
    // repeated marker has the producer epoch that its first copy has set.
    const isLate = raisesEpoch && producerEpoch === known.epoch && this.isInTransaction(producer);
    if (producerEpoch < known.epoch || isLate)
      return rejected('INVALID_PRODUCER_EPOCH', `came after epoch ${known.epoch} had begun`);
    const newestEpoch = known.marker?.coordinatorEpoch ?? -1;
    if (coordinatorEpoch >= newestEpoch) return undefined;
    return rejected(
      'TRANSACTION_COORDINATOR_FENCED',
      `has the old coordinator epoch ${coordinatorEpoch}; the newest is ${newestEpoch}`,
    );
  }

  /** Forgets that a batch from before a producer reset has these sequences, because it has other records. */
  forgetMirrored(header: BatchHeader): void {
    const entry = this.#producers.get(mirroredId(header.producerId));
    const same = this.#mirroredBatch(header);
    if (entry !== undefined) entry.batches = entry.batches.filter((batch) => batch !== same);
  }

  #mirroredBatch(header: BatchHeader): RememberedBatch | undefined {
    const entry = this.#producers.get(mirroredId(header.producerId));
    // The failover has aborted the transactions that were open.
    return entry?.epoch === header.producerEpoch && !isTransactional(header) ? sameBatch(entry, header) : undefined;
  }

  #checkProducer(header: BatchHeader, foreignIdEnd: ProducerId): SequenceVerdict {
    const entry = this.#producers.get(header.producerId);
    // Check only the epoch of a batch without a sequence. Coordinators write such batches as part of a transaction.
    const hasSequence = header.baseSequence >= 0;
    if (!hasSequence && header.producerEpoch >= (entry?.epoch ?? 0)) return ACCEPTED;
    if (entry === undefined) {
      if (header.baseSequence === 0 || header.producerId <= this.#forgottenMax) return ACCEPTED;
      // A transaction cannot continue in another cluster.
      if (header.producerId < foreignIdEnd && !isTransactional(header)) return ACCEPTED;
      return reject(
        'OUT_OF_ORDER_SEQUENCE_NUMBER',
        header,
        'is out of order; a producer that is new to a partition must start at sequence 0',
      );
    }
    if (header.producerEpoch < entry.epoch) {
      return reject('INVALID_PRODUCER_EPOCH', header, `is fenced; the producer has the newer epoch ${entry.epoch}`);
    }
    if (header.producerEpoch > entry.epoch) {
      if (header.baseSequence === 0) return ACCEPTED;
      return reject('OUT_OF_ORDER_SEQUENCE_NUMBER', header, 'must start its new epoch at sequence 0');
    }
    return checkSequence(entry, header);
  }

  /**
   * Records a batch that is in the log, with its final offsets.
   *
   * @param marker the marker in a control batch
   */
  apply(header: BatchHeader, nowMs: number, marker?: EndTransactionMarker): void {
    if (header.producerId === NO_PRODUCER_ID) return;
    if (isControl(header)) {
      if (isProducerReset(header)) this.#reset(header);
      if (marker !== undefined) this.#end(header, marker, nowMs);
      return;
    }
    const known = this.#producers.get(header.producerId);
    // Drop the producer's earlier batches if this one does not follow them. The leader may have forgotten the producer
    // while this replica still knows it, and after such a gap the earlier batches cannot be used to detect duplicates.
    const continues = known?.epoch === header.producerEpoch && nextSequence(known) === header.baseSequence;
    const batch = {
      baseSequence: header.baseSequence,
      lastSequence: sequenceAfter(header.baseSequence, header.lastOffsetDelta),
      baseOffset: header.baseOffset,
      endOffset: batchEndOffset(header),
    };
    if (isTransactional(header)) this.#transactions.observe(header.producerId, header.baseOffset);
    const { producerId, producerEpoch: epoch } = header;
    if (!continues) {
      const marker = known?.marker;
      this.#put(producerId, { epoch, lastAppendMs: nowMs, batches: [batch], earlier: [], previous: undefined, marker });
      return;
    }
    // Change the producer's entry in place. With many partitions, a new entry for each batch would live long enough to
    // reach the garbage collector's old generation.
    remember(known, batch);
    known.lastAppendMs = nowMs;
    if (this.#producers.size > 1) this.#put(producerId, known);
  }

  /** Called when the high watermark has risen. */
  replicated(highWatermark: Offset): void {
    this.#transactions.replicated(highWatermark);
  }

  /**
   * Applies a marker, which ends the producer's transaction. If the marker raises the producer's epoch, the next
   * sequence is 0. Producers with the older protocol keep their epoch and continue their sequence, which this log may
   * have forgotten.
   */
  #end(header: BatchHeader, { coordinatorEpoch }: EndTransactionMarker, nowMs: number): void {
    const { producerId, producerEpoch, baseOffset } = header;
    const endOffset = batchEndOffset(header);
    const known = this.#producers.get(producerId);
    const batches = known?.epoch === producerEpoch ? known.batches : [];
    if (known === undefined && producerId <= this.#forgottenMax)
      batches.push({ baseSequence: SEQUENCE_UNKNOWN, lastSequence: SEQUENCE_UNKNOWN, baseOffset, endOffset });
    this.#transactions.end(producerId, baseOffset);
    this.#hasMarkers = true;
    const marker = { coordinatorEpoch, endOffset };
    const { earlier = [], previous } = known?.epoch === producerEpoch ? known : {};
    this.#put(producerId, { epoch: producerEpoch, lastAppendMs: nowMs, batches, earlier, previous, marker });
  }

  /**
   * Applies a control batch that resets the producers: their last batches move to their {@link mirroredId}. That batch is
   * then remembered like a marker, so that its truncation is noticed.
   */
  #reset({ baseOffset }: BatchHeader): void {
    for (const { producerId } of this.#transactions.open) this.#transactions.end(producerId, baseOffset);
    const before = this.#producers;
    before.delete(RESET_PRODUCER_ID);
    this.#producers = new Map();
    for (const [id, entry] of before)
      if (entry.batches.length > 0) this.#put(id < 0 ? id : mirroredId(id), { ...entry, marker: undefined });
  }

  #put(producerId: ProducerId, entry: ProducerEntry): void {
    this.#producers.delete(producerId);
    this.#producers.set(producerId, entry);
    if (this.#producers.size > PRODUCERS_MAX) this.#forgetOldest();
  }

  /**
   * Whether the producer state includes batches that end above `offset`. A truncation to `offset` must then rebuild it.
   */
  reachesBeyond(offset: Offset): boolean {
    for (const { batches, marker } of this.#producers.values()) {
      if (Math.max(batches.at(-1)?.endOffset ?? 0, marker?.endOffset ?? 0) > offset) return true;
    }
    return (this.#transactions.ended.at(-1)?.markerOffset ?? -1) >= offset;
  }

  /**
   * Returns the end offsets of each producer's last batch, and of its last marker if that is later. Only those that end
   * at or below `below` are considered.
   */
  lastEnds(below: Offset): Set<Offset> {
    const ends = new Set<Offset>();
    for (const { batches, marker } of this.#producers.values()) {
      const last = batches.findLast(({ endOffset }) => endOffset <= below);
      if (last !== undefined) ends.add(last.endOffset);
      if (marker !== undefined && marker.endOffset <= below && marker.endOffset > (last?.endOffset ?? 0))
        ends.add(marker.endOffset);
    }
    return ends;
  }

  /** Returns the end offsets of all batches whose retry would be answered with their offsets. */
  rememberedEnds(): Set<Offset> {
    return new Set([...this.#producers.values()].flatMap(({ batches }) => batches.map(({ endOffset }) => endOffset)));
  }

  /**
   * Sets the last append of every producer to `nowMs`. This is needed for a state from another broker, whose clock
   * differs.
   */
  setLastAppendTimes(nowMs: number): void {
    for (const entry of this.#producers.values()) entry.lastAppendMs = nowMs;
  }

  expire(nowMs: number, expiryMs: number): void {
    for (const [producerId, entry] of this.#producers) {
      // If the clock has gone back, reset the times of all producers. Later entries may lie in the future too, and
      // would delay the expiry of others.
      if (entry.lastAppendMs > nowMs) {
        this.setLastAppendTimes(nowMs);
        return;
      }
      if (nowMs - entry.lastAppendMs < expiryMs) return;
      if (this.#transactions.firstOffsetOf(producerId) === undefined) this.#forget(producerId);
    }
  }

  clear(): void {
    this.#producers.clear();
    this.#transactions.clear();
    this.#hasMarkers = false;
    this.#forgottenMax = NO_PRODUCER_ID;
  }

  /**
   * Rolls the producer state back to the start offset of a truncated log. The caller must then apply the log's batches
   * again. A producer counts as forgotten if the truncation has removed all its known batches, and it has sent earlier
   * ones. Returns the highest id of a producer that a further truncation could leave in that position.
   */
  rewind(log: { readonly startOffset: Offset; readonly endOffset: Offset }): ProducerId {
    let droppedMax: ProducerId = NO_PRODUCER_ID;
    for (const [producerId, { previous, batches }] of this.#producers) {
      const oldest = previous ?? batches[0];
      if (oldest === undefined || oldest.baseSequence === 0) continue;
      if (oldest.endOffset > log.endOffset) this.#forget(producerId);
      else if (oldest.endOffset > log.startOffset && producerId !== RESET_PRODUCER_ID)
        droppedMax = Math.max(droppedMax, producerId);
    }
    this.replaceWith(this.encode(log.startOffset));
    return droppedMax;
  }

  /**
   * Called when the producer state of older batches is lost. From then on, any unknown producer up to this id counts
   * as forgotten.
   */
  markHistoryLost(producerIdMax: ProducerId = Number.MAX_SAFE_INTEGER): void {
    this.#forgottenMax = Math.max(this.#forgottenMax, producerIdMax);
  }

  /**
   * Encodes the state, limited to batches that end at or below `below`.
   *
   *     i64  highest id of a forgotten producer
   *     u32  number of producers, in the order of the last append; each:
   *          i64 producer id or {@link mirroredId}, i16 epoch, i64 last append ms, i8 number of batches; each:
   *          i32 base sequence, i32 last sequence, i64 base offset, i64 end offset
   *     only if there were transactions:
   *     u32  number of their producers; each:
   *          i64 producer id, i32 coordinator epoch and i64 end offset of the last marker (-1: none), i64 first offset of the
   *          open transaction (-1: none)
   *     u32  number of ended transactions whose marker may still be truncated; each: i64 first offset, i64 offset of the marker
   */
  encode(below: Offset = Number.POSITIVE_INFINITY): Uint8Array<ArrayBuffer> {
    const entries: (ProducerEntry & { readonly producerId: ProducerId; readonly transactionStart: Offset })[] = [];
    for (const [producerId, entry] of this.#producers) {
      const batches = entry.batches.filter(({ endOffset }) => endOffset <= below);
      const { previous } = entry;
      if (batches.length === 0 && previous !== undefined && previous.endOffset <= below) batches.push(previous);
      const marker = (entry.marker?.endOffset ?? 0) <= below ? entry.marker : undefined;
      const firstOffset = this.#transactions.firstOffsetOf(producerId) ?? -1;
      const transactionStart = firstOffset < below ? firstOffset : -1;
      // Skip a producer that has no state below `below`.
      if (batches.length === 0 && marker === undefined && transactionStart < 0) continue;
      entries.push({ ...entry, producerId, batches, marker, transactionStart });
    }
    const writer = new ByteWriter(12 + entries.length * 64).int64(this.#forgottenMax).uint32(entries.length);
    for (const { producerId, epoch, lastAppendMs, batches } of entries) {
      writer.int64(producerId).int16(epoch).int64(lastAppendMs).int8(batches.length);
      for (const { baseSequence, lastSequence, baseOffset, endOffset } of batches) {
        writer.int32(baseSequence).int32(lastSequence).int64(baseOffset).int64(endOffset);
      }
    }
    const transactional = entries.filter(
      ({ marker, transactionStart }) => marker !== undefined || transactionStart >= 0,
    );
    const ended = this.#transactions.ended.filter(({ markerOffset }) => markerOffset < below);
    if (transactional.length === 0 && ended.length === 0) return writer.finish();
    writer.uint32(transactional.length);
    for (const { producerId, marker, transactionStart } of transactional) {
      writer
        .int64(producerId)
        .int32(marker?.coordinatorEpoch ?? -1)
        .int64(marker?.endOffset ?? -1);
      writer.int64(transactionStart);
    }
    writer.uint32(ended.length);
    for (const { firstOffset, markerOffset } of ended) writer.int64(firstOffset).int64(markerOffset);
    return writer.finish();
  }

  /** @throws MalformedBytesError; the state is then unchanged */
  replaceWith(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    const forgottenMax = reader.int64();
    const producers = new Map<ProducerId, ProducerEntry>();
    const count = countOf(reader, PRODUCERS_MAX);
    for (let index = 0; index < count; index++) {
      const producerId = reader.int64();
      const entry: ProducerEntry = {
        epoch: reader.int16(),
        lastAppendMs: reader.int64(),
        batches: [],
        earlier: [],
        previous: undefined,
        marker: undefined,
      };
      const batchCount = reader.int8();
      if (batchCount < 0 || batchCount > BATCHES_REMEMBERED)
        throw new MalformedBytesError(`invalid batch count ${batchCount}`);
      for (let each = 0; each < batchCount; each++) entry.batches.push(readBatch(reader));
      producers.set(producerId, entry);
    }
    const hasMarkers = reader.remaining > 0;
    const { open, ended } = reader.remaining > 0 ? readTransactions(reader, producers) : { open: [], ended: [] };
    if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} extra bytes after the producers`);
    this.#producers = producers;
    this.#forgottenMax = forgottenMax;
    this.#transactions.replaceWith(open, ended);
    this.#hasMarkers = hasMarkers;
  }

  #forgetOldest(): void {
    for (const producerId of this.#producers.keys()) {
      if (this.#transactions.firstOffsetOf(producerId) !== undefined) continue;
      this.#forget(producerId);
      return;
    }
  }

  #forget(producerId: ProducerId): void {
    this.#producers.delete(producerId);
    if (producerId !== RESET_PRODUCER_ID) this.#forgottenMax = Math.max(this.#forgottenMax, producerId);
  }
}

/** {@link ProducerState.encode} of an empty state. */
export const NO_PRODUCERS: Uint8Array = new ProducerState().encode();

/** Returns the encoded state of a log that has forgotten all producers up to this id. */
export function forgottenProducers(producerIdMax: ProducerId): Uint8Array {
  return new ByteWriter(12).int64(producerIdMax).uint32(0).finish();
}

function remember(entry: ProducerEntry, batch: RememberedBatch): void {
  const { batches, earlier } = entry;
  const forgotten = batches.length < BATCHES_REMEMBERED ? undefined : batches.shift();
  if (forgotten === undefined) {
    // Use `concat`, because `push` would reserve memory for 16 more entries.
    entry.batches = batches.concat(batch);
    return;
  }
  batches.push(batch);
  entry.previous = forgotten;
  earlier.push(forgotten.baseSequence);
  if (earlier.length > EARLIER_BATCHES_MAX) earlier.shift();
}

function checkSequence(entry: ProducerEntry, header: BatchHeader): SequenceVerdict {
  // Test for the expected sequence before looking for a duplicate: sequences wrap, so an old batch may have had it too.
  const expected = nextSequence(entry);
  if (header.baseSequence === expected) return ACCEPTED;
  const same = sameBatch(entry, header);
  if (same !== undefined) return duplicateOf(same);
  if (entry.batches.at(-1)?.baseSequence === SEQUENCE_UNKNOWN) return ACCEPTED;
  const [oldest] = entry.batches;
  const index = entry.earlier.lastIndexOf(header.baseSequence);
  const following = entry.earlier[index + 1] ?? oldest?.baseSequence;
  if (
    oldest !== undefined &&
    index >= 0 &&
    following === sequenceAfter(header.baseSequence, header.lastOffsetDelta + 1)
  )
    return { kind: 'duplicate', baseOffset: OFFSET_FORGOTTEN, endOffset: oldest.baseOffset };
  return reject('OUT_OF_ORDER_SEQUENCE_NUMBER', header, `is out of order; the next sequence must be ${expected}`);
}

function sameBatch({ batches }: ProducerEntry, header: BatchHeader): RememberedBatch | undefined {
  const last = sequenceAfter(header.baseSequence, header.lastOffsetDelta);
  return batches.findLast(
    ({ baseSequence, lastSequence }) => baseSequence === header.baseSequence && lastSequence === last,
  );
}

function duplicateOf({ baseOffset, endOffset }: RememberedBatch): SequenceVerdict {
  return { kind: 'duplicate', baseOffset, endOffset };
}

/**
 * Returns the key of a producer from before a producer reset. No batch has such an id, so the entry constrains nobody. It
 * recognises retries, and is saved and expires like any other.
 */
function mirroredId(producerId: ProducerId): ProducerId {
  return NO_PRODUCER_ID - 1 - producerId;
}

function nextSequence({ batches }: ProducerEntry): number {
  const newest = batches.at(-1);
  return newest === undefined ? 0 : sequenceAfter(newest.lastSequence, 1);
}

function reject(code: ErrorCode, header: BatchHeader, fault: string): SequenceVerdict {
  const sender = `producer ${header.producerId}, epoch ${header.producerEpoch}, sequence ${header.baseSequence}`;
  return { kind: 'rejected', code, message: `${sender} ${fault}` };
}

/** @throws MalformedBytesError */
function countOf(reader: ByteReader, max: number): number {
  const count = reader.uint32();
  if (count > max) throw new MalformedBytesError(`too many producers in one partition: ${count}`);
  return count;
}

/**
 * Reads the transactions of an encoded producer state, and adds each producer's last marker to its entry.
 *
 * @throws MalformedBytesError
 */
function readTransactions(
  reader: ByteReader,
  producers: Map<ProducerId, ProducerEntry>,
): { readonly open: [ProducerId, Offset][]; readonly ended: EndedTransaction[] } {
  const open: [ProducerId, Offset][] = [];
  for (let left = countOf(reader, PRODUCERS_MAX); left > 0; left--) {
    const producerId = reader.int64();
    const marker = { coordinatorEpoch: reader.int32(), endOffset: reader.int64() };
    const transactionStart = reader.int64();
    const entry = producers.get(producerId);
    if (entry === undefined)
      throw new MalformedBytesError(`producer ${producerId} has a transaction, but no entry in the producer state`);
    if (marker.endOffset >= 0) entry.marker = marker;
    if (transactionStart >= 0) open.push([producerId, transactionStart]);
  }
  const ended: EndedTransaction[] = [];
  for (let left = reader.uint32(); left > 0; left--)
    ended.push({ firstOffset: reader.int64(), markerOffset: reader.int64() });
  return { open, ended };
}

function readBatch(reader: ByteReader): RememberedBatch {
  return {
    baseSequence: reader.int32(),
    lastSequence: reader.int32(),
    baseOffset: reader.int64(),
    endOffset: reader.int64(),
  };
}
