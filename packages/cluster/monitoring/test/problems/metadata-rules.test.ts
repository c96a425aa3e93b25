import { applyBatch, EMPTY_IMAGE, Timeline } from '@moldau/metadata';
import { BrokerStateRecord, type MetadataRecord, PartitionRecord, RegisterBrokerRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { metadataProblems } from '../../src/problems/metadata-rules.ts';

const EVERYTHING = { includesTopic: () => true, includesPartition: () => true };

/** The problems of a topic that was undeleted at the time 0, and whose follower has not joined yet. */
function problemsOf({ wallMs, running }: { wallMs: number; running: readonly number[] }): string[] {
  const replicas = [1, 2].map((brokerId) => ({ brokerId, directoryId: 'd', incarnationId: `i${brokerId}` }));
  const directories = [{ directoryId: 'd', verdict: 'clean' } as const];
  const records: MetadataRecord['record'][] = [
    ...[1, 2].map((brokerId) => ({
      kind: 'registerBroker' as const,
      value: RegisterBrokerRecord.create({ brokerId, directories }),
    })),
    ...running.map((brokerId) => ({
      kind: 'brokerState' as const,
      value: BrokerStateRecord.create({ brokerId, brokerEpoch: 1 }),
    })),
    { kind: 'topic', value: { topicId: 'T', name: 't' } },
    { kind: 'partition', value: PartitionRecord.create({ topicId: 'T', replicas, isr: [1], leader: 1 }) },
  ];
  const batch = { version: 1, records: records.map((record) => ({ record })), timestampMs: 0 };
  const { image } = applyBatch(EMPTY_IMAGE, batch, { offset: 1, epoch: 1 });
  const timeline = new Timeline({ nowMs: () => 0, wallMs: () => 0 }, 'c', () => 1);
  timeline.record({
    kind: 'topic-restored',
    summary: '',
    cause: '',
    nodeIds: [],
    topics: [{ topic: 't', partitions: [0] }],
  });
  return metadataProblems({ image, timeline, starts: [], wallMs }, EVERYTHING)
    .filter(({ topics }) => topics.length > 0)
    .map(({ kind }) => kind);
}

test('partition problems: an undeleted topic is none while running brokers join it, for half a minute', () => {
  expect(problemsOf({ wallMs: 5_000, running: [1, 2] })).toEqual([]);
  expect(problemsOf({ wallMs: 30_000, running: [1, 2] })).toEqual(['below-min-isr']);
  expect(problemsOf({ wallMs: 5_000, running: [1] })).toEqual(['below-min-isr']);
});

test('causes: a reassignment that has ended gives a missing copy neither its cause nor its age', () => {
  const replicas = [0, 1].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: 'i' }));
  const records: MetadataRecord[] = [
    { record: { kind: 'topic', value: { topicId: 'T', name: 't' } } },
    { record: { kind: 'partition', value: PartitionRecord.create({ topicId: 'T', replicas, isr: [0], leader: 0 }) } },
  ];
  const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 });
  const timeline = new Timeline({ nowMs: () => 1_000, wallMs: () => 1_000 }, 'b', () => 0);
  const problems = () => metadataProblems({ image, timeline, starts: [], wallMs: 1_000 }, EVERYTHING);
  const about = { summary: '', cause: 'it was moved', nodeIds: [1], topics: [{ topic: 't', partitions: [0] }] };
  timeline.record({ kind: 'isr-shrunk', ...about });
  expect(problems()).toMatchObject([{ cause: 'it was moved', sinceMs: 1_000 }]);
  timeline.record({ kind: 'reassignment-ended', ...about });
  expect(problems()).toMatchObject([{ cause: 'broker 1 is down', sinceMs: undefined }]);
});
