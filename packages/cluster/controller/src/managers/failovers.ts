import {
  allowsFullMirrors,
  type ClusterImage,
  failoverEpochAt,
  firstProducerIdOf,
  type PartitionState,
  producerIdsRecord,
  topicByName,
  topicConfigValue,
  topicMirrorState,
} from '@moldau/metadata';
import { type MetadataRecord, PartitionChangeRecord } from '@moldau/proto';
import { mirrorStateOf } from '@moldau/settings';
import { type Decision, partitionChanges } from './decision.ts';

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
  if (opened.length === 0 || !allowsFullMirrors(image.features)) return decision;
  // The decision itself may raise a leader epoch by one.
  const failoverEpoch = opened.reduce(
    (max, { leaderEpoch }) => Math.max(max, leaderEpoch + 2),
    failoverEpochAt(wallMs),
  );
  const changes = opened.map(({ topicId, partition }) =>
    PartitionChangeRecord.create({ topicId, partition, failoverEpoch }),
  );
  const ids = producerIdsRecord(Math.max(image.nextProducerId, firstProducerIdOf(failoverEpoch)));
  return { ...decision, records: [...decision.records, ...partitionChanges(changes), ids] };
}

/** Returns the partitions of the copy that this record opens, if it opens one. */
function openedBy(image: ClusterImage, { record }: MetadataRecord): readonly PartitionState[] {
  if (record?.kind !== 'config') return [];
  const { resourceName: topic, name, value } = record.value;
  if (name !== 'mirror.state' || mirrorStateOf(value) !== 'none') return [];
  if (topicMirrorState(image, topic) === 'none' || !topicConfigValue(image, topic, 'mirror.source.topic.id')) return [];
  return topicByName(image, topic)?.partitions ?? [];
}
