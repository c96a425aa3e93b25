import { type ClusterImage, describeConfigs, topicByName, topicMirrorState } from '@moldau/metadata';
import {
  AlterConfigsRequest,
  AlteredResource,
  ConfigChange,
  NewTopic,
  PartitionChangeRecord,
  PartitionRecord,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { withFailovers } from '../src/managers/failovers.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

function createCopy(image: ClusterImage, name: string): ReturnType<typeof createTopics> {
  const configs = new Map([['mirror.state', 'mirroring']]);
  const topics = [NewTopic.create({ name, partitions: 1, replicationFactor: 1, configs })];
  return createTopics(image, { topics, validateOnly: false }, context());
}

test('mirror configs: are rejected for an internal topic', () => {
  const { records, respond } = createCopy(cluster(), '__consumer_offsets');
  expect(records).toEqual([]);
  expect(respond(0).topics[0]?.outcome?.message).toContain('internal state');
});

test('mirror configs: are described as read-only where they are set, and outlast a replacement of all configs', () => {
  const image = apply(cluster(), createCopy(cluster(), 't').records);
  const described = describeConfigs(image, { type: 'topic', name: 't' }).filter(({ name }) =>
    name.startsWith('mirror.'),
  );
  expect(described).toMatchObject([{ name: 'mirror.state', isReadOnly: true }]);
  const resources = [AlteredResource.create({ resourceType: 'topic', resourceName: 't', replace: true })];
  const { records } = alterConfigs(image, AlterConfigsRequest.create({ resources }), context());
  expect(topicMirrorState(apply(image, records), 't')).toBe('mirroring');
});

const STOPPED_COPY = { 'mirror.state': 'stopped', 'mirror.source.topic.id': 'id' };
const IN_2027 = 1_798_761_600_000;

test.each([
  ['a copy continues at the second of its failover', STOPPED_COPY, IN_2027, 220_924_800],
  ['a clock that is far behind lowers no epoch', STOPPED_COPY, 0, 2],
  ['a clock that is far ahead leaves epochs', STOPPED_COPY, 10 * IN_2027, 2e9],
  ['it is above a noted one', { ...STOPPED_COPY, 'mirror.source.epoch': '220925800' }, IN_2027, 220_925_900],
  ['a note counts for a day', { ...STOPPED_COPY, 'mirror.source.epoch': '2147483647' }, IN_2027, 221_011_200],
  ['a source that is opened again has none', { 'mirror.state': 'stopped' }, IN_2027, undefined],
])('failover epoch: %s', (_, configs, wallMs, failoverEpoch) => {
  let image = apply(cluster(), createCopy(cluster(), 't').records);
  for (const [name, value] of [...Object.entries(configs), ['mirror.state', undefined] as const]) {
    const changes = [ConfigChange.create({ resourceType: 'topic', resourceName: 't', name, value })];
    const decision = alterConfigs(image, AlterConfigsRequest.create({ changes }), context());
    image = apply(image, withFailovers(image, decision, wallMs).records);
  }
  expect(topicByName(image, 't')?.partitions).toMatchObject([{ failoverEpoch, leaderEpoch: failoverEpoch ?? 0 }]);
  expect(image.nextProducerId).toBe((failoverEpoch ?? 0) * 2 ** 20);
});

test.each([PartitionRecord, PartitionChangeRecord])('failover epoch: is read as level 17 writes it (%#)', (codec) => {
  expect(codec.decode(Uint8Array.of(0x78, 0xac, 0x02)).failoverEpoch).toBe(300);
});
