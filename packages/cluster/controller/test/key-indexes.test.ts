import { type ClusterImage, topicConfig, topicConfigValue } from '@moldau/metadata';
import {
  AlterConfigsRequest,
  ConfigChange,
  DeclareQueueRequest,
  GrowTopic,
  NewTopic,
  QueueRules,
  QueueStart,
  StoreQueueRequest,
} from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { storeQueue } from '../src/managers/queue-declarations.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, rejected } from './images.ts';

const OLD = cluster();
const EMPTY = apply(OLD, [{ record: { kind: 'featureLevel', value: { name: 'metadata.version', level: 19 } } }]);

interface Result {
  readonly image: ClusterImage;
  readonly message: string | undefined;
}

function create(configs: Record<string, string>, { image = EMPTY, name = 't' } = {}): Result {
  const fields = { name, partitions: 1, replicationFactor: 1, configs: new Map(Object.entries(configs)) };
  const request = { topics: [NewTopic.create(fields)], validateOnly: false };
  const { records, respond } = createTopics(image, request, context());
  return { image: apply(image, records), message: respond(0).topics[0]?.outcome?.message };
}

function alter({ image }: Pick<Result, 'image'>, change: Partial<ConfigChange>, { replace = false } = {}): Result {
  const full = ConfigChange.create({ resourceType: 'topic', resourceName: 't', ...change });
  const request = AlterConfigsRequest.create({ changes: [full], resources: [{ ...full, replace }] });
  const { records, respond } = alterConfigs(image, request, context());
  return { image: apply(image, records), message: respond(0).outcomes[0]?.message };
}

function declare({ image }: Result, topic: string, rules: Partial<QueueRules> = {}): ClusterImage {
  const request = StoreQueueRequest.create({
    declaration: DeclareQueueRequest.create({ name: 'q', rules: QueueRules.create(rules) }),
    topicId: image.topicIds.get(topic) ?? '',
    ends: [QueueStart.create({})],
    alterableTopics: ['t', 'dlq.t', 'jobs'],
  });
  return apply(image, storeQueue(image, request).records);
}

describe.each([
  { keyIndex: 'last', policy: 'compact', otherPolicy: 'delete' },
  { keyIndex: 'history', policy: 'delete', otherPolicy: 'compact' },
])('key.index=$keyIndex', ({ keyIndex, policy, otherPolicy }) => {
  const own = { 'key.index': keyIndex };

  function expectWhole({ image }: Pick<Result, 'image'>): void {
    const unlimited = { retentionMs: -1, retentionBytes: -1, localRetentionMs: -1, localRetentionBytes: -1 };
    expect(topicConfig(image, 't')).toMatchObject({ keyIndex, isCompacted: true, isResident: true, ...unlimited });
    const shown = ['cleanup.policy', 'retention.ms'].map((name) => topicConfigValue(image, 't', name));
    expect(shown).toEqual([policy, '-1']);
  }

  test.each([
    ['log.cleanup.policy', 'compact,delete'],
    ['log.retention.ms', '1000'],
    ['log.retention.bytes', '1000'],
    ['log.local.retention.ms', '1000'],
    ['log.local.retention.bytes', '1000'],
  ])('the default %s does not apply, whether it is set before or after', (name, value) => {
    const change = { resourceType: 'cluster', resourceName: '', name, value } as const;
    const after = alter(create(own), change);
    expect(after.message).toBe('');
    expectWhole(after);
    expectWhole(create(own, alter({ image: EMPTY }, change)));
  });

  test.each([
    ['cleanup.policy', otherPolicy],
    ['cleanup.policy', 'compact,delete'],
    ['retention.ms', '1000'],
    ['retention.bytes', '1000'],
    ['local.retention.ms', '1000'],
    ['local.retention.bytes', '1000'],
  ])('%s=%s is refused, and so is the removal of that config', (name, value) => {
    for (const { message } of [
      create({ ...own, [name]: value }),
      alter(create(own), { name, value }),
      alter(create(own), { name, value }, { replace: true }),
      alter(create(own), { name }),
    ])
      expect(message).toContain(`has key.index=${keyIndex}, and so ${name}=`);
  });

  test('a request may repeat the configs, or replace all others', () => {
    expectWhole(create({ ...own, 'cleanup.policy': policy, 'retention.ms': '-1' }));
    expect(alter(create(own), { name: 'key.index', value: keyIndex }).message).toBe('');
    const replaced = alter(create(own), { name: 'segment.ms', value: '5000' }, { replace: true });
    expect(topicConfig(replaced.image, 't').segmentMs).toBe(5000);
    expectWhole(replaced);
  });

  test('it is set only at creation, only at level 19, and not on an internal topic', () => {
    for (const value of [undefined, 'none', keyIndex === 'last' ? 'history' : 'last'])
      expect(alter(create(own), { name: 'key.index', value }).message).toContain('never changes');
    expect(alter(create({}), { name: 'key.index', value: keyIndex }).message).toContain('never changes');
    expect(create(own, { image: OLD }).message).toContain('needs metadata.version 19');
    expect(create(own, { name: '__consumer_offsets' }).message).toContain('internal state');
  });

  test('the topic gets no more partitions', () => {
    const request = { topics: [GrowTopic.create({ name: 't', partitions: 2 })], validateOnly: false };
    const { respond } = createPartitions(create(own).image, request, context());
    expect(respond(0).outcomes[0]?.message).toContain('reads would miss their records');
  });

  test('the topic has no queue and takes no dead letters, in any order', () => {
    for (const { message } of [
      create({ ...own, 'queue.groups': 'q' }),
      alter(create(own), { name: 'queue.groups', value: 'q' }),
      rejected(() => declare(create(own), 't')),
    ])
      expect(message).toContain('both key.index and declared queues');
    const letters = { deadLetterTopic: 'dlq.t' };
    for (const { message } of [
      alter(create(own), { name: 'errors.deadletterqueue.group.enable', value: 'true' }),
      rejected(() => declare(create({}, { ...create(own, { name: 'dlq.t' }), name: 'jobs' }), 'jobs', letters)),
      create(own, { name: 'dlq.t', image: declare(create({}, { name: 'jobs' }), 'jobs', letters) }),
    ])
      expect(message).toContain('would change its keys');
  });
});
