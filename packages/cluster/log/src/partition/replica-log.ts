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
import { hasNoCompactedTombstone } from '../compaction/enter-keys.ts';
import { type CompactionPlan, closingMs, compactionPlan } from '../compaction/plan.ts';
import { TombstoneExpiry } from '../compaction/tombstone-expiry.ts';
import type { RangeCount, UnfinishedRecords } from '../compaction/unfinished-records.ts';
import { type EpochEntry, EpochHistory } from '../epoch-history.ts';
import { changesFiles, type LogNumber, type PartitionFrame, type ReplicaName } from '../journal/partition-frames.ts';
import { isSameLineage, type Lineage, NO_LINEAGE, type Purges, truncatedLineage } from '../lineage.ts';
import type { LogConfig } from '../log-config.ts';
import type { Departure, Freeze } from '../move/departure.ts';
import type { AppendAges } from '../record-age.ts';
import type { LogPrefix, RefillTarget } from '../refill/refill-types.ts';
import { type AbortedTransaction, abortedBy, type OffsetRange } from '../segment/aborted-transactions.ts';
import { type Chunk, chunkOf } from '../segment/chunk.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import {
  assignBatches,
  CLOSED_MESSAGE,
  copyIfOversized,
  endOf,
  followerFault,
  leaderRejection,
} from './append-checks.ts';
import { countedBytes } from './counted-bytes.ts';
import type { HostedLog, LogPlace } from './hosted-log.ts';
import { type CheckedLog, LogCheck } from './log-check.ts';
import { LogDamage } from './log-damage.ts';
import type { AppendFrame, LogHost } from './log-host.ts';
import { LogOffsets } from './log-offsets.ts';
import type {
  AppendResult,
  LogBeginnings,
  LogBounds,
  LogEpochs,
  LogParts,
  LogReplay,
  ReadResult,
} from './log-types.ts';
import { LogWriter, type WrittenLog } from './log-writer.ts';
import { mirroredRejection, mirroredRuns } from './mirrored-batches.ts';
import type { PartitionLog } from './partition-log.ts';
import { NO_PRODUCERS, type ProducerDescription, ProducerState, type TransactionEnd } from './producer-state.ts';
import { QueueHold } from './queue-hold.ts';
import { RecentAborts } from './recent-aborts.ts';
import { type RecordCount, RecordTally, STRETCH_BYTES } from './record-tally.ts';
import { expiredBelow, expiryMs } from './retention.ts';
import {
  findTimestamp,
  type ReadableLog,
  readSegments,
  type SegmentBatches,
  type SegmentDamage,
} from './segment-reads.ts';
import type { SharedLog } from './shared-reads.ts';
import { type ReadLimits, Tail } from './tail.ts';
import type { FoundByTimestamp } from './timestamps.ts';
import { type AwaitedTrim, awaitedTrim, trimPlan } from './trim.ts';

const JUST_APPENDED: AppendAges = { ageMsMin: 0, ageMsMax: 0 };
const KEEP_ALL: LogBounds = { evictableEnd: 0, cleanableEnd: 0 };

/**
 * The log of one replica. This class is private to the package, and each user gets an interface that documents its members:
 * the broker a {@link PartitionLog}, and the data directory a {@link HostedLog}.
 *
 * An append first goes to memory (the tail). The next flush writes small appends to the journal, and large ones
 * directly to the last segment. The {@link LogWriter} later copies the journal's appends to the segments, or to the
 * shared file of small logs while they are few. A {@link LogCheck} verifies and repairs the files.
 */
export class ReplicaLog implements PartitionLog, HostedLog, WrittenLog, CheckedLog, SharedLog {
  name: ReplicaName;
  readonly writer: LogWriter;
  /** `number`, `directory`, `#host` and `#segments` change when the log moves to another data directory. */
  number: LogNumber;
  directory: string;
  #host: LogHost;
  #segments: SegmentStore;
  #departure: Departure | undefined;
  #isTruncating = false;
  readonly #at: LogOffsets;
  readonly #tail = new Tail();
  readonly #epochs = new EpochHistory();
  readonly #producers = new ProducerState();
  readonly #aborts: RecentAborts;
  readonly #tally = new RecordTally();
  /**
   * The last stable offset may not exceed this from a truncation until the producer state is rebuilt; else Infinity.
   */
  #stableMax: Offset = Number.POSITIVE_INFINITY;
  #config: LogConfig;
  #bounds: LogBounds | undefined;
  /** Undefined unless the topic has declared queues. */
  #hold: QueueHold | undefined;
  #trim: AwaitedTrim | undefined;
  /** The start offset at the last trim of this run. Its batch may begin below it, and needs no further trim. */
  #trimmedStart: Offset = 0;
  #compactedEnd: Offset;
  #compactedMs: number | undefined;
  readonly #tombstones: TombstoneExpiry;
  #compactableEnd: Offset | undefined;
  #lineage: Lineage;
  #tombstonesNeededFrom: (() => Offset) | undefined;
  #damage: LogDamage | undefined;
  /** Appends that have not been passed to the journal yet. */
  #pending: AppendFrame[] = [];
  #pendingBytes = 0;
  #takenBytes = 0;
  /** The number of truncations and resets. A read during which it changes must be repeated. */
  #generation = 0;
  /** How often segments were replaced by a compaction, or by a download of earlier records from the bucket. */
  #replacedCount = 0;
  #isClosed = false;

