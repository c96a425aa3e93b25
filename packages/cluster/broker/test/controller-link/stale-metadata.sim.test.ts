import { type ErrorCode, errorNumber } from '@moldau/base';
import {
  describeClientQuotas,
  describeCluster,
  describeConfigs,
  describeTopicPartitions,
  describeUserScramCredentials,
  fetch,
  findCoordinator,
  listOffsets,
  listPartitionReassignments,
  metadata,
  offsetForLeaderEpoch,
  produce,
  removeRaftVoter,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { ApiService, MetadataRequest, QueueApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';
import { CLUSTER_ID } from '../support/test-controller.ts';

const NAME = 'made';

/** Restarts broker 2 without metadata updates, after a topic was created that it does not know. */
async function unheard(): Promise<[BrokerWorld, string, string]> {
  const world = new BrokerWorld('stale metadata', {}, {});
  await world.open(2);
  const ledId = world.controller.createTopic('led', [[2, 1]]);
  await world.run(5000);
  world.kill(2);
  await world.run(100);
  const topicId = world.controller.createTopic(NAME, [[1]]);
  world.controller.setClusterConfig('auto.create.topics.enable', 'true');
  world.controller.feedRejection = 'not now';
  await world.startBroker(2);
  await world.run(1000);
  return [world, topicId, ledId];
}

async function metadataCodes(world: BrokerWorld, topicId: string): Promise<(number | undefined)[]> {
  const topics = [{ name: NAME }, { name: null, topicId }];
  const { topics: found } = await world.kafka(2).ask(metadata, 12, { topics });
  return found.map(({ errorCode }) => errorCode);
}

/** Returns the error codes of all data APIs that name the topic, by name and by id. */
async function dataCodes(world: BrokerWorld, topicId: string): Promise<(number | undefined)[]> {
  const client = world.kafka(2);
  const codes: (number | undefined)[] = [];
  for (const [version, id] of [
    [9, ZERO_UUID],
    [13, topicId],
  ] as const) {
    const topicData = [{ name: NAME, topicId: id, partitionData: [{ index: 0, records: batchOf(['a']) }] }];
    const { responses } = await client.ask(produce, version, { acks: -1, timeoutMs: 1000, topicData });
    codes.push(responses[0]?.partitionResponses[0]?.errorCode);
  }
  for (const [version, id] of [
    [12, ZERO_UUID],
    [13, topicId],
  ] as const) {
    const topics = [
      { topic: NAME, topicId: id, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }] },
    ];
    const { responses } = await client.ask(fetch, version, { maxWaitMs: 0, minBytes: 1, topics });
    codes.push(responses[0]?.partitions[0]?.errorCode);
  }
  const listed = await client.ask(listOffsets, 7, {
    topics: [{ name: NAME, partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
  });
  codes.push(listed.topics[0]?.partitions[0]?.errorCode);
  const ends = await client.ask(offsetForLeaderEpoch, 4, {
    topics: [{ topic: NAME, partitions: [{ partition: 0, leaderEpoch: 0 }] }],
  });
  codes.push(ends.topics[0]?.partitions[0]?.errorCode);
  return codes;
}

function times(count: number, code: ErrorCode): number[] {
  return Array.from({ length: count }, () => errorNumber(code));
}

test('stale metadata: a broker without updates denies no topic, over gRPC and the Kafka API', async () => {
  const [world, topicId] = await unheard();
  await expect(metadataCodes(world, topicId)).rejects.toThrow('closed');
  expect(await dataCodes(world, topicId)).toEqual(times(6, 'NOT_LEADER_OR_FOLLOWER'));
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const asked = channel.call(ApiService.metadata, MetadataRequest.create({ topics: [NAME] }), { timeoutMs: 5000 });
  await expect(world.settle(asked)).rejects.toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });

  world.controller.feedRejection = undefined;
  await world.until(() =>
    world
      .broker(2)
      .health()
      .every(({ ok }) => ok),
  );
  expect(await metadataCodes(world, topicId)).toEqual([0, 0]);
  expect(await dataCodes(world, topicId)).toEqual(times(6, 'NOT_LEADER_OR_FOLLOWER'));
  const unknown = `${'B'.repeat(21)}A`;
  const { topics } = await world.kafka(2).ask(metadata, 12, { topics: [{ name: null, topicId: unknown }] });
  expect(topics[0]?.errorCode).toBe(errorNumber('UNKNOWN_TOPIC_ID'));
});

