/** The interfaces through which this package uses the broker, without importing it. The broker implements them. */
import type {
  Denial,
  LeaderEpoch,
  MetadataOffset,
  NodeId,
  Offset,
  PartitionId,
  Ports,
  ProducerId,
  RecordError,
  TopicId,
  UnaryMethod,
} from '@moldau/base';
import type { BrokerChannels, ShareStateClient } from '@moldau/coordinators';
import type { FoundByTimestamp, PartitionLog, ReadLimits, ReadResult } from '@moldau/log';
import type { ClusterImage, TopicConfig } from '@moldau/metadata';
import type { BatchHeader, RecordBatches } from '@moldau/records';

/** The broker in which the queues run. */
export interface BrokerView
  extends Pick<Ports, 'checksum' | 'clock' | 'compression' | 'logger' | 'random' | 'stopProcess' | 'timers'> {
  readonly nodeId: NodeId;
  readonly turn: Turn;
  readonly reads: LogReads;
  readonly batches: ProducedBatches;
  /** The client of the coordinators that store the states of share partitions. */
  readonly states: ShareStateClient;
  readonly channels: BrokerChannels;
  readonly image: () => ClusterImage;
  partition(topicId: TopicId, partition: PartitionId): Partition | undefined;
  /** Returns a partition that this broker leads. @throws RequestError with the result of {@link notLedHere} */
  ledPartition(key: PartitionKey): LedPartition;
  /** Returns the error for a client that has asked this broker for a partition which it does not lead. */
  notLedHere(key: PartitionKey): Denial;
  /** @throws RequestError */
  newProducerId(): Promise<ProducerId>;
  /** @throws RequestError */
  groupCoordinator(groupId: string): Promise<{ readonly brokerId: NodeId }>;
  /** @throws RequestError */
  transactionCoordinator(transactionalId: string): Promise<{ readonly brokerId: NodeId }>;
  /** Asks the controller for a change, and waits a limited time until this broker has applied it. @throws RequestError */
  changeMetadata<Request, Response extends { readonly metadataOffset: MetadataOffset }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response>;
}

