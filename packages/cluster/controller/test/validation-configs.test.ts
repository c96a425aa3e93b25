import { type ClusterImage, describeConfigs, topicConfig } from '@moldau/metadata';
import { NewTopic } from '@moldau/proto';
import { expect, test } from 'vitest';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const VALUES = 'confluent.value.schema.validation';

function create(image: ClusterImage, configs: Record<string, string>): ReturnType<typeof createTopics> {
  const topic = { name: 't', partitions: 1, replicationFactor: 1, configs: new Map(Object.entries(configs)) };
  return createTopics(image, { topics: [NewTopic.create(topic)], validateOnly: false }, context());
}

test('validation configs: a strategy has an effect only with the validation of its part', () => {
  const strategy = 'io.confluent.kafka.serializers.subject.RecordNameStrategy';
  const rulesOf = (configs: Record<string, string>): unknown =>
    topicConfig(apply(cluster(), create(cluster(), configs).records), 't').schemaRules;
  expect(rulesOf({ 'confluent.key.subject.name.strategy': strategy })).toBeUndefined();
  expect(rulesOf({ [VALUES]: 'TRUE' })).toEqual({ key: undefined, value: 'topic' });
  expect(rulesOf({ [VALUES]: 'true', 'confluent.value.subject.name.strategy': strategy })).toMatchObject({
    value: 'record',
  });
});

test('validation configs: are described only where they are set', () => {
  const image = apply(cluster(), create(cluster(), { [VALUES]: 'false' }).records);
  const described = describeConfigs(image, { type: 'topic', name: 't' }).filter(({ name }) =>
    name.startsWith('confluent.'),
  );
  expect(described).toMatchObject([{ name: VALUES, value: 'false', isReadOnly: false }]);
});

test('validation configs: the validation of batches can be turned off ', () => {
  const off = { 'batch.validation.enable': 'false' };
  expect(topicConfig(apply(cluster(), create(cluster(), {}).records), 't').validatesBatches).toBe(true);
  expect(topicConfig(apply(cluster(), create(cluster(), off).records), 't').validatesBatches).toBe(false);
});

test('validation configs: formats can be checked ', () => {
  const on = { [VALUES]: 'true', 'schema.validation.formats.enable': 'true' };
  expect(topicConfig(apply(cluster(), create(cluster(), on).records), 't').schemaRules?.checksFormats).toBe(true);
});