  constructor(host: LogHost, parts: LogParts, config: LogConfig, beginnings: LogBeginnings) {
    this.#host = host;
    this.number = parts.number;
    this.name = parts.name;
    this.directory = parts.directory;
    this.#segments = parts.segments;
    this.#config = config;
    this.#renewHold();
    this.#at = new LogOffsets(beginnings);
    this.#tally.forget(this.#at.start, this.#at.end);
    const { damagedAt, isIntactBefore } = beginnings;
    if (damagedAt !== undefined) this.#damage = new LogDamage(damagedAt, isIntactBefore);
    this.#compactedEnd = beginnings.compactedEnd;
    this.#tombstones = new TombstoneExpiry(this.ageNowMs);
    this.#lineage = beginnings.lineage;
    this.#aborts = new RecentAborts(beginnings.aborted, beginnings.abortedEnd);
    this.#epochs.replaceWith(beginnings.epochs);
    if (beginnings.producers !== undefined) this.#producers.replaceWith(beginnings.producers);
    const memory = { at: this.#at, tail: this.#tail, producers: this.#producers, aborts: this.#aborts };
    this.writer = new LogWriter(this, memory, parts.stateFiles, beginnings);
    host.changed(this);
  }

  // PartitionLog: the members for the broker.

  get dataDirectory(): string {
    return this.#host.path;
  }

  get startOffset(): Offset {
    return this.#at.start;
  }

  get endOffset(): Offset {
    return this.#at.end;
  }

  get flushedEnd(): Offset {
    return this.#at.flushed;
  }

  get flushedStart(): Offset {
    return this.#at.flushedStart;
  }

  get highWatermark(): Offset {
    return this.#at.highWatermark;
  }

  get lastStableOffset(): Offset {
    const { highWatermark, start } = this.#at;
    return Math.max(start, Math.min(highWatermark, this.#producers.firstUnstable, this.#stableMax));
  }

  get damagedAt(): Offset | undefined {
    return this.#damage?.offset;
  }

  get compactedEnd(): Offset {
    return this.#compactedEnd;
  }

  get lineage(): Lineage {
    return this.#lineage;
  }

  get purgeOffset(): Offset {
    return this.#lineage.purgeOffset;
  }

  get cleanOffset(): Offset {
    return Math.max(this.purgeOffset, this.#lineage.lossOffset, this.#compactedEnd, this.#hold?.thinned.end ?? 0);
  }

  get isFull(): boolean {
    return this.#host.isFull;
  }

  get ageNowMs(): number {
    return this.#host.ageClock.nowMs();
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get config(): LogConfig {
    return this.#config;
  }

  get sizeBytes(): number {
    return this.#segments.sizeBytes + this.#tail.sizeFrom(this.#sizedEnd).bytes;
  }

  get memoryStart(): Offset {
    return this.#tail.startOffset ?? this.#at.end;
  }

  get recordCount(): RecordCount {
    return this.#tally.count(this.#at.start, this.#at.end);
  }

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

  get openTransactions(): readonly { readonly producerId: ProducerId; readonly firstOffset: Offset }[] {
    return this.#producers.openTransactions;
  }

  get abortedTransactionCount(): number {
    const saved = this.#segments.segments.reduce((sum, { abortedCount }) => sum + abortedCount, 0);
    return saved + this.#aborts.unsaved().length;
  }

  get hasTransactions(): boolean {
    return this.#producers.hasTransactions || this.abortedTransactionCount > 0;
  }

  get producers(): readonly ProducerDescription[] {
    return this.#producers.describe();
  }

  get epochs(): LogEpochs {
    return {
      latest: this.#epochs.latest,
      entries: this.#epochs.entries,
      endOffsetFor: (epoch) => this.#epochs.endOffsetFor(epoch, this.#at.end),
    };
  }

  setConfig(config: LogConfig): void {
    const hasSameQueues = config.queues?.groups.join() === this.#config.queues?.groups.join();
    this.#config = config;
    if (!hasSameQueues) this.#renewHold();
    this.#host.changed(this);
  }

  get finishedEnd(): Offset {
    return this.#hold === undefined ? Infinity : (this.#hold.unfinished?.first ?? 0);
  }

  get unfinished(): UnfinishedRecords | undefined {
    return this.#hold?.unfinished;
  }

  setUnfinished(unfinished: UnfinishedRecords | undefined): void {
    if (this.#hold !== undefined) this.#hold.unfinished = unfinished;
  }

  bytesOf(count: RangeCount): Promise<number> {
    const log = {
      store: this.#segments,
      writtenEnd: this.#at.written,
      unwritten: this.unwrittenChunks,
      hold: this.#hold,
    };
    return this.#orFail(countedBytes(log, count));
  }

  get bounds(): LogBounds | undefined {
    return this.#bounds ?? (this.#config.isTiered ? KEEP_ALL : undefined);
  }

  setBounds(bounds: LogBounds | undefined): void {
    const before = this.#bounds;
    this.#bounds = bounds;
    if (bounds?.evictableEnd !== before?.evictableEnd && !this.#isClosed) this.#host.changed(this);
  }

  limitCompaction(end: Offset | undefined): void {
    this.#compactableEnd = end;
  }

  limitPurges(neededFrom: () => Offset): void {
    this.#tombstonesNeededFrom = neededFrom;
  }

  updateLineage(change: Partial<Lineage>): void {
    const lineage = { ...this.#lineage, ...change };
    if (isSameLineage(lineage, this.#lineage)) return;
    this.#lineage = lineage;
    // Such a log rejects the records that the change is about.
    if (this.#isClosed || this.#host.ended() !== undefined) return;
    this.#journal({ kind: 'lineage', log: this.number, lineage });
  }

  inheritPurges(purges: Purges): void {
    this.updateLineage(this.#raised(purges));
  }

  #raised({ purgeOffset, lossOffset }: Purges): Partial<Lineage> {
    return {
      purgeOffset: Math.max(purgeOffset, this.purgeOffset),
      ...(this.#host.storesLossOffset && lossOffset > this.#lineage.lossOffset && { lossOffset }),
    };
  }

  bytesFrom(offset: Offset): number {
    const segments = this.writer.hasUnappliedTruncation ? [] : this.#segments.segments;
    const later = segments.filter(({ baseOffset }) => baseOffset >= offset);
    const unwritten = this.#tail.sizeFrom(Math.max(offset, this.#sizedEnd)).bytes;
    const stored = later.reduce((sum, { sizeBytes }) => sum + sizeBytes, unwritten);
    return Math.max(stored, this.#tail.sizeFrom(offset).bytes);
  }

  beginEpoch(epoch: LeaderEpoch): void {
    assert(!this.#isClosed, 'an epoch begins in an open log');
    if (epoch === this.#epochs.latest) return;
    this.#epochs.begin(epoch, this.#at.end);
    this.#journal({ kind: 'epoch', log: this.number, epoch, startOffset: this.#at.end });
  }

  appendAsLeader({ bytes, batches }: RecordBatches, leaderEpoch: LeaderEpoch, foreignIdEnd?: ProducerId): AppendResult {
    assert(leaderEpoch === this.#epochs.latest, 'a leader appends in its own epoch', { leaderEpoch });
    const state = { isClosed: this.#isClosed, damagedAt: this.#damage?.offset, endOffset: this.#at.end };
    const rejection = this.#host.rejection() ?? leaderRejection(bytes, batches, state);
    if (rejection !== undefined) return rejection;
    const baseOffset = this.#at.end;
    for (const { header } of batches) {
      const verdict = this.#producers.check(header, foreignIdEnd);
      if (verdict.kind !== 'accepted') return verdict;
    }
    const own = copyIfOversized(bytes);
    const assigned = assignBatches(own, batches, { baseOffset, leaderEpoch });
    const nextOffset = endOf(assigned, baseOffset);
    this.writer.policy.expectReaders(this.ageNowMs);
    this.#append(own, assigned);
    assert(this.#at.end === nextOffset, 'the log ends after the appended batches');
    return { kind: 'appended', baseOffset, endOffset: nextOffset };
  }

  appendMirrored(records: RecordBatches, leaderEpoch: LeaderEpoch): AppendResult {
    assert(leaderEpoch === this.#epochs.latest, 'a leader appends in its own epoch', { leaderEpoch });
    const baseOffset = this.#at.end;
    const producers = this.#producers;
    const state = { isClosed: this.#isClosed, damagedAt: this.#damage?.offset, endOffset: baseOffset, producers };
    const rejection =
      this.#host.rejection() ?? leaderRejection(records.bytes, [], state) ?? mirroredRejection(records, state);
    if (rejection !== undefined) return rejection;
    this.writer.policy.expectReaders(this.ageNowMs);
    for (const { bytes, batches } of mirroredRuns(records, { leaderEpoch, producers, checksum: this.#host.checksum }))
      this.#append(copyIfOversized(bytes), batches);
    return { kind: 'appended', baseOffset, endOffset: this.#at.end };
  }

  isNextOfProducer(header: BatchHeader, foreignIdEnd?: ProducerId): boolean {
    return this.#producers.check(header, foreignIdEnd).kind === 'accepted';
  }

  forgetMirrored(header: BatchHeader): void {
    this.#producers.forgetMirrored(header);
  }

  certainBatchCount({ producerId }: BatchHeader, foreignIdEnd: ProducerId): number {
    return this.#producers.certainBatchCount(producerId, foreignIdEnd);
  }

  beginsTransaction(header: BatchHeader): boolean {
    return !this.#producers.isInTransaction(header) && this.isNextOfProducer(header);
  }

  lastMarkerEnd(producerId: ProducerId): Offset {
    return this.#producers.lastMarkerEnd(producerId);
  }

  endTransaction(end: TransactionEnd, leaderEpoch: LeaderEpoch): AppendResult {
    const rejection = this.#producers.checkEnd(end);
    if (rejection !== undefined) return rejection;
    const { outcome, coordinatorEpoch, producer } = end;
    const transaction = this.#producers.transactionToEnd(producer.producerId, this.#at.end);
    const { ageClock, checksum } = this.#host;
    const batch = markerBatch({ outcome, coordinatorEpoch, transaction }, producer, ageClock.nowMs(), checksum);
    return this.appendAsLeader(recordBatches(batch), leaderEpoch);
  }

  appendAsFollower({ bytes, batches }: RecordBatches, ages?: AppendAges): { endOffset: Offset } {
    const rejection = this.#host.rejection();
    if (rejection !== undefined) throw new RequestError(rejection.code, rejection.message);
    const fault = followerFault(batches, { offset: this.#at.end, epoch: this.#epochs.epochAt(this.#at.end - 1) });
    if (fault !== undefined) throw new RequestError('CORRUPT_MESSAGE', fault);
    if (batches.length > 0) this.#append(copyIfOversized(bytes), batches, ages);
    return { endOffset: this.#at.end };
  }

  appendAges(range: OffsetRange): AppendAges {
    let { firstAppendMs, lastAppendMs } = this.#tail.appendTimes(range);
    if (range.from < this.memoryStart) {
      const written = this.#segments.appendTimes(range);
      firstAppendMs = Math.min(firstAppendMs, written.firstAppendMs);
      lastAppendMs = Math.max(lastAppendMs, written.lastAppendMs);
    }
    if (firstAppendMs === Infinity) return JUST_APPENDED;
    const nowMs = this.ageNowMs;
    return { ageMsMin: Math.max(nowMs - lastAppendMs, 0), ageMsMax: Math.max(nowMs - firstAppendMs, 0) };
  }

  setHighWatermark(offset: Offset): void {
    assert(offset <= this.#at.end, 'the high watermark lies within the log', { offset, end: this.#at.end });
    if (offset <= this.#at.highWatermark) return;
    this.#at.highWatermark = offset;
    this.#producers.replicated(offset);
    this.#host.changed(this);
  }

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

  read(from: Offset, limits: ReadLimits): ReadResult | Promise<ReadResult> {
    this.#checkRange(from);
    this.writer.policy.expectReaders(this.ageNowMs);
    if (from < this.memoryStart)
      return limits.withAborted === true ? this.#readWithAborted(from, limits) : this.#readOn(from, limits);
    const result = this.#tail.read(from, limits);
    return limits.withAborted === true ? { ...result, aborted: this.#recentAborts(from, result) } : result;
  }

  async truncateTo(offset: Offset, options?: { readonly rebuildsProducers: boolean }): Promise<void> {
    assert(offset >= this.#at.start, 'a log is truncated at or above its start', { offset, start: this.#at.start });
    if (offset >= this.#at.end) return;
    while (this.#departure?.freeze !== undefined) await this.#departure.freeze.ended;
    this.#isTruncating = true;
    try {
      const bound = this.#tail.boundary(offset) ?? (await this.#orFail(this.#segments.boundary(offset)));
      this.#checkChangeable();
      this.reportDamage(this.#segments.takeDamage());
      // Never truncate below the log start offset, which may lie within a batch. When that batch is truncated, the log
      // is empty and keeps its start.
      const boundary = Math.max(bound, this.#at.start);
      // Keep the last stable offset from rising until the producer state is rebuilt. Transactions whose markers are
      // truncated are open again, and are unknown until then.
      const stableMax = boundary < this.#at.highWatermark ? this.#at.start : this.lastStableOffset;
      this.#truncateMemory(boundary);
      this.#journal({ kind: 'truncate', log: this.number, durableEnd: this.#at.flushed, endOffset: boundary });
      const durable = this.#host.durable();
      if (options?.rebuildsProducers || this.isRebuildingProducers || this.#producers.reachesBeyond(boundary)) {
        this.#stableMax = stableMax;
        this.writer.keepStartState();
        const [isRebuilt] = await Promise.all([this.#rebuildUnlessDamaged(), durable]);
        if (isRebuilt) this.#stableMax = Number.POSITIVE_INFINITY;
        this.#host.changed(this);
      }
      await durable;
    } finally {
      this.#isTruncating = false;
    }
  }

  async dropDamage(): Promise<void> {
    const truncationPoint = this.#damage?.truncationPoint;
    if (truncationPoint === undefined) return this.resetTo(0, [], NO_PRODUCERS);
    const end = Math.max(truncationPoint, this.#at.start);
    if (end < this.#at.end) await this.truncateTo(end);
    // Without a truncation nothing would complete the producer state.
    else if (this.isRebuildingProducers) return this.resetTo(0, [], NO_PRODUCERS);
    else {
      // Truncate the segments anyway, because they may still contain the damaged batches after this offset.
      this.writer.truncateSegmentsTo(end);
      this.writer.markFilesBehind();
    }
    if (this.#damage?.offset === truncationPoint) this.#damage = undefined;
    this.#host.changed(this);
  }

  async resetTo(offset: Offset, epochs: readonly EpochEntry[], producers: Uint8Array): Promise<void> {
    this.#checkChangeable();
    this.#producers.replaceWith(producers);
    this.#stableMax = Number.POSITIVE_INFINITY;
    this.#producers.setLastAppendTimes(this.#host.ageClock.nowMs());
    this.#epochs.replaceWith(epochs);
    this.#generation++;
    this.#host.released(this.#tail.clear());
    this.writer.reset(offset);
    this.#damage = undefined;
    this.#lineage = NO_LINEAGE;
    this.#compactedEnd = 0;
    this.#renewHold();
    this.#aborts.reset(offset);
    this.#at.reset(offset);
    this.#tally.forget(this.#at.start, this.#at.end);
    this.#journal({ kind: 'reset', log: this.number, offset, epochs, producers: this.#producers.encode() });
    while (this.#departure?.freeze !== undefined) await this.#departure.freeze.ended;
    await this.#host.durable();
  }

  producerSnapshot(below: Offset): Uint8Array {
    return this.#producers.encode(below);
  }

  async maxTimestamp(): Promise<number> {
    const { start, end } = this.#at;
    const { segments } = this.#segments;
    const whole = segments.filter(({ baseOffset }) => baseOffset >= start);
    const wholeFrom = whole[0]?.baseOffset ?? this.#at.written;
    const unwritten = this.#tail.from(this.#at.written);
    const maxOf = (parts: readonly { readonly maxTimestamp: number }[]): number =>
      parts.reduce((max, { maxTimestamp }) => Math.max(max, maxTimestamp), -1);
    const later = Math.max(maxOf(whole), maxOf(unwritten.filter(({ baseOffset }) => baseOffset >= start)));
    const upperBound = Math.max(maxOf(segments), maxOf(unwritten));
    // The highest timestamp of a segment or append that begins below the log start may be that of a deleted batch.
    const readEnd = start < this.#at.written ? wholeFrom : end;
    let found = later;
    for (let from = start; from < readEnd && found < upperBound; ) {
      const { parts, nextOffset, release } = await this.read(Math.max(from, this.#at.start), {
        maxBytes: STRETCH_BYTES,
        end,
        minOneBatch: true,
      });
      const headers = parts.flatMap((part) => splitBatches(part).map(({ header }) => header));
      release();
      found = Math.max(found, maxOf(headers.filter(({ recordCount }) => recordCount > 0)));
      from = headers.length === 0 ? readEnd : nextOffset;
    }
    return found;
  }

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

  retainedFrom(
    retention: Pick<LogConfig, 'retentionMs' | 'retentionBytes'>,
    end: Offset = this.#at.end,
    ageMsMin: number | undefined = this.#config.queues?.ageMsMin,
  ): Offset {
    const limits = {
      ...this.#host.ageClock.now(),
      endOffset: Math.min(end, this.#at.highWatermark),
      writtenEnd: this.#at.written,
      unwrittenBytes: this.#tail.sizeFrom(this.#sizedEnd).bytes,
      ageMsMin,
    };
    // The segments still count truncated batches, so retention by size waits for the checkpoint that removes them.
    const retentionBytes = this.writer.hasUnappliedTruncation ? -1 : retention.retentionBytes;
    const expired = expiredBelow(
      this.#segments.segments,
      { retentionMs: retention.retentionMs, retentionBytes },
      limits,
    );
    return Math.max(expired ?? 0, this.#at.start);
  }

  /**
   * The offset below which the sizes of the segments include the batches. A running write adds to these sizes before
   * it raises `written`. Bytes that count twice would make `retention.bytes` delete too much.
   */
  get #sizedEnd(): Offset {
    return Math.max(Math.min(this.#segments.endOffset, this.#at.captured), this.#at.written);
  }

  // HostedLog: the members for the data directory.

  get forBroker(): PartitionLog {
    return this;
  }

  get memoryBytes(): number {
    return this.#tail.bytes;
  }

  get memoryAppends(): number {
    return this.#tail.count;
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

  applyRetention(): void {
    const nowMs = this.#host.ageClock.nowMs();
    const isClamped = this.#segments.clampFutureTimes(nowMs);
    this.advanceStartOffset(this.retainedFrom(this.#config, this.#deletableEnd));
    // Nobody can read deleted records. They would stay in memory until newer ones need the room.
    this.writer.dropFromMemory(Math.min(this.#at.start, this.#at.written));
    this.#trim = this.#awaitedTrim(nowMs);
    const { producerCount } = this;
    this.#producers.expire(nowMs, this.#host.producerExpiryMs);
    if (isClamped || this.producerCount < producerCount) this.#host.changed(this);
    const sinceMs = this.writer.sharedSinceMs;
    if (sinceMs === undefined) return;
    // Write the batches from the shared file to a segment when their time there is over. Do so too if they seem to have
    // entered it in the future, because the clock has gone back: they would otherwise stay for too long.
    if (sinceMs > nowMs || this.writer.sharedUntilMs(nowMs) <= nowMs) this.#host.sharedTooLong(this);
  }

  #awaitedTrim(nowMs: number): AwaitedTrim | undefined {
    if (!this.#mayTrim || this.#at.start === this.#trimmedStart) return undefined;
    const log = { segments: this.#segments.segments, startOffset: this.#at.start };
    return awaitedTrim(log, this.#config, { before: this.#trim, nowMs });
  }

  /** Whether nothing else replaces the segments of this log: no compaction, no thinning and no refill from the bucket. */
  get #mayTrim(): boolean {
    const { compaction, queues, isTiered } = this.#config;
    return compaction === undefined && queues === undefined && !isTiered && this.bounds === undefined;
  }

  get #isTrimDue(): boolean {
    return this.#trim !== undefined && this.#trim.dueMs <= this.ageNowMs && this.#mayTrim;
  }

  isIn(host: LogHost): boolean {
    return host === this.#host;
  }

  depart(departure: Departure | undefined): SegmentStore {
    this.#departure = departure;
    return this.#segments;
  }

  freeze(freeze: Freeze): boolean {
    if (this.#departure === undefined || this.#isTruncating) return false;
    this.#departure.freeze = freeze;
    this.writer.markFilesBehind();
    return true;
  }

  thaw(): void {
    if (this.#departure?.freeze === undefined) return;
    this.#departure.freeze = undefined;
    // Read the unwritten batches and never release them, so that their memory is not freed explicitly. The journal of
    // the move's target directory may still be writing them.
    this.#tail.read(this.#at.written, { maxBytes: Number.POSITIVE_INFINITY, end: this.#at.end, minOneBatch: true });
    this.#host.flushSoon(this);
  }

  relocate(host: LogHost, to: LogPlace): void {
    this.#host = host;
    this.number = to.number;
    this.rename(this.name, to);
    const chunks = this.#tail.from(0).map(({ bytes, endOffset }) => [bytes.length, endOffset] as const);
    for (const [bytes, endOffset] of chunks) host.replayed(this, bytes, endOffset <= this.#at.written);
  }

  rename(name: ReplicaName, to: Omit<LogPlace, 'number'>): void {
    this.name = name;
    this.directory = to.directory;
    this.#segments = this.#segments.copyAt(to.openSegments, to.directory);
    this.writer.relocate(to.directory);
    this.#host.changed(this);
  }

  get hasFiles(): boolean {
    return this.#segments.hasDirectory;
  }

  get retentionDueMs(): number {
    const producersMs = this.#producers.oldestAppendMs + this.#host.producerExpiryMs;
    const sinceMs = this.writer.sharedSinceMs;
    const sharedMs = sinceMs === undefined ? Number.POSITIVE_INFINITY : this.writer.sharedUntilMs(sinceMs);
    const { segments } = this.#segments;
    const isHeld = (segments[1]?.baseOffset ?? this.#at.written) > this.#deletableEnd;
    const compactsMs = this.#compactableMs > this.ageNowMs ? this.#compactableMs : Infinity;
    const trimsMs = this.#trim === undefined || this.#isTrimDue ? Infinity : this.#trim.dueMs;
    return Math.min(isHeld ? Infinity : expiryMs(segments, this.#config), producersMs, sharedMs, compactsMs, trimsMs);
  }

  get isSharing(): boolean {
    return this.#at.sharedEnd !== undefined;
  }

  get unwrittenChunks(): readonly Chunk[] {
    return this.#tail.from(this.#at.written);
  }

  get hasUncompactedSegments(): boolean {
    if (this.#hold !== undefined) return !this.#isClosed && this.segmentCount > 1;
    if (this.#isClosed) return false;
    if (this.#config.compaction === undefined) return this.#isTrimDue;
    return (this.#segments.segments.at(-1)?.baseOffset ?? 0) > this.#dirtyStart || this.#compactableMs <= this.ageNowMs;
  }

  /** When the log has something to compact by its age alone. */
  get #compactableMs(): number {
    return Math.min(this.#closingMs, this.#tombstonesDueMs);
  }

  get #tombstonesDueMs(): number {
    const [{ compaction }, [first]] = [this.#config, this.#segments.segments];
    if (compaction === undefined || first === undefined || this.#compactedEnd <= this.#at.start) return Infinity;
    if (hasNoCompactedTombstone(compaction, this.#lineage)) return Infinity;
    return this.#tombstones.dueMs(compaction, first.createdMs);
  }

  get #dirtyStart(): Offset {
    return Math.max(this.#at.start, this.#compactedEnd);
  }

  /** When a compaction is to close the last segment; Infinity if that has no records to compact. */
  get #closingMs(): number {
    const [{ compaction }, last] = [this.#config, this.#segments.segments.at(-1)];
    if (compaction === undefined || last === undefined || this.#at.written <= this.#dirtyStart) return Infinity;
    return closingMs(last, compaction);
  }

  planCompaction(endMax: Offset): CompactionPlan | undefined {
    const { compaction, queues } = this.#config;
    if (this.#damage !== undefined || this.#isClosed) return undefined;
    if (this.#departure !== undefined) return undefined;
    // Wait until the segments are truncated: a closed segment could become the last one, and grow during its
    // compaction.
    if (this.writer.hasUnappliedTruncation) return undefined;
    const { segments } = this.#segments;
    const stableEnd = Math.min(this.#stableEnd, this.#compactableEnd ?? Infinity, endMax);
    if (queues !== undefined) {
      if (this.bounds !== undefined) return undefined;
      return this.#hold?.plan(segments, { ...queues, expiredEnd: this.retainedFrom(this.#config, stableEnd) });
    }
    const { start: startOffset, captured, written } = this.#at;
    const writtenEnd = captured === written ? written : undefined;
    const compacted = { compactedEnd: this.#compactedEnd, compactedMs: this.#compactedMs };
    const log = { segments, startOffset, stableEnd, writtenEnd, ...compacted, tombstonesDueMs: this.#tombstonesDueMs };
    if (this.#isTrimDue) return trimPlan(log);
    return compaction && compactionPlan(log, compaction, this.#host.ageClock.now());
  }

  openForCompaction(end: Offset): CompactionTarget {
    const last = this.#segments.segments.at(-1);
    if (last !== undefined && last.baseOffset < end) last.isClosed = true;
    const generation = this.#generation;
    const bound = (): Offset => this.bounds?.cleanableEnd ?? Infinity;
    const cleanableEnd = bound();
    const hold = this.#hold;
    const unfinished = hold?.unfinished;
    const trimmedStart = this.#isTrimDue ? this.#at.start : undefined;
    return {
      cleanableEnd: Math.min(cleanableEnd, this.#tombstonesNeededFrom?.() ?? Infinity),
      highWatermark: this.#at.highWatermark,
      directory: this.directory,
      segments: this.#segments,
      segmentBytesMax: this.#config.segmentBytesMax,
      producerEnds: this.#producers.lastEnds(this.#stableEnd),
      isCurrent: () =>
        generation === this.#generation &&
        this.#damage === undefined &&
        this.#departure === undefined &&
        hold === this.#hold &&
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
      damaged: (offset) => this.reportDamage(offset),
      replace: (sources, compacted) => this.#replace(sources, compacted),
      removed: ({ supersedingEnd, ...dropped }) =>
        this.updateLineage({
          ...this.#raised(dropped),
          ...(supersedingEnd > this.#lineage.supersedingEnd && {
            supersedingEnd,
            supersedingEpoch: this.#epochs.epochAt(supersedingEnd - 1),
          }),
        }),
      compactedTo: (endOffset, isTombstoneLeft) => {
        if (endOffset === end && trimmedStart === undefined) this.#compactedMs = this.ageNowMs;
        if ((trimmedStart ?? hold) === undefined && isTombstoneLeft !== undefined)
          this.#tombstones.compacted(this.ageNowMs, isTombstoneLeft);
        // A trim and a thinning have not looked at keys. A later compaction must do that.
        if (trimmedStart !== undefined) [this.#trimmedStart, this.#trim] = [trimmedStart, undefined];
        else if (hold === undefined) this.#compactedEnd = endOffset;
        else hold.thinned = { end: endOffset, count: unfinished?.count({ first: 0, end: endOffset }) ?? 0 };
        this.writer.markFilesBehind();
      },
    };
  }

  openForRefill(): RefillTarget | undefined {
    const [generation, segments, { start, written }] = [this.#generation, this.#segments, this.#at];
    const [first, second] = segments.segments;
    const isTrimmed = first === undefined ? start <= written : start < (second?.baseOffset ?? written);
    const isCurrent = (): boolean =>
      generation === this.#generation && start === this.#at.start && this.#damage === undefined && !this.#departure;
    if (this.writer.hasUnappliedTruncation || this.#isTruncating) return undefined;
    if (!isTrimmed || this.#isClosed || !isCurrent()) return undefined;
    return {
      segments,
      writtenEnd: written,
      isCurrent: () => isCurrent() && !this.#isTruncating,
      prepend: (prefix) => this.#prepend(prefix),
    };
  }

  openForCheck(): LogCheck {
    return new LogCheck(this, this.#at, this.writer);
  }

  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  journalAppends(): void {
    for (const frame of this.#pending) this.#host.put(frame);
    const freeze = this.#departure?.freeze;
    if (freeze !== undefined) for (const frame of this.#pending) freeze.frames.push(frame);
    this.#pending = [];
    this.#pendingBytes = 0;
  }

  writeDirectly(): boolean {
    if (!this.writer.writeDirectly(this.#pendingBytes)) return false;
    this.#pending = [];
    this.#pendingBytes = 0;
    return true;
  }

  flushStarts(): void {
    if (this.#departure?.freeze?.isHeld !== true) this.#at.flushStarts();
  }

  flushEnds(): boolean {
    return this.#at.flushEnds();
  }

  dropOldest(): number {
    return this.#tail.dropOldest(this.#at.written);
  }

  segmentFacts(): readonly SegmentFacts[] {
    return this.#segments.facts();
  }

  markPossiblyDamaged(): void {
    this.#damage ??= new LogDamage(this.#at.end, false);
    this.#damage.mayBeAnywhere();
    this.writer.markFilesBehind();
  }

  async closeFiles(): Promise<void> {
    for (const segment of this.#segments.segments) await this.#segments.closeFile(segment);
  }

  close(): void {
    this.#isClosed = true;
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#generation++;
    this.#host.released(this.#tail.clear());
    // Free the producer state now. It can take megabytes, and other objects may refer to the closed log for some time.
    this.#producers.clear();
    this.writer.close();
    this.#host.changed(this);
  }

  // The members for recovery, for the log's writer (WrittenLog) and for its checks (CheckedLog).

  /**
   * Applies the durable changes that recovery found in the journal and in the shared file of small logs. After a
   * truncation, the log's end offset may lie beyond its last batch. The log start offset may lie in records that only
   * the journal holds.
   */
  replay({ operations, startOffset, end, shared }: LogReplay): void {
    const bytes = operations.reduce((sum, each) => sum + (each.kind === 'append' ? each.batches.length : 0), 0);
    this.writer.replayStarts(shared, bytes);
    // Neither file has the time of each append. The batches count as new, and so are kept too long rather than too briefly.
    const ages = shared && { ageMsMin: 0, ageMsMax: Math.max(this.ageNowMs - shared.sinceMs, 0) };
    for (const operation of operations) {
      if (operation.kind === 'epoch') this.#epochs.begin(operation.epoch, operation.startOffset);
      else {
        // Copy the batches, because a view would keep the whole journal file in memory.
        this.#take(copyIfOversized(operation.batches), splitBatches(operation.batches), ages);
        this.#host.replayed(this, operation.batches.length, operation.endOffset <= (shared?.endOffset ?? -1));
      }
    }
    // Recovery may have truncated the last segment, which must get no zeros before a checkpoint has recorded that.
    this.writer.policy.settle(this);
    this.#at.recovered(startOffset, end);
    this.#tally.forget(this.#at.start, this.#at.end);
    this.#epochs.advanceStart(this.#at.start);
  }

  get host(): LogHost {
    return this.#host;
  }

  get segments(): SegmentStore {
    return this.#segments;
  }

  get departure(): Departure | undefined {
    return this.#departure;
  }

  get takenBytes(): number {
    return this.#takenBytes;
  }

  get isRebuildingProducers(): boolean {
    return this.#stableMax !== Number.POSITIVE_INFINITY;
  }

  get epochEntries(): readonly EpochEntry[] {
    return this.#epochs.entries;
  }

  get contentVersion(): number {
    return this.#generation + this.#replacedCount;
  }

  async readSegments(from: Offset, limits: ReadLimits): Promise<SegmentBatches> {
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

  reportDamage(offset: Offset | undefined): void {
    if (offset === undefined) return;
    this.#damage ??= new LogDamage(offset, true);
    this.#damage.foundAt(offset);
    this.writer.markFilesBehind();
    this.#host.foundDamage(this);
  }

  #append(bytes: Uint8Array, batches: readonly BatchAt[], ages?: AppendAges): void {
    const baseOffset = batches[0]?.header.baseOffset ?? this.#at.end;
    assert(!this.#isClosed, 'appends need an open log');
    assert(baseOffset >= this.#at.end, 'an append starts at or after the log end', { baseOffset, end: this.#at.end });
    const durableEnd = this.#at.flushed;
    this.#take(bytes, batches, ages);
    const endOffset = this.#at.end;
    const frame: AppendFrame = { kind: 'append', log: this.number, durableEnd, baseOffset, endOffset, batches: bytes };
    this.#host.changed(this);
    this.#pending.push(frame);
    this.#pendingBytes += bytes.length;
    this.#host.appended(this, frame);
  }

  #take(bytes: Uint8Array, batches: readonly BatchAt[], { ageMsMin, ageMsMax }: AppendAges = JUST_APPENDED): void {
    const nowMs = this.#host.ageClock.nowMs();
    for (const { header, position } of batches) {
      this.#epochs.observe(header.leaderEpoch, header.baseOffset, this.#at.end);
      if (isControl(header)) this.#takeMarker(bytes, header, position);
      else this.#producers.apply(header, nowMs);
      this.#tally.observe(header, this.#at.end);
      this.#at.end = batchEndOffset(header);
    }
    if (batches.length === 0) return;
    this.#tail.push(chunkOf(bytes, batches, { firstAppendMs: nowMs - ageMsMax, lastAppendMs: nowMs - ageMsMin }));
    this.#takenBytes += bytes.length;
  }

  #takeMarker(bytes: Uint8Array, header: BatchHeader, position: number): void {
    this.#producers.apply(header, this.#host.ageClock.nowMs(), markerIn(bytes, header, position));
    const aborted = abortedBy(bytes, header, position);
    if (aborted !== undefined) this.#aborts.add(aborted);
  }

  #renewHold(): void {
    this.#hold = this.#config.queues && new QueueHold();
  }

  /** The log's own retention deletes nothing from this offset on. */
  get #deletableEnd(): Offset {
    return this.#hold === undefined ? (this.bounds?.evictableEnd ?? Infinity) : 0;
  }

  /** The offset below which records are replicated, belong to no open transaction, and are written to the segments. */
  get #stableEnd(): Offset {
    return Math.min(this.#at.highWatermark, this.lastStableOffset, this.#at.written);
  }

  #replace(sources: readonly Segment[], compacted: SegmentFacts | undefined): void {
    const { segments } = this.#segments;
    const at = segments.findLastIndex((segment) => sources.includes(segment));
    const end = at < 0 ? 0 : (segments[at + 1]?.baseOffset ?? this.#at.written);
    this.#segments.replace(sources, compacted);
    this.#replacedBelow(end);
  }

  #prepend(prefix: LogPrefix): void {
    this.#segments.prepend(prefix.segments, prefix.replaced, prefix.end);
    this.#at.lowerStart(prefix.start);
    this.#epochs.replaceWith(prefix.epochs);
    this.#epochs.advanceStart(prefix.start);
    // Make the next compaction read the keys of the whole log. Otherwise it would remove tombstones, but keep the
    // earlier values that have just come back.
    this.#compactedEnd = 0;
    this.#replacedBelow(prefix.end);
  }

  #replacedBelow(end: Offset): void {
    this.#replacedCount++;
    this.#tally.forget(this.#at.start, this.#at.end);
    // Drop the replaced range from memory, because reads from there would still return the removed records.
    this.writer.dropFromMemory(end);
    // Make the next checkpoint save the producer state, because it can no longer be rebuilt from the removed batches.
    this.writer.markStateBehind();
  }

  #journal(frame: Exclude<PartitionFrame, AppendFrame>): void {
    if (changesFiles(frame)) this.writer.markFilesBehind();
    else this.#host.changed(this);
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
    this.writer.truncated(boundary);
    this.#epochs.truncateTo(boundary);
    this.#compactedEnd = Math.min(this.#compactedEnd, boundary);
    this.#lineage = truncatedLineage(this.#lineage, boundary);
    this.#renewHold();
    this.#aborts.truncateTo(boundary);
    this.#at.truncateTo(boundary);
    this.#tally.keep(this.#at.start, this.#at.end);
  }

  /**
   * Rebuilds the producer state. Returns false if its reads find damage: the state then lacks the transactions from
   * there on. A damaged log accepts no producers, and it gets new producer state when the damage is dropped.
   */
  async #rebuildUnlessDamaged(): Promise<boolean> {
    try {
      await this.#orFail(this.writer.rebuildProducers());
      return true;
    } catch (error) {
      if (error instanceof RequestError && error.code === 'KAFKA_STORAGE_ERROR') return false;
      throw error;
    }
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
      const { contentVersion } = this;
      const result = await this.#readOn(from, limits);
      const { startOffset } = this.#aborts;
      const recent = this.#recentAborts(from, result);
      const found: AbortedTransaction[] = [];
      const range = { from, to: result.nextOffset };
      const isWhole = await this.#orFail(this.#segments.addAborted(range, startOffset, found));
      // Read again if the segments were changed meanwhile. A compaction may have removed the abort markers of the
      // records that were already read.
      if (isWhole && contentVersion === this.contentVersion) return { ...result, aborted: [...found, ...recent] };
      result.release();
      this.#checkRange(from);
    }
  }

  /** Reads from the segments. If they have no batch from this offset on, reads the next batches from memory. */
  async #readOn(from: Offset, limits: ReadLimits): Promise<ReadResult> {
    for (;;) {
      const writtenEnd = this.#at.written;
      const result = await this.#host.sharedReads.read(this, from, limits);
      this.#checkRange(from);
      if (!result.isAtEnd) return result;
      const found = this.#tail.read(from, limits);
      // A checkpoint may have moved the next batch from memory to the segments during the read. Then read again.
      const isMoved = this.#at.written > writtenEnd && this.memoryStart > writtenEnd;
      if (found.bytes > 0 || !isMoved) return found;
      found.release();
    }
  }

  #readable(): ReadableLog {
    const { checksum } = this.#host;
    return { segments: this.#segments, checksum, epochs: this.#epochs, writtenEnd: this.#at.written };
  }

  #damaged({ path, offset, fault }: SegmentDamage): RequestError {
    this.reportDamage(offset);
    return new RequestError('KAFKA_STORAGE_ERROR', `${path} is damaged after offset ${offset}: ${fault}`);
  }

  #checkOpen(): void {
    if (!this.#isClosed) return;
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', CLOSED_MESSAGE);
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

  /**
   * Awaits a read of files, and takes the data directory offline if it has a disk error: a disk that cannot read is not
   * trusted with writes. Missing files of a deleted log are no error.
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

/** Returns the data directory's interface of a log that the broker passes back to it. */
export function hosted(log: PartitionLog): HostedLog {
  assert(log instanceof ReplicaLog, 'a log comes from a data directory');
  return log;
}
