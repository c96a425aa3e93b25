/** The interfaces through which this package uses the broker, without importing it. The broker implements them. */
import type { Denial, LeaderEpoch, Offset, PartitionId, Ports, RecordError, TopicId } from '@moldau/base';
import type { PartitionLog, ReadLimits, ReadResult } from '@moldau/log';
import type { ClusterImage, TopicConfig } from '@moldau/metadata';
import type { BatchHeader, RecordBatches } from '@moldau/records';

export interface BrokerView
  extends Pick<Ports, 'checksum' | 'clock' | 'disk' | 'logger' | 'random' | 'stopProcess' | 'timers'> {
  readonly image: () => ClusterImage;
  /** The data directories that are online. */
  directories(): Iterable<{ readonly path: string; logs(): Iterable<Pick<PartitionLog, 'name'>> }>;
  /** Reads as soon as the budget of the disk allows it. @throws RequestError */
  read(partition: Partition, from: Offset, limits: ReadLimits): Promise<ReadResult>;
  /** Runs steps on the decompressed records of a batch, which they must not keep. @throws MalformedBytesError */
  open<T>(batch: Uint8Array, header: BatchHeader, steps: (plain: Uint8Array) => Generator<void, T>): T | Promise<T>;
  /** Returns a produced batch with other records. It keeps its offsets and sequences, as after compaction. */
  rewrite(
    records: RecordBatches,
    kept: { readonly plain: Uint8Array; readonly count: number },
    config: TopicConfig,
  ): Promise<RecordBatches | ProduceRejection>;
  /** Returns a rejection after which the producer sends its batch again. */
  tryAgain(reason: string): ProduceRejection;
}

/** The broker's replica of a partition. Only the broker creates these objects, and it relies on getting its own back. */
export interface Partition {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly config: TopicConfig;
  readonly state: { readonly failoverEpoch: LeaderEpoch | undefined };
  readonly log: PartitionLog;
  /** `startOffset` lies below the log's while the bucket has earlier records, and is undefined while it may have. */
  readonly history: { readonly startOffset: Offset | undefined; readonly isShort: boolean };
  readonly highWatermark: Offset;
  /** Producer ids below this one may be those of another cluster. */
  readonly foreignIdEnd: number;
  /** Whether the log is being truncated or reset. */
  readonly isChanging: boolean;
  /** Whether another log is about to replace this one. */
  readonly isCopyingAnew: boolean;
  /** Undefined unless this broker leads. Each leader epoch has a new object, and its log only grows. */
  readonly leader: { readonly leaderEpoch: LeaderEpoch; readonly epochStart: Offset } | undefined;
  /** Resolves when the ISR has shown that no other broker had become leader before this call. @throws RequestError */
  confirmLeadership(deadlineMs: number): Promise<void>;
  /** Resolves when the high watermark has reached this offset. @throws RequestError */
  replicated(end: Offset, deadlineMs: number): Promise<void>;
}

/** The reason why the batch of a producer is not appended. */
export interface ProduceRejection extends Denial {
  readonly kind: 'rejected';
  /** The records that are the reason, if the others would be accepted. */
  readonly recordErrors?: readonly RecordError[];
}