test('stale metadata: a restarted broker names no leader, coordinator or broker that it has stored', async () => {
  const [world, , topicId] = await unheard();
  const asks = [
    () => world.kafka(2).ask(metadata, 12, { topics: [{ name: 'led' }] }),
    () => world.kafka(2).ask(metadata, 12, { topics: [] }),
    () => world.kafka(2).ask(metadata, 12, { topics: null }),
    () => world.kafka(2).ask(describeTopicPartitions, 0, { topics: [{ name: 'led' }] }),
    () => world.kafka(2).ask(describeCluster, 0, { includeClusterAuthorizedOperations: false }),
    () => world.kafka(2).ask(findCoordinator, 4, { keyType: 0, coordinatorKeys: ['g'] }),
  ];
  for (const ask of asks) await expect.soft(ask()).rejects.toThrow('closed');
  const lines = world.ring.lines().filter((line) => line.includes('has not heard from the controllers'));
  expect.soft(lines).toHaveLength(asks.length);
  const refused = await world.producer(2).produce(topicId, ['a']);
  expect.soft(refused.errorCode).toBe(errorNumber('NOT_LEADER_OR_FOLLOWER'));
  expect.soft(refused.currentLeader).toBeUndefined();
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const found = channel.call(ApiService.findCoordinator, { groupId: 'g', transactionalId: '' }, { timeoutMs: 20_000 });
  await expect(world.settle(found)).rejects.toThrow('has not heard from the controllers');
});

test('stale metadata: a restarted broker still lists itself when it first names its successor', async () => {
  const [world] = await unheard();
  // The broker applies its registration, and stays fenced.
  world.controller.feedRejection = undefined;
  await world.until(() => world.replica(2, world.controller.image.topicIds.get('led') ?? '') !== undefined);
  world.network.partition('broker-2', 'controller');
  const { brokers, topics } = await world.kafka(2).ask(metadata, 12, { topics: [{ name: 'led' }] });
  expect(world.broker(2).inspect().fenced).toBe(true);
  expect(topics[0]?.partitions[0]?.leaderId).toBe(1);
  expect(brokers.map(({ nodeId }) => nodeId).sort()).toEqual([1, 2]);
});

test('stale metadata: a broker without updates describes its own configs, and nothing that a tool might copy', async () => {
  const [world] = await unheard();
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const limits = { timeoutMs: 5000 };
  const configs = (resourceType: 'broker' | 'cluster', resourceName: string) =>
    world.settle(channel.call(ApiService.describeConfigs, { resources: [{ resourceType, resourceName }] }, limits));
  const kafkaConfigs = (resourceName: string) =>
    world.kafka(2).ask(describeConfigs, 4, { resources: [{ resourceType: 4, resourceName, configurationKeys: null }] });
  const reads = [
    () => configs('cluster', ''),
    () => world.settle(channel.call(ApiService.describeClientQuotas, { filters: [], strict: false }, limits)),
    () => world.settle(channel.call(ApiService.describeScramCredentials, { users: [] }, limits)),
    () => kafkaConfigs(''),
    () => world.kafka(2).ask(describeClientQuotas, 1, { components: [], strict: false }),
    () => world.kafka(2).ask(describeUserScramCredentials, 0, { users: null }),
    () => world.kafka(2).ask(listPartitionReassignments, 0, { topics: null }),
  ];
  for (const read of reads) await expect.soft(read()).rejects.toThrow(/try again|closed/);
  const declarations = channel.call(QueueApiService.describeDeclarations, { topics: [NAME] }, limits);
  await expect(world.settle(declarations)).rejects.toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });
  expect(await configs('broker', '2')).toMatchObject({ resources: [{ outcome: { errorCode: 0 } }] });
  expect(await kafkaConfigs('2')).toMatchObject({ results: [{ errorCode: 0 }] });

  world.controller.feedRejection = undefined;
  await world.run(5000);
  for (const read of reads) await read();
});

test('stale metadata: a broker with a new disk does not describe a cluster without an id and without brokers', async () => {
  const world = new BrokerWorld('no metadata', {}, {});
  await world.open(1);
  world.controller.feedRejection = 'not now';
  await world.startBroker(2);
  await world.run(1000);
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const overGrpc = () =>
    world.settle(channel.call(ApiService.metadata, MetadataRequest.create({ brokersOnly: true }), { timeoutMs: 5000 }));
  const voter = { clusterId: CLUSTER_ID, voterId: 1, voterDirectoryId: ZERO_UUID };
  await expect(world.kafka(2).ask(metadata, 12, { topics: [{ name: NAME }] })).rejects.toThrow('closed');
  await expect(world.kafka(2).ask(describeCluster, 0, { includeClusterAuthorizedOperations: false })).rejects.toThrow(
    'closed',
  );
  await expect(world.kafka(2).ask(removeRaftVoter, 0, voter)).rejects.toThrow('closed');
  await expect(overGrpc()).rejects.toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });

  world.controller.feedRejection = undefined;
  await world.run(5000);
  expect(await world.kafka(2).ask(metadata, 12, { topics: [] })).toMatchObject({ clusterId: CLUSTER_ID });
  expect(await overGrpc()).toMatchObject({ clusterId: CLUSTER_ID, isUnconfirmed: false });
});
