/**
 * A tiered topic can be undeleted. So only the storage coordinator may delete it, once the bucket has all its records.
 */
import type { DeleteTopicsRequest } from '@moldau/proto';
import { type ClusterImage, type TopicImage, topicById, topicByName } from '../image/cluster-image.ts';
import { isInternalTopic } from '../topic-name.ts';
import { topicUndeleteMs } from './backup-config.ts';

export function isKeptAfterDeletion(image: ClusterImage, { name, tierId }: TopicImage): boolean {
  return tierId !== '' && !isInternalTopic(name) && topicUndeleteMs(image, name) > 0;
}

/** Returns each such topic of the request once. */
export function topicsToKeep(image: ClusterImage, { names, topicIds }: DeleteTopicsRequest): TopicImage[] {
  const named = new Set([
    ...names.map((name) => topicByName(image, name)),
    ...topicIds.map((id) => topicById(image, id)),
  ]);
  return [...named].flatMap((topic) => (topic !== undefined && isKeptAfterDeletion(image, topic) ? topic : []));
}

export function unkeptText(topic: string, reason: string): string {
  return `Topic ${topic} was not deleted, because it could not be brought back: ${reason}. Try again, or first set its undelete.retention.ms=0.`;
}
