import {
  type ClusterImage,
  failoverEpochAt,
  firstProducerIdOf,
  type PartitionState,
  producerIdsRecord,
  topicById,
  topicByName,
  topicConfigValue,
  topicMirrorState,
} from '@moldau/metadata';
import { type MetadataRecord, PartitionChangeRecord } from '@moldau/proto';
import { mirrorStateOf, SOURCE_EPOCH_CONFIG } from '@moldau/settings';
import { type Decision, partitionChanges } from './decision.ts';

/** Elections that the source may have held since a copier noted its epoch. */
const UNSEEN_EPOCHS = 100;
/** One day, so that a wrong note cannot use up the epochs and producer ids. */
const AHEAD_EPOCHS_MAX = 86_400;

/**
 * Completes a change of configs that opens copies of a mirror to producers. Their leader epochs and the cluster's
 * producer ids rise above those of the source in the same batch, so no producer finds an open copy without them.
 */
export function withFailovers<Response>(
  image: ClusterImage,
  decision: Decision<Response>,
  wallMs: number,
): Decision<Response> {
  const opened = decision.records.flatMap((record) => openedBy(image, record));
  if (opened.length === 0) return decision;
  const now = failoverEpochAt(wallMs);
  const noted = [...new Set(opened.map(({ topicId }) => topicById(image, topicId)?.name ?? ''))]
    .map((topic) => ({ topic, epoch: Number(topicConfigValue(image, topic, SOURCE_EPOCH_CONFIG.name)) }))
    .filter(({ epoch }) => epoch > 0);
  const ofSource = noted.reduce((max, { epoch }) => Math.max(max, epoch + UNSEEN_EPOCHS), 0);
  const unnoted = noted.map(({ topic: resourceName }): MetadataRecord => {
    const value = { resourceType: 'topic', resourceName, name: SOURCE_EPOCH_CONFIG.name, value: undefined } as const;
    return { record: { kind: 'config', value } };
  });
  // The decision itself may raise a leader epoch by one.
  const failoverEpoch = opened.reduce(
    (max, { leaderEpoch }) => Math.max(max, leaderEpoch + 2),
    Math.max(now, Math.min(ofSource, now + AHEAD_EPOCHS_MAX)),
  );
  const changes = opened.map(({ topicId, partition }) =>
    PartitionChangeRecord.create({ topicId, partition, failoverEpoch }),
  );
  const ids = producerIdsRecord(Math.max(image.nextProducerId, firstProducerIdOf(failoverEpoch)));
  return { ...decision, records: [...decision.records, ...unnoted, ...partitionChanges(changes), ids] };
}

/** Returns the partitions of the copy that this record opens, if it opens one. */
function openedBy(image: ClusterImage, { record }: MetadataRecord): readonly PartitionState[] {
  if (record?.kind !== 'config') return [];
  const { resourceName: topic, name, value } = record.value;
  if (name !== 'mirror.state' || mirrorStateOf(value) !== 'none') return [];
  if (topicMirrorState(image, topic) === 'none' || !topicConfigValue(image, topic, 'mirror.source.topic.id')) return [];
  return topicByName(image, topic)?.partitions ?? [];
}
