import { present } from '@moldau/base';
import { type ClusterImage, inSyncMinimum, partitionProblems, SUPPORTED_FEATURES, topicByName } from '@moldau/metadata';
import type { RegisterBrokerRecord } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { beginShutdown, fenceBroker, registerBroker, unfenceBroker } from '../src/managers/brokers.ts';
import { alterPartitionReassignments } from '../src/managers/reassignments.ts';
import { alterPartition, countPartitions } from '../src/managers/replication.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { judgeStop } from '../src/stops/judge-stop.ts';
import { apply, cluster, context, registration, rejected } from './images.ts';

const CONTROLLER_ID = 9;
const OTHER_DISK = { directories: [{ directoryId: 'other', verdict: 'clean' }] } as const;

function start(image: ClusterImage, brokerId: number, fields: Partial<RegisterBrokerRecord>): ClusterImage {
  const record = registration(brokerId, {
    incarnationId: `at-${image.offset}`,
    features: SUPPORTED_FEATURES,
    ...fields,
  });
  const request = { clusterId: '', registration: record, damaged: [], history: undefined };
  const registered = apply(image, registerBroker(image, request, [{ nodeId: CONTROLLER_ID }]).records);
  return apply(registered, unfenceBroker(registered, brokerId));
}

/** Broker 1 has grown into the shards 1 and 11, and broker 2 into 2 and 12. Broker 3 runs alone. */
function units(): ClusterImage {
  return [11, 1, 2, 12].reduce((image, id) => start(image, id, { unit: id % 10 }), cluster());
}

function fence(image: ClusterImage, ...ids: number[]): ClusterImage {
  return ids.reduce((each, id) => apply(each, fenceBroker(each, id)), image);
}

/** Creates the topic `t` with a replication factor, or with these replicas. */
function create(image: ClusterImage, replicas: number | number[]) {
  const shape =
    typeof replicas === 'number'
      ? { partitions: 1, replicationFactor: replicas, assignments: [] }
      : { partitions: -1, replicationFactor: -1, assignments: [{ partition: 0, brokerIds: replicas }] };
  const topics = [{ name: 't', ...shape, configs: new Map([['min.insync.replicas', '2']]) }];
  const { records, respond } = createTopics(image, { topics, validateOnly: false }, context());
  return { after: records.length > 0 ? apply(image, records) : image, message: respond(0).topics[0]?.outcome?.message };
}

function reassign(image: ClusterImage, brokerIds: number[]) {
  const reassignments = [{ topic: 't', partition: 0, replicas: { brokerIds } }];
  return alterPartitionReassignments(image, { reassignments, allowReplicationFactorChange: true }, context());
}

const partitionOf = (image: ClusterImage) => present(topicByName(image, 't')?.partitions[0], 'the partition');

/** The replica of leader 1 moves to shard 11. Both are in sync, and so is broker 2. The move waits for broker 3. */
function moving(): ClusterImage {
  const created = fence(create(units(), [1, 2, 3]).after, 3);
  const image = apply(created, reassign(created, [11, 2, 3]).records);
  const member = (brokerId: number) => present(image.brokers.get(brokerId), 'a broker');
  const partitions = [{ ...partitionOf(image), isr: [1, 2, 11].map(member) }];
  return apply(image, alterPartition(image, { ...member(1), partitions }, () => true).records);
}

