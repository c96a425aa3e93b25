import { topicNameProblem } from '@moldau/base';
import { isThrottled } from '@moldau/settings';
import { expect, test } from 'vitest';
import {
  brokerDynamicConfig,
  type ClusterImage,
  clusterConfig,
  describeConfigs,
  describeNodeConfigs,
  EMPTY_IMAGE,
  topicCollisionKey,
  topicConfig,
} from '../src/index.ts';
import { apply, record } from './fixtures.ts';

test.each([
  ['', 0, 1, false],
  ['*', 7, 1, true],
  ['0:1,12:3', 12, 3, true],
  [' 0:1 , 012:3', 12, 3, true],
  ['0:1,12:3', 12, 1, false],
  ['0:1,12:3', 0, 3, false],
])('throttled replicas: the list %j, partition %i of broker %i', (value, partition, broker, listed) => {
  const image = apply(EMPTY_IMAGE, record.config('topic', 'prices', 'leader.replication.throttled.replicas', value));
  const { leaderThrottled, followerThrottled } = topicConfig(image, 'prices');
  expect(isThrottled(leaderThrottled, partition, broker)).toBe(listed);
  expect(isThrottled(followerThrottled, partition, broker)).toBe(false);
});

test('throttled replicas: equal lists are parsed once', () => {
  const image = apply(EMPTY_IMAGE, record.config('topic', 'prices', 'leader.replication.throttled.replicas', '0:1'));
  expect(topicConfig(image, 'prices').leaderThrottled).toBe(topicConfig(image, 'prices').leaderThrottled);
});

test("configs: a topic's value takes precedence over the cluster's, and that over the default", () => {
  expect(topicConfig(EMPTY_IMAGE, 'prices')).toEqual({
    isCompacted: false,
    isTiered: false,
    queueGroups: [],
    queues: [],
    declarations: [],
    isOwnQueueDeleted: false,
    jobIdWindowMs: 3_600_000,
    keyIndex: 'none',
    isCopyDisabled: false,
    isResident: false,
    localRetentionMs: 604_800_000,
    localRetentionBytes: -1,
    mirrorState: 'none',
    cleanableDirtyRatioMin: 0.5,
    compactionLagMsMin: 0,
    compactionLagMsMax: 604_800_000,
    deleteRetentionMs: 86_400_000,
    retentionMs: 604_800_000,
    followsSource: false,
    retentionBytes: -1,
    segmentBytes: 1_073_741_824,
    segmentMs: 604_800_000,
    minInsyncReplicas: 2,
    minInsyncZones: 1,
    maxMessageBytes: 1_048_588,
    messageTimestampType: 'CreateTime',
    timestampBeforeMsMax: Number.MAX_SAFE_INTEGER,
    timestampAfterMsMax: 3_600_000,
    validatesBatches: true,
    compressionType: 'producer',
    compressionLevel: 0,
    durability: 'flushed',
    leaderThrottled: new Set(),
    followerThrottled: new Set(),
  });
  const cluster = apply(
    EMPTY_IMAGE,
    record.config('cluster', '', 'log.retention.ms', '5'),
    record.config('cluster', '', 'durability', 'replicated'),
  );
  const topic = apply(cluster, record.config('topic', 'prices', 'retention.ms', '7'));
  expect(topicConfig(topic, 'prices')).toMatchObject({ retentionMs: 7, durability: 'replicated' });
  expect(topicConfig(topic, 'orders').retentionMs).toBe(5);
  const sources = describeConfigs(topic, { type: 'topic', name: 'prices' }).map(({ definition, source }) => [
    definition.name,
    source,
  ]);
  expect(sources).toContainEqual(['retention.ms', 'topic']);
  expect(sources).toContainEqual(['durability', 'cluster']);
  expect(sources).toContainEqual(['segment.ms', 'default']);
});

test('configs: a topic with cleanup.policy=compact has no limits by age and size', () => {
  const of = (policy: string) =>
    topicConfig(
      apply(
        EMPTY_IMAGE,
        record.config('topic', 'prices', 'cleanup.policy', policy),
        record.config('topic', 'prices', 'retention.bytes', '9'),
      ),
      'prices',
    );
  expect(of('compact')).toMatchObject({ isCompacted: true, retentionMs: -1, retentionBytes: -1 });
  expect(of('compact,delete')).toMatchObject({ isCompacted: true, retentionMs: 604_800_000, retentionBytes: 9 });
  expect(of('delete')).toMatchObject({ isCompacted: false, retentionMs: 604_800_000, retentionBytes: 9 });
  expect(of('')).toMatchObject({ isCompacted: false, retentionMs: -1, retentionBytes: -1 });
});

test('configs: the compression level is that of the codec in use', () => {
  const of = (type: string) =>
    topicConfig(
      apply(
        EMPTY_IMAGE,
        record.config('topic', 'prices', 'compression.type', type),
        record.config('cluster', '', 'compression.zstd.level', '7'),
      ),
      'prices',
    );
  expect(of('zstd')).toMatchObject({ compressionType: 'zstd', compressionLevel: 7 });
  expect(of('gzip')).toMatchObject({ compressionType: 'gzip', compressionLevel: -1 });
  expect(of('snappy')).toMatchObject({ compressionType: 'snappy', compressionLevel: 0 });
  expect(of('uncompressed')).toMatchObject({ compressionType: 'uncompressed', compressionLevel: 0 });
});

