/**
 * What metadata from before level 18 lacks. Disks and buckets need no rewrite: their old formats are still read, and the
 * next write has the present one.
 */
import {
  type ClusterImage,
  HELD_COMPACTION,
  isInternalTopic,
  METADATA_VERSION,
  METADATA_VERSION_MIN,
  partitionsWithoutAnyBroker,
  topicConfig,
} from '@moldau/metadata';
import type { ContinueRestoreRequest, MetadataRecord } from '@moldau/proto';
import { type Decision, partitionChanges } from '../managers/decision.ts';
import { markOrphanedSaves } from '../managers/saved-topics.ts';
import { migratedQueues } from './queue-migration.ts';

/** Below this level `cleanup.policy=compact` removed nothing. */
const COMPACTION_LEVEL = 5;
/** Below this level the coordinators kept their internal topics short, and the cleaner did not. */
const COORDINATORS_LEVEL = 6;

/** Returns the one batch that converts a stopped cluster. After it, each broker must register again before it leads. */
export function conversionBatch(image: ClusterImage): MetadataRecord[] {
  const stopped = [...image.brokers.values()].map(({ brokerId, brokerEpoch }): MetadataRecord => {
    const value = { brokerId, brokerEpoch, demotion: undefined, fenced: true, shuttingDown: true };
    return { record: { kind: 'brokerState', value } };
  });
  return [
    { record: { kind: 'featureLevel', value: { name: METADATA_VERSION, level: METADATA_VERSION_MIN } } },
    ...stopped,
    ...partitionChanges(partitionsWithoutAnyBroker(image)),
    ...convertedTopics(image, image.features.get(METADATA_VERSION) ?? 0),
  ];
}

/** Adds the conversion to the last step of the restore of an old point. */
export function withConvertedPoint<Response>(
  image: ClusterImage,
  { isLast, pointLevel }: ContinueRestoreRequest,
  step: Decision<Response>,
): Decision<Response> {
  if (!isLast || !image.isRestoring || pointLevel === undefined) return step;
  return { ...step, records: [...convertedTopics(image, pointLevel), ...step.records] };
}

/** Returns the records that topics and queues need if they were stored at this old level. None of them deletes a record of a user. */
function convertedTopics(image: ClusterImage, level: number): MetadataRecord[] {
  const names = [...image.topics.values()].map(({ name }) => name);
  const held = level < COMPACTION_LEVEL ? names.filter((name) => !isInternalTopic(name)) : [];
  const compacted = level < COORDINATORS_LEVEL ? names.filter(isInternalTopic) : [];
  return [
    ...held
      .filter((name) => topicConfig(image, name).isCompacted)
      .map((name) => topicConfigRecord(name, HELD_COMPACTION)),
    ...compacted.map((name) => topicConfigRecord(name, { name: 'cleanup.policy', value: 'compact' })),
    ...markOrphanedSaves(image, (topic) => !image.topicIds.has(topic)),
    ...migratedQueues(image),
  ];
}

function topicConfigRecord(resourceName: string, config: Readonly<Record<'name' | 'value', string>>): MetadataRecord {
  return { record: { kind: 'config', value: { resourceType: 'topic', resourceName, ...config } } };
}
