import type { LeaderEpoch, Offset, ProducerId } from '@moldau/base';
import type { BatchHeader, RecordBatches } from '@moldau/records';
import type { RangeCount, UnfinishedRecords } from '../compaction/unfinished-records.ts';
import type { EpochEntry } from '../epoch-history.ts';
import type { ReplicaName } from '../journal/partition-frames.ts';
import type { Lineage, Purges } from '../lineage.ts';
import type { LogConfig } from '../log-config.ts';
import type { AppendAges } from '../record-age.ts';
import type { OffsetRange } from '../segment/aborted-transactions.ts';
import type { AppendResult, LogBounds, LogEpochs, ReadResult } from './log-types.ts';
import type { ProducerDescription, TransactionEnd } from './producer-state.ts';
import type { RecordCount } from './record-tally.ts';
import type { ReadLimits } from './tail.ts';
import type { FoundByTimestamp } from './timestamps.ts';

/**
 * The log of one replica, as the broker uses it. Its data directory sees the same object as a `HostedLog`.
 *
 * Appends are synchronous and visible at once. They become durable with the next flush of the data directory. Only one
 * owner may change a log, and it must make no other change while a truncation or a reset is not durable yet.
 */
export interface PartitionLog extends LogStatus {
  /** Everything below this offset survives a loss of power. */
  readonly flushedEnd: Offset;

  /** The highest log start offset that survives a loss of power. */
  readonly flushedStart: Offset;

  /**
   * All transactions with records below this offset have ended, and their markers are replicated. It equals the high
   * watermark when no transaction is open.
   */
  readonly lastStableOffset: Offset;

  /** See {@link Lineage.purgeOffset}. */
  readonly purgeOffset: Offset;

  /** The log has no value that a tombstone below this offset deletes. It is at least the purge offset. */
  readonly cleanOffset: Offset;

  /** The first offset in memory. A {@link read} from this offset on does not use the disk. */
  readonly memoryStart: Offset;

  /** Whether the disk is nearly full. Appends are then rejected until space is free. */
  readonly isFull: boolean;

  /** The number of records, as far as it is known without a read. {@link countMore} makes it more exact. */
  readonly recordCount: RecordCount;

  /** The open transactions, ordered by their first offsets. */
  readonly openTransactions: readonly { readonly producerId: ProducerId; readonly firstOffset: Offset }[];

  /**
   * The number of aborted transactions whose markers are in the log. Truncated markers still count until the next
   * checkpoint has truncated the files.
   */
  readonly abortedTransactionCount: number;

  /** The producers that this log remembers. */
  readonly producers: readonly ProducerDescription[];

  /** The offsets that limit retention and compaction in a tiered log; undefined when the log is not tiered. */
  readonly bounds: LogBounds | undefined;

  /** The size of all batches that were appended since the log was opened. */
  readonly takenBytes: number;

  /** The declared queues have finished all records below this offset. 0 while that is unknown; Infinity without queues. */
  readonly finishedEnd: Offset;

  /** What {@link setUnfinished} has last set, unless the log has forgotten it. */
  readonly unfinished: UnfinishedRecords | undefined;

  /**
   * Tells what the declared queues have not finished; undefined if that is unknown. The cleaner removes the other records
   * from expired segments, unless the log is tiered. The log forgets it when its queues change, or it is truncated.
   */
  setUnfinished(unfinished: UnfinishedRecords | undefined): void;

  /** Estimates the size of the counted records from the indexes. @throws as {@link read} does */
  bytesOf(count: RangeCount): Promise<number>;

  /** Applies a change of the topic's configs. */
  setConfig(config: LogConfig): void;

  /**
   * Sets the offsets that limit retention and compaction in a tiered log; undefined removes them. A log with these
   * {@link bounds} counts as tiered even before its config says so.
   */
  setBounds(bounds: LogBounds | undefined): void;

  /** Makes compactions that begin from now on end at or below this offset. Undefined removes the limit. */
  limitCompaction(end: Offset | undefined): void;

