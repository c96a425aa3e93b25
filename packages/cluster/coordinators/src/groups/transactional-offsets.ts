import type { TopicId } from '@moldau/base';
import type { PointPosition } from '@moldau/proto';
import type { GroupShard } from './group-shard.ts';

/**
 * Returns the committed offsets of the groups that commit in transactions.
 *
 * @param topicIds the topics in question, by name
 */
export function transactionalOffsetsIn(shard: GroupShard, topicIds: ReadonlyMap<string, TopicId>): PointPosition[] {
  const positions: PointPosition[] = [];
  for (const [groupId, offsets] of shard.offsets) {
    if (!offsets.isTransactional) continue;
    for (const { topic, partition } of offsets.places()) {
      const [topicId, entry] = [topicIds.get(topic), offsets.committed(topic, partition)];
      if (topicId !== undefined && entry !== undefined && (entry.topicId === '' || entry.topicId === topicId))
        positions.push({ groupId, topicId, partition, offset: entry.offset, metadata: entry.metadata });
    }
  }
  return positions;
}
