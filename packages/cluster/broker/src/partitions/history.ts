import { type Clock, type LeaderEpoch, type Offset, RequestError } from '@moldau/base';
import {
  EpochHistory,
  type FoundByTimestamp,
  type LogEpochs,
  type PartitionLog,
  type ReadLimits,
  type ReadResult,
} from '@moldau/log';
import type { OpenManifest } from '@moldau/object-storage';
import type { Purge, Push } from '@moldau/proto';
import type { ReadBudgets } from './disk-reads.ts';

// The records of a partition as clients see them: the bucket's copy below the local start, and the log from there on.
// Without tiering there is only the log.
//
// Eviction never passes the last stable offset of the bucket's copy. So the bucket has the markers of all transactions
// with evicted records, and no read needs both copies.

/** After a failed read, no reader of the partition asks the bucket for this long. */
const PAUSE_MS = 500;
/** Time for which a read gets the damage that the last download from its offset has found. */
const DAMAGE_MS = 1_000;
/** Number of extents that count as cached: one for each reader of the partition's past. */
const CACHED_MAX = 32;

/**
 * The error for records that exist, but cannot be read now, because the partition's manifest or the bucket is
 * unavailable.
 */
export class HistoryUnavailable extends RequestError {
  constructor(reason: string, options?: ErrorOptions) {
    super('OFFSET_NOT_AVAILABLE', `object storage is not available for this partition (${reason}); try again`, options);
  }
}

export class History {
  readonly #log: PartitionLog;
  readonly #clock: Clock;
  readonly #owner: { historyChanged(): void };
  #manifest: OpenManifest | undefined;
  /** What a follower has last heard from its leader. */
  #told: Pick<Push, 'logStart' | 'keepFrom'> | undefined;
  /** The fetch that began a download may have ended. The next one must learn of the damage without another. */
  #damage: { readonly from: Offset; readonly endMs: number; readonly error: RequestError } | undefined;
  #deletionCount = 0;
  #announcedLoss: { readonly offset: Offset; readonly epoch: LeaderEpoch } | undefined;
  /** The offsets of running downloads, and the ranges of the latest ones. Most partitions never need them. */
  #downloading: Set<Offset> | undefined;
  #cached: readonly { readonly from: Offset; readonly end: Offset }[] | undefined;
  #pause: { readonly endMs: number; readonly error: HistoryUnavailable } | undefined;

  constructor(log: PartitionLog, clock: Clock, owner: { historyChanged(): void }) {
    this.#log = log;
    this.#clock = clock;
    this.#owner = owner;
  }

  get isTiered(): boolean {
    return this.#log.bounds !== undefined;
  }

  /** Only the leader of a tiered partition has one, after it has opened it. */
  get manifest(): OpenManifest | undefined {
    return this.#manifest;
  }

