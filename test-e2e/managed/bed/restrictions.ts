/**
 * What managed Kafka services restrict, by their manuals and by the logs that their users have published. No cloud was
 * asked. A value that no source gives is marked as assumed, and is the stricter of the likely ones.
 */

/** Lowest and highest value, both included. */
type Bounds = readonly [min: number, max: number];

/** The differences of a service from Apache Kafka. A missing field means no difference. */
export interface Restrictions {
  readonly name: string;
  /** The served versions by the names of the APIs. Other APIs are missing. */
  readonly apis?: Readonly<Record<string, Bounds>>;
  /** Names of APIs that are missing, where all others are served. */
  readonly missingApis?: readonly string[];
  /** The configs that a topic may have. */
  readonly topicConfigs?: Readonly<Record<string, Bounds | 'any' | 'at creation'>>;
  /** Whether CreateTopics drops other configs without a word. Otherwise it rejects them. */
  readonly ignoresOtherConfigs?: boolean;
  /** The only configs of a topic that DescribeConfigs lists. */
  readonly describedConfigs?: readonly string[];
  /** Configs that DescribeConfigs lists as set on each topic, and that Apache Kafka does not know. */
  readonly vendorConfigs?: Readonly<Record<string, string>>;
  /** The error code with which DescribeConfigs answers for a broker. */
  readonly brokerConfigsError?: number;
  /** A regular expression that the whole name of a new topic must match. */
  readonly topicNames?: string;
  /** The only replication factor besides the default. The single broker stores one replica all the same. */
  readonly replicationFactor?: number;
  /** Whether the metadata lists no replicas. */
  readonly hidesReplicas?: boolean;
  /** The quotas of the user of SASL/PLAIN. */
  readonly quotas?: Readonly<Record<string, number>>;
  /** Settings of the broker. */
  readonly settings?: Readonly<Record<string, string | number>>;
}

const MIB = 1024 * 1024;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const UNKNOWN_TOPIC_OR_PARTITION = 3;
const INVALID_REQUEST = 42;

/** Provisioned MSK with standard brokers is Apache Kafka. Only its logins differ. */
export const MSK: Restrictions = { name: 'MSK' };

export const MSK_SERVERLESS: Restrictions = {
  name: 'MSK Serverless',
  apis: {
    // https://github.com/tchiotludo/akhq/pull/1113, of 2022
    Produce: [7, 9],
    Fetch: [10, 12],
    ListOffsets: [5, 6],
    Metadata: [7, 11],
    OffsetCommit: [6, 8],
    OffsetFetch: [5, 7],
    FindCoordinator: [2, 3],
    JoinGroup: [4, 7],
    Heartbeat: [2, 4],
    LeaveGroup: [2, 4],
    SyncGroup: [2, 5],
    DescribeGroups: [2, 5],
    ListGroups: [2, 4],
    SaslHandshake: [1, 1],
    ApiVersions: [2, 3],
    CreateTopics: [3, 7],
    DeleteTopics: [3, 6],
    InitProducerId: [1, 4],
    OffsetForLeaderEpoch: [2, 4],
    AddPartitionsToTxn: [1, 3],
    AddOffsetsToTxn: [1, 3],
    // https://github.com/segmentio/topicctl/issues/69
    ListPartitionReassignments: [0, 0],
    // Assumed: what the documented features need, in the versions of Kafka 2.8 like those above.
    EndTxn: [1, 3],
    TxnOffsetCommit: [2, 3],
    DescribeConfigs: [2, 4],
    IncrementalAlterConfigs: [0, 1],
    SaslAuthenticate: [0, 2],
    CreatePartitions: [1, 3],
    DeleteGroups: [1, 2],
  },
  // https://docs.aws.amazon.com/msk/latest/developerguide/serverless-config.html, also for the defaults below
  topicConfigs: {
    'cleanup.policy': 'at creation',
    'compression.type': 'any',
    'max.message.bytes': [0, 8 * MIB],
    'message.timestamp.type': 'any',
    'retention.bytes': 'any',
    'retention.ms': 'any',
  },
  settings: { 'log.retention.bytes': 250 * 1024 * MIB, 'log.message.timestamp.after.max.ms': `${2n ** 63n - 1n}` },
  // `loadBrokersConfig` of https://github.com/provectus/kafka-ui, also for Event Hubs
  brokerConfigsError: INVALID_REQUEST,
};

