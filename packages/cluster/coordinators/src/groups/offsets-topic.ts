import type { InternalTopicDefinition } from '../runtime/internal-topic.ts';
import type { GroupSettings } from './group-settings.ts';

/** The topic that stores groups and their offsets. */
export const OFFSETS_TOPIC = '__consumer_offsets';

export function offsetsTopic(settings: GroupSettings): InternalTopicDefinition {
  return {
    name: OFFSETS_TOPIC,
    partitions: settings.topicPartitions,
    replicationFactor: settings.topicReplicationFactor,
    configs: new Map([
      ['cleanup.policy', 'compact'],
      ['durability', 'flushed'],
      ['retention.ms', '-1'],
      ['retention.bytes', '-1'],
      ['segment.bytes', String(settings.topicSegmentBytes)],
    ]),
  };
}
