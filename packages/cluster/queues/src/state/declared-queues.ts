import type { Offset } from '@moldau/base';
import type { SharePartitionKey, StoredRecords } from '@moldau/coordinators';
import { type ClusterImage, topicByName, topicConfig } from '@moldau/metadata';
import type { Partition } from '../broker-view.ts';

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

/**
 * Returns where a declared or deleted queue without a state begins in a partition, and where its history ends. Both can be below the
 * log start. If the log has lost records since the declaration, those that took their offsets are new jobs.
 */
export function queueStart(
  { config, partition, log }: Pick<Partition, 'config' | 'partition' | 'log'>,
  groupId: string,
): Readonly<Record<'offset' | 'historyEnd', Offset>> {
  const start = config.declarations.find(({ name }) => name === groupId)?.starts[partition];
  if (start === undefined) return { offset: 0, historyEnd: 0 };
  const keptEnd = log.epochs.endOffsetFor(start.leaderEpoch)?.endOffset ?? log.endOffset;
  return { offset: Math.min(start.offset, keptEnd), historyEnd: Math.min(start.historyEnd, keptEnd) };
}