  /** Makes each compaction ask, when it begins, from which offset on it must keep tombstones and markers. */
  limitPurges(neededFrom: () => Offset): void;

  /** Changes the lineage, before records of another log are added. It is durable no later than they are. */
  updateLineage(change: Partial<Lineage>): void;

  /** Takes over the purges of another cluster or the bucket, as {@link updateLineage} does. Ignores lower offsets. */
  inheritPurges(purges: Purges): void;

  /** Begins a leader epoch of this replica at the log end. */
  beginEpoch(epoch: LeaderEpoch): void;

  /**
   * Appends batches whose headers and checksums the caller has checked. Writes their offsets and epoch into the bytes,
   * which belong to the log from then on. Batches of an idempotent producer must be appended one at a time.
   *
   * @param leaderEpoch the epoch of the last {@link beginEpoch}
   *
   * @param foreignIdEnd producers with lower ids may have begun their sequences in another cluster
   */
  appendAsLeader(records: RecordBatches, leaderEpoch: LeaderEpoch, foreignIdEnd?: ProducerId): AppendResult;

  /**
   * Appends batches of another cluster at their own offsets, with this leader's epoch. Gaps are allowed, and sequences
   * are not checked. The caller has checked the headers and checksums.
   */
  appendMirrored(records: RecordBatches, leaderEpoch: LeaderEpoch): AppendResult;

  /**
   * Appends a leader's batches unchanged, with their offsets and epochs. Gaps are allowed.
   *
   * @param ages what {@link appendAges} of the leader's log has returned for them. Default: they are new.
   * @throws RequestError KAFKA_STORAGE_ERROR when the disk rejects appends; CORRUPT_MESSAGE when the batches do not
   *   continue the log
   */
  appendAsFollower(records: RecordBatches, ages?: AppendAges): { endOffset: Offset };

  /** Returns the highest timestamp of the batches; -1 when none has one. @throws RequestError */
  maxTimestamp(): Promise<number>;

  /** Returns how long ago a leader appended the records of this range. On the disk it is known only for whole segments. */
  appendAges(range: OffsetRange): AppendAges;

  /**
   * Whether the batch is the next one that its producer may append. False for a duplicate, and after a gap in the
   * producer's sequence numbers.
   */
  isNextOfProducer(header: BatchHeader, foreignIdEnd?: ProducerId): boolean;

  /** Is told that a batch has other records than the copied one with its producer id and sequences. */
  forgetMirrored(header: BatchHeader): void;

  /**
   * Returns how many of a producer's last batches the log certainly knows; Infinity if it cannot have forgotten any. The
   * retry of an earlier batch may pass for a new one.
   */
  certainBatchCount(header: BatchHeader, foreignIdEnd: ProducerId): number;

  /** Whether the transactional batch would be the first one of a transaction in this partition. */
  beginsTransaction(header: BatchHeader): boolean;

  /** Returns the end offset of the producer's last marker; -1 when there is none. It changes when a transaction ends. */
  lastMarkerEnd(producerId: ProducerId): Offset;

  /** Appends the marker that ends a producer's transaction. A marker without an open transaction does no harm. */
  endTransaction(end: TransactionEnd, leaderEpoch: LeaderEpoch): AppendResult;

  /** Raises the high watermark. Ignores a lower offset, which comes from an older message. */
  setHighWatermark(offset: Offset): void;

  /**
   * Raises the log start offset. Records below it can no longer be read, and the next checkpoint deletes segments that
   * end below it. Set the high watermark first.
   */
  advanceStartOffset(offset: Offset): void;

  /**
   * Returns whole batches, starting with the one that contains or follows `from`. Answers synchronously from memory;
   * otherwise reads the segments and checks each batch's checksum. May return fewer batches than the limits allow; the
   * next read starts at `nextOffset`.
   *
   * @throws RequestError OFFSET_OUT_OF_RANGE, or KAFKA_STORAGE_ERROR when the records are damaged
   */
  read(from: Offset, limits: ReadLimits): ReadResult | Promise<ReadResult>;

