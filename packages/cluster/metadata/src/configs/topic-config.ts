import { assert, getOrCreate, listValue, type NodeId, type SchemaRules, topicCompaction } from '@moldau/base';
import type { QueueRecord } from '@moldau/proto';
import {
  BATCH_VALIDATION,
  integerValue,
  KEPT_OFFSETS_CONFIG,
  KEY_INDEX_CONFIG,
  type KeyIndexKind,
  keyIndexOf,
  type MirrorState,
  mirrorStateOf,
  RACK_AWARE_SELECTOR,
  REASSIGNMENT_RATE,
  REFILL_RATE,
  REPAIR_RATE,
  schemaRulesOf,
  type ThrottledReplicas,
  TIERING,
  throttledReplicas,
} from '@moldau/settings';
import { type ClusterImage, configResourceKey } from '../image/cluster-image.ts';
import { isInternalTopic } from '../topic-name.ts';
import { type DeclaredQueue, isOwnQueueDeleted, queueRecordsOf, resolveQueues } from './declared-queue.ts';
import { brokerConfigValue, clusterConfigValue, isBrokerConfigSet, topicConfigValue } from './resolve.ts';

/** See the config `durability`. */
export type Durability = 'flushed' | 'replicated';

const COMPRESSION_TYPES = ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

/** See the config `compression.type`. */
export type CompressionType = (typeof COMPRESSION_TYPES)[number];

/** Configs of a topic in force, typed. */
export interface TopicConfig {
  /** Whether each record must have a key, and compaction removes records. In a `history` only a tombstone supersedes. */
  readonly isCompacted: boolean;
  /** What reads by key can get. The topic has conditional appends unless it is `none`. */
  readonly keyIndex: KeyIndexKind;
  /** Share of a compacted log that must be new before it is compacted. */
  readonly cleanableDirtyRatioMin: number;
  /** MAX_SAFE_INTEGER for the maximum: unlimited. */
  readonly compactionLagMsMin: number;
  readonly compactionLagMsMax: number;
  /** Time for which a compacted topic keeps tombstones. */
  readonly deleteRetentionMs: number;
  /** -1: no limit by age. */
  readonly retentionMs: number;
  /**
   * Whether the log start of a mirror's source takes the place of `retentionMs`. A copy that keeps records which its
   * source lacks has its own retention, and so has a queue, whose finished jobs go without a rise of the start.
   */
  readonly followsSource: boolean;
  /** -1: no limit by size. */
  readonly retentionBytes: number;
  /** Whether the bucket gets a copy of the records. `TopicImage.tierId` names it. */
  readonly isTiered: boolean;
  /** Whether uploads and eviction are stopped. */
  readonly isCopyDisabled: boolean;
  /** Whether the disks keep all records even if the topic is tiered: it is compacted, without local retention. */
  readonly isResident: boolean;
  /** Limits of what the disks keep, at most the total retention. -1: no limit. */
  readonly localRetentionMs: number;
  readonly localRetentionBytes: number;
  readonly segmentBytes: number;
  readonly segmentMs: number;
  /** The configured value. With fewer replicas, see effectiveMinIsr. */
  readonly minInsyncReplicas: number;
  readonly minInsyncZones: number;
  readonly maxMessageBytes: number;
  readonly messageTimestampType: 'CreateTime' | 'LogAppendTime';
  /** Limits of a record's timestamp before and after the broker's time. MAX_SAFE_INTEGER: unlimited. */
  readonly timestampBeforeMsMax: number;
  readonly timestampAfterMsMax: number;
  /** Whether the leader checks the records of each batch, even if no other config requires it. */
  readonly validatesBatches: boolean;
  readonly compressionType: CompressionType;
  /** Level of the codec in `compressionType`; 0 if it has no levels. */
  readonly compressionLevel: number;
  readonly durability: Durability;
  /** Replicas that are throttled while a follower is not in sync (KIP-73), as leader and as follower. */
  readonly leaderThrottled: ThrottledReplicas;
  readonly followerThrottled: ThrottledReplicas;
  readonly mirrorState: MirrorState;
  /** Undefined if the topic does not validate its records. */
  readonly schemaRules: SchemaRules | undefined;
  /** The share groups that are declared queues of the topic. */
  readonly queueGroups: readonly string[];
  /** The same queues with their rules. */
  readonly queues: readonly DeclaredQueue[];
  /** The stored declarations of its queues, also those of deleted ones. */
  readonly declarations: readonly QueueRecord[];
  /** Whether the queue with the topic's name was deleted. */
  readonly isOwnQueueDeleted: boolean;
  /** Time for which a job's id makes later jobs with this id duplicates. */
  readonly jobIdWindowMs: number;
}

/**
 * The results for each state of all configs, by the values that a topic has set itself. A broker asks for each replica
 * that changes, and its replicas share the result.
 */
