import {
  assert,
  DiskError,
  isMissing,
  type LeaderEpoch,
  type Offset,
  type ProducerId,
  RequestError,
} from '@moldau/base';
import {
  type BatchAt,
  type BatchHeader,
  batchEndOffset,
  isControl,
  markerBatch,
  markerIn,
  type RecordBatches,
  recordBatches,
  splitBatches,
} from '@moldau/records';
import type { CompactionTarget } from '../compaction/compaction-target.ts';
import { type CompactionPlan, compactionPlan } from '../compaction/plan.ts';
import { type EpochEntry, EpochHistory } from '../epoch-history.ts';
import type { LogNumber, PartitionFrame, ReplicaName } from '../journal/partition-frames.ts';
import type { LogConfig } from '../log-config.ts';
import type { Departure, Freeze } from '../move/departure.ts';
import type { LogPrefix, RefillTarget } from '../refill/refill-types.ts';
import { type AbortedTransaction, abortedBy } from '../segment/aborted-transactions.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { OpenSegments } from '../segment/open-segments.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore, WriteJob } from '../segment/segment-store.ts';
import { assignBatches, copyIfOversized, endOf, followerFault, leaderRejection } from './append-checks.ts';
import { type Extension, extended } from './extension.ts';
import type { AppendFrame, LogHost } from './log-host.ts';
import { LogOffsets } from './log-offsets.ts';
import type {
  AppendResult,
  LogBeginnings,
  LogBounds,
  LogCapture,
  LogEpochs,
  LogParts,
  LogReplay,
  ReadResult,
} from './log-types.ts';
import { mirroredRejection, mirroredRuns } from './mirrored-batches.ts';
import { NO_PRODUCERS, type ProducerDescription, ProducerState, type TransactionEnd } from './producer-state.ts';
import { rebuildProducers } from './rebuild-producers.ts';
import { RecentAborts } from './recent-aborts.ts';
import { RecordTally, STRETCH_BYTES } from './record-tally.ts';
import { expiredBelow, expiryMs } from './retention.ts';
import {
  findTimestamp,
  type ReadableLog,
  readSegments,
  type SegmentBatches,
  type SegmentDamage,
} from './segment-reads.ts';
import { type SharedCapture, type SharedPart, sharedUntilMs } from './sharing.ts';
import type { ReplicaState, StateFiles } from './state-files.ts';
import { memoryOf, type ReadLimits, Tail } from './tail.ts';
import type { FoundByTimestamp } from './timestamps.ts';

/** Size of one read of {@link PartitionLog.verify}. */
const VERIFY_BYTES = 1024 * 1024;

/**
 * Bytes of batches after which a new state file is written. Recovery reads up to this much of the segments to rebuild
 * the producer state.
 */
const STATE_INTERVAL_BYTES = 4 * 1024 * 1024;

const KEEP_ALL: LogBounds = { evictableEnd: 0, cleanableEnd: 0 };

/**
 * The log of one replica. Appends are synchronous and visible at once. The next flush writes small appends to the
 * journal and large ones directly to the last segment. A later write or a checkpoint copies the journaled ones
 * to the segments, or to the shared file while they are few. One owner changes the log, and makes no other change while a truncation or reset is not durable
 * yet.
 */
export class PartitionLog {
  readonly name: ReplicaName;
  /** These four change when the log moves to another data directory. */
  number: LogNumber;
  directory: string;
  #host: LogHost;
  #segments: SegmentStore;
  #departure: Departure | undefined;
  #isTruncating = false;
  readonly #stateFiles: StateFiles;
  readonly #tail = new Tail();
  readonly #epochs = new EpochHistory();
  readonly #producers = new ProducerState();
  #aborts: RecentAborts;
  /** Limit of the last stable offset while the producer state is rebuilt. */
  #stableMax: Offset = Number.POSITIVE_INFINITY;
  #config: LogConfig;
  #bounds: LogBounds | undefined;
  readonly #at: LogOffsets;
  #compactedEnd: Offset;
  #compactableEnd: Offset | undefined;
  #damagedAt: Offset | undefined;
  /** The records before the damage are valid, as far as they have been read. */
  #isIntactBefore: boolean;
  #truncationPoint: Offset | undefined;
  #isReset = false;
  /** The running checkpoint cuts or removes segments. */
  #isTruncatingFiles = false;
  /** Producer state of the last reset. The batches in this log do not contain it. */
  #resetState: ReplicaState | undefined;
  /** Producer state at the log start, after a truncation has left no other file that knows the deleted batches. */
  #startState: ReplicaState | undefined;
  /** The next checkpoint must visit the files, even if it has no batches for them. */
  #areFilesBehind: boolean;
  /** The tail holds these batches too, since reads do not use the shared file. */
  #shared: SharedPart | undefined;
  /** Appends that have not been passed to the journal yet. */
  #pending: AppendFrame[] = [];
  #pendingBytes = 0;
  #backlogBytes = 0;
  /** What background writes have added to the last segment. The next direct write or checkpoint names it. */
  #unrecorded: Extension | undefined;
  /** Bytes of batches since the last state file. */
  #bytesSinceState: number;
  /** Number of truncations and resets. A read that spans one must be repeated. */
  #generation = 0;
  /** Number of replacements of segments by compaction or a refill. */
  #replacedCount = 0;
  #isClosed = false;
  readonly #tally = new RecordTally();

  constructor(host: LogHost, parts: LogParts, config: LogConfig, beginnings: LogBeginnings) {
    this.#host = host;
    this.number = parts.number;
    this.name = parts.name;
    this.directory = parts.directory;
    this.#segments = parts.segments;
    this.#stateFiles = parts.stateFiles;
    this.#config = config;
    this.#at = new LogOffsets(beginnings);
    this.#tally.forget(this.#at.start, this.#at.end);
    this.#damagedAt = beginnings.damagedAt;
    this.#isIntactBefore = beginnings.isIntactBefore;
    this.#bytesSinceState = beginnings.bytesSinceState;
    this.#compactedEnd = beginnings.compactedEnd;
    this.#aborts = new RecentAborts(beginnings.aborted, beginnings.abortedEnd);
    this.#epochs.replaceWith(beginnings.epochs);
    if (beginnings.producers !== undefined) this.#producers.replaceWith(beginnings.producers);
    this.#areFilesBehind = beginnings.areFilesBehind;
    host.changed(this);
  }

  get startOffset(): Offset {
    return this.#at.start;
  }

  /** Log end offset: the offset of the next append. */
  get endOffset(): Offset {
    return this.#at.end;
  }

  /** Everything below this offset survives a loss of power. */
  get flushedEnd(): Offset {
    return this.#at.flushed;
  }

  /** Highest log start offset that survives a loss of power. */
  get flushedStart(): Offset {
    return this.#at.flushedStart;
  }

  get highWatermark(): Offset {
    return this.#at.highWatermark;
  }

