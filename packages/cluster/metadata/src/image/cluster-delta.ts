import type { NodeId } from '@moldau/base';
import type { Acl } from '@moldau/proto';
import type { BrokerState, ConfigResource, TopicImage } from './cluster-image.ts';
import type { PointDelta } from './mirror-points.ts';
import type { PartitionState } from './partition-state.ts';

/** `before` is undefined for a new broker, `after` for an unregistered one. */
export interface BrokerDelta {
  readonly brokerId: NodeId;
  readonly before: BrokerState | undefined;
  readonly after: BrokerState | undefined;
}

/** `before` is undefined for a new partition. Partitions of a deleted topic are not listed, only the topic. */
export interface PartitionDelta {
  readonly before: PartitionState | undefined;
  readonly after: PartitionState;
}

/** Differences between two images. Consumers do work proportional to the change, not to the cluster. */
export interface ClusterDelta {
  readonly clusterIdChanged: boolean;
  /** Whether the cluster folder, the saved cluster manifest or the state of a restore changed. */
  readonly storeChanged: boolean;
  /** Names of features whose level changed. */
  readonly features: readonly string[];
  readonly brokers: readonly BrokerDelta[];
  /** Nodes whose stop reservation changed. */
  readonly stopReservations: readonly NodeId[];
  readonly voterSeats: readonly NodeId[];
  /** New topics with their first partitions, which are also in `partitions`. */
  readonly topicsCreated: readonly TopicImage[];
  /** Deleted topics in their last state. A topic that was deleted and created again is in both lists, with two ids. */
  readonly topicsDeleted: readonly TopicImage[];
  /**
   * Whether the new image may not descend from the old one. What it lacks may then have been forgotten, not deleted or
   * moved, so no data may be removed because of this delta.
   */
  readonly mayBeRewound: boolean;
  readonly partitions: readonly PartitionDelta[];
  /** Resources with a changed value. Includes the configs of deleted topics, and topics with another tier id. */
  readonly configs: readonly ConfigResource[];
  /** Keys of mirrors whose record changed. */
  readonly mirrors: readonly string[];
  readonly mirrorPoints: readonly PointDelta[];
  /** ACLs that were added or removed. */
  readonly acls: readonly Acl[];
  /** Names of users whose teams changed. */
  readonly teamMembers: readonly string[];
  /** Keys of the lists whose cluster file changed. */
  readonly declaredLists: readonly string[];
  /** Keys of entities with a changed quota. */
  readonly quotas: readonly string[];
  /** Ids of delegation tokens that changed. */
  readonly tokens: readonly string[];
  /** Keys of SCRAM credentials that changed. */
  readonly credentials: readonly string[];
  readonly producerIdsChanged: boolean;
  /** Copies made by the change: at most one of each object touched. */
  readonly copies: ImageCopies;
}

/** Cost of a batch: one image, and one copy of each touched shard and topic, however many records it has. */
export interface ImageCopies {
  readonly images: number;
  readonly topicShards: number;
  readonly topics: number;
}
