import { applyBatch, type ClusterImage, EMPTY_IMAGE, pointRecord } from '@moldau/metadata';
import {
  Acl,
  type ConfigResourceType,
  DelegationTokenRecord,
  type MetadataRecord,
  MirrorFence,
  PartitionRecord,
  RegisterBrokerRecord,
  Replica,
  ScramCredentialRecord,
} from '@moldau/proto';
import { SKIPPED_RECORDS } from '@moldau/settings';
import { describe, expect, test } from 'vitest';
import { isSameContent, pointContent } from '../../../src/backups/points/point-content.ts';
import { planRestore } from '../../../src/backups/restore/restore-plan.ts';
import { NEW_MANIFEST } from '../../../src/formats/partition-manifest.ts';
import { withTruncation } from '../../../src/uploads/tree/truncation.ts';

type Records = MetadataRecord['record'][];

const configs = (resourceType: ConfigResourceType, resourceName: string, values: Record<string, string>): Records =>
  Object.entries(values).map(([name, value]) => ({
    kind: 'config',
    value: { resourceType, resourceName, name, value },
  }));
const user = (name: string, key: number, mechanism: 'sha-256' | 'sha-512' = 'sha-256'): Records[0] => ({
  kind: 'scramCredential',
  value: ScramCredentialRecord.create({ user: name, mechanism, storedKey: Uint8Array.of(key) }),
});
const quota = (name: string, value: number): Records[0] => ({
  kind: 'clientQuota',
  value: { entity: [{ type: 'user', name }], key: 'producer_byte_rate', value },
});

function imageOf(all: Records): ClusterImage {
  const records = all.map((record) => ({ record }));
  return applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 }).image;
}

/** The point has `t` and the offsets of groups, with three replicas. */
function plan(old: Records, own: Records = [], { racks = ['a', 'b', 'c'], ageMs = 0, hasAuthorizer = true } = {}) {
  const names = ['__consumer_offsets', 't'];
  const replicas = [1, 2, 3].map((brokerId) => Replica.create({ brokerId }));
  const topics = [...names, '__transaction_state'].flatMap(
    (topicId): Records => [
      { kind: 'topic', value: { topicId, name: topicId } },
      { kind: 'partition', value: PartitionRecord.create({ topicId, replicas }) },
      { kind: 'tier', value: { topicId, tierId: names.includes(topicId) ? topicId : '' } },
    ],
  );
  const manifests = new Map(
    names.map((name) => [name, [withTruncation({ ...NEW_MANIFEST, end: 20, bytes: 1 }, { end: 10 })]]),
  );
  const brokers: Records = racks.map((rack, brokerId) => ({
    kind: 'registerBroker',
    value: RegisterBrokerRecord.create({ brokerId, rack }),
  }));
  const made = planRestore(
    { image: imageOf([...topics, ...old]), manifests, leftOut: [] },
    { image: imageOf([...brokers, ...own]), ageMs, hasAuthorizer },
  );
  return {
    topics: made.topics,
    cluster: Object.fromEntries(made.configs),
    topic: Object.fromEntries(made.topics[0]?.configs ?? []),
    settings: made.settings.map(({ record }) => record),
    named: made.warnings.map((text) => text.slice(text.lastIndexOf(': ') + 2, -1)),
  };
}

