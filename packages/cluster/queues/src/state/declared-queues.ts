import type { SharePartitionKey, StoredRecords } from '@moldau/coordinators';
import { type ClusterImage, topicByName, topicConfig } from '@moldau/metadata';

/** Stands for the state of a queue that has none yet. */
export const NO_STATE: StoredRecords = { startOffset: -1, batches: [] };

/** Yields the partitions of all declared queues. */
export function* declaredPartitions(
  image: ClusterImage,
): Iterable<{ readonly key: SharePartitionKey; readonly topic: string }> {
  for (const { name, values } of image.configs.values()) {
    const topic = values.has('queue.groups') ? topicByName(image, name) : undefined;
    if (topic === undefined) continue;
    for (const groupId of new Set(topicConfig(image, name).queueGroups))
      for (const { topicId, partition } of topic.partitions)
        yield { key: { groupId, topicId, partition }, topic: name };
  }
}