  /**
   * All transactions with records below this offset have ended, and their markers are replicated. Equals the high
   * watermark when no transaction is open.
   */
  get lastStableOffset(): Offset {
    const { highWatermark, start } = this.#at;
    return Math.max(start, Math.min(highWatermark, this.#producers.firstUnstable, this.#stableMax));
  }

  /** The offset at which durable records are lost or damaged; undefined for an undamaged log. */
  get damagedAt(): Offset | undefined {
    return this.#damagedAt;
  }

  /** Compaction has removed the superseded records below this offset. */
  get compactedEnd(): Offset {
    return this.#compactedEnd;
  }

  /** Whether the disk is nearly full. Appends are then rejected until space is free. */
  get isFull(): boolean {
    return this.#host.isFull;
  }

  /** Time of the age clock. */
  get ageNowMs(): number {
    return this.#host.ageClock.nowMs();
  }

  get config(): LogConfig {
    return this.#config;
  }

  /** Size of all batches, including those that are not in segments yet. */
  get sizeBytes(): number {
    return this.#segments.sizeBytes + this.unwrittenBytes;
  }

  /** Memory of the tail: its batches and the overhead of each append. */
  get memoryBytes(): number {
    return this.#tail.bytes;
  }

  /** A {@link read} from this offset on is answered from memory. */
  get memoryStart(): Offset {
    return this.#tail.startOffset ?? this.#at.end;
  }

  get unwrittenBytes(): number {
    return this.#tail.sizeFrom(this.#at.written).bytes;
  }

  get segmentCount(): number {
    return this.#segments.segments.length;
  }

  get producerCount(): number {
    return this.#producers.count;
  }

  /** See {@link RecordTally.count}. */
  get recordCount(): ReturnType<RecordTally['count']> {
    return this.#tally.count(this.#at.start, this.#at.end);
  }

  /** Reads some of the batches that {@link recordCount} does not know. @throws as {@link read} does */
  async countMore(): Promise<void> {
    const stretch = this.#tally.firstUnread;
    if (stretch === undefined) return;
    const { parts, release } = await this.read(stretch.start, {
      maxBytes: STRETCH_BYTES,
      end: stretch.end,
      minOneBatch: true,
    });
    this.#tally.read(
      stretch,
      parts.flatMap((part) => splitBatches(part).map(({ header }) => header)),
    );
    release();
  }

  /** The open transactions, by first offset. */
  get openTransactions(): readonly { readonly producerId: ProducerId; readonly firstOffset: Offset }[] {
    return this.#producers.openTransactions;
  }

  /** Number of aborted transactions whose markers are in the log, or were before a truncation that no checkpoint has applied. */
  get abortedTransactionCount(): number {
    const saved = this.#segments.segments.reduce((sum, { abortedCount }) => sum + abortedCount, 0);
    return saved + this.#aborts.unsaved().length;
  }

  /** Whether the log contains traces of transactions. Older programs cannot read its files then. */
  get hasTransactions(): boolean {
    return this.#producers.hasTransactions || this.abortedTransactionCount > 0;
  }

  /** The producers that this log remembers. */
  get producers(): readonly ProducerDescription[] {
    return this.#producers.describe();
  }

  /** Leader epochs of the log. Replicas compare them to find where their logs diverge. */
  get epochs(): LogEpochs {
    return {
      latest: this.#epochs.latest,
      entries: this.#epochs.entries,
      endOffsetFor: (epoch) => this.#epochs.endOffsetFor(epoch, this.#at.end),
    };
  }

  /** Applies a change of the topic's configs. */
  setConfig(config: LogConfig): void {
    this.#config = config;
    this.#host.changed(this);
  }

  /** Undefined unless the log is tiered. */
  get bounds(): LogBounds | undefined {
    return this.#bounds ?? (this.#config.isTiered ? KEEP_ALL : undefined);
  }

  /** Bounds make the log tiered, even before its config says so. Undefined leaves it to the config. */
  setBounds(bounds: LogBounds | undefined): void {
    const before = this.#bounds;
    this.#bounds = bounds;
    if (bounds?.evictableEnd !== before?.evictableEnd && !this.#isClosed) this.#host.changed(this);
  }

  /** Compactions that begin from now on end at or below this offset. Undefined lifts the limit. */
  limitCompaction(end: Offset | undefined): void {
    this.#compactableEnd = end;
  }

  /** Returns at most the size of the batches from this offset on. Of a segment that begins before it, only those in memory count. */
  bytesFrom(offset: Offset): number {
    const later = this.#segments.segments.filter(({ baseOffset }) => baseOffset >= offset);
    const unwritten = this.#tail.sizeFrom(Math.max(offset, this.#at.written)).bytes;
    const stored = later.reduce((sum, { sizeBytes }) => sum + sizeBytes, unwritten);
    return Math.max(stored, this.#tail.sizeFrom(offset).bytes);
  }

  /** Begins a leader epoch of this replica at the log end. */
  beginEpoch(epoch: LeaderEpoch): void {
    assert(!this.#isClosed, 'an epoch begins in an open log');
    if (epoch === this.#epochs.latest) return;
    this.#epochs.begin(epoch, this.#at.end);
    this.#journal({ kind: 'epoch', log: this.number, epoch, startOffset: this.#at.end });
  }

  /**
   * Appends batches whose headers and checksums the caller has checked. Writes their offsets and epoch into the bytes,
   * which belong to the log from then on. Batches of an idempotent producer must be appended one at a time.
   *
   * @param leaderEpoch the epoch of the last {@link beginEpoch}
   */
  appendAsLeader({ bytes, batches }: RecordBatches, leaderEpoch: LeaderEpoch): AppendResult {
    assert(leaderEpoch === this.#epochs.latest, 'a leader appends in its own epoch', { leaderEpoch });
    const state = { isClosed: this.#isClosed, damagedAt: this.#damagedAt, endOffset: this.#at.end };
    const rejection = this.#host.rejection() ?? leaderRejection(bytes, batches, state);
    if (rejection !== undefined) return rejection;
    const baseOffset = this.#at.end;
    for (const { header } of batches) {
      const verdict = this.#producers.check(header);
      if (verdict.kind !== 'accepted') return verdict;
    }
    const own = copyIfOversized(bytes);
    const assigned = assignBatches(own, batches, { baseOffset, leaderEpoch });
    const nextOffset = endOf(assigned, baseOffset);
    this.#append(own, assigned);
    assert(this.#at.end === nextOffset, 'the log ends after the appended batches');
    return { kind: 'appended', baseOffset, endOffset: nextOffset };
  }

  /**
   * Appends batches of another cluster at their own offsets, with this leader's epoch. Gaps are allowed, and sequences
   * are not checked. The caller has checked the headers and checksums.
   */
  appendMirrored(records: RecordBatches, leaderEpoch: LeaderEpoch): AppendResult {
    assert(leaderEpoch === this.#epochs.latest, 'a leader appends in its own epoch', { leaderEpoch });
    const baseOffset = this.#at.end;
    const producers = this.#producers;
    const state = { isClosed: this.#isClosed, damagedAt: this.#damagedAt, endOffset: baseOffset, producers };
    const rejection =
      this.#host.rejection() ?? leaderRejection(records.bytes, [], state) ?? mirroredRejection(records.batches, state);
    if (rejection !== undefined) return rejection;
    for (const { bytes, batches } of mirroredRuns(records, { leaderEpoch, producers, checksum: this.#host.checksum }))
      this.#append(copyIfOversized(bytes), batches);
    return { kind: 'appended', baseOffset, endOffset: this.#at.end };
  }

  /** Whether the state of its producer lets the batch be appended now. False for a duplicate and after a gap. */
  isNextOfProducer(header: BatchHeader): boolean {
    return this.#producers.check(header).kind === 'accepted';
  }

  /** Whether the transactional batch would be the first one of a transaction here. */
  beginsTransaction(header: BatchHeader): boolean {
    return !this.#producers.isInTransaction(header) && this.isNextOfProducer(header);
  }

  /** Returns the end offset of the producer's last marker; -1 when there is none. It changes when a transaction ends. */
  lastMarkerEnd(producerId: ProducerId): Offset {
    return this.#producers.lastMarkerEnd(producerId);
  }

  /**
   * Appends the marker that ends a producer's transaction. A marker without an open transaction does no harm.
   */
  endTransaction(end: TransactionEnd, leaderEpoch: LeaderEpoch): AppendResult {
    const rejection = this.#producers.checkEnd(end);
    if (rejection !== undefined) return rejection;
    const { outcome, coordinatorEpoch, producer } = end;
    const transaction = this.#producers.transactionToEnd(producer.producerId, this.#at.end);
    const { ageClock, checksum } = this.#host;
    const batch = markerBatch({ outcome, coordinatorEpoch, transaction }, producer, ageClock.nowMs(), checksum);
    return this.appendAsLeader(recordBatches(batch), leaderEpoch);
  }

  /**
   * Appends a leader's batches unchanged, with their offsets and epochs. Gaps are allowed.
   *
   * @throws RequestError KAFKA_STORAGE_ERROR when the disk rejects appends; CORRUPT_MESSAGE when the batches do not
   *   continue the log
   */
  appendAsFollower({ bytes, batches }: RecordBatches): { endOffset: Offset } {
    const rejection = this.#host.rejection();
    if (rejection !== undefined) throw new RequestError(rejection.code, rejection.message);
    const fault = followerFault(batches, { offset: this.#at.end, epoch: this.#epochs.epochAt(this.#at.end - 1) });
    if (fault !== undefined) throw new RequestError('CORRUPT_MESSAGE', fault);
    if (batches.length > 0) this.#append(copyIfOversized(bytes), batches);
    return { endOffset: this.#at.end };
  }

  /** Raises the high watermark. Ignores a lower offset, which comes from an older message. */
  setHighWatermark(offset: Offset): void {
    assert(offset <= this.#at.end, 'the high watermark lies within the log', { offset, end: this.#at.end });
    if (offset <= this.#at.highWatermark) return;
    this.#at.highWatermark = offset;
    this.#producers.replicated(offset);
    this.#host.changed(this);
  }

  /**
   * Raises the log start offset. Records below it can no longer be read, and the next checkpoint deletes segments that
   * end below it. Set the high watermark first.
   */
  advanceStartOffset(offset: Offset): void {
    if (offset <= this.#at.start) return;
    const { highWatermark } = this.#at;
    assert(offset <= highWatermark, 'nothing above the high watermark is deleted', { offset, highWatermark });
    this.#at.start = offset;
    this.#tally.keep(this.#at.start, this.#at.end);
    this.setHighWatermark(offset);
    this.#epochs.advanceStart(offset);
    this.#journal({ kind: 'start', log: this.number, startOffset: offset });
    this.#host.flushSoon(this);
  }

  /**
   * Returns whole batches, starting with the one that contains or follows `from`. Answers synchronously from memory;
   * otherwise reads the segments and checks each batch's checksum. May return fewer batches than the limits allow; the
   * next read starts at `nextOffset`.
   *
   * @throws RequestError OFFSET_OUT_OF_RANGE, or KAFKA_STORAGE_ERROR when the records are damaged
   */
  read(from: Offset, limits: ReadLimits): ReadResult | Promise<ReadResult> {
    this.#checkRange(from);
    if (from < this.memoryStart)
      return limits.withAborted === true ? this.#readWithAborted(from, limits) : this.#readOn(from, limits);
    const result = this.#tail.read(from, limits);
    return limits.withAborted === true ? { ...result, aborted: this.#recentAborts(from, result) } : result;
  }

  /**
   * Truncates the log to this offset, or to the start of the batch that contains it, together with its epochs and
   * producer state. Durable when resolved.
   *
   * @throws RequestError when the log was deleted or closed while its segments were read: the journal must not get a
   *   frame after that of the deletion
   */
  async truncateTo(offset: Offset): Promise<void> {
    assert(offset >= this.#at.start, 'a log is truncated at or above its start', { offset, start: this.#at.start });
    if (offset >= this.#at.end) return;
    while (this.#departure?.freeze !== undefined) await this.#departure.freeze.ended;
    this.#isTruncating = true;
    try {
      const bound = this.#tail.boundary(offset) ?? (await this.#orFail(this.#segments.boundary(offset)));
      this.#checkChangeable();
      this.#reportDamage(this.#segments.takeDamage());
      // The log start offset may lie within a batch. When that batch goes, the log is empty and keeps its start.
      const boundary = Math.max(bound, this.#at.start);
      // Transactions whose markers are cut are open again. They are unknown until the producer state is rebuilt.
      const stableMax = boundary < this.#at.highWatermark ? this.#at.start : this.lastStableOffset;
      this.#truncateMemory(boundary);
      this.#journal({ kind: 'truncate', log: this.number, durableEnd: this.#at.flushed, endOffset: boundary });
      const durable = this.#host.durable();
      if (this.#producers.reachesBeyond(boundary)) {
        this.#stableMax = stableMax;
        this.#keepStartState();
        await Promise.all([this.#rebuildUnlessDamaged(), durable]);
        this.#stableMax = Number.POSITIVE_INFINITY;
        this.#host.changed(this);
      }
      await durable;
    } finally {
      this.#isTruncating = false;
    }
  }

  /**
   * Truncates the log before the damage, so that the rest can be fetched again. Empties the log when it is unknown what
   * else is damaged. Only for a follower that cannot be elected. Durable when resolved. The log stays damaged if more
   * damage is found meanwhile.
   */
  async dropDamage(): Promise<void> {
    const damagedAt = this.#damagedAt;
    if (damagedAt === undefined || !this.#isIntactBefore) return this.resetTo(0, [], NO_PRODUCERS);
    const end = Math.max(damagedAt, this.#at.start);
    if (end < this.#at.end) await this.truncateTo(end);
    else {
      // The files may still contain the damaged batches after this offset.
      this.#truncationPoint = Math.min(this.#truncationPoint ?? end, end);
      this.#filesFallBehind();
    }
    if (this.#damagedAt === damagedAt) this.#damagedAt = undefined;
    this.#host.changed(this);
  }

  /**
   * Empties the log and starts it at this offset, because the leader's log begins after the end of this one, or because
   * this log is damaged. Durable when resolved.
   */
  async resetTo(offset: Offset, epochs: readonly EpochEntry[], producers: Uint8Array): Promise<void> {
    this.#checkChangeable();
    this.#producers.replaceWith(producers);
    this.#producers.setLastAppendTimes(this.#host.ageClock.nowMs());
    this.#epochs.replaceWith(epochs);
    this.#generation++;
    this.#host.released(this.#tail.clear());
    this.#stateFiles.truncateTo(-1);
    this.#isReset = true;
    this.#resetState = { offset, producers: this.#producers.encode() };
    this.#startState = undefined;
    this.#truncationPoint = undefined;
    this.#bytesSinceState = Infinity;
    this.#damagedAt = undefined;
    this.#isIntactBefore = true;
    this.#compactedEnd = 0;
    this.#aborts = new RecentAborts([], offset);
    this.#at.reset(offset);
    this.#tally.forget(this.#at.start, this.#at.end);
    this.#journal({ kind: 'reset', log: this.number, offset, epochs, producers: this.#producers.encode() });
    while (this.#departure?.freeze !== undefined) await this.#departure.freeze.ended;
    await this.#host.durable();
  }

  /**
   * Returns the producer state for a follower that starts at this offset. It must not include later batches: if such a
   * batch never reached the follower, the follower would answer a retry of it as a duplicate, and the record would be
   * lost.
   */
  producerSnapshot(below: Offset): Uint8Array {
    return this.#producers.encode(below);
  }

  /** Highest timestamp of all records; -1 when the log is empty or no record has a timestamp. */
  get maxTimestamp(): number {
    return Math.max(this.#tail.maxTimestamp, ...this.#segments.segments.map(({ maxTimestamp }) => maxTimestamp));
  }

  /**
   * Finds the first record at or after `fromOffset` whose timestamp is at or above `timestampMs`. undefined when there
   * is none.
   *
   * @throws RequestError KAFKA_STORAGE_ERROR when the records that may match are damaged
   */
  async offsetForTimestamp(timestampMs: number, fromOffset: Offset = 0): Promise<FoundByTimestamp | undefined> {
    for (;;) {
      this.#checkOpen();
      const generation = this.#generation;
      const log = this.#readable();
      const query = { timestampMs, fromOffset: Math.max(fromOffset, this.#at.start) };
      const found = await this.#orFail(findTimestamp(log, query));
      if (generation !== this.#generation || query.fromOffset < this.#at.start || found?.kind === 'changed') continue;
      if (found?.kind === 'damaged') throw this.#damaged(found);
      if (found !== undefined) return found;
      // A checkpoint may have moved batches from memory to the segments during the search. Then search again.
      const isMoved = this.#at.written > log.writtenEnd && this.memoryStart > log.writtenEnd;
      if (!isMoved)
        return this.#tail.findTimestamp({ timestampMs, fromOffset: Math.max(query.fromOffset, log.writtenEnd) });
    }
  }

  /** Returns the start offset that this retention would leave. It deletes nothing from `end` or the high watermark on. */
  retainedFrom(retention: Pick<LogConfig, 'retentionMs' | 'retentionBytes'>, end: Offset = this.#at.end): Offset {
    const limits = {
      nowMs: this.#host.ageClock.nowMs(),
      endOffset: Math.min(end, this.#at.highWatermark),
      writtenEnd: this.#at.written,
      unwrittenBytes: this.unwrittenBytes,
    };
    return Math.max(expiredBelow(this.#segments.segments, retention, limits) ?? 0, this.#at.start);
  }

  /** Moves the log start offset past expired segments, within the {@link bounds}. */
  applyRetention(): void {
    const nowMs = this.#host.ageClock.nowMs();
    const isClamped = this.#segments.clampFutureTimes(nowMs);
    this.advanceStartOffset(this.retainedFrom(this.#config, this.bounds?.evictableEnd));
    const { producerCount } = this;
    this.#producers.expire(nowMs, this.#host.producerExpiryMs);
    if (isClamped || this.producerCount < producerCount) this.#host.changed(this);
    if (this.#shared === undefined) return;
    // A time in the future, after a step back of the clock, would delay the segment.
    if (this.#shared.sinceMs > nowMs || this.sharedUntilMs(nowMs) <= nowMs) this.#host.sharedTooLong(this);
  }

  // The following members are for the data directory only.

  get isClosed(): boolean {
    return this.#isClosed;
  }

  isIn(host: LogHost): boolean {
    return host === this.#host;
  }

  /** Begins or ends a move to another directory. Returns the segments, which no compaction changes meanwhile. */
  depart(departure: Departure | undefined): SegmentStore {
    this.#departure = departure;
    return this.#segments;
  }

  /**
   * Lets the next checkpoint write all batches to the segments, and keeps other writes off them until {@link thaw}.
   * Returns false during a truncation.
   */
  freeze(freeze: Freeze): boolean {
    if (this.#departure === undefined || this.#isTruncating) return false;
    this.#departure.freeze = freeze;
    this.#filesFallBehind();
    return true;
  }

  thaw(): void {
    if (this.#departure?.freeze === undefined) return;
    this.#departure.freeze = undefined;
    // The other directory's journal may still write these batches. The tail frees none that a reader has not released.
    this.#tail.read(this.#at.written, { maxBytes: Number.POSITIVE_INFINITY, end: this.#at.end, minOneBatch: true });
    this.#host.flushSoon(this);
  }

  /** Continues in another directory, which has the same files and frames. Running reads end in the old files. */
  relocate(host: LogHost, to: Pick<LogParts, 'number' | 'directory'> & { readonly openSegments: OpenSegments }): void {
    this.#host = host;
    this.number = to.number;
    this.directory = to.directory;
    this.#segments = this.#segments.copyAt(to.openSegments, to.directory);
    this.#stateFiles.relocate(to.directory);
    const chunks = this.#tail.from(0).map(({ bytes, endOffset }) => [bytes.length, endOffset] as const);
    for (const [bytes, endOffset] of chunks) host.replayed(this, bytes, endOffset <= this.#at.written);
    host.changed(this);
  }

  /** Whether the log has a directory. It gets one with its first file. */
  get hasFiles(): boolean {
    return this.#segments.hasDirectory;
  }

  /** Time of the age clock before which {@link applyRetention} has no more work, unless the log changes. */
  get retentionDueMs(): number {
    const producersMs = this.#producers.oldestAppendMs + this.#host.producerExpiryMs;
    const sharedMs = this.#shared === undefined ? Number.POSITIVE_INFINITY : this.sharedUntilMs(this.#shared.sinceMs);
    const { segments } = this.#segments;
    const isHeld = (segments[1]?.baseOffset ?? this.#at.written) > (this.bounds?.evictableEnd ?? Infinity);
    return Math.min(isHeld ? Infinity : expiryMs(segments, this.#config), producersMs, sharedMs);
  }

  /** Whether the last checkpoint left batches of this log in the shared file. */
  get isSharing(): boolean {
    return this.#shared !== undefined;
  }

  /** Memory of the batches that are in the shared file. */
  get sharedMemoryBytes(): number {
    const endOffset = this.#shared?.endOffset ?? -1;
    return this.unwrittenChunks.reduce((sum, chunk) => sum + (chunk.endOffset <= endOffset ? memoryOf(chunk) : 0), 0);
  }

  /** The appends that no segment holds yet. */
  get unwrittenChunks(): readonly Chunk[] {
    return this.#tail.from(this.#at.written);
  }

  /**
   * Returns the memory that the log would keep if a checkpoint left its batches in the shared file; 0 when it has none,
   * or must write its own files. Only appends are shared, and only those that would neither close a segment nor make one
   * expire.
   */
  memoryToShare(nowMs: number): number {
    const isPlain = !this.#areFilesBehind && this.#damagedAt === undefined && !this.#isClosed;
    if (!isPlain || this.#bytesSinceState >= STATE_INTERVAL_BYTES) return 0;
    const { bytes, memory } = this.#tail.sizeFrom(this.#at.written);
    if (memory === 0 || memory > this.#host.sharedLogBytesMax) return 0;
    const { segmentBytesMax, retentionBytes } = this.#config;
    if (retentionBytes >= 0 && bytes >= retentionBytes) return 0;
    if (this.segmentCount === 0) return bytes <= segmentBytesMax ? memory : 0;
    const segment = this.#segments.segmentWithRoom(this.unwrittenChunks, { limits: this.#config, nowMs });
    return segment === undefined ? 0 : memory;
  }

  /** Returns the age-clock time at which the unwritten batches must go to a segment. */
  sharedUntilMs(nowMs: number): number {
    const [first] = this.unwrittenChunks;
    return first === undefined ? Number.POSITIVE_INFINITY : sharedUntilMs(this.#config, first, this.#shared, nowMs);
  }

  /** Captures the appends since the last checkpoint for the shared file, in place of {@link capture}. */
  share(nowMs: number): SharedCapture {
    const { written, captured, end } = this.#at;
    assert(!this.#areFilesBehind && captured === written, 'the files of a log in the shared file are current');
    const chunks = this.#tail.from(this.#shared?.endOffset ?? written);
    const sinceMs = Math.min(this.#shared?.sinceMs ?? nowMs, nowMs);
    // Retention has not seen yet when the log must leave the file.
    if (sinceMs !== this.#shared?.sinceMs) this.#host.expiryChanged(this);
    this.#shared = { endOffset: end, sinceMs };
    this.#backlogBytes = 0;
    this.#dropBelow(written);
    return { endOffset: end, sinceMs, segmentsEnd: written, chunks };
  }

  /** Whether the log is to be compacted, and has closed segments with records that no compaction has covered. */
  get hasUncompactedSegments(): boolean {
    if (this.#config.compaction === undefined || this.#isClosed) return false;
    return (this.#segments.segments.at(-1)?.baseOffset ?? 0) > Math.max(this.#at.start, this.#compactedEnd);
  }

  /** Returns what the next compaction would do; undefined when the log is not compacted, or damaged, or its segments are to be cut. */
  planCompaction(): CompactionPlan | undefined {
    const { compaction } = this.#config;
    if (compaction === undefined || this.#damagedAt !== undefined || this.#isClosed) return undefined;
    if (this.#departure !== undefined) return undefined;
    // A closed segment could become the last one and grow.
    if (this.#isReset || this.#isTruncatingFiles || this.#truncationPoint !== undefined) return undefined;
    const { segments } = this.#segments;
    const stableEnd = Math.min(this.#stableEnd, this.#compactableEnd ?? Infinity);
    const log = { segments, startOffset: this.#at.start, stableEnd, compactedEnd: this.#compactedEnd };
    return compactionPlan(log, compaction, this.#host.ageClock.nowMs());
  }

  /** Opens the log for one compaction. */
  openForCompaction(): CompactionTarget {
    const generation = this.#generation;
    const bound = (): Offset => this.bounds?.cleanableEnd ?? Infinity;
    const cleanableEnd = bound();
    return {
      cleanableEnd,
      directory: this.directory,
      segments: this.#segments,
      segmentBytesMax: this.#config.segmentBytesMax,
      producerEnds: this.#producers.lastEnds(this.#stableEnd),
      isCurrent: () =>
        generation === this.#generation &&
        this.#damagedAt === undefined &&
        this.#departure === undefined &&
        bound() >= cleanableEnd,
      isEpochRight: (header) => {
        const lastOffset = batchEndOffset(header) - 1;
        return lastOffset < this.#at.start || header.leaderEpoch === this.#epochs.epochAt(lastOffset);
      },
      beginsEpoch: ({ baseOffset }) =>
        this.#epochs.epochAt(baseOffset) > Math.max(0, this.#epochs.epochAt(baseOffset - 1)),
      endsEvicted: (batch, header) =>
        this.bounds !== undefined && (markerIn(batch, header)?.transaction?.firstOffset ?? Infinity) < this.#at.start,
      abortedIn: (segment) => this.#abortedIn(segment),
      damaged: (offset) => this.#reportDamage(offset),
      replace: (sources, compacted) => this.#replace(sources, compacted),
      compactedTo: (endOffset) => {
        this.#compactedEnd = endOffset;
        this.#filesFallBehind();
      },
    };
  }

  /** Opens the log for one refill; undefined until a checkpoint has cut its segments, and removed those below its start. */
  openForRefill(): RefillTarget | undefined {
    const [generation, segments, { start, written }] = [this.#generation, this.#segments, this.#at];
    const [first, second] = segments.segments;
    const isTrimmed = first === undefined ? start <= written : start < (second?.baseOffset ?? written);
    const isCurrent = (): boolean =>
      generation === this.#generation && start === this.#at.start && this.#damagedAt === undefined && !this.#departure;
    if (this.#isReset || this.#isTruncatingFiles || this.#truncationPoint !== undefined || this.#isTruncating)
      return undefined;
    if (!isTrimmed || this.#isClosed || !isCurrent()) return undefined;
    return {
      segments,
      writtenEnd: written,
      isCurrent: () => isCurrent() && !this.#isTruncating,
      prepend: (prefix) => this.#prepend(prefix),
    };
  }

  /**
   * Reads all segments up to the first damaged batch. Damage is reported as by any other read.
   *
   * @param shouldContinue gets the size of each read; the reading ends when it returns false
   */
  async verify(shouldContinue: (bytes: number) => Promise<boolean>): Promise<void> {
    let from: Offset = 0;
    for (;;) {
      from = Math.max(from, this.#at.start);
      if (this.#isClosed || this.#damagedAt !== undefined || from >= this.#at.written) return;
      const { bytes, nextOffset } = await this.#verifyFrom(from);
      const isEnd = nextOffset === from && this.#at.start <= from;
      if (isEnd || !(await shouldContinue(bytes))) return;
      from = nextOffset;
    }
  }

  /**
   * Repairs the files that can be rebuilt from the batches: indexes and state files.
   *
   * @param alone runs work while no checkpoint writes. Each call must be short, since appends may have to wait for the
   *   next checkpoint.
   */
  async repair(withoutCheckpoint: (work: () => Promise<void>) => Promise<void>): Promise<void> {
    for (const segment of [...this.#segments.segments]) await withoutCheckpoint(() => this.#repairIndex(segment));
    await withoutCheckpoint(() => this.#repairStates());
  }

  /**
   * Lets the next checkpoint write all batches to the segments and save the producer state, unless a file has it already.
   *
   * @param unlessBelowBytes nothing is done if a start can rebuild the state from fewer bytes of batches than this
   */
  askForState(unlessBelowBytes = 0): void {
    const readableFrom = Math.max(this.#at.start, this.#segments.segments[0]?.baseOffset ?? this.#at.written);
    if (this.#bytesSinceState < unlessBelowBytes && this.#stateFiles.newestOffset >= readableFrom) return;
    if (this.isStateBehind) this.#stateFallsBehind();
  }

  /** Whether no file has the producer state as of the log end. */
  get isStateBehind(): boolean {
    return this.#bytesSinceState > 0 || this.#stateFiles.newestOffset !== this.#at.end;
  }

  /** Bytes appended since the last flush began. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** Bytes appended since a checkpoint or another write to the segments last took this log's appends, including truncated ones. */
  get backlogBytes(): number {
    return this.#backlogBytes;
  }

  /** Adds the pending appends to the journal's next flush. */
  journalAppends(): void {
    for (const frame of this.#pending) this.#host.put(frame);
    const freeze = this.#departure?.freeze;
    if (freeze !== undefined) for (const frame of this.#pending) freeze.frames.push(frame);
    this.#pending = [];
    this.#pendingBytes = 0;
  }

  /**
   * Writes the pending appends, and earlier ones that no segment has, directly to the last segment during the journal's
   * next flush. Must not be called during a checkpoint. Returns false when the segment cannot take them now.
   */
  writeDirectly(): boolean {
    if (!this.#mayExtend) return false;
    const { captured, end: endOffset, flushed: durableEnd } = this.#at;
    const chunks = this.#tail.from(captured);
    const job = this.#writeJob();
    const segment = this.#segments.segmentWithRoom(chunks, job);
    if (segment === undefined) return false;
    const { positionBytes, sizeBytes, crc, maxTimestamp } = extended(
      segment,
      this.#unrecorded,
      chunks,
      this.#host.checksum,
    );
    const savedBytes = this.#pendingBytes;
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#backlogBytes = 0;
    this.#unrecorded = undefined;
    this.#at.captured = endOffset;
    this.#host.put(
      {
        kind: 'written',
        log: this.number,
        durableEnd,
        endOffset,
        segment: segment.baseOffset,
        positionBytes,
        sizeBytes,
        crc,
        maxTimestamp,
        epochs: this.#epochs.entries,
      },
      {
        write: () => this.#segments.extend(segment, 'journal', chunks, job),
        durable: () => this.#extended(chunks, savedBytes),
      },
    );
    return true;
  }

  /**
   * Copies the oldest flushed appends that no segment has to the last one, and syncs it. No frame names them, so a recovery
   * cuts them and takes them from the journal. Must not be called during a checkpoint, and the next one must wait for it.
   * Returns undefined when the segment cannot take them now.
   *
   * @param bytesMax size after which no more appends are taken
   */
  writeInBackground(bytesMax: number): Promise<void> | undefined {
    if (!this.#mayExtend) return undefined;
    const chunks = this.#tail.within({ from: this.#at.captured, to: this.#at.flushed }, bytesMax);
    const job = this.#writeJob();
    const segment = this.#segments.segmentWithRoom(chunks, job);
    const last = chunks.at(-1);
    if (segment === undefined || last === undefined) return undefined;
    this.#unrecorded = extended(segment, this.#unrecorded, chunks, this.#host.checksum);
    this.#at.captured = last.endOffset;
    this.#backlogBytes = this.#tail.from(last.endOffset).reduce((sum, chunk) => sum + chunk.bytes.length, 0);
    return this.#segments.extend(segment, 'checkpoint', chunks, job).then(() => this.#extended(chunks, 0));
  }

  /** Called when a flush starts that covers all frames so far. */
  flushStarts(): void {
    if (this.#departure?.freeze?.isHeld !== true) this.#at.flushStarts();
  }

  /**
   * Called when that flush has ended. Marks what it covered as durable, except what was truncated meanwhile. Returns
   * whether this changed anything.
   */
  flushEnds(): boolean {
    return this.#at.flushEnds();
  }

  /** Drops the oldest chunk of the tail if the segments hold it. Returns the freed bytes. */
  dropOldest(): number {
    return this.#tail.dropOldest(this.#at.written);
  }

  /** Whether {@link capture} would return changes. */
  get hasChangesForFiles(): boolean {
    return this.#isStateDue || this.#areFilesBehind || this.#at.captured !== this.#at.end;
  }

  /**
   * Captures all changes since the last checkpoint; undefined when the files need none. The next capture must wait for
   * the {@link write} of this one.
   */
  capture(): LogCapture | undefined {
    if (!this.hasChangesForFiles) return undefined;
    this.#departure?.freeze?.frames.splice(0);
    const states: ReplicaState[] = this.#isReset && this.#resetState !== undefined ? [this.#resetState] : [];
    if (this.#isStateDue) {
      states.push({ offset: this.#at.end, producers: this.#producers.encode() });
      this.#bytesSinceState = 0;
    }
    const job = {
      startOffset: this.#at.start,
      endOffset: this.#at.end,
      truncationPoint: this.#truncationPoint,
      chunks: this.#tail.from(this.#at.captured),
      aborted: this.#aborts.unsaved(),
      limits: this.#config,
      nowMs: this.#host.ageClock.nowMs(),
    };
    const capture = { isReset: this.#isReset, job, states, resetState: this.#resetState, wasSharing: this.isSharing };
    this.#shared = undefined;
    this.#areFilesBehind = false;
    this.#isTruncatingFiles = this.#isReset || this.#truncationPoint !== undefined;
    this.#isReset = false;
    this.#truncationPoint = undefined;
    this.#backlogBytes = 0;
    this.#unrecorded = undefined;
    this.#at.captured = this.#at.end;
    return capture;
  }

  /**
   * Writes the captured changes to the files. Synced when resolved. Later changes wait for the next checkpoint. This
   * includes truncations, since the files may follow a truncation only after its frame is durable.
   */
  async write(capture: LogCapture): Promise<void> {
    if (capture.job.chunks.length > 0 || capture.states.length > 0) await this.#segments.makeDirectory();
    if (this.hasFiles) await this.#writeFiles(capture);
    this.#isTruncatingFiles = false;
    this.#at.written = this.#at.captured;
    if (capture.wasSharing) this.#dropBelow(this.#at.written);
    this.#aborts.saved(this.#at.captured, this.memoryStart);
    this.#host.changed(this);
  }

  /** Descriptions of the segments for the checkpoint file. */
  segmentFacts(): readonly SegmentFacts[] {
    return this.#segments.facts();
  }

  /**
   * Recovery: applies the durable changes that the shared file and the journal add to the segments. After a truncation the log may end
   * after its last batch. The log start offset may lie in records that only the journal holds.
   */
  replay({ operations, startOffset, end, shared }: LogReplay): void {
    this.#shared = shared;
    for (const operation of operations) {
      if (operation.kind === 'epoch') this.#epochs.begin(operation.epoch, operation.startOffset);
      else {
        // A view would keep the whole file of the journal in memory.
        this.#take(copyIfOversized(operation.batches), splitBatches(operation.batches));
        this.#host.replayed(this, operation.batches.length, operation.endOffset <= (shared?.endOffset ?? -1));
      }
    }
    this.#at.recovered(startOffset, end);
    this.#tally.forget(this.#at.start, this.#at.end);
    this.#epochs.advanceStart(this.#at.start);
  }

  /**
   * Recovery: marks the log as damaged, because the directory has lost durable data and it is unknown which logs are
   * affected.
   */
  markPossiblyDamaged(): void {
    this.#damagedAt ??= this.#at.end;
    this.#isIntactBefore = false;
    this.#filesFallBehind();
  }

  /** Closes the files of the segments. */
  async closeFiles(): Promise<void> {
    for (const segment of this.#segments.segments) await this.#segments.closeFile(segment);
  }

  /** Closes the log, because it is deleted or its directory is closed. Running reads fail. */
  close(): void {
    this.#isClosed = true;
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#generation++;
    this.#host.released(this.#tail.clear());
    // Other objects may keep a reference to the log for some time, and this state can take megabytes.
    this.#producers.clear();
    this.#resetState = undefined;
    this.#startState = undefined;
    this.#host.changed(this);
  }

  /**
   * Whether the last segment may grow before the next checkpoint. It may not while a write runs, or when that checkpoint
   * must change its end first, or take the log out of the shared file.
   */
  get #mayExtend(): boolean {
    if (this.#departure?.freeze !== undefined) return false;
    const isSettled = this.#at.captured === this.#at.written && this.#truncationPoint === undefined && !this.#isReset;
    return isSettled && !this.isSharing && this.#damagedAt === undefined && !this.#isClosed;
  }

  #writeJob(): WriteJob {
    return { limits: this.#config, nowMs: this.#host.ageClock.nowMs() };
  }

  #extended(chunks: readonly Chunk[], savedBytes: number): void {
    // This is below the end of the chunks if the log was truncated meanwhile: the next checkpoint then cuts the segment.
    this.#at.written = this.#at.captured;
    this.#filesFallBehind();
    this.#host.written(chunks, savedBytes);
  }

  async #writeFiles(capture: LogCapture): Promise<void> {
    if (capture.isReset) await this.#segments.removeAll();
    await this.#segments.apply(capture.job);
    if (capture.job.truncationPoint !== undefined) this.#departure?.truncated(capture.job.truncationPoint);
    this.#reportDamage(this.#segments.takeDamage());
    for (const state of capture.states) await this.#stateFiles.save(state);
    for (let state = this.#startState; state !== undefined; state = this.#startState) {
      this.#startState = undefined;
      await this.#stateFiles.save(state);
    }
    // After a truncation or a reset in the meantime, some of the saved states no longer belong to the history of this
    // log.
    this.#stateFiles.truncateTo(capture.resetState === this.#resetState ? this.#at.captured : -1);
    await this.#stateFiles.tidy();
    // Only now does a file know the producers of the deleted batches.
    await this.#segments.trim(capture.job);
  }

  /** A checkpoint during the rebuild saves no state, and removes those after the cut. */
  #keepStartState(): void {
    const { start: startOffset, end: endOffset } = this.#at;
    if (Math.max(this.#stateFiles.newestOffset, this.#resetState?.offset ?? 0) >= startOffset) return;
    this.#producers.rewind({ startOffset, endOffset });
    this.#startState = { offset: startOffset, producers: this.#producers.encode() };
  }

  /**
   * A stop with many small logs saves no state for them. So they save theirs earlier, when
   * their files are written anyway: when they leave the shared file, and when they lose the batches after the last one.
   */
  get #isStateDue(): boolean {
    // While the state is rebuilt after a truncation, it has too many batches or too few.
    if (this.#stableMax !== Number.POSITIVE_INFINITY) return false;
    const { sharedLogBytesMax } = this.#host;
    if (sharedLogBytesMax > 0 && this.#stateFiles.newestOffset < this.#at.start) return true;
    return this.#bytesSinceState >= (this.isSharing ? sharedLogBytesMax : STATE_INTERVAL_BYTES);
  }

  /** Drops the chunks below this offset, which the segments must hold, from the tail. */
  #dropBelow(end: Offset): void {
    for (let freed = this.#tail.dropOldest(end); freed > 0; freed = this.#tail.dropOldest(end))
      this.#host.released(freed);
  }

  #filesFallBehind(): void {
    this.#areFilesBehind = true;
    this.#host.changed(this);
  }

  #stateFallsBehind(): void {
    this.#bytesSinceState = Number.POSITIVE_INFINITY;
    this.#filesFallBehind();
  }

  #append(bytes: Uint8Array, batches: readonly BatchAt[]): void {
    const baseOffset = batches[0]?.header.baseOffset ?? this.#at.end;
    assert(!this.#isClosed, 'appends need an open log');
    assert(baseOffset >= this.#at.end, 'an append starts at or after the log end', { baseOffset, end: this.#at.end });
    const durableEnd = this.#at.flushed;
    this.#take(bytes, batches);
    const endOffset = this.#at.end;
    const frame: AppendFrame = { kind: 'append', log: this.number, durableEnd, baseOffset, endOffset, batches: bytes };
    this.#host.changed(this);
    this.#pending.push(frame);
    this.#pendingBytes += bytes.length;
    this.#backlogBytes += bytes.length;
    this.#host.appended(this, frame);
  }

  #take(bytes: Uint8Array, batches: readonly BatchAt[]): void {
    const nowMs = this.#host.ageClock.nowMs();
    let maxTimestamp = -1;
    let baseOffset: Offset | undefined;
    for (const { header, position } of batches) {
      this.#epochs.observe(header.leaderEpoch, header.baseOffset, this.#at.end);
      if (isControl(header)) this.#takeMarker(bytes, header, position);
      else this.#producers.apply(header, nowMs);
      maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
      baseOffset ??= header.baseOffset;
      this.#tally.observe(header, this.#at.end);
      this.#at.end = batchEndOffset(header);
    }
    if (baseOffset === undefined) return;
    this.#tail.push({ baseOffset, endOffset: this.#at.end, maxTimestamp, bytes });
    this.#bytesSinceState += bytes.length;
  }

  #takeMarker(bytes: Uint8Array, header: BatchHeader, position: number): void {
    this.#producers.apply(header, this.#host.ageClock.nowMs(), markerIn(bytes, header, position));
    const aborted = abortedBy(bytes, header, position);
    if (aborted !== undefined) this.#aborts.add(aborted);
  }

  /** The offset below which no truncation is expected, no transaction is open, and the segments are current. */
  get #stableEnd(): Offset {
    return Math.min(this.#at.highWatermark, this.lastStableOffset, this.#at.written);
  }

  #replace(sources: readonly Segment[], compacted: SegmentFacts | undefined): readonly Segment[] {
    const last = sources.at(-1);
    const end = last === undefined ? 0 : (this.#segments.next(last)?.baseOffset ?? 0);
    const replaced = this.#segments.replace(sources, compacted);
    this.#replacedBelow(end);
    return replaced;
  }

  #prepend(prefix: LogPrefix): void {
    this.#segments.prepend(prefix.segments, prefix.replaced, prefix.end);
    this.#at.lowerStart(prefix.start);
    this.#epochs.replaceWith(prefix.epochs);
    this.#epochs.advanceStart(prefix.start);
    // The next compaction must know all keys. It would otherwise remove tombstones, and keep their earlier values.
    this.#compactedEnd = 0;
    this.#replacedBelow(prefix.end);
  }

  #replacedBelow(end: Offset): void {
    this.#replacedCount++;
    this.#tally.forget(this.#at.start, this.#at.end);
    // Readers of the memory would still get the removed records.
    this.#dropBelow(end);
    // The next checkpoint saves the state of producers, which some of the removed batches contained.
    this.#stateFallsBehind();
  }

  #journal(frame: Exclude<PartitionFrame, AppendFrame>): void {
    if (frame.kind === 'epoch') this.#host.changed(this);
    else this.#filesFallBehind();
    this.#host.journal(this, frame);
    this.#departure?.freeze?.frames.push(frame);
  }

  #truncateMemory(boundary: Offset): void {
    if (boundary < this.#at.highWatermark) {
      const fields = { directory: this.directory, offset: boundary, highWatermark: this.#at.highWatermark };
      this.#host.logger.warn('log is truncated below its high watermark', fields);
    }
    this.#generation++;
    this.#host.released(this.#tail.truncateTo(boundary));
    if (boundary < this.#at.captured) this.#truncationPoint = Math.min(this.#truncationPoint ?? boundary, boundary);
    this.#stateFiles.truncateTo(boundary);
    this.#epochs.truncateTo(boundary);
    this.#compactedEnd = Math.min(this.#compactedEnd, boundary);
    this.#aborts.truncateTo(boundary);
    this.#at.truncateTo(boundary);
    this.#tally.keep(this.#at.start, this.#at.end);
  }

  /**
   * Ignores damage that the reads find: a damaged log accepts no producers, and it gets new producer state when it is
   * emptied.
   */
  async #rebuildUnlessDamaged(): Promise<void> {
    try {
      await this.#orFail(this.#rebuildProducers());
    } catch (error) {
      if (!(error instanceof RequestError && error.code === 'KAFKA_STORAGE_ERROR')) throw error;
    }
  }

  async #rebuildProducers(): Promise<void> {
    const isReset = this.#resetState !== undefined && this.#resetState.offset <= this.#at.end;
    const state = (await this.#stateFiles.load(this.#at.end)) ?? (isReset ? this.#resetState : undefined);
    await rebuildProducers(this.#producers, state, {
      startOffset: this.#at.start,
      endOffset: this.#at.end,
      nowMs: this.#host.ageClock.nowMs(),
      read: (from, limits) => this.read(from, limits),
    });
    this.#producers.replicated(this.#at.highWatermark);
    if ((state?.offset ?? 0) < this.#at.start) this.#stateFallsBehind();
  }

  #recentAborts(from: Offset, { nextOffset }: ReadResult): AbortedTransaction[] {
    const found: AbortedTransaction[] = [];
    this.#aborts.addTouching({ from, to: nextOffset }, found);
    return found;
  }

  /** Returns the aborted transactions that may have records in this segment, which is not the last one. */
  async #abortedIn(segment: Segment): Promise<AbortedTransaction[]> {
    if (!this.hasTransactions) return [];
    for (;;) {
      const range = { from: segment.baseOffset, to: this.#segments.next(segment)?.baseOffset ?? this.#at.written };
      const found: AbortedTransaction[] = [];
      const { startOffset } = this.#aborts;
      const recent: AbortedTransaction[] = [];
      this.#aborts.addTouching(range, recent);
      if (await this.#orFail(this.#segments.addAborted(range, startOffset, found))) return [...found, ...recent];
    }
  }

  async #readWithAborted(from: Offset, limits: ReadLimits): Promise<ReadResult> {
    for (;;) {
      const [generation, segments] = [this.#generation, this.#replacedCount];
      const result = await this.#readOn(from, limits);
      const { startOffset } = this.#aborts;
      const recent = this.#recentAborts(from, result);
      const found: AbortedTransaction[] = [];
      const range = { from, to: result.nextOffset };
      const isWhole = await this.#orFail(this.#segments.addAborted(range, startOffset, found));
      // A compaction in between may have removed the markers of the records that were read before it.
      if (isWhole && generation === this.#generation && segments === this.#replacedCount)
        return { ...result, aborted: [...found, ...recent] };
      result.release();
      this.#checkRange(from);
    }
  }

  /** Reads the segments, or the tail if they end with a gap at this offset. */
  async #readOn(from: Offset, limits: ReadLimits): Promise<ReadResult> {
    for (;;) {
      const writtenEnd = this.#at.written;
      const result = await this.#readSegments(from, limits);
      if (!result.isAtEnd) return result;
      this.#checkRange(from);
      const found = this.#tail.read(from, limits);
      // A checkpoint may have moved the next batch from memory to the segments during the read. Then read again.
      const isMoved = this.#at.written > writtenEnd && this.memoryStart > writtenEnd;
      if (found.bytes > 0 || !isMoved) return found;
      found.release();
    }
  }

  async #readSegments(from: Offset, limits: ReadLimits): Promise<SegmentBatches> {
    for (;;) {
      const generation = this.#generation;
      const result = await this.#orFail(readSegments(this.#readable(), from, limits));
      this.#checkRange(from);
      // The log was truncated during the read, so the result may contain truncated batches. Read again.
      if (generation !== this.#generation) continue;
      if (result.kind === 'read') return result;
      if (result.kind === 'damaged') throw this.#damaged(result);
    }
  }

  async #verifyFrom(from: Offset): Promise<Pick<ReadResult, 'bytes' | 'nextOffset'>> {
    try {
      const limits = { maxBytes: VERIFY_BYTES, end: this.#at.written, minOneBatch: true };
      const { bytes, nextOffset, release } = await this.#readSegments(from, limits);
      release();
      return { bytes, nextOffset };
    } catch (error) {
      // The log is damaged, which the read has reported. Or the log was closed, or its start has moved.
      if (!(error instanceof RequestError)) throw error;
      return { bytes: 0, nextOffset: from };
    }
  }

  async #repairIndex(segment: Segment): Promise<void> {
    if (this.#isClosed || this.#damagedAt !== undefined) return;
    if (await this.#segments.repairIndex(segment)) this.#filesFallBehind();
    await this.#segments.repairAborted(segment);
  }

  async #repairStates(): Promise<void> {
    if (!this.#isClosed && (await this.#stateFiles.dropDamaged())) this.#stateFallsBehind();
  }

  #readable(): ReadableLog {
    const { checksum } = this.#host;
    return { segments: this.#segments, checksum, epochs: this.#epochs, writtenEnd: this.#at.written };
  }

  #damaged({ path, offset, fault }: SegmentDamage): RequestError {
    this.#reportDamage(offset);
    return new RequestError('KAFKA_STORAGE_ERROR', `${path} is damaged after offset ${offset}: ${fault}`);
  }

  #checkOpen(): void {
    if (!this.#isClosed) return;
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'this replica is gone; refresh the metadata');
  }

  /** Checks that the log may change. Call this after each `await`: the log may be deleted or closed by then. */
  #checkChangeable(): void {
    this.#checkOpen();
    const ended = this.#host.ended();
    if (ended !== undefined) throw new RequestError(ended.code, ended.message);
  }

  #checkRange(from: Offset): void {
    this.#checkOpen();
    if (from >= this.#at.start && from <= this.#at.end) return;
    const range = `[${this.#at.start}, ${this.#at.end}]`;
    throw new RequestError('OFFSET_OUT_OF_RANGE', `offset ${from} is outside ${range}; reset the position`);
  }

  #reportDamage(offset: Offset | undefined): void {
    if (offset === undefined) return;
    this.#damagedAt = Math.min(this.#damagedAt ?? offset, offset);
    this.#filesFallBehind();
    this.#host.foundDamage(this);
  }

  /**
   * Takes the directory offline after any disk error, also of a read: a disk that cannot read is not trusted with
   * writes. Missing files of a deleted log are no error.
   */
  async #orFail<T>(work: Promise<T>): Promise<T> {
    const host = this.#host;
    host.reads.add(work);
    try {
      return await work;
    } catch (error) {
      if (isMissing(error)) this.#checkOpen();
      if (error instanceof DiskError) host.fail(error);
      throw error;
    } finally {
      host.reads.delete(work);
    }
  }
}
