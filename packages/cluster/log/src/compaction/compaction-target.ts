import type { Offset } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';
import type { Lineage } from '../lineage.ts';
import type { AbortedTransaction } from '../segment/aborted-transactions.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';

/** What a compaction has removed so far. */
export interface Removals extends Pick<Lineage, 'purgeOffset' | 'lossOffset' | 'supersedingEnd'> {
  /** Undefined if the compaction has not looked at the old records. */
  readonly isTombstoneLeft: boolean | undefined;
}

/** The interface through which one compaction reads and changes its log. */
export interface CompactionTarget {
  readonly directory: string;
  readonly segments: SegmentStore;
  readonly segmentBytesMax: number;
  /**
   * The end offsets of the batches that hold the newest state of each known producer. Batches that may still be
   * truncated are not considered.
   */
  readonly producerEnds: ReadonlySet<Offset>;
  /**
   * The offset from which compaction must leave tombstones and transaction markers unchanged, because the bucket or a
   * running copy of the log needs them.
   */
  readonly cleanableEnd: Offset;
  /** The markers of all transactions that the compaction meets lie below this offset. */
  readonly highWatermark: Offset;
  /**
   * Whether the compaction may continue. False once the log is truncated, reset, deleted, found damaged or being moved
   * to another data directory, or once its `cleanableEnd` is lowered. The compaction then changes nothing more.
   */
  readonly isCurrent: () => boolean;
  /**
   * Whether the leader epoch of a batch matches the log's epoch history. The batch's checksum does not cover the epoch.
   */
  readonly isEpochRight: (header: BatchHeader) => boolean;
  /**
   * Whether the batch is the first one of a leader epoch after epoch 0. A follower learns from this batch where the
   * previous epoch ends. If the batch were removed, the follower would assume a later end. As a leader it would then
   * let other replicas keep records that were never committed.
   */
  readonly beginsEpoch: (header: BatchHeader) => boolean;
  /**
   * Whether the batch is the marker of a transaction that began below the start of a tiered log. Such a marker must
   * stay: the records may be downloaded from the bucket again, and without the marker their transaction would look
   * open.
   */
  readonly endsEvicted: (batch: Uint8Array, header: BatchHeader) => boolean;
  /** Returns the aborted transactions that may have records in the segment. */
  readonly abortedIn: (segment: Segment) => Promise<readonly AbortedTransaction[]>;
  /** Reports damage that the compaction has found, as a read does. */
  readonly damaged: (offset: Offset) => void;
  /** See {@link SegmentStore.replace}. */
  readonly replace: (sources: readonly Segment[], compacted: SegmentFacts | undefined) => void;
  /** Called before segments are replaced. */
  readonly removed: (removals: Removals) => void;
  /** Called when all segments before this offset are compacted. */
  readonly compactedTo: (endOffset: Offset, isTombstoneLeft: Removals['isTombstoneLeft']) => void;
}
