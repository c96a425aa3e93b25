import type { Denial } from '@moldau/base';
import { type ClusterImage, type ConfigResource, createsDeadLetterTopics, topicByName } from '@moldau/metadata';
import type { ConfigChange } from '@moldau/proto';
import { keptValue } from '@moldau/settings';
import type { Access } from './access.ts';

const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';

/** Configs of topics and groups need a permission on these. All other configs need it on the cluster. */
export function configRejection(
  access: Access,
  verb: 'describe' | 'alter',
  { type, name }: ConfigResource,
): Denial | undefined {
  if (type === 'topic') return access.rejection(`${verb}TopicConfigs`, name);
  if (type === 'group') return access.rejection(`${verb}GroupConfigs`, name);
  return access.clusterRejection(`${verb}ClusterConfigs`);
}

/** Brokers write and create dead-letter topics with their own rights. So the client that names one needs these rights too. */
export function deadLetterRejection(
  access: Access,
  image: ClusterImage,
  { resourceType, name, value }: ConfigChange,
): Denial | undefined {
  if (resourceType !== 'group' || name !== DEAD_LETTER_TOPIC || value === undefined) return undefined;
  return deadLetterTopicRejection(access, image, keptValue(resourceType, name, value));
}

/** See {@link deadLetterRejection}. An empty name means none. */
export function deadLetterTopicRejection(access: Access, image: ClusterImage, topic: string): Denial | undefined {
  if (topic === '') return undefined;
  const isCreated = createsDeadLetterTopics(image) && topicByName(image, topic) === undefined;
  return access.rejection('produce', topic) ?? (isCreated ? access.rejection('createTopic', topic) : undefined);
}
