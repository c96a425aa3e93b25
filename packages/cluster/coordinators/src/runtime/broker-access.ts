// Everything that the coordinators need of their broker: the partitions of their topics, and the metadata.
import type { LeaderEpoch, MetadataOffset, Offset, PartitionId, TopicId, UnaryMethod } from '@moldau/base';
import type { AppendResult, PartitionLog } from '@moldau/log';
import type { ClusterImage } from '@moldau/metadata';
import type { CreateTopicsRequest, CreateTopicsResponse } from '@moldau/proto';
import type { RecordBatches } from '@moldau/records';

/** The broker's replica of a partition. */
export interface Replica {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly log: PartitionLog;
  /** Another object in each leader epoch; undefined unless the broker leads. */
  readonly leader: Leadership | undefined;
  /** Whether the broker leads, and has no sign that another leader may have been elected. */
  servesAsLeader(): boolean;
  /** Appends batches, which are replicated later. `leader` must be the current {@link leader}. */
  append(records: RecordBatches, leader: Leadership): AppendResult;
  addConsumer(listener: ReplicaListener): void;
  removeConsumer(listener: ReplicaListener): void;
}

/** The broker's leadership of a partition during one leader epoch. */
export interface Leadership {
  readonly leaderEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** Whether the ISR is large enough for the high watermark to advance. */
  readonly hasMinIsr: boolean;
}

/** Receives the changes of a replica. */
export interface ReplicaListener {
  /** The high watermark may have moved. */
  moved(): void;
  /** The leader epoch has ended, and the listener is removed. */
  leadershipEnded(): void;
}

/** The metadata of the cluster, as the broker has it. */
export interface MetadataAccess {
  image(): ClusterImage;
  /** Asks the active controller, and waits a limited time for the change to reach {@link image}. @throws RequestError */
  createTopics(request: CreateTopicsRequest, timeoutMs: number): Promise<CreateTopicsResponse>;
}

/** The additional access to metadata that the storage coordinator needs. */
export interface StorageMetadata extends MetadataAccess {
  /** Asks the active controller. @throws RequestError */
  askController<Request, Response>(method: UnaryMethod<Request, Response>, request: Request): Promise<Response>;
  /** Resolves with whether {@link image} has reached the offset in time. */
  awaitOffset(offset: MetadataOffset, timeoutMs: number): Promise<boolean>;
}
