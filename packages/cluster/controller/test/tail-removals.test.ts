import { decodeSnapshot, encodeSnapshot, partitionOf, topicByName } from '@moldau/metadata';
import { NewTopic, PartitionChangeRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { removeTail } from '../src/managers/tail-removals.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, rejected } from './images.ts';

function stoppedCopy() {
  const empty = cluster();
  const configs = new Map(Object.entries({ 'mirror.state': 'stopped', 'mirror.source.topic.id': 'other' }));
  const topics = [NewTopic.create({ name: 't', partitions: 1, replicationFactor: 3, configs })];
  const image = apply(empty, createTopics(empty, { topics, validateOnly: false }, context()).records);
  return {
    image,
    request: {
      topicId: topicByName(image, 't')?.topicId ?? '',
      partition: 0,
      leaderEpoch: 0,
      offset: 5,
      isMirroring: false,
    },
  };
}

test('tail removal: keeps the ISR, outlasts a snapshot, and cannot be repeated', () => {
  const { image, request } = stoppedCopy();
  const after = decodeSnapshot(encodeSnapshot(apply(image, removeTail(image, request).records)));
  expect(partitionOf(after, request.topicId, 0)).toMatchObject({
    isr: { length: 3 },
    leaderEpoch: 1,
    tailRemoval: { offset: 5, leaderEpoch: 1, isInBucket: false },
  });
  expect(rejected(() => removeTail(after, request)).code).toBe('FENCED_LEADER_EPOCH');
});

test('tail removal: a copier removes nothing once a failover has stopped the topic', () => {
  const { image, request } = stoppedCopy();
  expect(rejected(() => removeTail(image, { ...request, isMirroring: true })).code).toBe('POLICY_VIOLATION');
});

test('tail removal: a stored sample is read', () => {
  const { tailRemoval } = PartitionChangeRecord.decode(Buffer.from('0a015438016206080510021801', 'hex'));
  expect(tailRemoval).toEqual({ offset: 5, leaderEpoch: 2, isInBucket: true });
});
