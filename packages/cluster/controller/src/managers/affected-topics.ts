import { type ClusterImage, type TopicImage, topicByName } from '@moldau/metadata';
import type { ConfigChange } from '@moldau/proto';

/** Returns the topics that changes of configs may concern. Only a default of the cluster concerns all. */
export function affectedTopics(image: ClusterImage, changes: readonly ConfigChange[]): TopicImage[] {
  if (changes.some(({ resourceType }) => resourceType === 'cluster')) return [...image.topics.values()];
  const names = changes.flatMap(({ resourceType, resourceName }) => (resourceType === 'topic' ? resourceName : []));
  return [...new Set(names)].flatMap((name) => topicByName(image, name) ?? []);
}
