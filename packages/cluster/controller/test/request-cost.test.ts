import { type ClusterImage, queueRecord } from '@moldau/metadata';
import { AlteredResource, ConfigChange, type MetadataRecord, NewTopic, QueueRecord } from '@moldau/proto';
import { countMapVisits } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { alterConfigs, configRecords } from '../src/managers/configs.ts';
import { OK } from '../src/managers/decision.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const TOPICS = 5_000;
const NUMBERS = Array.from({ length: 200 }, (_, number) => number);
/** A request may scan everything a few times. A scan for each item takes a million visits. */
const VISITS_MAX = 10 * TOPICS;

function change(resourceType: 'topic' | 'group', resourceName: string, name: string, value: string): ConfigChange {
  return ConfigChange.create({ resourceType, resourceName, name, value });
}

/** Each topic `tN` has a declared queue `qN`. */
const LARGE: ClusterImage = apply(
  cluster(),
  Array.from({ length: TOPICS }, (_, at): MetadataRecord[] => [
    { record: { kind: 'topic', value: { topicId: `id-${at}`, name: `t${at}` } } },
    ...configRecords([change('topic', `t${at}`, 'queue.groups', `q${at}`)]),
    queueRecord(QueueRecord.create({ topicId: `id-${at}`, name: `q${at}` })),
  ]).flat(),
);

test.each([
  ['topic', 'retention.ms', '1000', false],
  ['topic', 'retention.ms', '1000', true],
  ['topic', 'durability', 'replicated', false],
  ['topic', 'min.insync.zones', '1', false],
  ['topic', 'queue.groups', 'more', false],
  ['group', 'share.delivery.count.limit', '7', false],
  ['group', 'share.delivery.count.limit', '7', true],
] as const)('request cost: the %s config %s=%s (replace: %s) is linear', async (type, name, value, replace) => {
  const changes = NUMBERS.map((at) =>
    change(type, `${type === 'topic' ? 't' : 'q'}${at}`, name, name === 'queue.groups' ? `q${at},${value}` : value),
  );
  const resources = changes.map(({ resourceType, resourceName }) =>
    AlteredResource.create({ resourceType, resourceName, replace }),
  );
  const visits = await countMapVisits(() => {
    const { outcomes } = alterConfigs(LARGE, { changes, resources, validateOnly: false }, context()).respond(1);
    expect(outcomes).toEqual(NUMBERS.map(() => OK));
  });
  expect(visits).toBeLessThan(VISITS_MAX);
});

test('request cost: the creation of topics with queues is linear', async () => {
  const topics = NUMBERS.map((at) =>
    NewTopic.create({ name: `new${at}`, replicationFactor: 3, configs: new Map([['queue.groups', `new${at}`]]) }),
  );
  const visits = await countMapVisits(() => {
    const created = createTopics(LARGE, { topics, validateOnly: false }, context()).respond(1).topics;
    expect(created.map(({ outcome }) => outcome)).toEqual(NUMBERS.map(() => OK));
  });
  expect(visits).toBeLessThan(VISITS_MAX);
});
