import type { GroupSettings, ShareSettings, TransactionSettings } from '@moldau/coordinators';
import { HEAP_PERCENTS, shareBytes } from '@moldau/metadata';
import type { Settings } from '@moldau/settings';
import { isSecret, NODE_CONFIGS } from '@moldau/settings';

/** Returns the settings of the group coordinator. */
export function groupSettings(settings: Settings): Partial<GroupSettings> {
  return {
    initialRebalanceDelayMs: settings.integer('group.initial.rebalance.delay.ms'),
    sessionTimeoutMsMin: settings.integer('group.min.session.timeout.ms'),
    sessionTimeoutMsMax: settings.integer('group.max.session.timeout.ms'),
    groupSizeMax: settings.integer('group.max.size'),
    consumerSessionTimeoutMs: settings.integer('group.consumer.session.timeout.ms'),
    consumerHeartbeatIntervalMs: settings.integer('group.consumer.heartbeat.interval.ms'),
    consumerGroupSizeMax: settings.integer('group.consumer.max.size'),
    migrationPolicy: settings.text('group.consumer.migration.policy') as GroupSettings['migrationPolicy'],
    shareSessionTimeoutMs: settings.integer('group.share.session.timeout.ms'),
    shareHeartbeatIntervalMs: settings.integer('group.share.heartbeat.interval.ms'),
    shareGroupSizeMax: settings.integer('group.share.max.size'),
    offsetMetadataBytesMax: settings.integer('offset.metadata.max.bytes'),
    offsetsRetentionMs: settings.integer('offsets.retention.minutes') * 60_000,
    offsetsRetentionBytes: settings.integer('offsets.retention.bytes'),
    offsetsRetentionCheckMs: settings.integer('offsets.retention.check.interval.ms'),
    commitTimeoutMs: settings.integer('offsets.commit.timeout.ms'),
    topicPartitions: settings.integer('offsets.topic.num.partitions'),
    topicReplicationFactor: settings.integer('offsets.topic.replication.factor'),
    topicSegmentBytes: settings.integer('offsets.topic.segment.bytes'),
  };
}

/** Returns the settings of the transaction coordinator. */
export function transactionSettings(settings: Settings): Partial<TransactionSettings> {
  return {
    timeoutMsMax: settings.integer('transaction.max.timeout.ms'),
    idExpirationMs: settings.integer('transactional.id.expiration.ms'),
    topicPartitions: settings.integer('transaction.state.log.num.partitions'),
    topicReplicationFactor: settings.integer('transaction.state.log.replication.factor'),
    topicMinIsr: settings.integer('transaction.state.log.min.isr'),
    topicSegmentBytes: settings.integer('transaction.state.log.segment.bytes'),
  };
}

/** Returns the settings of share groups. */
export function shareSettings(settings: Settings, heapBytes: number): Partial<ShareSettings> {
  const delayed = 'group.share.delayed.max.bytes';
  const delayedShare =
    settings.given(delayed) === undefined ? shareBytes(heapBytes, HEAP_PERCENTS.broker['delayed jobs']) : Infinity;
  return {
    sessionsMax: settings.integer('group.share.max.share.sessions'),
    idBytesMax: settings.integer('queue.ids.max.bytes'),
    delayedBytesMax: Math.min(settings.integer(delayed), delayedShare),
    writeTimeoutMs: settings.integer('share.coordinator.write.timeout.ms'),
    topicPartitions: settings.integer('share.coordinator.state.topic.num.partitions'),
    topicReplicationFactor: settings.integer('share.coordinator.state.topic.replication.factor'),
    topicSegmentBytes: settings.integer('share.coordinator.state.topic.segment.bytes'),
  };
}

/** Values that were set in this node's own configuration, as written, without secrets. DescribeConfigs shows them. */
export function givenNodeConfigs(settings: Settings): ReadonlyMap<string, string> {
  const given = new Map<string, string>();
  for (const { name, type } of NODE_CONFIGS) {
    const text = settings.given(name);
    if (text !== undefined && !isSecret(type)) given.set(name, text);
  }
  return given;
}
