import { present } from '@moldau/base';
import {
  backupPass,
  type ClusterImage,
  decodeSnapshot,
  diffImages,
  encodeSnapshot,
  judgeAlterPartition,
  SUPPORTED_FEATURES,
  TIER_STATE_TOPIC,
  topicByName,
  topicConfig,
} from '@moldau/metadata';
import {
  AlterConfigsRequest,
  ConfigChange,
  NewTopic,
  PartitionChangeRecord,
  type RegisteredStore,
} from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { registerBroker, unfenceBroker } from '../src/managers/brokers.ts';
import { beginAdoption, finishAdoption } from '../src/managers/bucket-recoveries.ts';
import { alterConfigs } from '../src/managers/configs.ts';
import { type Decision, partitionChanges } from '../src/managers/decision.ts';
import { electLeaders } from '../src/managers/replication.ts';
import { resetStore } from '../src/managers/tiers.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, registration } from './images.ts';

type Configs = Record<string, string>;
const ON = { 'remote.storage.enable': 'true' };
const OFF = { 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' };
const STORE = { location: 's3://a', secretIds: [2, 1] };
const partitions = [{ topic: 't', partition: 0 }];

/** Its methods return the message of the rejection, or an empty one. */
class Cluster {
  image: ClusterImage = cluster(0);

  constructor(stores: (RegisteredStore | undefined)[] = [STORE, STORE, STORE]) {
    for (const [id, objectStore] of stores.entries()) {
      const own = registration(id, { objectStore, features: SUPPORTED_FEATURES });
      this.take(registerBroker(this.image, { clusterId: '', registration: own, damaged: [], history: undefined }));
      this.image = apply(this.image, unfenceBroker(this.image, id));
    }
  }

  get tierId() {
    return topicByName(this.image, 't')?.tierId;
  }

  get state() {
    return present(topicByName(this.image, 't')?.partitions[0], 'the partition');
  }

  take<Response>({ records, respond }: Decision<Response>): Response {
    this.image = apply(this.image, records);
    return respond(this.image.offset);
  }

  create(configs: Configs, name = 't') {
    const topics = [NewTopic.create({ name, replicationFactor: 3, configs: new Map(Object.entries(configs)) })];
    return this.take(createTopics(this.image, { topics, validateOnly: false }, context())).topics[0]?.outcome?.message;
  }

  alter(configs: Configs, { resourceName = 't', replace = false } = {}) {
    const of = { resourceType: resourceName === '' ? 'cluster' : 'topic', resourceName } as const;
    const changes = Object.entries(configs).map(([name, value]) => ConfigChange.create({ ...of, name, value }));
    const request = AlterConfigsRequest.create({ changes, resources: [{ ...of, replace }] });
    return this.take(alterConfigs(this.image, request, context())).resourceOutcomes[0]?.message;
  }
}

describe('configs of tiering', () => {
  test('backups without a bucket name its settings, and advise no upgrade', () => {
    const message = new Cluster([undefined]).alter({ 'backup.enable': 'true' }, { resourceName: '' });
    expect(message).toContain('remote.log.storage.system.enable=true, remote.log.storage.url');
    expect(message).not.toMatch(/upgrade/i);
  });

  test('a cluster without brokers names that, and not their secrets', () => {
    expect(new Cluster([]).create(ON)).toContain('3 replicas need 3 brokers');
    expect(new Cluster([]).alter({ 'backup.enable': 'true' }, { resourceName: '' })).toContain('no broker has');
  });

  test.for<[Configs, RegExp]>([
    [{ ...ON, 'retention.ms': '10', 'local.retention.ms': '10' }, /^$/],
    [{ ...ON, 'retention.ms': '10', 'local.retention.ms': '11' }, /more than retention.ms=10/],
    [{ ...ON, 'retention.bytes': '10', 'local.retention.bytes': '-1' }, /more than retention.bytes=10/],
    [{ ...ON, 'retention.ms': '-1', 'local.retention.ms': '-1', 'local.retention.bytes': '5' }, /^$/],
    [{ ...ON, 'cleanup.policy': 'compact', 'retention.ms': '10', 'local.retention.ms': '11' }, /^$/],
    [{ ...ON, 'remote.log.copy.disable': 'true' }, /^$/],
    [{ ...ON, 'remote.log.copy.disable': 'true', 'local.retention.ms': '5' }, /Set it to -2/],
    [{ 'retention.ms': '10', 'local.retention.ms': '11' }, /^$/],
  ])('%j gives %s, for a new and an existing topic', ([configs, message]) => {
    const each = new Cluster();
    expect(each.create(configs, 'new')).toMatch(message);
    each.create({});
    expect(each.alter(configs)).toMatch(message);
  });

  test.for<[Configs, object]>([
    [
      { ...ON, 'retention.ms': '9' },
      { localRetentionMs: 9, localRetentionBytes: -1, isResident: false },
    ],
    [
      { ...ON, 'local.retention.bytes': '0' },
      { localRetentionBytes: 0, retentionBytes: -1 },
    ],
    [{ 'local.retention.bytes': '0' }, { localRetentionBytes: -1, isTiered: false }],
    [
      { ...ON, 'cleanup.policy': 'compact' },
      { localRetentionMs: -1, isResident: true },
    ],
    [
      { ...ON, 'cleanup.policy': 'compact', 'local.retention.ms': '5' },
      { localRetentionMs: 5, isResident: false },
    ],
  ])('%j means %j', ([configs, typed]) => {
    const each = new Cluster();
    each.create(configs);
    expect(topicConfig(each.image, 't')).toMatchObject(typed);
  });

  test('a higher default of the local retention blocks no topic, but a higher value of the topic does', () => {
    const each = new Cluster();
    each.alter({ 'log.local.retention.ms': '100' }, { resourceName: '' });
    expect(each.create({ ...ON, 'retention.ms': '50' })).toBe('');
    expect(each.alter({ 'retention.ms': '40' })).toBe('');
    expect(topicConfig(each.image, 't').localRetentionMs).toBe(40);
    expect(each.alter({ 'local.retention.ms': '41' })).toContain('more than retention.ms=40');
  });

  test('a lower default of the total limits the local retention, and blocks no other change', () => {
    const each = new Cluster();
    each.create({ ...ON, 'local.retention.ms': '100' });
    expect(each.alter({ 'log.retention.ms': '50' }, { resourceName: '' })).toBe('');
    expect(topicConfig(each.image, 't').localRetentionMs).toBe(50);
    expect(each.alter({ 'segment.ms': '60000' })).toBe('');
  });

  test.for<[RegisteredStore | undefined, RegExp]>([
    [undefined, /broker 2 has no object store/],
    [{ ...STORE, location: 's3://b' }, /but broker 2 uses s3:..b/],
    [{ ...STORE, secretIds: [3] }, /no secret/],
    [{ ...STORE, secretIds: [1] }, /^$/],
  ])('a broker with %j gives %s', ([store, message]) => {
    expect(new Cluster([STORE, STORE, store]).create(ON)).toMatch(message);
  });

  test('an internal topic cannot be tiered', () => {
    expect(new Cluster().create(ON, TIER_STATE_TOPIC)).toContain('internal state');
  });
});

describe('tier ids', () => {
  test('switching off needs consent, and switching on begins another history in the same store', () => {
    const each = new Cluster();
    each.create({ ...OFF, ...ON });
    const { image, tierId } = each;
    expect(each.alter({ ...OFF, 'remote.log.delete.on.disable': 'false' })).toContain('loses the records');
    expect(each.alter({}, { replace: true })).toContain('loses the records');
    expect([each.alter(ON), each.tierId]).toEqual(['', tierId]);
    expect([each.alter(OFF), each.tierId]).toEqual(['', '']);
    each.alter(ON);
    expect(['', tierId]).not.toContain(each.tierId);
    // A broker that has missed the changes gets a snapshot with the configs that it knows.
    const delta = diffImages(image, decodeSnapshot(encodeSnapshot(each.image)));
    expect(delta).toMatchObject({ storeChanged: false, configs: [{ type: 'topic', name: 't' }] });
  });

  test('a reset draws all ids anew, once', () => {
    const each = new Cluster();
    expect(() => resetStore(each.image, { storeId: '' }, context())).toThrow('no folder in the bucket');
    each.create(ON);
    each.create({}, 'plain');
    const { image, tierId } = each;
    expect(each.take(resetStore(each.image, image, context())).storeId).toBe(each.image.storeId);
    expect(['', tierId]).not.toContain(each.tierId);
    expect(topicByName(each.image, 'plain')?.tierId).toBe('');
    expect(() => resetStore(each.image, image, context())).toThrow('wrong cluster folder');
  });
});

describe('recovery from the bucket', () => {
  test.for([true, false])('an unclean election of a topic with tiering %s sets the same mark', (isTiered) => {
    const each = new Cluster();
    each.create(isTiered ? ON : {});
    const lost = PartitionChangeRecord.create({ topicId: each.state.topicId, leader: -1, isr: { brokerIds: [] } });
    each.image = apply(each.image, partitionChanges([lost]));
    const { outcomes } = each.take(beginAdoption(each.image, { partitions }));
    expect(outcomes[0]?.message).toContain(isTiered ? 'no leader' : 'not tiered');
    each.take(electLeaders(each.image, { partitions, unclean: true }, context()));
    expect(each.state.isRecoveringFromBucket).toBe(isTiered);
    each.alter(OFF);
    expect(each.state.isRecoveringFromBucket).toBe(false);
  });

  test('the leader stays alone in a new epoch until it has finished in that epoch', () => {
    const each = new Cluster();
    each.create(ON);
    const before = each.state;
    const { leader } = before;
    for (const _ of ['first', 'repeated']) each.take(beginAdoption(each.image, { partitions }));
    each.take(finishAdoption(each.image, { partitions: [before] }));
    each.image = decodeSnapshot(encodeSnapshot(each.image));
    expect(each.state).toMatchObject({ leader, isr: [leader], elr: [], leaderEpoch: 1, isRecoveringFromBucket: true });
    const mayGrow = () =>
      judgeAlterPartition(each.image, leader, { ...each.state, isr: [...each.image.brokers.values()] }).ok;
    expect(mayGrow()).toBe(false);
    each.take(finishAdoption(each.image, { partitions: [each.state] }));
    expect([each.state.isRecoveringFromBucket, mayGrow()]).toEqual([false, true]);
  });
});

describe('the switch of backups', () => {
  const GROUPS = '__consumer_offsets';
  const COMPACT = { 'cleanup.policy': 'compact' };
  const turn = (each: Cluster, isOn: boolean) => each.alter({ 'backup.enable': String(isOn) }, { resourceName: '' });
  const tiered = ({ image }: Cluster) =>
    [...image.topics.values()].flatMap(({ name, tierId }) => (tierId === '' ? [] : name)).sort();

  test('it needs one store on all brokers', () => {
    expect(turn(new Cluster([STORE, undefined]), true)).toContain('broker 1 has no object store');
  });

  test.for(['before', 'after'])('it tiers the topics created %s it, and those of users stay tiered', (when) => {
    const each = new Cluster();
    if (when === 'after') turn(each, true);
    for (const name of ['t', GROUPS, '__transaction_state', TIER_STATE_TOPIC]) each.create(COMPACT, name);
    each.create({ 'remote.storage.enable': 'false' }, 'scratch');
    if (when === 'before') turn(each, true);
    expect(tiered(each)).toEqual([GROUPS, 't']);
    expect(each.image.storeId).not.toBe('');
    const { tierId } = each;
    expect(each.alter({ 'retention.ms': '5' }, { replace: true })).toBe('');
    expect(turn(each, false)).toBe('');
    expect([tiered(each), each.tierId]).toEqual([['t'], tierId]);
  });

  test('the topic of groups stays on the disks, and its unclean election does not wait for the bucket', () => {
    const each = new Cluster();
    each.alter({ 'backup.enable': 'true', 'log.local.retention.ms': '1' }, { resourceName: '' });
    each.create(COMPACT, GROUPS);
    expect(topicConfig(each.image, GROUPS)).toMatchObject({ isTiered: true, isResident: true, localRetentionMs: -1 });
    expect(each.alter({ 'local.retention.ms': '5' }, { resourceName: GROUPS })).toContain('must keep all');
    expect(each.alter({ 'cleanup.policy': 'delete' }, { resourceName: GROUPS })).toContain('must keep all');
    const { topicId, tierId } = present(topicByName(each.image, GROUPS), 'the topic');
    each.image = apply(
      each.image,
      partitionChanges([PartitionChangeRecord.create({ topicId, leader: -1, isr: { brokerIds: [] } })]),
    );
    each.take(electLeaders(each.image, { partitions: [{ topic: GROUPS, partition: 0 }], unclean: true }, context()));
    expect(topicByName(each.image, GROUPS)?.partitions[0]?.isRecoveringFromBucket).toBe(false);
    expect(['', tierId]).not.toContain(topicByName(each.image, GROUPS)?.tierId);
  });

  test('the topics of Connect and of the registry are known, others by a config', () => {
    const each = new Cluster();
    const topics = {
      [GROUPS]: COMPACT,
      'connect-offsets': COMPACT,
      'connect-configs': COMPACT,
      'connect-status': COMPACT,
      'carbon-offsets': COMPACT,
      _schemas: COMPACT,
      types: { 'backup.order': 'schemas' },
    };
    for (const [name, configs] of Object.entries(topics)) each.create(configs, name);
    expect(Object.keys(topics).map((name) => backupPass(each.image, name))).toEqual([0, 1, 2, 2, 2, 3, 3]);
  });
});
