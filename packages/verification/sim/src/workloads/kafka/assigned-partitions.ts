import { metadata, parseVersions, ZERO_UUID } from '@moldau/kafka-protocol';
import { LASTING_TOPICS } from '../../world/topics.ts';
import type { KafkaCluster, TopicPartition } from './kafka-cluster.ts';

/** Partitions by topic id, as heartbeats name them. */
export type TopicPartitions = readonly { readonly topicId: string; readonly partitions: readonly number[] }[];

/** Clients whose coordinator assigns the partitions need topic ids, which old versions of Metadata lack. */
export function speakTopicIds(cluster: KafkaCluster): void {
  cluster.versions.set(metadata.key, parseVersions(metadata.versions).max);
}

/** Returns whether the client knows the ids of all topics that it subscribes to. Asks for them if it does not. */
export async function knowsTopics(cluster: KafkaCluster): Promise<boolean> {
  const isKnown = (): boolean => LASTING_TOPICS.every((topic) => cluster.topicId(topic) !== ZERO_UUID);
  if (!isKnown()) await cluster.refresh(LASTING_TOPICS);
  return isKnown();
}

/** @throws Error if a topic has another id than the client knows */
export function partitionsIn(cluster: KafkaCluster, assigned: TopicPartitions): readonly TopicPartition[] {
  return assigned.flatMap(({ topicId, partitions }) => {
    const topic = cluster.topicOfId(topicId);
    if (topic === undefined) throw new Error(`the assignment contains the unknown topic ${topicId}`);
    return partitions.map((partition) => ({ topic, partition }));
  });
}

export function toTopicPartitions(cluster: KafkaCluster, owned: Iterable<TopicPartition>): TopicPartitions {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of owned) topics.set(topic, [...(topics.get(topic) ?? []), partition]);
  return [...topics].map(([topic, partitions]) => ({ topicId: cluster.topicId(topic), partitions }));
}
