import { topicNameProblem } from '@moldau/base';
import { type ClusterImage, queueRecord, shareGroupConfig, topicConfig } from '@moldau/metadata';
import { type MetadataRecord, QueueRecord, QueueRules } from '@moldau/proto';
import { missingConfigs } from '../managers/queue-configs.ts';

/** Maximum number of declarations in the batch, of up to 600 bytes each. Workers store those of further queues. */
const MIGRATED_MAX = 10_000;

/**
 * Returns the declarations of the queues that clients have set up below level 18. Their limits stay configs. A
 * queue that gets none here still works by its configs, until its first worker or its mirror stores the declaration.
 */
export function migratedQueues(image: ClusterImage): MetadataRecord[] {
  const listed = [...image.configs.values()]
    .filter(({ type, values }) => type === 'topic' && values.has('queue.groups'))
    .flatMap(({ name: topic }) => topicConfig(image, topic).queues.map((queue) => ({ ...queue, topic })));
  // If several topics list a queue, only its program knows which are copies.
  const unique = [...Map.groupBy(listed, ({ name }) => name).values()].filter(({ length }) => length === 1).flat();
  return unique.slice(0, MIGRATED_MAX).flatMap(({ name, topic, topicId }) => {
    const { isOrderedByKey, deadLetterTopic } = shareGroupConfig(image, name);
    if ([name, deadLetterTopic].some((each) => topicNameProblem(each) !== undefined)) return [];
    const rules = QueueRules.create({ isOrderedByKey: isOrderedByKey || undefined, deadLetterTopic });
    const record = QueueRecord.create({ name, topicId, rules });
    const isSetUp = missingConfigs(image, { topic, record }).length === 0;
    return isSetUp && topicConfig(image, topic).mirrorState !== 'mirroring' ? queueRecord(record) : [];
  });
}
