import { applyBatch, type ClusterImage, METADATA_BATCH_VERSION } from '@moldau/metadata';
import { MetadataBatch, type MetadataRecord, PartitionChangeRecord, PartitionRecord, Replica } from '@moldau/proto';
import { expect, test } from 'vitest';
import { DiskTopics } from '../../src/problems/disk-topics.ts';
import { idOf, topicImage } from '../series/topic-image.ts';

const topicId = idOf(0);

function applied(image: ClusterImage, records: MetadataRecord['record'][]): ClusterImage {
  const batch = MetadataBatch.create({
    version: METADATA_BATCH_VERSION,
    records: records.map((record) => ({ record })),
  });
  return applyBatch(image, batch, { offset: image.offset + 1, epoch: 1 }).image;
}

test('disk topics: only the logs that a reassignment adds are visited, and their growth counts as copied', () => {
  const replicas = [2, 1].map((brokerId) => Replica.create({ brokerId }));
  const moving = applied(
    topicImage(1),
    [[], [1]].map((addingReplicas, partition) => ({
      kind: 'partition',
      value: PartitionRecord.create({ topicId, partition, replicas, isr: [2], leader: 2, addingReplicas }),
    })),
  );
  const change = PartitionChangeRecord.create({ topicId, partition: 1, addingReplicas: { brokerIds: [] } });
  const moved = applied(moving, [{ kind: 'partitionChange', value: change }]);
  const topics = new DiskTopics(1);
  const visited = new Set<number>();
  const copied = [moving, moving, moved, moved].map((image, step) => {
    const sizeBytes = 100 * (step + 1);
    const size = { sizeBytes: 2 * sizeBytes, partitions: [0, 1] };
    const found = topics.next(
      {
        topicSizes: () => new Map([topicId, idOf(9)].map((id) => [id, size])),
        get: (_, partition) => {
          visited.add(partition);
          return { name: { topicId, partition }, sizeBytes };
        },
      },
      image,
    );
    expect([...found]).toMatchObject([['t0', { bytes: 2 * sizeBytes, partitions: [0, 1] }]]);
    return found.get('t0')?.copiedBytes;
  });
  expect([copied, [...visited]]).toEqual([[100, 100, 100, 0], [1]]);
});
