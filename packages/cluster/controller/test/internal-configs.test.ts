import { type ClusterImage, INTERNAL_TOPICS, topicConfig } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, NewTopic } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const EMPTY = cluster();
const REPLICATED = { name: 'durability', value: 'replicated' };
const BY_DEFAULT = { resourceType: 'cluster', resourceName: '', ...REPLICATED } as const;
const SAFE = { durability: 'flushed', 'cleanup.policy': 'compact' };

describe.each([...INTERNAL_TOPICS])('configs of %s', (name) => {
  const own = { resourceType: 'topic', resourceName: name } as const;

  function create(configs: Record<string, string>, before = EMPTY) {
    const topic = NewTopic.create({
      name,
      partitions: 1,
      replicationFactor: 1,
      configs: new Map(Object.entries(configs)),
    });
    const { records, respond } = createTopics(before, { topics: [topic], validateOnly: false }, context());
    return { image: apply(before, records), message: respond(0).topics[0]?.outcome?.message };
  }

  function alter({ image }: { image: ClusterImage }, change: Partial<ConfigChange>) {
    const changes = [ConfigChange.create({ ...own, ...change })];
    const { records, respond } = alterConfigs(image, AlterConfigsRequest.create({ changes }), context());
    return { image: apply(image, records), message: respond(0).outcomes[0]?.message };
  }

  test('each way to lose its state is refused', () => {
    for (const { message } of [
      create({ durability: 'replicated' }),
      create({ 'cleanup.policy': 'delete' }),
      alter(create(SAFE), REPLICATED),
      alter(create(SAFE), { name: 'cleanup.policy' }),
      alter(create(SAFE), { name: 'cleanup.policy', value: 'delete', listChange: 'append' }),
      alter(create({ 'retention.ms': '-1' }), { name: 'retention.bytes', value: '100000000' }),
      alter(alter(create(SAFE), { name: 'durability' }), BY_DEFAULT),
      alter(alter(create(SAFE), BY_DEFAULT), { name: 'durability' }),
    ])
      expect(message).toContain(`${name} holds internal state of the brokers, and cannot have`);
  });

  test('the defaults of the cluster may be unsafe, and do not reach it', () => {
    expect(alter(create(SAFE), BY_DEFAULT).message).toBe('');
    const { image } = create({}, alter({ image: EMPTY }, BY_DEFAULT).image);
    expect(topicConfig(image, name)).toMatchObject({ durability: 'flushed', retentionMs: -1 });
  });

  test('an unsafe config that is stored blocks no other change', () => {
    const image = apply(create(SAFE).image, [{ record: { kind: 'config', value: { ...own, ...REPLICATED } } }]);
    for (const change of [REPLICATED, BY_DEFAULT, { name: 'segment.ms', value: '600000' }])
      expect(alter({ image }, change).message).toBe('');
  });
});
