import type { Acl } from '@moldau/client';
import { MirroredGroupConfigs, MirroredQuotas, MirrorLink, MirrorProgress } from '@moldau/proto';
import { type BatchHeader, DELETE_HORIZON_BIT } from '@moldau/records';
import { expect, test } from 'vitest';
import type { ConfiguredTopic } from '../src/cluster/topics.ts';
import { PartitionLag } from '../src/compare/partition-lag.ts';
import { continuesCopy } from '../src/history/same-batch.ts';
import { fenceAcl, limitedGrants, mirroredAcls, wantedAcls } from '../src/sync/rights/acl-plan.ts';
import { copyConfigs, PARTITIONS_MAX, planTopics } from '../src/sync/topics/topic-plan.ts';

const LAST: BatchHeader = {
  ...{ baseOffset: 10, lastOffsetDelta: 4, recordCount: 5, crc: 1, attributes: 0, sizeBytes: 100, leaderEpoch: 0 },
  ...{ baseTimestamp: 7, maxTimestamp: 7, producerId: -1, producerEpoch: -1, baseSequence: -1 },
};

test.each<readonly [string, Partial<BatchHeader>, plain: boolean, compacted: boolean]>([
  ['the same batch in another epoch', { leaderEpoch: 9 }, true, true],
  ['other records at the same offsets', { crc: 2 }, false, false],
  ['other offsets', { baseOffset: 12, lastOffsetDelta: 2 }, false, false],
  ['fewer records', { crc: 2, recordCount: 1 }, false, true],
  ['fewer records of another producer', { crc: 2, recordCount: 1, producerId: 3 }, false, false],
  ['a delete horizon', { crc: 2, attributes: DELETE_HORIZON_BIT }, false, true],
  ['a gap', { baseOffset: 15 }, false, true],
])('last batch of a copy: the source has %s', (_, found, plain, compacted) => {
  const responses = [false, true].map((isCompacted) => continuesCopy(LAST, { ...LAST, ...found }, isCompacted));
  expect(responses).toEqual([plain, compacted]);
});

test('lag: a copy is complete up to the time at which the source had its end, and never later', () => {
  const lag = new PartitionLag(undefined, 0);
  for (let second = 1; second <= 500; second++) {
    const copyEnd = Math.max(second - 100, 0) * 10;
    lag.observe(second * 1000, { sourceEnd: second * 10, copyEnd });
    expect(lag.progress.completeMs).toBeLessThanOrEqual(copyEnd * 100);
  }
  expect(lag.progress.completeMs).toBeGreaterThan(300_000);
  lag.observe(600_000, { copyEnd: 5_000 });
  expect(lag.progress.completeMs).toBe(500_000);
});

test.each([
  ['literal *', 'prefixed app.,literal one'],
  ['prefixed a', 'prefixed app.'],
  ['prefixed app.eu', 'prefixed app.eu'],
  ['prefixed one', 'literal one'],
  ['literal app.x', 'literal app.x'],
  ['literal app', ''],
  ['prefixed ones', ''],
])('ACLs: %s is narrowed to the topics of the link', (given, wanted) => {
  const [kind, resourceName = ''] = given.split(' ');
  const patternType = kind === 'literal' ? 'literal' : 'prefixed';
  const acl = {
    principal: 'User:a',
    host: '*',
    operation: 'read',
    permission: 'allow',
    resourceType: 'topic',
  } as const;
  const acls = mirroredAcls({ ...acl, resourceName, patternType }, MirrorLink.create({ topics: ['app.*', 'one'] }));
  expect(acls.map((each) => `${each.patternType} ${each.resourceName}`).join()).toBe(wanted);
});

test.each<[Partial<Acl>, boolean]>([
  [{}, true],
  [{ principal: 'User:*' }, true],
  [{ principal: 'User:b' }, false],
  [{ operation: 'all' }, true],
  [{ operation: 'describe' }, true],
  [{ operation: 'write' }, false],
  [{ resourceName: '*', patternType: 'literal' }, true],
  [{ resourceName: 'app.secret', patternType: 'literal' }, true],
  [{ resourceName: 'other' }, false],
  [{ resourceType: 'group' }, false],
  [{ host: '10.0.0.0/8' }, true],
  [{ host: '10.1.2.3' }, true],
  [{ host: '10.2.0.0/16' }, false],
  [{ host: '010.0.0.0/8' }, true],
  [{ host: 'app.example.com' }, false],
])('ACLs: whether a denial with %o limits a grant: %s', (fields, limits) => {
  const grant: Acl = {
    ...{ principal: 'User:a', host: '10.1.0.0/16', operation: 'read', permission: 'allow' },
    ...{ resourceType: 'topic', resourceName: 'app.', patternType: 'prefixed' },
  };
  expect(limitedGrants([grant], [{ ...grant, permission: 'deny', ...fields }])).toEqual(limits ? [grant] : []);
});

