/**
 * Whether a group with members may change between the classic protocol and server-side assignment: `upgrade` allows the
 * change to server-side assignment, `downgrade` the change back.
 */
type MigrationPolicy = 'bidirectional' | 'upgrade' | 'downgrade' | 'disabled';

/** Settings of the group coordinator. They have Kafka's defaults unless a reason is given. */
export interface GroupSettings {
  /** `group.min.session.timeout.ms`: shorter session timeouts are rejected. Default 6 s. */
  readonly sessionTimeoutMsMin: number;
  /** `group.max.session.timeout.ms`: longer session timeouts are rejected. Default 30 min. */
  readonly sessionTimeoutMsMax: number;
  /**
   * `group.initial.rebalance.delay.ms`: time that the first rebalance of an empty group waits for more members. Default
   * 3 s.
   */
  readonly initialRebalanceDelayMs: number;
  /**
   * `group.max.size`: maximum number of members of a group. Also limits the member ids that are assigned but not used
   * yet. Default 5000 (Kafka: unlimited).
   */
  readonly groupSizeMax: number;
  /**
   * `group.consumer.session.timeout.ms`: time after which a member of a group with server-side assignment is removed if
   * it sends no heartbeat. Default 45 s.
   */
  readonly consumerSessionTimeoutMs: number;
  /** `group.consumer.heartbeat.interval.ms`: how often these members send heartbeats. Default 5 s. */
  readonly consumerHeartbeatIntervalMs: number;
  /** `group.consumer.max.size`: maximum number of members of such a group. Default 5000 (Kafka: unlimited). */
  readonly consumerGroupSizeMax: number;
  /** `group.consumer.migration.policy`. Default bidirectional. */
  readonly migrationPolicy: MigrationPolicy;
  /** `group.share.session.timeout.ms`. Default 45 s. */
  readonly shareSessionTimeoutMs: number;
  /** `group.share.heartbeat.interval.ms`. Default 5 s. */
  readonly shareHeartbeatIntervalMs: number;
  /** `group.share.max.size`: maximum number of members of a share group. Default 200. */
  readonly shareGroupSizeMax: number;
  /** Maximum number of groups on this broker. Default 20,000. */
  readonly groupsMax: number;
  /** Maximum metadata of a member over all its protocols, in bytes. Default 256 KiB. */
  readonly memberMetadataBytesMax: number;
  /**
   * Maximum metadata of all members of a group, and maximum size of all assignments, since one record holds them.
   * Default 4 MiB each.
   */
  readonly groupMetadataBytesMax: number;
  /** `offset.metadata.max.bytes`: maximum metadata of a committed offset. Default 4096. */
  readonly offsetMetadataBytesMax: number;
  /** Maximum number of partitions with a committed offset per group. Default 100,000. */
  readonly offsetsPerGroupMax: number;
  /** `offsets.retention.minutes`, in ms: time that unused offsets are kept. Default unlimited (Kafka: 7 days). */
  readonly offsetsRetentionMs: number;
  /**
   * `offsets.retention.bytes`: heap for the offsets on this broker, above which idle groups are deleted. Default 128 MiB,
   * an eighth of the heap that the Helm chart gives a broker.
   */
  readonly offsetsRetentionBytes: number;
  /** `offsets.retention.check.interval.ms`. Default 10 min. */
  readonly offsetsRetentionCheckMs: number;
  /**
   * `offsets.commit.timeout.ms`: time that a change may take to be replicated before the client gets an error. Default
   * 5 s.
   */
  readonly commitTimeoutMs: number;
  /**
   * `offsets.topic.num.partitions`. Default 12: each partition has its own coordinator, and Kafka's 50 would be most of
   * the partitions of a small cluster.
   */
  readonly topicPartitions: number;
  /** `offsets.topic.replication.factor`: limited to the number of brokers. Default 3. */
  readonly topicReplicationFactor: number;
  /** `offsets.topic.segment.bytes`. Default 16 MiB, since compaction leaves out the last segment. */
  readonly topicSegmentBytes: number;
}

export const GROUP_SETTINGS_DEFAULT: GroupSettings = {
  sessionTimeoutMsMin: 6000,
  sessionTimeoutMsMax: 30 * 60_000,
  initialRebalanceDelayMs: 3000,
  groupSizeMax: 5000,
  consumerSessionTimeoutMs: 45_000,
  consumerHeartbeatIntervalMs: 5000,
  consumerGroupSizeMax: 5000,
  migrationPolicy: 'bidirectional',
  shareSessionTimeoutMs: 45_000,
  shareHeartbeatIntervalMs: 5000,
  shareGroupSizeMax: 200,
  groupsMax: 20_000,
  memberMetadataBytesMax: 256 * 1024,
  groupMetadataBytesMax: 4 * 1024 * 1024,
  offsetMetadataBytesMax: 4096,
  offsetsPerGroupMax: 100_000,
  offsetsRetentionMs: Number.MAX_SAFE_INTEGER,
  offsetsRetentionBytes: 128 * 1024 * 1024,
  offsetsRetentionCheckMs: 10 * 60_000,
  commitTimeoutMs: 5000,
  topicPartitions: 12,
  topicReplicationFactor: 3,
  topicSegmentBytes: 16 * 1024 * 1024,
};
