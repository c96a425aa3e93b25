import { RequestError } from '@moldau/base';
import { type ClusterImage, topicConfig } from '@moldau/metadata';

/**
 * Refuses more partitions for a topic that needs each key to stay in its partition. The controller does not know whether a
 * topic has records. The copy of a mirror follows its source.
 *
 * @throws RequestError
 */
export function checkKeysMayMove(image: ClusterImage, topic: string): void {
  const { queueGroups, isCompacted, keyIndex, mirrorState } = topicConfig(image, topic);
  if (mirrorState === 'mirroring') return;
  if (queueGroups.length > 0) {
    const message = `Topic ${topic} has declared queues. With more partitions, the keys and ids of their jobs would move. Declare a new queue; or let all jobs finish, and run moldau queue delete first.`;
    throw new RequestError('INVALID_PARTITIONS', message);
  }
  if (keyIndex !== 'none') {
    const message = `Topic ${topic} has key.index=${keyIndex}. With more partitions its keys would move, and reads would miss their records. Copy its records to a new topic.`;
    throw new RequestError('INVALID_PARTITIONS', message);
  }
  if (isCompacted) {
    const message = `Topic ${topic} is compacted. With more partitions its keys would move, and their old values could never be replaced or deleted. Copy its records to a new topic. If it has none, or its producers choose the partitions, set cleanup.policy to an empty value, add the partitions, and set it back.`;
    throw new RequestError('INVALID_PARTITIONS', message);
  }
}