function topic(name: string, partitionCount: number, values: Record<string, string> = {}): ConfiguredTopic {
  const entry = { source: 'topic', type: '', documentation: '', readOnly: false };
  const configs = new Map(Object.entries(values).map(([key, value]) => [key, { ...entry, name: key, value }]));
  return { name, topicId: `id-${name}`, partitionCount, configs };
}

test.each([
  ['history', 'none', ['other-index']],
  ['none', 'history', ['other-index']],
  ['history', 'last', ['other-index']],
  ['last', 'last', []],
])('topic plan: an original with key.index=%s and a copy with %s are blocked by %j', (ofOriginal, ofCopy, whys) => {
  const source = [topic('a', 1, { 'key.index': ofOriginal })];
  const target = [topic('a', 1, { 'key.index': ofCopy, ...copyConfigs('dr', 'id-a') })];
  const { blocked, configured } = planTopics(MirrorLink.create({ name: 'dr' }), { source, target });
  expect([blocked.map(({ why }) => why), configured]).toEqual([whys, []]);
});

test('topic plan: limits or leaves out what the target would reject', () => {
  const values = {
    'segment.ms': '5',
    'key.index': 'none',
    'max.message.bytes': '2000000000',
    'compression.type': 'brotli',
    'remote.storage.enable': 'true',
    'local.retention.ms': '1000',
    'leader.preferred.zones': 'of-the-source',
    'confluent.placement.constraints': '{}',
    'mirror.error': 'of another link',
  };
  const source = [topic('a', 1, values), topic('b', PARTITIONS_MAX)];
  const plan = planTopics(MirrorLink.create({ name: 'dr' }), { source, target: [] });
  const configs = {
    'segment.ms': '5',
    'max.message.bytes': '32505856',
    'mirror.state': 'mirroring',
    'mirror.link': 'dr',
    'mirror.source.topic.id': 'id-a',
  };
  expect(plan.created).toEqual([{ name: 'a', partitions: 1, configs }]);
  expect(plan.problems).toEqual([
    { topic: 'a', message: expect.stringContaining('max.message.bytes=2000000000') },
    { topic: 'a', message: expect.stringContaining('is not copied') },
  ]);
  expect(plan.blocked).toMatchObject([{ topic: 'b', why: 'too-many' }]);
});

test('stored link: a record of level 8 can be read', () => {
  const stored = '0a02647210041a0b6b61666b613a2f2f613a312a01633202742a3a012a4001520c0a01741201621a0161220105';
  expect(MirrorLink.decode(Uint8Array.from(Buffer.from(stored, 'hex')))).toMatchObject({
    name: 'dr',
    state: 'failed-over',
    sourceAddresses: ['kafka://a:1'],
    sourceClusterId: 'c',
    topics: ['t*'],
    groups: ['*'],
    copiesAcls: true,
    failoverPoints: [{ topic: 't', topicId: 'b', sourceTopicId: 'a', endOffsets: [5] }],
  });
});

test('mirror ACLs: the fence of this link or of another one is not copied, but a denial of the operator is', () => {
  const link = MirrorLink.create({ topics: ['*'], excludedTopics: ['other*'], fencedTopics: ['own'] });
  expect(wantedAcls(['own', 'others', 'frozen'].map(fenceAcl), link)).toEqual([fenceAcl('frozen')]);
});

test('mirror records: those of level 17 are read as they were stored', () => {
  const hex = (text: string): Uint8Array => Buffer.from(text.replaceAll(' ', ''), 'hex');
  expect(MirrorLink.decode(hex('5a0161 620162 6a0163 720164 7a0165 800101 a00101 a80101 980207'))).toMatchObject({
    ...{ excludedTopics: ['a'], excludedGroups: ['b'], movingTopics: ['c'], movedGroups: ['d'], fencedTopics: ['e'] },
    ...{ copiesQuotas: true, copiesQueues: true, marksOffsets: true, generation: 7 },
  });
  expect(MirrorProgress.decode(hex('2209 0a016b 12016d 1a0172 2a06 0a0174 12016d'))).toMatchObject({
    differences: [{ kind: 'k', message: 'm', remedy: 'r' }],
    lateWrites: [{ topic: 't', message: 'm' }],
  });
  expect(MirroredQuotas.decode(hex('0a12 0a04 0a026970 12016b 19000000000000f03f')).quotas).toEqual([
    { entity: [{ type: 'ip', name: undefined }], key: 'k', value: 1 },
  ]);
  expect(MirroredGroupConfigs.decode(hex('0a09 0a0167 12016e 1a0176')).configs).toEqual([
    { groupId: 'g', name: 'n', value: 'v' },
  ]);
});