describe('plan of a restore', () => {
  const acl: Records[0] = {
    kind: 'acl',
    value: Acl.create({ resourceType: 'topic', patternType: 'literal', resourceName: 't', principal: 'User:ann' }),
  };

  test('a like cluster gets everything but the transactions, without a warning', () => {
    const settings = [...configs('group', 'g', { 'normal.wait.ms': '1' }), acl, quota('ann', 5), user('ann', 1)];
    expect(plan(settings)).toMatchObject({
      settings,
      named: [],
      topics: [{ topicId: 't', replicationFactor: 3 }, { name: '__consumer_offsets' }],
    });
  });

  test('the point of a mirror is no content of a restore point, and is not restored', () => {
    const point = (number: number) => pointRecord({ name: 'dr', peerClusterId: 'p' }, { number }).record;
    const answers = { isLenient: false, partitions: [], unmarked: new Set<string>(), absent: new Set<number>() };
    const contentOf = (image: ClusterImage) => pointContent({ before: image, image, after: image }, answers);
    expect(isSameContent(contentOf(imageOf([point(1)])), contentOf(imageOf([point(2)])))).toBe(true);
    expect(plan([point(1)])).toMatchObject({ settings: [], named: [] });
  });

  test('preferred zones come back only where they exist, and a drain never does', () => {
    const preferred = { 'leader.preferred.zones': 'a,b' };
    const ofCluster = configs('cluster', '', { ...preferred, 'leader.drained.zones': 'c' });
    const old = [...ofCluster, ...configs('topic', 't', preferred)];
    const [alike, other] = [plan(old), plan(old, [], { racks: ['a', 'x', 'y'] })];
    expect([alike.cluster, alike.topic, alike.named]).toEqual([preferred, preferred, ['c']]);
    expect([other.cluster, other.topic, other.named]).toEqual([{}, {}, ['c', 'leader.preferred.zones', 't']]);
    expect(plan(ofCluster, configs('cluster', '', { 'leader.preferred.zones': 'c' })).topic).toEqual({});
  });

  test('members of teams come before ACLs and users, and further ones are named', () => {
    const member = (team: string): Records[0] => ({ kind: 'membership', value: { team, user: 'ann' } });
    expect(plan([acl, user('ann', 1), member('old'), member('both')], [member('both'), member('own')])).toMatchObject({
      settings: [member('old'), acl, user('ann', 1)],
      named: ['own'],
    });
  });

  test('the operator keeps password and quota, and gets no old password of another mechanism', () => {
    const old = [user('admin', 1), user('admin', 1, 'sha-512'), quota('ops', 5)];
    expect(plan(old, [user('admin', 2), quota('ops', 9)])).toMatchObject({
      settings: [],
      named: ['user ops', 'admin'],
    });
  });

  test('a user of whom an earlier storage coordinator has restored a part gets the rest', () => {
    const old = [user('ann', 1), user('ann', 1, 'sha-512')];
    expect(plan(old, old.slice(0, 1)).settings).toEqual(old);
  });

  test('tokens, configs of brokers, mirrors and ignored ACLs are named', () => {
    const old: Records = [
      acl,
      { kind: 'delegationToken', value: DelegationTokenRecord.create({ owner: 'User:bob' }) },
      ...configs('broker', '1', { 'cordoned.log.dirs': '*' }),
      ...configs('topic', 't', { 'mirror.state': 'mirroring', 'leader.replication.throttled.replicas': '0:1' }),
    ];
    const { settings, topic, named } = plan(old, [], { hasAuthorizer: false });
    expect([settings, topic, named]).toEqual([[acl], {}, ['cordoned.log.dirs', 'User:ann', 'User:bob', 't']]);
  });

  test("the new cluster's defaults stay, and topics keep the values that they had", () => {
    const old = [
      ...configs('founding', '', { 'log.retention.ms': '-1', 'backup.enable': 'true' }),
      ...configs('cluster', '', { 'num.partitions': '7' }),
    ];
    const { cluster, topic } = plan(
      old,
      configs('founding', '', { 'log.retention.ms': '5', 'log.retention.bytes': '5', 'num.partitions': '2' }),
    );
    expect(cluster).toEqual({ 'backup.enable': 'true', 'num.partitions': '7' });
    expect(topic).toEqual({ 'retention.ms': '-1', 'retention.bytes': '-1' });
  });

  test('fewer brokers and zones lower what could not be met', () => {
    const old = configs('cluster', '', { 'min.insync.zones': '2', 'default.replication.factor': '3' });
    const { cluster, topic, topics } = plan(old, [], { racks: ['a', ''] });
    expect(cluster).toEqual({ 'min.insync.zones': '1', 'default.replication.factor': '2' });
    expect([topic, topics[0]?.replicationFactor]).toEqual([{ 'min.insync.zones': '1' }, 2]);
  });

  test('the shards of a unit take one replica', () => {
    const shard = RegisterBrokerRecord.create({ brokerId: 7, unit: 0 });
    const { topics } = plan([], [{ kind: 'registerBroker', value: shard }], { racks: ['', ''] });
    expect(topics.map(({ replicationFactor }) => replicationFactor)).toEqual([2, 2]);
  });

  test.for([
    [100, '1000'],
    [5000, '7201000'],
  ] as const)('at an age of %i ms, a retention of 1000 ms becomes %s', ([ageMs, kept]) => {
    expect(plan(configs('topic', 't', { 'retention.ms': '1000' }), [], { ageMs }).topic).toEqual({
      'retention.ms': kept,
    });
  });

  test('only restored records stay skipped', () => {
    const skipped = '__consumer_offsets:0:9,__consumer_offsets:0:10,__transaction_state:0:1';
    expect(plan(configs('cluster', '', { [SKIPPED_RECORDS]: skipped })).cluster).toEqual({
      [SKIPPED_RECORDS]: '__consumer_offsets:0:9',
    });
  });

  test('mirrors that have moved all topics or some are named', () => {
    const fences = {
      all: { state: 'final' },
      some: { state: 'open', movedTopics: ['t'] },
      none: { state: 'open' },
    } as const;
    const mirrors: Records = Object.entries(fences).map(([name, fence]) => ({
      kind: 'mirror',
      value: { name, peerClusterId: 'p', fence: MirrorFence.create(fence) },
    }));
    expect(plan(mirrors).named).toEqual(['all, some']);
  });

  test('a point of a higher level is refused', () => {
    expect(() => plan([{ kind: 'featureLevel', value: { name: 'metadata.version', level: 16 } }])).toThrow('level 16');
  });
});
