import { concatBytes, present } from '@moldau/base';
import { decodeGroupRecord, decodeShareRecord } from '@moldau/coordinators';
import { type ClusterImage, decodeSnapshot, isGroupsTopic } from '@moldau/metadata';
import { objectKey } from '@moldau/object-storage';
import { type PointEntry, PointPart } from '@moldau/proto';
import { readBatchRecords, splitBatches } from '@moldau/records';
import { InvariantViolation } from '../../checkers/checker.ts';
import { referencedObjectsExist } from '../../checkers/tier/referenced-objects-exist.ts';
import type { GroupPosition, PointCut, PointGhost } from '../../ghost/backup-ghost.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { BucketReader } from './bucket-reader.ts';
import { OFFSETS_TOPIC } from './topic-ghosts.ts';

/** No world has enough partitions for a second part. */
export function readPointGhost(reader: BucketReader, { id, parts }: PointEntry, beganMs: number): PointGhost {
  const content = reader.blob(parts[0]);
  if (content === undefined || !parts.every((at) => reader.hasTrueCopy(at, content)))
    throw new InvariantViolation(referencedObjectsExist.name, `the point ${id} was not put`);
  const { manifests, metadata, leftOut } = PointPart.decode(content);
  const image = decodeSnapshot(metadata);
  const topics = new Map([...image.topics.values()].map((topic) => [topic.tierId, topic]));
  const cuts = new Map<string, PointCut>();
  for (const { tierId, partition, manifest } of manifests) {
    const { topicId, name } = present(topics.get(tierId), 'the topic of a manifest in a point');
    const copy = reader.copy(tierId, present(manifest, 'a manifest in a point'));
    cuts.set(partitionKey(topicId, partition), {
      topic: name,
      copy,
      end: copy.manifest.truncation?.end ?? copy.manifest.end,
    });
  }
  const all = [...cuts.values()];
  return {
    id,
    beganMs,
    image,
    cuts,
    leftOut: leftOut.map(({ topic }) => topic),
    positions: all.filter(({ topic }) => isGroupsTopic(topic)).flatMap((cut) => positionsIn(reader, cut, image)),
    objects: new Set([
      ...parts.flatMap((at) => [at, at.copy ?? at]).map(objectKey),
      ...all.flatMap(({ copy }) => [...copy.objects]),
    ]),
  };
}

function positionsIn(reader: BucketReader, { topic, copy, end }: PointCut, image: ClusterImage): GroupPosition[] {
  const bytes = concatBytes(copy.extents.flatMap(({ at }) => reader.blob(at) ?? []));
  const records = splitBatches(bytes).flatMap(({ header, position }) => readBatchRecords(bytes, header, position));
  const { visible } = outcomesOf([...copy.log.records()].filter(({ offset }) => offset < end));
  const last = new Set(new Map(visible.map(({ key, offset }) => [key, offset])).values());
  return records.flatMap(({ offset, key, value }): GroupPosition | [] => {
    if (key === null || !last.has(offset)) return [];
    if (topic === OFFSETS_TOPIC) {
      const record = decodeGroupRecord(key, value);
      return record?.kind === 'offset' && record.value
        ? { ...record, isShared: false, topicId: record.value.topicId, offset: Number(record.value.offset) }
        : [];
    }
    const record = decodeShareRecord(key, value);
    if (!record?.value) return [];
    const given = Math.max(record.value.startOffset, ...record.value.batches.map((batch) => batch.end));
    return {
      ...record.key,
      group: record.key.groupId,
      isShared: true,
      topic: image.topics.get(record.key.topicId)?.name ?? '',
      offset: given,
    };
  });
}
