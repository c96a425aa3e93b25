import { newestImage, type PartitionFacts, partitionsOf } from '../checkers/partition-state.ts';
import type { World } from './world.ts';

/** Returns the topic's partitions as the newest metadata has them. */
export function partitionsOfTopic({ watch, ghost }: World, topic: string): readonly PartitionFacts[] {
  const image = newestImage(watch.observation);
  const topicId = ghost.topicIds.get(topic);
  return image === undefined ? [] : partitionsOf(image).filter((each) => each.topicId === topicId);
}
