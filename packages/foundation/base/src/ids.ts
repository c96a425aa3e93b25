/**
 * Flavoured numbers and strings: a plain number can be assigned to an `Offset`, but an `Offset` cannot be passed as a
 * `LeaderEpoch`. All numbers are safe integers, which is checked once, where bytes or protobuf messages are decoded.
 *
 * A brand would be stricter, but arithmetic and literals would need casts. `bigint` is slower, and cannot be mixed with
 * lengths and positions.
 */
type Flavoured<T, Name extends string> = T & { readonly __flavour?: Name };

/** Position of a record in a partition's log. Ranges are half-open: `[start, end)`. */
export type Offset = Flavoured<number, 'Offset'>;
/** Counts the leader elections of one partition. -1 means "none". */
export type LeaderEpoch = Flavoured<number, 'LeaderEpoch'>;
/** Counts the changes of one partition's metadata. Each change compares and sets it. */
export type PartitionEpoch = Flavoured<number, 'PartitionEpoch'>;
/** The Raft term. */
export type ControllerEpoch = Flavoured<number, 'ControllerEpoch'>;
/** Index of an entry in the metadata (Raft) log. */
export type MetadataOffset = Flavoured<number, 'MetadataOffset'>;
/**
 * One registration of a broker: the metadata offset of its registration record, comparable with other metadata offsets.
 */
export type BrokerEpoch = MetadataOffset;
export type NodeId = Flavoured<number, 'NodeId'>;
export type PartitionId = Flavoured<number, 'PartitionId'>;
export type ProducerId = Flavoured<number, 'ProducerId'>;
export type ProducerEpoch = Flavoured<number, 'ProducerEpoch'>;
/** 128 random bits as 22 characters of URL-safe base64, as Kafka prints them. */
export type TopicId = Flavoured<string, 'TopicId'>;
/** Identity of one data directory on one disk; a wiped disk gets a new one. Form as in {@link TopicId}. */
export type DirectoryId = Flavoured<string, 'DirectoryId'>;
/** Identity of one run of a process. Form as in {@link TopicId}. */
export type IncarnationId = Flavoured<string, 'IncarnationId'>;
export type ClusterId = Flavoured<string, 'ClusterId'>;

/** One partition of one topic. */
export interface TopicPartition {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

export function topicPartitionKey(topicId: TopicId, partition: PartitionId): string {
  return `${topicId}:${partition}`;
}

/** "No epoch yet", on disk and on the wire. */
export const NO_LEADER_EPOCH: LeaderEpoch = -1;
/** "No leader", on disk and on the wire. */
export const NO_LEADER: NodeId = -1;
/** Producer id of a batch from a producer that is not idempotent. */
export const NO_PRODUCER_ID: ProducerId = -1;