export const CONFLUENT_CLOUD: Restrictions = {
  name: 'Confluent Cloud',
  // Assumed: the service manages logins, quotas and brokers by its own API.
  missingApis: [
    'DescribeUserScramCredentials',
    'AlterUserScramCredentials',
    'DescribeClientQuotas',
    'AlterClientQuotas',
    'DescribeLogDirs',
    'DescribeQuorum',
    'ElectLeaders',
    'AlterPartitionReassignments',
  ],
  // https://docs.confluent.io/cloud/current/topics/manage.html, and `editableTopicSettings` of its Terraform provider
  topicConfigs: {
    'cleanup.policy': 'any',
    'delete.retention.ms': [0, 60_566_400_000],
    'message.timestamp.after.max.ms': 'any',
    'message.timestamp.before.max.ms': 'any',
    'message.timestamp.type': 'any',
    'min.compaction.lag.ms': 'any',
    'retention.bytes': 'any',
    'retention.ms': 'any',
    // The minimum: https://github.com/thingsboard/thingsboard/issues/8861
    'segment.bytes': [50 * MIB, 1024 * MIB],
    // Assumed bounds.
    'max.compaction.lag.ms': [6 * HOUR_MS, Infinity],
    'max.message.bytes': [0, 8 * MIB],
    'min.insync.replicas': [1, 2],
    'segment.ms': [4 * HOUR_MS, Infinity],
  },
  vendorConfigs: { 'confluent.value.schema.validation': 'false', 'confluent.topic.type': 'standard' },
  // https://github.com/confluentinc/ksql/issues/3942
  replicationFactor: 3,
};

const EVENT_HUBS_APIS: Restrictions['apis'] = {
  // https://github.com/oliveigah/klife/issues/13
  Produce: [3, 7],
  Fetch: [4, 6],
  Metadata: [0, 5],
  // https://github.com/Azure/azure-event-hubs-for-kafka/issues/69, of 2019. Today's versions are higher.
  ListOffsets: [0, 2],
  OffsetCommit: [0, 3],
  OffsetFetch: [0, 3],
  FindCoordinator: [0, 1],
  JoinGroup: [0, 2],
  Heartbeat: [0, 1],
  LeaveGroup: [0, 1],
  SyncGroup: [0, 1],
  DescribeGroups: [0, 1],
  ListGroups: [0, 1],
  CreateTopics: [0, 2],
  DeleteTopics: [0, 2],
  OffsetForLeaderEpoch: [0, 0],
  // https://github.com/Azure/azure-event-hubs-for-kafka/issues/209, of 2022
  DescribeConfigs: [0, 2],
  SaslAuthenticate: [0, 1],
  CreatePartitions: [0, 1],
  DeleteGroups: [0, 0],
  // Assumed.
  ApiVersions: [0, 3],
  SaslHandshake: [0, 1],
  InitProducerId: [0, 1],
};

/** The standard tier. */
export const EVENT_HUBS: Restrictions = {
  name: 'Event Hubs Standard',
  apis: EVENT_HUBS_APIS,
  // https://learn.microsoft.com/azure/event-hubs/event-hubs-quotas, also for the quotas of one throughput unit
  topicConfigs: { 'cleanup.policy': 'at creation', 'retention.ms': [HOUR_MS, 7 * DAY_MS] },
  quotas: { producer_byte_rate: MIB, consumer_byte_rate: 2 * MIB },
  // https://github.com/tchiotludo/akhq/issues/1364
  hidesReplicas: true,
  // Assumed.
  ignoresOtherConfigs: true,
  describedConfigs: ['cleanup.policy', 'retention.ms', 'message.timestamp.type'],
  brokerConfigsError: UNKNOWN_TOPIC_OR_PARTITION,
  // https://learn.microsoft.com/azure/azure-resource-manager/management/resource-name-rules
  // Assumed: that rule applies to Kafka clients too.
  topicNames: '[A-Za-z0-9](.*[A-Za-z0-9])?',
  settings: {
    // https://learn.microsoft.com/azure/event-hubs/apache-kafka-configurations
    'socket.request.max.bytes': 1_046_528,
    // https://learn.microsoft.com/azure/event-hubs/apache-kafka-streams
    'log.message.timestamp.type': 'LogAppendTime',
  },
};

/** The premium and dedicated tiers: https://learn.microsoft.com/azure/event-hubs/apache-kafka-streams */
export const EVENT_HUBS_PREMIUM: Restrictions = {
  ...EVENT_HUBS,
  name: 'Event Hubs Premium',
  apis: {
    ...EVENT_HUBS_APIS,
    // https://github.com/oliveigah/klife/issues/13
    ListOffsets: [0, 8],
    OffsetCommit: [0, 8],
    OffsetFetch: [0, 8],
    FindCoordinator: [0, 4],
    JoinGroup: [0, 9],
    Heartbeat: [0, 4],
    LeaveGroup: [0, 5],
    // Assumed: the versions that the documented `exactly_once_v2` needs.
    SyncGroup: [0, 5],
    CreateTopics: [0, 4],
    InitProducerId: [0, 4],
    AddPartitionsToTxn: [0, 3],
    AddOffsetsToTxn: [0, 3],
    EndTxn: [0, 3],
    TxnOffsetCommit: [0, 3],
  },
  topicConfigs: {
    'cleanup.policy': 'at creation',
    'delete.retention.ms': 'any',
    'message.timestamp.type': 'any',
    'min.compaction.lag.ms': [0, 2 * DAY_MS],
    'retention.ms': [-1, 90 * DAY_MS],
  },
  quotas: {},
};