const resolvedTopics = new WeakMap<ClusterImage['configs'], Map<object | undefined, TopicConfig>>();

/** Returns the configs in force of a topic. For an unknown topic these are the defaults in force. */
export function topicConfig(image: ClusterImage, topic: string): TopicConfig {
  const known = resolvedTopics.get(image.configs) ?? new Map<object | undefined, TopicConfig>();
  if (known.size === 0) resolvedTopics.set(image.configs, known);
  const own = image.configs.get(configResourceKey({ type: 'topic', name: topic }));
  return getOrCreate(known, own ?? queueRecordsOf(image, topic)[0], () => resolveTopicConfig(image, topic));
}

function resolveTopicConfig(image: ClusterImage, topic: string): TopicConfig {
  const number = (name: string): number => integerValue(topicConfigValue(image, topic, name));
  const cleanup = listValue(topicConfigValue(image, topic, 'cleanup.policy'));
  const compressionType = COMPRESSION_TYPES.find((type) => type === topicConfigValue(image, topic, 'compression.type'));
  assert(compressionType !== undefined, 'a topic has a valid compression.type', { topic });
  const hasLevels = compressionType === 'gzip' || compressionType === 'lz4' || compressionType === 'zstd';
  const limit = (name: string): number => (cleanup.includes('delete') ? number(name) : -1);
  const isTiered = topicConfigValue(image, topic, TIERING) === 'true';
  // Coordinators read only the disks, whatever the cluster's defaults say.
  const localSetting = (name: string): number => (isTiered && isInternalTopic(topic) ? -1 : number(`local.${name}`));
  const localLimit = (name: string): number => {
    const [local, total] = [localSetting(name), limit(name)];
    return isTiered && local >= 0 && (total < 0 || local < total) ? local : total;
  };
  const isCompacted = topicCompaction((name) => topicConfigValue(image, topic, name)) !== 'none';
  return {
    isCompacted,
    keyIndex: keyIndexOf(topicConfigValue(image, topic, KEY_INDEX_CONFIG.name)),
    cleanableDirtyRatioMin: Number(topicConfigValue(image, topic, 'min.cleanable.dirty.ratio')),
    compactionLagMsMin: number('min.compaction.lag.ms'),
    compactionLagMsMax: number('max.compaction.lag.ms'),
    deleteRetentionMs: number('delete.retention.ms'),
    retentionMs: limit('retention.ms'),
    followsSource:
      topicMirrorState(image, topic) === 'mirroring' &&
      [KEPT_OFFSETS_CONFIG.name, 'queue.groups'].every((name) => !topicConfigValue(image, topic, name)),
    retentionBytes: limit('retention.bytes'),
    isTiered,
    isCopyDisabled: topicConfigValue(image, topic, 'remote.log.copy.disable') === 'true',
    isResident: isCompacted && localSetting('retention.ms') < 0 && localSetting('retention.bytes') < 0,
    localRetentionMs: localLimit('retention.ms'),
    localRetentionBytes: localLimit('retention.bytes'),
    segmentBytes: number('segment.bytes'),
    segmentMs: number('segment.ms'),
    minInsyncReplicas: topicMinInsyncReplicas(image, topic),
    minInsyncZones: topicMinInsyncZones(image, topic),
    maxMessageBytes: number('max.message.bytes'),
    messageTimestampType:
      topicConfigValue(image, topic, 'message.timestamp.type') === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime',
    timestampBeforeMsMax: number('message.timestamp.before.max.ms'),
    timestampAfterMsMax: number('message.timestamp.after.max.ms'),
    validatesBatches: topicConfigValue(image, topic, BATCH_VALIDATION) === 'true',
    compressionType,
    compressionLevel: hasLevels ? number(`compression.${compressionType}.level`) : 0,
    durability: topicDurability(image, topic),
    leaderThrottled: throttledReplicas(topicConfigValue(image, topic, 'leader.replication.throttled.replicas')),
    followerThrottled: throttledReplicas(topicConfigValue(image, topic, 'follower.replication.throttled.replicas')),
    mirrorState: topicMirrorState(image, topic),
    queueGroups: listValue(topicConfigValue(image, topic, 'queue.groups')),
    queues: resolveQueues(image, topic),
    declarations: queueRecordsOf(image, topic),
    isOwnQueueDeleted: isOwnQueueDeleted(image, topic),
    jobIdWindowMs: number('queue.id.window.ms'),
    schemaRules: schemaRulesOf((name) => topicConfigValue(image, topic, name)),
  };
}

/** Returns undefined if the group is no declared queue of the topic. */
export function declaredQueue(image: ClusterImage, topic: string, name: string): DeclaredQueue | undefined {
  return topicConfig(image, topic).queues.find((queue) => queue.name === name);
}

export function topicMirrorState(image: ClusterImage, topic: string): MirrorState {
  return mirrorStateOf(topicConfigValue(image, topic, 'mirror.state'));
}