  /**
   * Finds the first record at or after `fromOffset` (default 0) whose timestamp is at or above `timestampMs`. Returns
   * undefined when there is none.
   *
   * @throws RequestError KAFKA_STORAGE_ERROR when the records that may match are damaged
   */
  offsetForTimestamp(timestampMs: number, fromOffset?: Offset): Promise<FoundByTimestamp | undefined>;

  /** Reads some of the batches whose records {@link recordCount} has not counted yet. @throws as {@link read} does */
  countMore(): Promise<void>;

  /**
   * Returns a lower bound for the size of the batches from this offset on. If the offset lies within a segment, the
   * batches of that segment count only as far as they are in memory.
   */
  bytesFrom(offset: Offset): number;

  /**
   * Returns the log start offset that retention with these settings would leave. Retention deletes nothing at or above
   * the high watermark or `end`. The default of `end` is the log end. Records younger than `ageMsMin` stay; its default is
   * that of the log's queues.
   */
  retainedFrom(retention: Pick<LogConfig, 'retentionMs' | 'retentionBytes'>, end?: Offset, ageMsMin?: number): Offset;

  /**
   * Returns the producer state for a follower whose log starts at this offset. The state must not include later
   * batches: if such a batch never reached the follower, the follower as a later leader would answer a retry of it as a
   * duplicate, and the record would be lost.
   */
  producerSnapshot(below: Offset): Uint8Array;

  /**
   * Truncates the log to this offset, or to the start of the batch that contains it, together with its epochs and
   * producer state. Durable when resolved.
   *
   * @throws RequestError when the log was deleted or closed while its segments were read. The journal must not record a
   *   truncation of a log after its deletion.
   */
  truncateTo(
    offset: Offset,
    options?: {
      /** Rebuilds the producer state even if it names no truncated batch: the producers of old batches have expired. */
      readonly rebuildsProducers: boolean;
    },
  ): Promise<void>;

  /**
   * Truncates the log before the damage, so that the rest can be fetched again. Empties the log when it is unknown what
   * else is damaged. Call it only for a follower that cannot be elected. Durable when resolved. The log stays damaged if
   * more damage is found meanwhile.
   */
  dropDamage(): Promise<void>;

  /**
   * Empties the log and starts it at this offset, because the leader's log begins after the end of this one, or because
   * this log is damaged. Durable when resolved.
   */
  resetTo(offset: Offset, epochs: readonly EpochEntry[], producers: Uint8Array): Promise<void>;
}

/** The properties of a log that both the broker and the data directory may read. */
export interface LogStatus {
  readonly name: ReplicaName;

  /** The path of the log's files. It changes when the log moves to another data directory. */
  readonly directory: string;

  /** The path of the data directory that holds {@link directory}. */
  readonly dataDirectory: string;

  readonly config: LogConfig;

  readonly startOffset: Offset;

  /** The log end offset: the offset of the next append. */
  readonly endOffset: Offset;

  readonly highWatermark: Offset;

  /** The offset from which durable records are lost or damaged; undefined for an undamaged log. */
  readonly damagedAt: Offset | undefined;

  /** Compaction has removed the superseded records below this offset. */
  readonly compactedEnd: Offset;

  readonly lineage: Lineage;

  /** The leader epochs of the log. Replicas compare them to find where their logs diverge. */
  readonly epochs: LogEpochs;
  /** The same as `epochs.entries`, but without allocating the `epochs` object. */
  readonly epochEntries: readonly EpochEntry[];

  /** The size of all batches, including those that are not in segments yet. */
  readonly sizeBytes: number;

  /**
   * Whether transactions have left any state in the log. Versions of Moldau without transactions cannot read such a
   * log.
   */
  readonly hasTransactions: boolean;

  /** The current time of the age clock, by which retention and compaction measure ages. */
  readonly ageNowMs: number;

  /** Whether the log is deleted, or its data directory is closed. */
  readonly isClosed: boolean;
}