describe('registration of a shard', () => {
  test.each<[string, number, Partial<RegisterBrokerRecord>, string]>([
    ['with the id of a broker that is down', 3, { unit: 1, ...OTHER_DISK }, 'belongs to a broker without a unit'],
    ['with the id of a shard of another unit', 12, { unit: 1, ...OTHER_DISK }, 'belongs to a shard of unit 2'],
    ['as a single broker on another disk', 12, OTHER_DISK, 'belongs to a shard of unit 2'],
    ['with the id of a controller', CONTROLLER_ID, { unit: 1 }, 'belongs to a controller'],
    ['in a unit that is named after a later shard', 21, { unit: 11 }, 'broker 11 is a shard of unit 1'],
    ['whose id names another unit', 2, { unit: 1 }, 'names the unit of broker 12'],
    ['that would merge two copies', 3, { unit: 1 }, 'replica of t-0, and so has broker 11'],
    ['in a negative unit', 4, { unit: -1 }, 'broker.unit is -1'],
  ])('is rejected for good %s', (_, brokerId, fields, text) => {
    const image = fence(create(units(), [11, 3]).after, 3, 12);
    const { code, message } = rejected(() => start(image, brokerId, fields));
    expect([code, message]).toEqual(['INVALID_CONFIG', expect.stringContaining(text)]);
  });

  test.each<[string, number, Partial<RegisterBrokerRecord>]>([
    ['on a new disk', 12, { unit: 2, ...OTHER_DISK }],
    ['that shares no partition with its new unit', 3, { unit: 2 }],
    ['that is a single broker again', 1, {}],
    ['that is the first of its unit, and a controller too', CONTROLLER_ID, { unit: CONTROLLER_ID }],
  ])('is accepted %s', (_, brokerId, fields) => {
    const image = fence(create(units(), [11, 3]).after, 3, 12);
    expect(start(image, brokerId, fields).brokers.get(brokerId)).toMatchObject({ unit: fields.unit, fenced: false });
  });

  test('in another rack waits until the rest of its unit is down', () => {
    const fields = { unit: 1, rack: 'west' };
    expect(rejected(() => start(units(), 11, fields)).message).toContain('broker 1 of its unit 1 runs with ""');
    expect(start(fence(units(), 1), 11, fields).brokers.get(11)?.rack).toBe('west');
  });
});

describe('placement with units', () => {
  test('rejects more replicas than units', () => {
    expect(create(units(), 4).message).toContain('there are 3 (the shards of a unit count as one broker)');
  });

  test('takes a fenced broker instead of a second shard, if enough units run', () => {
    const { replicas, isr } = partitionOf(create(fence(units(), 3), 3).after);
    expect([isr.map((id) => id % 10).sort(), replicas[2]?.brokerId]).toEqual([[1, 2], 3]);
    expect(create(fence(units(), 2, 12, 3), 2).message).toContain('1 of them would be on active brokers');
  });

  test('rejects two shards of a unit for a new topic, a new partition and a reassignment', () => {
    const text = 'brokers 1 and 11, which are shards of unit 1';
    expect(create(units(), [1, 11]).message).toContain(text);
    const { after } = create(units(), [1, 2]);
    expect(reassign(after, [1, 11]).respond(0).outcomes[0]?.message).toContain(text);
    const topics = [{ name: 't', partitions: 2, assignments: [{ partition: 1, brokerIds: [1, 11] }] }];
    expect(JSON.stringify(createPartitions(after, { topics, validateOnly: false }, context()).respond(0))).toContain(
      text,
    );
  });
});

describe('a replica that moves within its unit', () => {
  test('is one copy for the minimum, the ELR and the problems', () => {
    expect(countPartitions(moving()).underReplicated).toBe(1);
    const image = fence(moving(), 2);
    expect(partitionOf(image)).toMatchObject({ isr: [1, 11], elr: [2] });
    expect(partitionProblems(partitionOf(image), inSyncMinimum(image, 't'))).toContain('below-min-isr');
  });

  test('gets the leadership of a stopping sibling only if no other replica is in sync', () => {
    const leaderAfterStop = (image: ClusterImage): number => partitionOf(apply(image, beginShutdown(image, 1))).leader;
    expect([moving(), fence(moving(), 2)].map(leaderAfterStop)).toEqual([2, 11]);
  });

  test.each([1, 11, 2, 12])('does not let broker %i stop', (nodeId) => {
    expect(judgeStop({ nodeId, image: moving(), voters: [], reserved: new Set() }).reasons).toEqual([
      'partition t/0 would fall under min.insync.replicas (2): broker 3 is not in sync',
    ]);
  });
});
