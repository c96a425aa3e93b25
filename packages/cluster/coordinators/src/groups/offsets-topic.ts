import { allowsTransactions } from '@moldau/metadata';
import type { InternalTopicDefinition } from '../runtime/internal-topic.ts';
import type { GroupSettings } from './group-settings.ts';

/** The topic that stores groups and their offsets. */
export const OFFSETS_TOPIC = '__consumer_offsets';

/** @param features returns the current feature levels of the cluster */
export function offsetsTopic(
  settings: GroupSettings,
  features: () => ReadonlyMap<string, number>,
): InternalTopicDefinition {
  return {
    name: OFFSETS_TOPIC,
    partitions: settings.topicPartitions,
    replicationFactor: settings.topicReplicationFactor,
    get configs() {
      const configs = new Map([
        ['durability', 'flushed'],
        ['retention.ms', '-1'],
        ['retention.bytes', '-1'],
        ['segment.bytes', String(settings.topicSegmentBytes)],
      ]);
      // The controller sets it on an existing topic when it raises the level.
      if (allowsTransactions(features())) configs.set('cleanup.policy', 'compact');
      return configs;
    },
  };
}
