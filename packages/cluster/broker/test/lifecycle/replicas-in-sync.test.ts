import { applyBatch, EMPTY_IMAGE } from '@moldau/metadata';
import { type MetadataRecord, PartitionRecord, RegisterBrokerRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { replicasInSync } from '../../src/lifecycle/replicas-in-sync.ts';

test.each([
  ['in the ISR', { isr: [2, 1], leader: 2 }, 'in sync'],
  ['behind its leader', { isr: [2], leader: 2 }, 'not in the ISR of t/0'],
  ['without a leader, as at a cold start', { elr: [2], leader: -1 }, 'in sync'],
  ['added by a reassignment', { isr: [2], leader: 2, addingReplicas: [1] }, 'in sync'],
])('replicas in sync: a replica that is %s', (_, state, detail) => {
  const replicas = [1, 2].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: '' }));
  const records: MetadataRecord[] = [
    { record: { kind: 'topic', value: { topicId: 'id', name: 't' } } },
    { record: { kind: 'partition', value: PartitionRecord.create({ topicId: 'id', replicas, ...state }) } },
  ];
  const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 });
  expect(replicasInSync(image, 1)).toEqual({ name: 'replicas', ok: detail === 'in sync', detail });
  expect(replicasInSync(image, 3).ok).toBe(true);
});

test.each([
  [[1, 1], []],
  [[1, 2], [1]],
  [[1, 2, 2], [2]],
])('replicas in sync: if only the leaders %j are in sync, the last resort is %j', (leaders, expected) => {
  const replicas = [1, 2].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: '' }));
  const records: MetadataRecord[] = [{ record: { kind: 'topic', value: { topicId: 'id', name: 't' } } }];
  for (const [partition, leader] of leaders.entries()) {
    const value = PartitionRecord.create({ topicId: 'id', partition, replicas, leader, isr: [leader] });
    records.push({ record: { kind: 'partition', value } });
  }
  const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 });
  const running = { brokerEpoch: 1, fenced: false, shuttingDown: false };
  const brokers = new Map(
    [1, 2].map((brokerId) => [brokerId, { ...RegisterBrokerRecord.create({ brokerId }), ...running }]),
  );
  expect([1, 2].filter((id) => replicasInSync({ ...image, brokers }, id).isLastResort)).toEqual(expected);
});