  /** The log start offset. Undefined if the bucket may have earlier records than the log, and no manifest is open. */
  get startOffset(): Offset | undefined {
    const { startOffset } = this.#log;
    if (this.#manifest !== undefined) return Math.min(this.#manifest.start, startOffset);
    return startOffset === 0 || !this.isTiered ? startOffset : undefined;
  }

  /**
   * The offset below which no disk of the partition needs records. A leader's log may start later than retention asks for,
   * and its followers must not follow it there.
   */
  get deletedBelow(): Offset {
    if (this.#told !== undefined) return this.#told.logStart;
    return Math.max(this.startOffset ?? 0, this.#manifest?.isWhole ? this.#manifest.expiredEnd() : 0);
  }

  /** See {@link OpenManifest.keepFrom}. */
  get keepFrom(): Offset | undefined {
    const keepFrom = (this.#told ?? this.#manifest)?.keepFrom;
    if (keepFrom === undefined) return undefined;
    // A whole leader stays whole, and no follower has to download what it lacks.
    const isWhole = this.#told === undefined && this.#manifest?.isWhole;
    return Math.max(keepFrom, isWhole ? this.#log.startOffset : this.deletedBelow);
  }

  /** Whether this replica is known to lack records that its disk should keep. */
  get isShort(): boolean {
    return this.#log.startOffset > (this.keepFrom ?? Infinity);
  }

  /** The epochs with which the leader compares the log of a follower, which may begin before its own. */
  get epochs(): LogEpochs {
    const { epochs, startOffset, endOffset } = this.#log;
    if (this.#manifest === undefined || this.#manifest.end < startOffset) return epochs;
    const all = this.#allEpochs();
    return { latest: all.latest, entries: all.entries, endOffsetFor: (epoch) => all.endOffsetFor(epoch, endOffset) };
  }

  /** How far the records that clients see lack tombstones, markers and finished jobs. */
  get purge(): Purge {
    const { purgeOffset, cleanOffset, startOffset, bounds, lineage, config } = this.#log;
    const announced = this.#announcedLoss?.epoch === this.#log.epochs.latest ? this.#announcedLoss.offset : 0;
    const lossOffset = Math.max(lineage.lossOffset, announced);
    const isThinned = lossOffset > 0 && config.compaction === undefined;
    if (bounds === undefined) return { purgeOffset, cleanOffset, lossOffset, isThinned };
    const inBucket = this.#manifest?.purgeOffset ?? 0;
    // Each copy may have values that the other has removed. Clients read the bucket only below the local start.
    const cleanInBoth = Math.min(Math.max(cleanOffset, startOffset), Math.max(bounds.cleanableEnd, inBucket));
    return {
      purgeOffset: Math.max(purgeOffset, Math.min(inBucket, startOffset)),
      cleanOffset: Math.max(purgeOffset, lineage.lossOffset, cleanInBoth),
      lossOffset: Math.max(lossOffset, Math.min(this.#manifest?.lossOffset ?? 0, startOffset)),
      isThinned,
    };
  }

  /**
   * Tells consumers the loss offset of a mirror's source, until the leader changes. The log stores it only when it has
   * reached it. A consumer that had begun to read before would take that for a new loss.
   */
  announceLoss(offset: Offset): void {
    this.#announcedLoss = { offset, epoch: this.#log.epochs.latest };
  }

  get memoryStart(): Offset {
    return this.#log.memoryStart;
  }

  /** See {@link LogEpochs.endOffsetFor}. An epoch before all known ones ends where they begin. */
  endOffsetFor(epoch: LeaderEpoch): ReturnType<LogEpochs['endOffsetFor']> {
    const { epochs, endOffset } = this.#log;
    if (this.#manifest === undefined || epoch >= (epochs.entries[0]?.epoch ?? 0)) return epochs.endOffsetFor(epoch);
    return this.#allEpochs().endOffsetFor(epoch, endOffset);
  }

  /** Returns the epoch of the record at this offset; -1 when it is unknown. */
  epochAt(offset: Offset): LeaderEpoch {
    return this.#allEpochs().epochAt(offset);
  }

  /** Takes the newest manifest of the current leadership, or none. The log follows its start offset and its bounds. */
  setManifest(manifest: OpenManifest | undefined): void {
    this.#manifest = manifest;
    // The log evicts nothing by itself: see `evictBelow`.
    this.#log.setBounds(manifest && { evictableEnd: 0, cleanableEnd: manifest.cleanableEnd });
    this.followStart();
    this.#owner.historyChanged();
  }

  /** Takes the offsets of a follower's leader. Undefined when it no longer follows that one. */
  setTold(told: Pick<Push, 'logStart' | 'keepFrom'> | undefined): void {
    const isSame = told?.logStart === this.#told?.logStart && told?.keepFrom === this.#told?.keepFrom;
    // A copy, since a push holds records.
    if (!isSame) this.#told = told && { logStart: told.logStart, keepFrom: told.keepFrom };
  }

  /** Raises the local start offset to that of the manifest, as far as the high watermark allows. */
  followStart(): void {
    if (this.#manifest !== undefined)
      this.#log.advanceStartOffset(Math.min(this.#manifest.start, this.#log.highWatermark));
  }

  /** Raises the local start, up to the safe end. The bucket's copy of these records must just have been read back. */
  evictBelow(offset: Offset): void {
    if (offset <= this.#log.startOffset) return;
    this.#log.advanceStartOffset(offset);
    this.#owner.historyChanged();
  }

  /** Raises the log start offset. Only a tiered partition has to wait, and may fail with REQUEST_TIMED_OUT. */
  deleteBelow(offset: Offset): Promise<void> | undefined {
    if (!this.isTiered) this.#log.advanceStartOffset(offset);
    else if (offset > (this.startOffset ?? 0)) return this.#awaitDeletion((manifest) => manifest.deleteBelow(offset));
    return undefined;
  }

  /** Like {@link deleteBelow}, but a tiered partition also waits until the bucket has the new log start offset. */
  deleteDurablyBelow(offset: Offset): Promise<void> | undefined {
    if (!this.isTiered || offset === 0) return this.deleteBelow(offset);
    return this.#awaitDeletion(async (manifest) => {
      if (offset > this.knownStart()) await manifest.deleteBelow(offset);
      await manifest.saveStart(offset);
    });
  }

  /** The number of DeleteRecords requests that wait for the storage coordinator. */
  get deletionCount(): number {
    return this.#deletionCount;
  }

  /** Whether a read from this offset needs the bucket. */
  isEvicted(offset: Offset): boolean {
    return offset < this.#log.startOffset && offset >= (this.startOffset ?? 0);
  }

  /** Names the budget of a read that memory does not answer. The cache may have dropped what counts as cached. */
  budgetFor(offset: Offset): keyof ReadBudgets {
    if (!this.isEvicted(offset)) return 'diskReads';
    if (this.#damageAt(offset) !== undefined) return 'cacheReads';
    return this.#cached?.some(({ from, end }) => from <= offset && offset < end) ? 'cacheReads' : 'bucketReads';
  }

  /** Whether a read from this offset waits for a download. The partition's consumers are told of its end. */
  isDownloading(offset: Offset): boolean {
    return this.#downloading?.has(offset) === true;
  }

  /** Whether a read of the bucket would fail at once. */
  get isUnavailable(): boolean {
    return this.#manifest === undefined || this.#clock.nowMs() < (this.#pause?.endMs ?? Number.NEGATIVE_INFINITY);
  }

  /** See {@link PartitionLog.read}. A read of evicted records returns at least one batch. @throws HistoryUnavailable */
  read(from: Offset, limits: ReadLimits): ReadResult | Promise<ReadResult> {
    if (!this.isTiered) return this.#log.read(from, limits);
    if (this.isEvicted(from)) return this.#readEvicted(from, limits);
    const read = this.#log.read(from, limits);
    if (!(read instanceof Promise)) return read;
    return read.catch((error: unknown) => {
      if (!isOutOfRange(error) || !this.isEvicted(from)) throw error;
      return this.#readEvicted(from, limits);
    });
  }

  /** Reads as soon as its budget allows it. */
  readWithin(budgets: ReadBudgets, from: Offset, limits: ReadLimits): Promise<ReadResult> {
    const budget = this.budgetFor(from);
    const reads = budget === 'diskReads' ? budgets.diskReads.forConsumers(this.#log) : budgets[budget];
    return reads.run(async () => this.read(from, limits));
  }

  /**
   * Like {@link readWithin}, for a reader whose position is the broker's own, so that no client could reset it. Skips
   * records that are deleted before or during the read, as it skips a gap of compaction.
   */
  async readRemaining(budgets: ReadBudgets, from: Offset, limits: ReadLimits): Promise<ReadResult> {
    for (;;) {
      const first = Math.max(from, this.startOffset ?? 0);
      try {
        return await this.readWithin(budgets, first, { ...limits, end: Math.max(limits.end, first) });
      } catch (error) {
        if (!isOutOfRange(error) || first >= (this.startOffset ?? 0)) throw error;
      }
    }
  }

  /** See {@link PartitionLog.offsetForTimestamp}. @throws HistoryUnavailable */
  async offsetForTimestamp(
    { bucketReads, diskReads }: Omit<ReadBudgets, 'cacheReads'>,
    timestampMs: number,
    fromOffset: Offset,
  ): Promise<FoundByTimestamp | undefined> {
    for (let from = fromOffset; ; ) {
      from = Math.max(from, timestampMs > this.#evictedTimestampMax ? this.#log.startOffset : this.knownStart());
      if (this.isEvicted(from)) {
        const manifest = this.#headWith(from);
        const found = await bucketReads.run(() => this.#ask(() => manifest.offsetForTimestamp(timestampMs, from)));
        if (from < this.knownStart()) continue;
        if (found !== undefined) return found;
        from = Math.min(manifest.end, this.#log.startOffset);
      } else {
        const found = await diskReads
          .forConsumers(this.#log)
          .run(() => this.#log.offsetForTimestamp(timestampMs, from));
        // The log skips what was evicted during its search.
        if (!this.isEvicted(Math.max(from, this.knownStart()))) return found;
      }
    }
  }

  /** See {@link PartitionLog.maxTimestamp}. @throws RequestError */
  async maxTimestamp(): Promise<number> {
    const maxTimestamp = await this.#log.maxTimestamp();
    const { startOffset } = this.#log;
    if (!this.isEvicted(startOffset - 1) || maxTimestamp > this.#evictedTimestampMax) return maxTimestamp;
    const manifest = this.#openManifest();
    return Math.max(maxTimestamp, await this.#ask(() => manifest.maxTimestamp()));
  }

  /** Returns about the time of an evicted record; -1 if it is unknown. @throws RequestError */
  async timeAt(offset: Offset): Promise<number> {
    const manifest = this.#headWith(offset);
    return await this.#ask(() => manifest.timeAt(offset));
  }

  /** Returns the log start offset. @throws HistoryUnavailable */
  knownStart(): Offset {
    return this.startOffset ?? this.#openManifest().start;
  }

  /** Returns the end of the bucket's copy; undefined if it has no records. @throws HistoryUnavailable */
  uploadedEnd(): Offset | undefined {
    if (!this.isTiered) return undefined;
    const { start, end } = this.#openManifest();
    return end > start ? end : undefined;
  }

  /** No evicted record has a higher timestamp. */
  get #evictedTimestampMax(): number {
    const times = this.#manifest?.evictedTimes;
    return times !== undefined && times.end >= this.#log.startOffset ? times.maxTimestamp : Infinity;
  }

  #allEpochs(): EpochHistory {
    const { entries } = this.#log.epochs;
    const [first] = entries;
    const older = (this.#manifest?.epochs ?? []).filter(
      ({ epoch, startOffset }) => first === undefined || (epoch <= first.epoch && startOffset < first.startOffset),
    );
    const all = new EpochHistory();
    all.replaceWith([...older, ...entries.slice(older.at(-1)?.epoch === first?.epoch ? 1 : 0)]);
    return all;
  }

  async #awaitDeletion(deletion: (manifest: OpenManifest) => Promise<void>): Promise<void> {
    this.#deletionCount++;
    try {
      await deletion(this.#openManifest());
    } catch (cause) {
      if (!(cause instanceof RequestError)) throw cause;
      throw new RequestError('REQUEST_TIMED_OUT', `the deletion is not confirmed: ${cause.message}`, { cause });
    } finally {
      this.#deletionCount--;
    }
  }

  async #readEvicted(from: Offset, limits: ReadLimits): Promise<ReadResult> {
    const damage = this.#damageAt(from);
    if (damage !== undefined) throw damage;
    const manifest = this.#headWith(from);
    const end = Math.min(
      limits.end,
      this.#log.startOffset,
      limits.withAborted === true ? manifest.stableEnd : manifest.end,
    );
    if (end <= from && from < limits.end) throw new HistoryUnavailable('the end of a transaction is not uploaded yet');
    const asked = this.#ask(() => manifest.read(from, { ...limits, end, minOneBatch: true }));
    const read = await (this.budgetFor(from) === 'cacheReads' ? asked : this.#downloaded(from, asked));
    const isDeleted = !this.isEvicted(from);
    if (!isDeleted && (read.bytes > 0 || end === limits.end)) return read;
    read.release();
    // The log rejects a deleted offset. Otherwise compaction has left nothing below `end`.
    return await this.read(isDeleted ? from : end, { ...limits, minOneBatch: true });
  }

  async #downloaded(from: Offset, asked: ReturnType<OpenManifest['read']>): Promise<ReadResult> {
    this.#downloading ??= new Set();
    this.#downloading.add(from);
    try {
      const read = await asked;
      const others = (this.#cached ?? []).filter(({ end }) => end !== from).slice(1 - CACHED_MAX);
      this.#cached = [...others, { from, end: read.extentEnd ?? from + 1 }];
      return read;
    } catch (error) {
      if (error instanceof RequestError && error.code === 'CORRUPT_MESSAGE')
        this.#damage = { from, endMs: this.#clock.nowMs() + DAMAGE_MS, error };
      throw error;
    } finally {
      this.#downloading.delete(from);
      this.#owner.historyChanged();
    }
  }

  #damageAt(offset: Offset): RequestError | undefined {
    return this.#damage?.from === offset && this.#clock.nowMs() < this.#damage.endMs ? this.#damage.error : undefined;
  }

  #openManifest(): OpenManifest {
    if (this.#manifest === undefined) throw new HistoryUnavailable('the leader has not read its state yet');
    return this.#manifest;
  }

  #headWith(offset: Offset): OpenManifest {
    const manifest = this.#openManifest();
    if (offset >= manifest.end) throw new HistoryUnavailable(`the bucket does not have offset ${offset} yet`);
    return manifest;
  }

  async #ask<T>(call: () => Promise<T>): Promise<T> {
    if (this.#pause !== undefined && this.isUnavailable) throw this.#pause.error;
    try {
      return await call();
    } catch (cause) {
      if (!(cause instanceof RequestError) || cause.code === 'CORRUPT_MESSAGE') throw cause;
      this.#pause = { endMs: this.#clock.nowMs() + PAUSE_MS, error: new HistoryUnavailable(cause.message, { cause }) };
      throw this.#pause.error;
    }
  }
}

function isOutOfRange(error: unknown): boolean {
  return error instanceof RequestError && error.code === 'OFFSET_OUT_OF_RANGE';
}
