import { uuidFromBytes } from '@moldau/base';
import { applyBatch, type ClusterImage, EMPTY_IMAGE, METADATA_BATCH_VERSION } from '@moldau/metadata';
import { MetadataBatch, type MetadataRecord } from '@moldau/proto';

export const idOf = (topic: number): string => uuidFromBytes(new Uint8Array(Uint32Array.of(1, 1, 1, topic).buffer));

/** A cluster with the topics `t0`, `t1` and so on, without partitions. */
export function topicImage(count: number): ClusterImage {
  const records = Array.from(
    { length: count },
    (_, at): MetadataRecord => ({ record: { kind: 'topic', value: { topicId: idOf(at), name: `t${at}` } } }),
  );
  return applyBatch(EMPTY_IMAGE, MetadataBatch.create({ version: METADATA_BATCH_VERSION, records }), {
    offset: 1,
    epoch: 1,
  }).image;
}