test('configs: the values of all levels are listed, the one in force first', () => {
  const image = apply(
    EMPTY_IMAGE,
    record.config('cluster', '', 'log.retention.ms', '5'),
    record.config('topic', 'prices', 'retention.ms', '7'),
    record.config('broker', '1', 'replica.lag.time.max.ms', '1000'),
    record.config('cluster', '', 'replica.lag.time.max.ms', '2000'),
  );
  const synonyms = (type: 'topic' | 'broker' | 'cluster', resource: string, name: string) =>
    describeConfigs(image, { type, name: resource })
      .find((config) => config.name === name)
      ?.synonyms.map((each) => `${each.source} ${each.name}=${each.value}`);
  expect(synonyms('topic', 'prices', 'retention.ms')).toEqual([
    'topic retention.ms=7',
    'cluster log.retention.ms=5',
    'default log.retention.ms=604800000',
  ]);
  expect(synonyms('broker', '1', 'replica.lag.time.max.ms')).toEqual([
    'broker replica.lag.time.max.ms=1000',
    'cluster replica.lag.time.max.ms=2000',
    'default replica.lag.time.max.ms=30000',
  ]);
  expect(synonyms('broker', '2', 'log.retention.ms')).toEqual([
    'cluster log.retention.ms=5',
    'default log.retention.ms=604800000',
  ]);
  expect(synonyms('cluster', '', 'log.retention.ms')).toEqual([
    'cluster log.retention.ms=5',
    'default log.retention.ms=604800000',
  ]);
});

test('configs: those of a node are read-only, and show the given value and the default', () => {
  const configs = describeNodeConfigs(new Map([['group.max.size', '7']]));
  const of = (name: string) => configs.find((config) => config.name === name);
  expect(of('group.max.size')).toMatchObject({ value: '7', source: 'static', isReadOnly: true });
  expect(of('group.max.size')?.synonyms.map(({ value }) => value)).toEqual(['7', '5000']);
  expect(of('offsets.retention.minutes')).toMatchObject({ value: '2147483647', source: 'default' });
  expect(of('broker.rack')).toMatchObject({ value: undefined, source: 'default', synonyms: [] });
});

test('configs: the founding configuration takes precedence over defaults, and set values over both', () => {
  const founded = apply(
    EMPTY_IMAGE,
    record.config('founding', '', 'num.partitions', '4'),
    record.config('founding', '', 'log.retention.ms', '1000'),
  );
  expect(clusterConfig(founded).partitions).toBe(4);
  expect(topicConfig(founded, 'prices').retentionMs).toBe(1000);
  const retention = (image: ClusterImage) =>
    describeConfigs(image, { type: 'topic', name: 'prices' }).find(({ name }) => name === 'retention.ms');
  const synonyms = (image: ClusterImage) => retention(image)?.synonyms.map(({ source, value }) => [source, value]);
  expect(retention(founded)).toMatchObject({ value: '1000', source: 'static' });
  expect(synonyms(founded)).toEqual([
    ['static', '1000'],
    ['default', '604800000'],
  ]);
  const set = apply(founded, record.config('cluster', '', 'log.retention.ms', '2000'));
  expect(topicConfig(set, 'prices').retentionMs).toBe(2000);
  expect(synonyms(set)).toEqual([
    ['cluster', '2000'],
    ['static', '1000'],
    ['default', '604800000'],
  ]);
  const takenBack = apply(set, record.config('cluster', '', 'log.retention.ms', undefined));
  expect(retention(takenBack)).toMatchObject({ value: '1000', source: 'static' });
});

test("configs: a broker's value takes precedence over the cluster's", () => {
  const image = apply(
    EMPTY_IMAGE,
    record.config('cluster', '', 'replica.lag.time.max.ms', '2000'),
    record.config('broker', '1', 'replica.lag.time.max.ms', '1000'),
    record.config('cluster', '', 'num.partitions', '6'),
    record.config('cluster', '', 'auto.create.topics.enable', 'false'),
  );
  expect([1, 2].map((id) => brokerDynamicConfig(image, id).replicaLagTimeMsMax)).toEqual([1000, 2000]);
  const later = apply(image, record.config('broker', '2', 'replica.lag.time.max.ms', '3000'));
  expect(brokerDynamicConfig(later, 2).replicaLagTimeMsMax).toBe(3000);
  expect(clusterConfig(image)).toEqual({ partitions: 6, replicationFactor: 3, autoCreateTopics: false });
});

test.each([
  ['prices', undefined],
  ['__consumer_offsets', undefined],
  ['a.b_c-D9', undefined],
  ['x'.repeat(249), undefined],
  ['', /empty/],
  ['.', /cannot be called/],
  ['..', /cannot be called/],
  ['x'.repeat(250), /249/],
  ['a b', /not allowed/],
  ['ä', /not allowed/],
])('topic name: %j', (name, problem) => {
  if (problem === undefined) expect(topicNameProblem(name)).toBeUndefined();
  else expect(topicNameProblem(name)).toMatch(problem);
});

test('topic name: names that differ only in "." and "_" collide', () => {
  expect(topicCollisionKey('a.b')).toBe(topicCollisionKey('a_b'));
  expect(topicCollisionKey('a.b')).not.toBe(topicCollisionKey('a-b'));
});
