import { errorCodeFromNumber, NO_ERROR, present } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, NewTopic, type Outcome, type PartitionReassignment } from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import type { Decision } from '../src/managers/decision.ts';
import { alterPartitionReassignments } from '../src/managers/reassignments.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const topic = NewTopic.create({
  name: 't',
  assignments: [{ partition: 0, brokerIds: [1, 2] }],
  configs: new Map([['retention.ms', '5']]),
});
const image = apply(cluster(), createTopics(cluster(), { topics: [topic], validateOnly: false }, context()).records);
const SAME = { expectedTopic: { topicId: present(topicByName(image, 't'), 'the topic').topicId } };
const OTHER = { expectedTopic: { topicId: 'other' } };

function resultOf({ records, respond }: Decision<{ readonly outcomes: readonly Outcome[] }>): string {
  const { errorCode } = present(respond(1).outcomes[0], 'an outcome');
  if (errorCode === NO_ERROR) return 'accepted';
  expect(records).toEqual([]);
  return errorCodeFromNumber(errorCode);
}

test.each([
  [SAME, 'accepted'],
  [OTHER, 'CONFLICT'],
])('expected state: new partitions with %j are %s', (expected, result) => {
  const topics = [{ name: 't', partitions: 2, assignments: [], ...expected }];
  expect(resultOf(createPartitions(image, { topics, validateOnly: false }, context()))).toBe(result);
});

test.each<[Partial<PartitionReassignment>, string]>([
  [{ ...SAME, expectedReplicas: { brokerIds: [1, 2] } }, 'accepted'],
  [OTHER, 'CONFLICT'],
  [{ expectedReplicas: { brokerIds: [1] } }, 'CONFLICT'],
  [{ expectedReplicas: { brokerIds: [1] }, replicas: { brokerIds: [1, 2] } }, 'accepted'],
])('expected state: a move with %j is %s', (expected, result) => {
  const reassignments = [{ topic: 't', partition: 0, replicas: { brokerIds: [3] }, ...expected }];
  const request = { reassignments, allowReplicationFactorChange: true };
  expect(resultOf(alterPartitionReassignments(image, request, context()))).toBe(result);
});

test.each<[Partial<ConfigChange>, string]>([
  [{ ...SAME, expectedValue: { value: '5' } }, 'accepted'],
  [OTHER, 'CONFLICT'],
  [{ expectedValue: { value: '6' } }, 'CONFLICT'],
  [{ expectedValue: { value: undefined } }, 'CONFLICT'],
  [{ expectedValue: { value: undefined }, value: '5' }, 'accepted'],
  [{ expectedValue: { value: undefined }, name: 'retention.bytes' }, 'accepted'],
])('expected state: a config with %j is %s', (expected, result) => {
  const change = ConfigChange.create({
    resourceType: 'topic',
    resourceName: 't',
    name: 'retention.ms',
    value: '7',
    ...expected,
  });
  expect(resultOf(alterConfigs(image, AlterConfigsRequest.create({ changes: [change] }), context()))).toBe(result);
});
