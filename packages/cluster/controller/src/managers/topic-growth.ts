import { RequestError } from '@moldau/base';
import { type ClusterImage, topicConfig, topicConfigValue } from '@moldau/metadata';

const ACCEPTS_LOSS = 'unclean.partition.growth.enable';

/**
 * Refuses more partitions for a topic that needs each key to stay in its partition. That holds also while it is empty,
 * because running producers go on with the old number. The copy of a mirror follows its source.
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
  if (isCompacted && topicConfigValue(image, topic, ACCEPTS_LOSS) !== 'true') {
    const message = `Topic ${topic} is compacted. With more partitions its keys would move, and their old values could never be replaced or deleted. Copy its records to a new topic. If its producers choose the partitions, or you accept that, set ${ACCEPTS_LOSS}=true on it.`;
    throw new RequestError('INVALID_PARTITIONS', message);
  }
}