/** Whether the topic is the source of a mirror, and a planned failover has made it read-only. */
export function isClosedSource(image: ClusterImage, topic: string): boolean {
  const has = (config: string): boolean => Boolean(topicConfigValue(image, topic, config));
  return topicMirrorState(image, topic) === 'stopped' && has('mirror.link') && !has('mirror.source.topic.id');
}

export function topicMinInsyncReplicas(image: ClusterImage, topic: string): number {
  return integerValue(topicConfigValue(image, topic, 'min.insync.replicas'));
}

export function topicMinInsyncZones(image: ClusterImage, topic: string): number {
  return integerValue(topicConfigValue(image, topic, 'min.insync.zones'));
}

export function topicDurability(image: ClusterImage, topic: string): Durability {
  return topicConfigValue(image, topic, 'durability') === 'replicated' ? 'replicated' : 'flushed';
}

/** Dynamic configs of a broker in force, typed. */
export interface BrokerDynamicConfig {
  readonly replicaLagTimeMsMax: number;
  /** 0: no follower leaves the ISR before the lag time. */
  readonly replicaSlowTimeMsMax: number;
  /** Whether a leader directs consumers to a replica in their rack (KIP-392). */
  readonly replicaSelector: 'leader' | 'rack-aware';
  /** New connections of Kafka clients per second. */
  readonly connectionCreationRateMax: number;
  /** Bytes per second, see `TopicConfig.leaderThrottled`. MAX_SAFE_INTEGER: unlimited. */
  readonly leaderThrottledRate: number;
  readonly followerThrottledRate: number;
  /** Bytes per second for the replicas that reassignments add, in each direction. MAX_SAFE_INTEGER: unlimited. */
  readonly reassignmentRate: number;
  /** The same for the replicas that the controller's repair adds. */
  readonly repairRate: number;
  /** Limits of compaction: bytes read and written per second, memory for keys, and time between two searches for work. */
  readonly cleanerBytesPerSecondMax: number;
  readonly cleanerDedupeBytesMax: number;
  readonly cleanerBackoffMs: number;
  readonly diskMoveBytesPerSecondMax: number;
  readonly refillBytesPerSecondMax: number;
}

/** The last result for each image. A leader asks for it with every report of a follower. */
const resolved = new WeakMap<ClusterImage, { readonly brokerId: NodeId; readonly config: BrokerDynamicConfig }>();

export function brokerDynamicConfig(image: ClusterImage, brokerId: NodeId): BrokerDynamicConfig {
  const known = resolved.get(image);
  if (known?.brokerId === brokerId) return known.config;
  const config = resolveBrokerConfig(image, brokerId);
  resolved.set(image, { brokerId, config });
  return config;
}

function resolveBrokerConfig(image: ClusterImage, brokerId: NodeId): BrokerDynamicConfig {
  const number = (name: string): number => integerValue(brokerConfigValue(image, brokerId, name));
  const selector = brokerConfigValue(image, brokerId, 'replica.selector.class');
  const isSet = (name: string): boolean => isBrokerConfigSet(image, brokerId, name);
  // An operator who has set only the lag time expects that followers get that long.
  const lagTimeWins = isSet('replica.lag.time.max.ms') && !isSet('replica.slow.time.max.ms');
  return {
    replicaLagTimeMsMax: number('replica.lag.time.max.ms'),
    replicaSlowTimeMsMax: lagTimeWins ? 0 : number('replica.slow.time.max.ms'),
    connectionCreationRateMax: number('max.connection.creation.rate'),
    leaderThrottledRate: number('leader.replication.throttled.rate'),
    followerThrottledRate: number('follower.replication.throttled.rate'),
    reassignmentRate: integerValue(clusterConfigValue(image, REASSIGNMENT_RATE)),
    repairRate: integerValue(clusterConfigValue(image, REPAIR_RATE)),
    cleanerBytesPerSecondMax: number('log.cleaner.io.max.bytes.per.second'),
    cleanerDedupeBytesMax: number('log.cleaner.dedupe.buffer.size'),
    cleanerBackoffMs: number('log.cleaner.backoff.ms'),
    diskMoveBytesPerSecondMax: number('replica.alter.log.dirs.io.max.bytes.per.second'),
    refillBytesPerSecondMax: number(REFILL_RATE),
    replicaSelector: selector === RACK_AWARE_SELECTOR ? 'rack-aware' : 'leader',
  };
}

/** Configs of the cluster in force, typed. */
export interface ClusterConfig {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly autoCreateTopics: boolean;
}

export function clusterConfig(image: ClusterImage): ClusterConfig {
  return {
    partitions: integerValue(clusterConfigValue(image, 'num.partitions')),
    replicationFactor: integerValue(clusterConfigValue(image, 'default.replication.factor')),
    autoCreateTopics: clusterConfigValue(image, 'auto.create.topics.enable') === 'true',
  };
}
