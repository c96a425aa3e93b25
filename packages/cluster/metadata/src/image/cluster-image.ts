import type {
  BrokerEpoch,
  ClusterId,
  ControllerEpoch,
  MetadataOffset,
  NodeId,
  PartitionId,
  ProducerId,
  TopicId,
} from '@moldau/base';
import type {
  DeclaredListRecord,
  Demotion,
  MirrorRecord,
  QueueRecord,
  RegisterBrokerRecord,
  StopReservationRecord,
  VoterSeatRecord,
} from '@moldau/proto';
import { AclSet } from '../acls/acl-set.ts';
import type { TeamsByUser } from '../acls/teams.ts';
import { ShardedMap } from '../sharded-map.ts';
import type { ClientQuotas } from './client-quotas.ts';
import { type ConfigResource, ConfigSet } from './config-set.ts';
import type { DelegationToken } from './delegation-tokens.ts';
import type { MirrorPoints } from './mirror-points.ts';
import type { PartitionState } from './partition-state.ts';
import type { ScramCredential } from './scram-credentials.ts';

export type { ConfigResource, ConfigsImage } from './config-set.ts';

/**
 * A broker in its last registration. It is fenced from its registration until it is ready and has caught up with the
 * metadata.
 */
export interface BrokerState extends RegisterBrokerRecord {
  readonly brokerId: NodeId;
  /** Offset of the batch that registered it. Identifies one run of the broker. */
  readonly brokerEpoch: BrokerEpoch;
  readonly fenced: boolean;
  /** Whether a controlled shutdown has begun. The broker then leads nothing and is in no ISR. */
  readonly shuttingDown: boolean;
  /** Set while the broker leads only where no other replica can. It outlasts a fencing, but not a restart. */
  readonly demotion?: Demotion | undefined;
}

export interface TopicImage {
  readonly topicId: TopicId;
  readonly name: string;
  /** Names the topic's history in the bucket. Empty unless the topic is tiered; another one each time that begins. */
  readonly tierId: string;
  /** Partitions, indexed by partition number. */
  readonly partitions: readonly PartitionState[];
}

/**
 * State of the cluster after all records up to `offset`. Immutable: a batch creates a new image that shares all
 * unchanged parts.
 */
export interface ClusterImage {
  readonly offset: MetadataOffset;
  /** Term of the entry at `offset`. */
  readonly epoch: ControllerEpoch;
  /** Empty until the first leader has written the id. */
  readonly clusterId: ClusterId;
  /** The id of the cluster's folder in the bucket. Empty until the first topic is tiered. */
  readonly storeId: string;
  /** The name of the last cluster manifest that was saved in the bucket; empty before the first. */
  readonly clusterManifest: string;
  /** Empty unless a restore has begun in this cluster. */
  readonly restoreId: string;
  /** Whether that restore has still to create topics. */
  readonly isRestoring: boolean;
  /** Finalized feature levels. */
  readonly features: ReadonlyMap<string, number>;
  readonly brokers: ReadonlyMap<NodeId, BrokerState>;
  /** Nodes that were told that they may stop. */
  readonly stopReservations: ReadonlyMap<NodeId, StopReservationRecord>;
  /** Controllers of which a directory has lost its vote. */
  readonly voterSeats: ReadonlyMap<NodeId, VoterSeatRecord>;
  readonly topics: ShardedMap<TopicImage>;
  readonly topicIds: ShardedMap<TopicId>;
  /** Values that are set, by {@link configResourceKey}. Configs at their default are not included. */
  readonly configs: ConfigSet;
  /** By {@link mirrorKey}. */
  readonly mirrors: ReadonlyMap<string, MirrorRecord>;
  readonly mirrorPoints: MirrorPoints;
  /** The stored declarations of each topic's queues, also of deleted ones. The one that changed last is last. */
  readonly queues: ReadonlyMap<TopicId, readonly QueueRecord[]>;
  readonly acls: AclSet;
  readonly teams: TeamsByUser;
  /** By {@link declaredListKey}. */
  readonly declaredLists: ReadonlyMap<string, DeclaredListRecord>;
  /** By {@link quotaEntityKey}. */
  readonly quotas: ReadonlyMap<string, ClientQuotas>;
  /** Delegation tokens by id, including expired ones that are not removed yet. */
  readonly tokens: ReadonlyMap<string, DelegationToken>;
  /** By {@link scramKey}. */
  readonly credentials: ReadonlyMap<string, ScramCredential>;
  /** All lower producer ids are allocated. */
  readonly nextProducerId: ProducerId;
}

export const EMPTY_IMAGE: ClusterImage = {
  offset: 0,
  epoch: 0,
  clusterId: '',
  storeId: '',
  clusterManifest: '',
  restoreId: '',
  isRestoring: false,
  features: new Map(),
  brokers: new Map(),
  stopReservations: new Map(),
  voterSeats: new Map(),
  topics: ShardedMap.empty<TopicImage>(),
  topicIds: ShardedMap.empty<TopicId>(),
  configs: ConfigSet.EMPTY,
  mirrors: new Map(),
  mirrorPoints: new Map(),
  queues: new Map(),
  acls: AclSet.EMPTY,
  teams: new Map(),
  declaredLists: new Map(),
  quotas: new Map(),
  tokens: new Map(),
  credentials: new Map(),
  nextProducerId: 0,
};

/**
 * Whether two images have the same parts, apart from the points of mirrors. Those change twice a second, which must not
 * repeat the work that follows other changes.
 */
export function isSameCluster(left: ClusterImage | undefined, right: ClusterImage): boolean {
  return left === right || (left !== undefined && CLUSTER_PARTS.every((part) => left[part] === right[part]));
}

const CLUSTER_PARTS = (Object.keys(EMPTY_IMAGE) as (keyof ClusterImage)[]).filter(
  (part) => part !== 'offset' && part !== 'mirrorPoints',
);

export function configResourceKey(resource: ConfigResource): string {
  return `${resource.type}/${resource.name}`;
}

export function mirrorKey({ name, peerClusterId }: Pick<MirrorRecord, 'name' | 'peerClusterId'>): string {
  return `${name}/${peerClusterId}`;
}

export function topicById(image: ClusterImage, topicId: TopicId): TopicImage | undefined {
  return image.topics.get(topicId);
}

export function topicByName(image: ClusterImage, name: string): TopicImage | undefined {
  const topicId = image.topicIds.get(name);
  return topicId === undefined ? undefined : image.topics.get(topicId);
}

export function partitionOf(image: ClusterImage, topicId: TopicId, partition: PartitionId): PartitionState | undefined {
  return image.topics.get(topicId)?.partitions[partition];
}

/** Yields every partition of the cluster. Visits all topics, so use it for rare events only. */
export function* allPartitions(image: ClusterImage): IterableIterator<PartitionState> {
  for (const topic of image.topics.values()) yield* topic.partitions;
}

/** Whether the broker may lead, be in an ISR and get new replicas. */
export function isActive(broker: BrokerState | undefined): boolean {
  return broker !== undefined && !broker.fenced && !broker.shuttingDown;
}

export function isDemotedIn({ brokers }: ClusterImage, brokerId: NodeId): boolean {
  return brokers.get(brokerId)?.demotion !== undefined;
}
