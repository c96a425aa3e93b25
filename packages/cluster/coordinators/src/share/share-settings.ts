import type { InternalTopicDefinition } from '../runtime/internal-topic.ts';

/** The topic that stores what share groups have acknowledged. */
export const SHARE_STATE_TOPIC = '__share_group_state';

/** Settings of a broker for share groups. They have Kafka's defaults unless a reason is given. */
export interface ShareSettings {
  /** Maximum number of members that fetch from this broker (`group.share.max.share.sessions`). Default 2000. */
  readonly sessionsMax: number;
  /** `group.share.delayed.max.bytes`: memory of delayed records over all groups and partitions. Default 256 MiB. */
  readonly delayedBytesMax: number;
  /** `queue.ids.max.bytes`: memory of the ids of jobs within their windows. Default 256 MiB. */
  readonly idBytesMax: number;
  /** Maximum number of partitions whose state this broker coordinates, over all groups. Default 100,000. */
  readonly statesMax: number;
  /**
   * `share.coordinator.write.timeout.ms`: time that a change of the state may take to be replicated before it is tried
   * again. Default 5 s.
   */
  readonly writeTimeoutMs: number;
  /** `share.coordinator.state.topic.num.partitions`. Default 12, for the reason of `offsets.topic.num.partitions`. */
  readonly topicPartitions: number;
  /** `share.coordinator.state.topic.replication.factor`: limited to the number of brokers. Default 3. */
  readonly topicReplicationFactor: number;
  /** `share.coordinator.state.topic.segment.bytes`. Default 16 MiB, since only closed segments are compacted. */
  readonly topicSegmentBytes: number;
}

export const SHARE_SETTINGS_DEFAULT: ShareSettings = {
  sessionsMax: 2000,
  idBytesMax: 256 * 1024 * 1024,
  delayedBytesMax: 256 * 1024 * 1024,
  statesMax: 100_000,
  writeTimeoutMs: 5000,
  topicPartitions: 12,
  topicReplicationFactor: 3,
  topicSegmentBytes: 16 * 1024 * 1024,
};

export function shareStateTopic(settings: ShareSettings): InternalTopicDefinition {
  return {
    name: SHARE_STATE_TOPIC,
    partitions: settings.topicPartitions,
    replicationFactor: settings.topicReplicationFactor,
    configs: new Map([
      ['durability', 'flushed'],
      ['cleanup.policy', 'compact'],
      ['segment.bytes', String(settings.topicSegmentBytes)],
    ]),
  };
}