interface PartitionKey {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

/** The broker's replica of a partition. Only the broker creates these objects, and it relies on getting its own back. */
export interface Partition extends PartitionKey {
  readonly nodeId: NodeId;
  readonly topic: string;
  readonly config: TopicConfig;
  readonly log: PartitionLog;
  readonly history: History;
  readonly highWatermark: Offset;
  /** The traffic of the partition, to which the broker's handlers add what they deliver. */
  readonly counters: Record<'bytesOut' | 'offsetsOut', number>;
  /** Producer ids below this one may be those of another cluster. */
  readonly foreignIdEnd: number;
  /** The replica's role. Each leader epoch has a new object, so comparing them by identity detects a change. */
  readonly role: object;
  readonly leaderEpoch: LeaderEpoch;
  /** The state of the leadership; undefined unless this broker leads the partition. */
  readonly leader: PartitionLeader | undefined;
  /** Whether the broker leads, and has no sign that another leader may have been elected. */
  servesAsLeader(): boolean;
  /** Whether consumers may read this replica, be it the leader or a follower. */
  servesReads(from: 'any replica'): boolean;
  addConsumer(reader: PartitionReader): void;
  removeConsumer(reader: PartitionReader): void;
  /** Notifies the consumers when this replica may serve again, or ask the bucket again. */
  holdConsumers(): void;
}

export type LedPartition = Partition & { readonly leader: PartitionLeader };

/** The broker's leadership of a partition during one leader epoch. */
export interface PartitionLeader {
  readonly leaderEpoch: LeaderEpoch;
  /** The first offset of this epoch. */
  readonly epochStart: Offset;
  /** Whether the high watermark has reached that offset. */
  readonly reachedEpochStart: boolean;
  /** Monotonic time at which this leadership began. */
  readonly startedMs: number;
}

/** A consumer that a partition tells of its changes. */
export interface PartitionReader {
  /** The log end offset, the log start offset or the high watermark has moved. */
  moved(): void;
  leadershipEnded(): void;
}

/** The records of a partition as clients see them: first those in the bucket, then those in the log. */
interface History extends Pick<PartitionLog, 'memoryStart' | 'read' | 'epochs'> {
  /** The log start offset; undefined while the bucket may have earlier records than the log. */
  readonly startOffset: Offset | undefined;
  readonly isTiered: boolean;
  /** Whether a read of the bucket would fail at once. */
  readonly isUnavailable: boolean;
  /** The offsets and size of the copy in the bucket. Only the leader of a tiered partition has it. */
  readonly manifest:
    | { readonly start: Offset; readonly end: Offset; readonly bytes: number; holdsExpired(): boolean }
    | undefined;
  /** Returns the log start offset. @throws RequestError while it is unknown */
  knownStart(): Offset;
  /** Whether a read from this offset needs the bucket. */
  isEvicted(offset: Offset): boolean;
}

/** Reads of the disk and the bucket. They share the broker's budgets with the reads of other consumers. */
interface LogReads {
  /** Returns the last stable offset, or else the high watermark. */
  readableEnd(partition: Partition, isCommittedOnly: boolean): Offset;
  /** Reads as soon as the budget allows it. */
  readWithin(partition: Partition, from: Offset, limits: ReadLimits): Promise<ReadResult>;
  /** Like {@link readWithin}, but skips records that are deleted before or during the read. */
  readRemaining(partition: Partition, from: Offset, limits: ReadLimits): Promise<ReadResult>;
  /** See {@link PartitionLog.offsetForTimestamp}. */
  offsetForTimestamp(partition: Partition, timestampMs: number, from: Offset): Promise<FoundByTimestamp | undefined>;
  /** Finds the first record with at least this timestamp, also within a compressed batch. */
  recordByTime(partition: Partition, timestampMs: number): Promise<{ readonly offset: Offset } | undefined>;
  /** Returns the timestamp of the first record from this offset on; negative if there is none, or it is unknown. */
  nextRecordTime(position: PartitionKey & { readonly offset: Offset }): Promise<number>;
  /** Limits the wait for work that may need the bucket. @throws RequestError REQUEST_TIMED_OUT */
  withBucketDeadline<T>(partition: Partition, deadlineMs: number, work: () => Promise<T>): Promise<T>;
  /** Whether a read has failed only because the bucket is not available now. */
  isBucketUnavailable(error: unknown): boolean;
  /** Returns the error that a client gets for a failed read. */
  fault(partition: Partition, error: unknown): Denial;
}

/** The broker's work on the batches of producers. */
interface ProducedBatches {
  /** Runs steps on the decompressed records of a batch, which they must not keep. @throws MalformedBytesError */
  read<T>(batch: Uint8Array, header: BatchHeader, steps: (plain: Uint8Array) => Generator<void, T>): T | Promise<T>;
  /** Whether {@link read} needs no promise for this batch. */
  isReadAtOnce(header: BatchHeader): boolean;
  /** Returns a batch without the records at these indexes. It keeps its offsets and sequences, as after compaction. */
  without(
    records: RecordBatches,
    dropped: ReadonlySet<number>,
    config: TopicConfig,
  ): Promise<RecordBatches | ProduceRejection>;
  /** Returns a rejection after which the producer sends its batch again. */
  tryAgain(reason: string): ProduceRejection;
}

/** The reason why the batches of a producer are not appended. */
export interface ProduceRejection extends Denial {
  readonly kind: 'rejected';
  /** The records that are the reason, if the others would be accepted. */
  readonly recordErrors?: readonly RecordError[];
  /** Whether a declared queue is full. Kafka has no error code for that. */
  readonly isQueueFull?: boolean;
}

/** The permissions of a client. Each method returns undefined if the action is allowed. */
export interface Access {
  rejection(action: 'joinGroup', groupId: string): Denial | undefined;
  topicIdRejection(action: 'consume', topicId: TopicId): Denial | undefined;
}

/** Runs tasks at the end of the current turn of the event loop, each once. */
export interface Turn {
  send(task: TurnTask): void;
}

/** Work for the end of a turn. Only {@link Turn} changes `queued`. */
export interface TurnTask {
  queued: boolean;
  runTurn(): void;
}
