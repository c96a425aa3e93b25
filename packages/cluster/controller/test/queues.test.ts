import type { ClusterImage } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, GrowTopic, NewTopic } from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const EMPTY = cluster();
const QUEUE = { 'queue.groups': 'g' };

function create(configs: Record<string, string>, name = 't'): { image: ClusterImage; message: string | undefined } {
  const topic = NewTopic.create({
    name,
    partitions: 1,
    replicationFactor: 1,
    configs: new Map(Object.entries(configs)),
  });
  const { records, respond } = createTopics(EMPTY, { topics: [topic], validateOnly: false }, context());
  return { image: apply(EMPTY, records), message: respond(0).topics[0]?.outcome?.message };
}

function alter({ image }: { image: ClusterImage }, change: Partial<ConfigChange>): string | undefined {
  const changes = [ConfigChange.create({ resourceType: 'topic', resourceName: 't', ...change })];
  return alterConfigs(image, AlterConfigsRequest.create({ changes }), context()).respond(0).outcomes[0]?.message;
}

test('declared queues: compaction is refused in any order, also as a default of the cluster', () => {
  const byDefault = {
    resourceType: 'cluster',
    resourceName: '',
    name: 'log.cleanup.policy',
    value: 'compact',
  } as const;
  for (const message of [
    create({ ...QUEUE, 'cleanup.policy': 'compact,delete' }).message,
    alter(create(QUEUE), { name: 'cleanup.policy', value: 'compact' }),
    alter(create({ 'cleanup.policy': 'compact' }), { name: 'queue.groups', value: 'g' }),
    alter(create(QUEUE), byDefault),
  ])
    expect(message).toContain('both queue.groups and compaction');
  expect(alter(create({ ...QUEUE, 'cleanup.policy': 'delete' }), byDefault)).toBe('');
});

test('declared queues: a topic has at most 32, and an internal topic none', () => {
  const most = create({ 'queue.groups': Array.from({ length: 32 }, (_, index) => `g${index}`).join() });
  expect(alter(most, { name: 'queue.groups', value: 'more', listChange: 'append' })).toContain('the limit is 32');
  expect(create(QUEUE, '__consumer_offsets').message).toContain('internal state');
});

test('declared queues: only the copy of a mirror gets more partitions', () => {
  const request = { topics: [GrowTopic.create({ name: 't', partitions: 2 })], validateOnly: false };
  const grow = (configs: Record<string, string>): string | undefined =>
    createPartitions(create(configs).image, request, context()).respond(0).outcomes[0]?.message;
  expect(grow(QUEUE)).toContain('keys and ids');
  expect(grow({ ...QUEUE, 'mirror.state': 'mirroring' })).toBe('');
});

test('compacted topics: only the copy of a mirror gets more partitions, or a topic that accepts the loss', () => {
  const request = { topics: [GrowTopic.create({ name: 't', partitions: 2 })], validateOnly: false };
  const grow = (configs: Record<string, string>): string | undefined =>
    createPartitions(create(configs).image, request, context()).respond(0).outcomes[0]?.message;
  for (const policy of ['compact', 'compact,delete'])
    expect(grow({ 'cleanup.policy': policy })).toContain('is compacted');
  expect(grow({ 'cleanup.policy': 'compact', 'mirror.state': 'mirroring' })).toBe('');
  expect(grow({ 'cleanup.policy': 'compact', 'unclean.partition.growth.enable': 'true' })).toBe('');
});
