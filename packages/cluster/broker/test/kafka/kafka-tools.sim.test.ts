import { errorCodeFromNumber } from '@moldau/base';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import {
  alterReplicaLogDirs,
  alterShareGroupOffsets,
  consumerGroupHeartbeat,
  deleteGroups,
  deleteRecords,
  describeLogDirs,
  describeProducers,
  listGroups,
  type RequestInput,
  type ResponseOf,
  shareGroupHeartbeat,
} from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';
import { GroupWorld } from '../support/group-world.ts';

// Requests as Kafka's own tools and librdkafka send them, with the responses of Kafka's brokers.

function errorOf(outcome: { readonly errorCode: number } | undefined): string {
  return outcome?.errorCode === 0 ? 'none' : errorCodeFromNumber(outcome?.errorCode ?? -1);
}

async function groupWorld(seed: string): Promise<GroupWorld> {
  const world = new GroupWorld(seed);
  await world.openWith(1);
  await world.run(500);
  return world;
}

function joinConsumers(
  world: GroupWorld,
  subscription: Partial<RequestInput<typeof consumerGroupHeartbeat>>,
): Promise<ResponseOf<typeof consumerGroupHeartbeat>> {
  const member = { groupId: 'g', memberId: 'a', memberEpoch: 0, rebalanceTimeoutMs: 60_000, topicPartitions: [] };
  return world.kafka(1).ask(consumerGroupHeartbeat, 1, { ...member, ...subscription });
}

test('DescribeProducers: every replica answers, and no other broker', async () => {
  const world = new BrokerWorld('producers of followers', {}, {});
  await world.open(3);
  const topicId = world.controller.createTopic('t', [[1, 2]]);
  await world.run(500);
  const producer = world.producer(1);
  await producer.answer(
    producer.send(topicId, batchOf(['a', 'b'], { producerId: 7, producerEpoch: 0, baseSequence: 0 })),
  );
  const responses: unknown[] = [];
  for (const id of [1, 2, 3]) {
    const { topics } = await world
      .kafka(id)
      .ask(describeProducers, 0, { topics: [{ name: 't', partitionIndexes: [0] }] });
    responses.push([errorOf(topics[0]?.partitions[0]), topics[0]?.partitions[0]?.activeProducers]);
  }
  const known = ['none', [{ producerId: 7, lastSequence: 1 }]];
  expect(responses).toMatchObject([known, known, ['NOT_LEADER_OR_FOLLOWER', []]]);
});

test.each([1, 2])(
  'AlterReplicaLogDirs v%i: a replica is confirmed where it lies, and moves to another directory',
  async (version) => {
    const world = new BrokerWorld('directories of a plan', { logDirectories: ['/data/a', '/data/b'] }, {});
    await world.open(2);
    world.controller.createTopic('t', [[1], [2]]);
    await world.run(500);
    const client = world.kafka(1);
    const { results } = await client.ask(describeLogDirs, 4, { topics: null });
    const [other = '', own = ''] = results
      .toSorted((a, b) => a.topics.length - b.topics.length)
      .map(({ logDir }) => logDir);
    const place = async (path: string, partition: number): Promise<string> => {
      const dirs = [{ path, topics: [{ name: 't', partitions: [partition] }] }];
      return errorOf((await client.ask(alterReplicaLogDirs, version, { dirs })).results[0]?.partitions[0]);
    };
    expect(await place(own, 0)).toBe('none');
    expect(await place(own, 1)).toBe('REPLICA_NOT_AVAILABLE');
    expect(await place('/data/c', 0)).toBe('LOG_DIR_NOT_FOUND');
    expect(await place(other, 0)).toBe('none');
    await world.until(() => world.broker(1).inspect().partitions[0]?.directory.startsWith(other) === true);
  },
);

test('timeout 0: a partition with one replica takes and deletes records, also on a slow disk', async () => {
  const world = new BrokerWorld('timeout 0', {}, {});
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]]);
  await world.run(500);
  world.node(1).disk.slowness = 300;
  const [producer, client] = [world.producer(1), world.kafka(1)];
  const outcomes: string[] = [];
  for (let offset = 1; offset <= 5; offset++) {
    outcomes.push(errorOf(await producer.produce(topicId, ['a'], { timeoutMs: 0 })));
    await world.run(3000);
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset }] }];
    const deleted = (await client.ask(deleteRecords, 1, { topics, timeoutMs: 0 })).topics[0]?.partitions[0];
    outcomes.push(`${errorOf(deleted)} ${deleted?.lowWatermark}`);
  }
  expect(outcomes).toEqual([1, 2, 3, 4, 5].flatMap((offset) => ['none', `none ${offset}`]));
});

test('subscriptions: a name that no topic can have is a topic that does not exist', async () => {
  const world = await groupWorld('illegal name');
  const subscribedTopicNames = ['t', 'bad name!', '', 'x'.repeat(300)];
  const assigned = { errorCode: 0, assignment: { topicPartitions: [{ topicId: world.topicId }] } };
  expect(await joinConsumers(world, { subscribedTopicNames })).toMatchObject(assigned);
  await world.coordinatorId('s');
  const member = { groupId: 's', memberId: 'a', memberEpoch: 0, rackId: null, subscribedTopicNames };
  expect(await world.kafka(1).ask(shareGroupHeartbeat, 1, member)).toMatchObject(assigned);
});

test('subscriptions: a regular expression matches internal topics', async () => {
  const world = await groupWorld('internal pattern');
  const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC);
  expect(await joinConsumers(world, { subscribedTopicRegex: '__consumer.*' })).toMatchObject({
    assignment: { topicPartitions: [{ topicId }] },
  });
});

test('AlterShareGroupOffsets: it creates an empty group, which outlasts a restart and can be deleted', async () => {
  const world = await groupWorld('new share group');
  await world.coordinatorId('s');
  const alter = async (groupId: string): Promise<string> => {
    const topics = [{ topicName: 't', partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
    return errorOf(await world.kafka(1).ask(alterShareGroupOffsets, 0, { groupId, topics }));
  };
  const listed = async (): Promise<unknown> =>
    (await world.kafka(1).ask(listGroups, 5, { statesFilter: [], typesFilter: ['share'] })).groups;
  const empty = [{ groupId: 's', groupState: 'Empty' }];
  expect(await alter('s')).toBe('none');
  expect(await listed()).toMatchObject(empty);
  world.kill(1);
  await world.startBroker(1);
  for (const groupId of ['s', 'g']) await world.coordinatorId(groupId);
  expect(await listed()).toMatchObject(empty);
  expect(errorOf((await world.kafka(1).ask(deleteGroups, 2, { groupsNames: ['s'] })).results[0])).toBe('none');
  expect(await listed()).toEqual([]);
  await joinConsumers(world, { subscribedTopicNames: ['t'] });
  expect(await alter('g')).toBe('GROUP_ID_NOT_FOUND');
});
