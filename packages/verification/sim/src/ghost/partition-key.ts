import { type PartitionId, type TopicId, topicPartitionKey } from '@moldau/base';

/** Maximum number of topics with cached keys. A key that is dropped is made again. */
const TOPICS_MAX = 10_000;

const keys = new Map<TopicId, string[]>();

/**
 * Returns {@link topicPartitionKey}, as the same string each time. A seed looks up and compares keys millions of times,
 * and a new string has to be copied and hashed first.
 */
export function partitionKey(topicId: TopicId, partition: PartitionId): string {
  let ofTopic = keys.get(topicId);
  if (ofTopic === undefined) {
    if (keys.size >= TOPICS_MAX) keys.clear();
    ofTopic = [];
    keys.set(topicId, ofTopic);
  }
  ofTopic[partition] ??= topicPartitionKey(topicId, partition);
  return ofTopic[partition];
}
