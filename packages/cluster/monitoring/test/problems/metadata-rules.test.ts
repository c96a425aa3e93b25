import { applyBatch, EMPTY_IMAGE, Timeline } from '@moldau/metadata';
import { type MetadataRecord, PartitionRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { metadataProblems } from '../../src/problems/metadata-rules.ts';

test('causes: a reassignment that has ended gives a missing copy neither its cause nor its age', () => {
  const replicas = [0, 1].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: 'i' }));
  const records: MetadataRecord[] = [
    { record: { kind: 'topic', value: { topicId: 'T', name: 't' } } },
    { record: { kind: 'partition', value: PartitionRecord.create({ topicId: 'T', replicas, isr: [0], leader: 0 }) } },
  ];
  const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 });
  const timeline = new Timeline({ nowMs: () => 1_000, wallMs: () => 1_000 }, 'b', () => 0);
  const problems = () =>
    metadataProblems({ image, timeline, starts: [] }, { includesTopic: () => true, includesPartition: () => true });
  const about = { summary: '', cause: 'it was moved', nodeIds: [1], topics: [{ topic: 't', partitions: [0] }] };
  timeline.record({ kind: 'isr-shrunk', ...about });
  expect(problems()).toMatchObject([{ cause: 'it was moved', sinceMs: 1_000 }]);
  timeline.record({ kind: 'reassignment-ended', ...about });
  expect(problems()).toMatchObject([{ cause: 'broker 1 is down', sinceMs: undefined }]);
});
